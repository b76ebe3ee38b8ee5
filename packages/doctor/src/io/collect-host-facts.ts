/**
 * Collects the facts about this host. Each check has its own timeout, and a failed check only omits its own facts,
 * because an unhealthy host is the one whose reply matters most.
 */

import { createHmac } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, statfs } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { AgentCatalogue, FenceExecutor } from '@nyx/agents/contract';
import {
  type ClusterConfiguration,
  type DeviceUse,
  deviceDefects,
  drbdPoliciesIn,
  floatingAddresses,
  type HostIdentity,
  neededInterfaces,
  nodeOfHost,
  replicatedDisks,
  secretsNamed,
  useOf,
} from '@nyx/config';
import type { ConfigurationProblem } from '@nyx/contract';
import { deviceHostNames, isNyxError, namesOutsideHostsFile, t, within } from '@nyx/foundation';
import { isReadFault } from '@nyx/foundation/files';
import type { RingStatus } from '@nyx/membership/client';
import { readKeyFile } from '@nyx/membership/key-file';
import type { HostFacts, PeerAddress } from '../core/facts.ts';
import { examinedUnits } from '../core/services.ts';
import { coupledAddresses } from './coupled-addresses.ts';
import { downInterfaces } from './down-interfaces.ts';
import { misnamedSectionsIn, pacemakerHandlersIn } from './drbd-handlers.ts';
import {
  addressesHere,
  addressesNamed,
  inputChains,
  interfacesHere,
  type OwnAddressInterface,
  printed,
  wayTo,
  withNeighbours,
} from './host-networks.ts';
import { cyclicUnits } from './ordering-cycles.ts';
import { canSwapToDisk } from './swap.ts';
import { isVirtualMachine, readHostsFile } from './this-host.ts';
import { witnessFacts } from './witness-facts.ts';

const UNPRIVILEGED_PORT_START = '/proc/sys/net/ipv4/ip_unprivileged_port_start';

/** A fence device that does not reply within this time is reported as failing. */
const DEVICE_LIMIT_MS = 15_000;
const PART_LIMIT_MS = 20_000;

export interface HostCheckContext {
  readonly host: HostIdentity;
  readonly version: string;
  /** The state directory, `/var/lib/nyx`. It may not exist yet. */
  readonly stateDirectory: string;
  /** The path of the host's own configuration file. It may not exist yet. */
  readonly configurationFile: string;
  /** The `ring-port` with which a running node has started. The configuration may have changed since. */
  readonly ringPort?: number;
  readonly catalogue: AgentCatalogue;
  readonly fencing: FenceExecutor;
  resolveSecret(name: string): Promise<string>;
  /** Validates a configuration on this host and returns the problems. */
  problemsOf(document: string): Promise<readonly ConfigurationProblem[]>;
  /** Resolves to null if no ring process is running. */
  ringStatus(): Promise<RingStatus | null>;
}

/**
 * The configuration that the host is checked against, as text and parsed. `configuration` is null if the text is empty
 * or invalid.
 */
export interface Intent {
  readonly document: string;
  readonly configuration: ClusterConfiguration | null;
  /** If true, the fence devices and the witness are not queried. */
  readonly lacksSecrets?: boolean;
}

let checks = 0;

