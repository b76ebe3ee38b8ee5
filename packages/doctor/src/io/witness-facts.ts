/** Tests the witness from this host, and inspects the watchdog through sysfs. Opening the device would arm it. */
import { createHash } from 'node:crypto';
import { readFile, realpath } from 'node:fs/promises';
import { basename } from 'node:path';
import type { ClusterConfiguration, WitnessLocation } from '@nyx/config';
import { isNyxError } from '@nyx/foundation';
import type { HostFacts } from '../core/facts.ts';
import { addressesNamed } from './host-networks.ts';

type WitnessFacts = NonNullable<HostFacts['witness']>;

interface Host {
  readonly node: string;
  resolveSecret(name: string): Promise<string>;
}

/** Resolves to `null` if no witness is configured. Writes only a scratch record of this host, never the cluster's record. */
export async function witnessFacts(
  host: Host,
  configuration: (Pick<ClusterConfiguration, 'witness'> & { readonly cluster: string }) | null,
): Promise<WitnessFacts | null> {
  if (!configuration?.witness) return null;
  const { location, watchdog } = configuration.witness;
  const owner = createHash('sha256').update(`${configuration.cluster} ${host.node}`).digest('hex').slice(0, 16);
  const [error, addresses] = await Promise.all([
    proofError(host, location, `nyx-doctor-${owner}`),
    addressesNamed(new URL(location.url).hostname.replace(/^\[|\]$/g, '')),
  ]);
  return {
    error,
    addresses: [...(addresses ?? [])],
    watchdog: watchdog && (await watchdogFacts(watchdog.device)),
  };
}

/** Runs the compare-and-swap test on the scratch record `key`. Rejects with a `NYX_WITNESS_` error. */
export async function proveWitness(location: WitnessLocation, credentials: string | null, key: string): Promise<void> {
  // Loaded on demand, so that a cluster without a witness does not keep the clients in memory.
  const { openWitness, proveStore } = await import('@nyx/witness');
  const store = openWitness(location, credentials);
  await proveStore(store, key).finally(() => store.close());
}

async function proofError(host: Host, location: WitnessLocation, key: string): Promise<WitnessFacts['error']> {
  try {
    await proveWitness(location, location.secret === null ? null : await host.resolveSecret(location.secret), key);
    return null;
  } catch (error) {
    if (!isNyxError(error)) throw error;
    return { message: error.message, remedy: error.remedy };
  }
}

const textOf = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');

async function watchdogFacts(device: string): Promise<WitnessFacts['watchdog']> {
  const path = await realpath(device).catch(() => null);
  if (path === null) return { exists: false, driver: null };
  const name = path === '/dev/watchdog' ? 'watchdog0' : basename(path);
  return { exists: true, driver: (await textOf(`/sys/class/watchdog/${name}/identity`)).trim() || null };
}
