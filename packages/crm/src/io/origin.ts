/** Loads what the manager needs at startup: the local configuration file, the stored state, the boot ID and the version. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type LocalSettings, settingsOfNode } from '@nyx/config';
import { type Log, NyxError, type Random } from '@nyx/foundation';
import { ensureOwnDirectory, replaceFile } from '@nyx/foundation/files';
import type { RingClient } from '@nyx/membership/client';
import { readDocument } from '../environment.ts';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import { StateStore } from './state-store.ts';

export interface OriginOptions {
  readonly ring: RingClient;
  /** The directory for data that must survive a power loss (`/var/lib/nyx`). */
  readonly stateDirectory: string;
  /** The directory for data that must not survive a reboot (`/run/nyx`). */
  readonly runDirectory: string;
  readonly configurationFile: { readonly path: string; readonly text: string };
  readonly node: string;
  readonly random: Random;
  readonly log: Log;
}

export interface Origin {
  readonly file: { readonly path: string; readonly digest: string; readonly document: string };
  readonly settings: LocalSettings;
  /** The open state store. The caller must close it. */
  readonly store: StateStore;
  readonly recovered: ClusterState | null;
  readonly boot: string;
  /** Present if 1.0.0-rc.5 restored this host, and the cluster has a witness. Later restores write a state log. */
  readonly witnessIdentity: string | undefined;
  /** The Nyx version of the ring process. Until that restarts, the node is not upgraded, even if this manager is. */
  readonly version: string;
}

/** Loads the startup data. Throws a `NyxError` if the configuration file or the state directory is unusable. */
export async function readOrigin(options: OriginOptions): Promise<Origin> {
  const { configurationFile, node, log } = options;
  const { path, text } = configurationFile;
  const reading = readDocument(text, path);
  if (!reading.ok) throw new NyxError(reading.refusal.code, reading.refusal.message, reading.refusal);
  const settings = settingsOfNode(reading.configuration, node);
  if (!settings) {
    throw new NyxError('NYX_CLUSTER_UNKNOWN_NODE', `the node ${node} is not listed under nodes in ${path}`);
  }
  const { version } = await options.ring.status();
  const { store, recovered } = await StateStore.open(options.stateDirectory);
  if (recovered.tornBytes > 0) {
    log.log('warn', 'ignored an incomplete record that a crash left at the end of the state log', {
      bytes: recovered.tornBytes,
    });
  }
  if (recovered.damagedBytes > 0) {
    log.log('error', 'skipped a corrupt part of the state log and read the records after it', {
      bytes: recovered.damagedBytes,
    });
  }
  if (recovered.convertedBecause !== null) {
    log.log(
      'warn',
      'converted the stored state: the configuration, users and history are kept, and all resources will be probed again',
      {
        reason: recovered.convertedBecause,
      },
    );
  }
  const file = { path, digest: reading.digest, document: reading.document };
  const witnessIdentity = (await textOf(join(options.stateDirectory, 'witness-identity'))) || undefined;
  const boot = await nameOfBoot(options);
  return { file, settings, store, recovered: recovered.state, boot, witnessIdentity, version };
}

const textOf = async (path: string): Promise<string> => (await readFile(path, 'utf8').catch(() => '')).trim();

/**
 * Returns an ID that stays the same until the host reboots. The kernel's boot ID is not enough, because it does not
 * change when a container restarts. If the ID cannot be saved, the next manager assumes a reboot, which is the safe
 * choice.
 */
async function nameOfBoot({ runDirectory, random, log }: OriginOptions): Promise<string> {
  const path = join(runDirectory, 'boot');
  const ofKernel = `${await textOf('/proc/sys/kernel/random/boot_id')}/`;
  const kept = await textOf(path);
  if (kept.startsWith(ofKernel)) return kept;
  const name = ofKernel + Buffer.from(random.bytes(8)).toString('hex');
  try {
    await ensureOwnDirectory(runDirectory, 0o755);
    await replaceFile(path, `${name}\n`, { isDurable: false });
  } catch (error) {
    log.log(
      'warn',
      'could not save the boot ID; when the cluster manager next starts, it will assume that this host has rebooted',
      {
        path,
        reason: String(error),
      },
    );
  }
  return name;
}