/** Runs all checks on this host and returns the facts. Never rejects. */
export async function collectHostFacts(
  look: HostCheckContext,
  { document, configuration, lacksSecrets }: Intent,
): Promise<HostFacts> {
  const self = nodeOfHost(configuration?.nodes ?? [], look.host);
  const others = configuration?.nodes.filter(({ name }) => name !== self?.name) ?? [];
  const own = await addressesHere().catch(() => null);
  const missed = own === null ? [t`the host's network interfaces`] : [];
  const links = own === null ? [] : await linksOf(self?.links ?? [], own);
  const part = async <Value>(what: string, promise: Promise<Value>, instead: Value): Promise<Value> => {
    const answer = await within(
      promise.then((value) => ({ value })),
      PART_LIMIT_MS,
    );
    if (answer === null) missed.push(what);
    return answer === null ? instead : answer.value;
  };
  const node = self?.name ?? look.host.hostName;
  const addresses = [...(own?.keys() ?? [])];
  const misnamed = part(t`DRBD's host names`, misnamedSectionsIn('/etc', look.host.hostName, addresses), []);
  const policies = part(t`the host's DRBD configuration`, readDrbdPolicies(configuration), []);
  const cyclic = cyclicUnits();
  const emptyFile = part(t`the configuration file`, pathIfEmpty(look.configurationFile), null);
  const testingWitness = lacksSecrets
    ? null
    : part(t`the witness`, witnessFacts({ ...look, node }, configuration), null);
  const [names, peers, units, chains, problems, secrets, devices, ring, disk, drbdHandlers] = await Promise.all([
    Promise.all(others.map(async ({ name }) => ({ node: name as string, addresses: await addressesNamed(name) }))),
    part(t`the host's connections to the other nodes`, peersOf(others, links, configuration), []),
    part(t`the host's systemd services`, look.catalogue.units(...examinedUnits(configuration)), null),
    part(t`the host's firewall rules`, inputChains(), []),
    part(
      t`the agents and files that the configuration needs`,
      document === '' ? Promise.resolve([]) : look.problemsOf(document),
      [],
    ),
    part(t`the host's stored secrets`, secretDigests(look, document, configuration), []),
    lacksSecrets ? [] : deviceAnswers(look, configuration),
    part(t`the host's ring process (membership layer)`, look.ringStatus(), null),
    part(t`the host's free disk space`, freeSpace(look.stateDirectory), null),
    part(t`the host's DRBD configuration`, pacemakerHandlersIn('/etc'), []),
  ]);
  const witness = await testingWitness;
  return {
    hostName: look.host.hostName,
    version: look.version,
    addresses,
    ...(await floatingAddressFacts(configuration, node, own)),
    names: names.flatMap(({ node, addresses }) => (addresses === null ? [] : [{ node, addresses: [...addresses] }])),
    links,
    peers: [...peers],
    units: units?.map((unit) => ({ ...unit })) ?? null,
    cyclicUnits: await cyclic,
    inputChains: [...chains],
    problems: [...problems],
    secrets: [...secrets],
    devices: [...devices],
    ring: ring && ringFacts(ring),
    ringPort: look.ringPort ?? configuration?.ports.ring ?? null,
    ...(await kernelFacts()),
    emptyFile: await emptyFile,
    disk,
    drbdHandlers,
    drbdPolicies: await policies,
    drbdMisnamed: await misnamed,
    ...(witness && { witness }),
    missed,
  };
}

const kernelFacts = async () => ({
  isVirtualMachine: await isVirtualMachine(),
  unprivilegedPortStart: await readFile(UNPRIVILEGED_PORT_START, 'utf8').then(Number, () => null),
  canSwap: await canSwapToDisk(),
  hasWatchdogDevice: existsSync('/dev/watchdog'),
});

const pathIfEmpty = (path: string): Promise<string | null> =>
  readFile(path, 'utf8').then(
    (text) => (text.trim() === '' ? path : null),
    () => null,
  );

async function floatingAddressFacts(
  configuration: ClusterConfiguration | null,
  node: string,
  own: ReadonlyMap<string, OwnAddressInterface> | null,
): Promise<Pick<HostFacts, 'coupledAddresses' | 'downInterfaces'>> {
  if (!configuration || !own) return { coupledAddresses: [], downInterfaces: [] };
  const interfaces = (await interfacesHere().catch(() => null)) ?? [];
  return {
    coupledAddresses: await coupledAddresses(floatingAddresses(configuration), own),
    downInterfaces: downInterfaces(neededInterfaces(configuration, node), interfaces),
  };
}

const linksOf = (
  addresses: readonly string[],
  own: ReadonlyMap<string, OwnAddressInterface>,
): Promise<HostFacts['links']> =>
  Promise.all(
    addresses.map(async (address, link) => {
      const found = own.get(address);
      return { link, address, interface: found ? await withNeighbours(found) : null };
    }),
  );

const peersOf = (
  others: ClusterConfiguration['nodes'],
  links: HostFacts['links'],
  configuration: ClusterConfiguration | null,
): Promise<readonly PeerAddress[]> =>
  Promise.all(
    others.flatMap(({ name, links: addresses }) =>
      addresses.map((address, link) =>
        wayTo({ node: name, link, address }, links[link]?.interface ?? null, configuration?.ports.api ?? 0),
      ),
    ),
  );

/**
 * Returns an HMAC of each secret. The HMAC reveals nothing without the cluster key, and anyone with that key has access
 * to the secrets anyway.
 */
async function secretDigests(
  { resolveSecret }: HostCheckContext,
  document: string,
  configuration: ClusterConfiguration | null,
): Promise<HostFacts['secrets']> {
  if (configuration === null) return [];
  const key = await keyIn(configuration.keyFile);
  if (key === null) return [];
  const result = secretsNamed(document).map(async (name) => {
    const value = await resolveSecret(name).catch(() => null);
    if (value === null) return [];
    return [{ name, digest: createHmac('sha256', key).update(`nyx-secret\0${name}\0${value}`).digest('hex') }];
  });
  return (await Promise.all(result)).flat();
}

/**
 * Returns the cluster key, or `null` if it cannot be read. Configuration validation reports problems with the key file.
 */
async function keyIn(path: string): Promise<Uint8Array | null> {
  try {
    return (await readKeyFile(path))[0] ?? null;
  } catch {
    return null;
  }
}

/**
 * Queries each fence device for the power status of each peer that it targets. The query runs on this host because this
 * host would do the fencing. With `only`, queries only that device. Never rejects.
 */
export async function deviceAnswers(
  look: Omit<HostCheckContext, 'ringStatus'>,
  configuration: ClusterConfiguration | null,
  only?: string,
): Promise<HostFacts['devices']> {
  const self = nodeOfHost(configuration?.nodes ?? [], look.host)?.name;
  const uses = (configuration?.fencing.devices ?? []).flatMap((device) =>
    device.targets
      .filter((target) => target !== self && (only === undefined || device.id === only))
      .map((target) => ({ target: target as string, use: configuration && useOf(configuration, device, target) })),
  );
  const defects = deviceDefects(configuration?.fencing.devices ?? []);
  const asked = uses.flatMap(({ target, use }) => {
    if (use === null) return [];
    const { device, agent } = use;
    // Do not query a misconfigured device: its agent would reply, and the reply would look like a successful test.
    const problem = defects.get(device)?.problem;
    return [
      problem === undefined
        ? examineDevice(look, use, target)
        : { device, agent, target, failure: problem, durationMs: 0 },
    ];
  });
  return Promise.all(asked);
}

async function examineDevice(
  look: Pick<HostCheckContext, 'fencing' | 'resolveSecret'>,
  use: DeviceUse,
  target: string,
): Promise<HostFacts['devices'][number]> {
  const [answer, dnsNames] = await Promise.all([askDevice(look, use, target), dnsNamesOf(use, target)]);
  return dnsNames.length === 0 ? answer : { ...answer, dnsNames };
}

async function dnsNamesOf({ parameters, plug }: DeviceUse, target: string) {
  const names = deviceHostNames(parameters, [plug ?? parameters.plug ?? parameters.port ?? target]);
  const outside = names.length === 0 ? [] : namesOutsideHostsFile(names, await readHostsFile());
  return Promise.all(outside.map(async (name) => ({ name, address: (await addressesNamed(name))?.[0] ?? null })));
}

async function askDevice(
  { fencing, resolveSecret }: Pick<HostCheckContext, 'fencing' | 'resolveSecret'>,
  { device, agent, plug, targetId, parameters, secrets, timeoutMs }: DeviceUse,
  target: string,
): Promise<HostFacts['devices'][number]> {
  const result = { device, agent, target };
  try {
    const values = Object.entries(secrets).map(async ([name, secret]) => [name, await resolveSecret(secret)] as const);
    const known = Object.fromEntries(await Promise.all(values));
    checks += 1;
    const { succeeded, power, lacksStatus, exitCode, exitReason, status, durationMs } = await fencing.execute({
      operationId: `doctor-${device}-${target}-${checks}`,
      device,
      agent,
      action: 'status',
      target,
      ...(plug === null ? {} : { plug }),
      ...(targetId === null ? {} : { targetId }),
      parameters: { ...parameters, ...known },
      secretParameters: Object.keys(secrets),
      timeoutMs: Math.min(timeoutMs, DEVICE_LIMIT_MS),
    });
    const isKnown = succeeded && power !== 'unknown';
    // A fabric fencing agent (switch port or disk) reports no power state, but still counts as working.
    const works = isKnown || (succeeded && exitCode === 0);
    const problem = works
      ? ''
      : exitReason || t`the fence agent ended with status ${status} and did not report a power state`;
    return {
      ...result,
      failure: problem,
      durationMs,
      ...(isKnown ? { power } : {}),
      ...(lacksStatus && { lacksStatus }),
    };
  } catch (error) {
    return { ...result, failure: isNyxError(error) ? error.message : String(error), durationMs: 0 };
  }
}

function ringFacts({ links, refusedPeers, watchdog }: RingStatus): NonNullable<HostFacts['ring']> {
  return {
    links: links.map(({ peer, link, state, isHeard, localProblem, multicast }) => ({
      peer,
      link,
      isUp: state === 'up',
      ...(isHeard && { isHeard }),
      ...(localProblem && { localProblem }),
      ...(multicast && { multicast }),
    })),
    refused: [...refusedPeers],
    watchdogTrouble: watchdog.state === 'unusable' ? watchdog.reason : '',
  };
}

/**
 * Returns the free space of the file system that contains `path`, or that would contain it if it does not exist yet.
 */
async function freeSpace(path: string): Promise<HostFacts['disk']> {
  try {
    const { bavail, bsize } = await statfs(path);
    return { path, freeBytes: bavail * bsize };
  } catch (error) {
    if (isReadFault(error) || path === dirname(path)) throw error;
    return freeSpace(dirname(path));
  }
}

async function readDrbdPolicies(configuration: ClusterConfiguration | null): Promise<HostFacts['drbdPolicies']> {
  if (!configuration || replicatedDisks(configuration).length === 0) return [];
  return drbdPoliciesIn((await printed('drbdadm', 'dump')) ?? '');
}
