/**
 * Main function of the manager process, which nyxd starts. Runs the agents, the resource manager and the REST API on
 * top of the ring.
 */

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, watch, watchFile } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Agents, type AgentsOptions, createAgents, type AgentCatalogue as NodeCatalogue } from '@nyx/agents';
import { type ListenerLaunch, type StartApiOptions, type StartedApi, startApi } from '@nyx/api';
import {
  agentsNamed,
  consoleUrlOf,
  type KnownAgents,
  listenAddresses,
  pauseAllowanceMs,
  readNewConfiguration,
} from '@nyx/config';
import { AuditQuery, NodeAuditRecords, NodeTokenUses } from '@nyx/contract';
import {
  type DescribeAgent,
  listenForPrograms,
  MANAGER_GROUP,
  type ManagerEnd,
  type OpenWitnessPort,
  type RunningManager,
  startManager,
  type WatchedAddresses,
} from '@nyx/crm';
import { agentsBy } from '@nyx/doctor';
import { hostFiles } from '@nyx/doctor/host-files';
import { thisHost } from '@nyx/doctor/this-host';
import { assert, isNyxError, type Log, toEnglish, within } from '@nyx/foundation';
import { connectRing, type Registry, type RingClient } from '@nyx/membership/client';
import { keyDigest, RETIRED_KEYS_NAME, readKeyFile } from '@nyx/membership/key-file';
import { GroupSurvey } from '@nyx/membership/survey';
import { SharedSecrets, versionsFileIn } from '@nyx/secrets';
import { Type } from 'typebox';
import { cryptographicRandom, monotonicClock, wallClock } from './clocks.ts';
import { layOutPrograms } from './cluster-programs.ts';
import type { DaemonOptions } from './command-line.ts';
import { type PrivatePaths, watchDirectories } from './directory-problems.ts';
import { DrbdWatch } from './disk/drbd-watch.ts';
import { shareDrbdLayouts } from './disk/share-drbd-layouts.ts';
import { startDoctor } from './doctor.ts';
import { equipmentOf } from './equipment.ts';
import { watchDrbdFiles } from './handover/drbd-handlers.ts';
import { shareHostSteps } from './handover/share-host-steps.ts';
import { lightProcesses } from './kernel/light-processes.ts';
import { keyProblems } from './key-problems.ts';
import {
  isBootstrapped,
  type LocalConfiguration,
  managerStateIn,
  timingProblem,
  unusableConfiguration,
} from './local-configuration.ts';
import { ClientWatch } from './network/client-watch.ts';
import { addressesOfHost, namesOfHost } from './network/names-of-host.ts';
import { NetworkEvidence } from './network/network-evidence.ts';
import { shareAddresses } from './network/share-addresses.ts';
import { createReport } from './report/report-download.ts';
import { ResourceLogs } from './resource-logs.ts';
import { shareBackup } from './share-backup.ts';
import { startStandby } from './standby.ts';
import { MANAGER_EXIT_STATUS, MANAGER_SUPERVISION_NAME } from './supervision/manager-child.ts';

/**
 * The manager counts as hung after this long without a heartbeat. A large transition or swapping can block the event
 * loop for shorter periods.
 */
const BEAT_LIMIT_MS = 30_000;
const BEAT_EVERY_MS = 2000;
/** The API cannot close its files on a hung disk. */
const CLOSE_LIMIT_MS = 10_000;
const CERTIFICATE_CHECK_INTERVAL_MS = 60_000;
const KEY_CHECK_INTERVAL_MS = 1000;

export interface ManagerProcessOptions {
  readonly options: DaemonOptions;
  readonly local: LocalConfiguration;
  readonly log: Log;
}

/** Runs the manager until it shuts down, loses its ring connection or must restart. Resolves to the exit status. */
export async function runManager({ options, local, log }: ManagerProcessOptions): Promise<number> {
  const { runDirectory, stateDirectory } = options;
  const ring = await connectRing({ socketPath: join(runDirectory, 'ring.sock') });
  const supervision = await ring.supervise({
    name: MANAGER_SUPERVISION_NAME,
    intervalMs: BEAT_LIMIT_MS + pauseAllowanceMs(local.configuration.timing),
    recovery: 'report',
    vital: true,
  });
  await supervision.start();
  const beat = setInterval(() => supervision.beat(), BEAT_EVERY_MS);
  const programs = { directory: join(runDirectory, 'programs'), socket: join(runDirectory, 'programs.sock') };
  await layOutPrograms(programs.directory);
  const processes = await processesOf(log);
  const logs = new ResourceLogs(stateDirectory, local.settings.self);
  process.on('exit', () => logs.flushAtExit());
  const logging = { log, onAgentLog: logs.add.bind(logs) };
  const agents = createAgents({ runDirectory, clock: monotonicClock, wallClock, programs, ...logging, ...processes });
  const network = await NetworkEvidence.begin({ watched: linksOf(local), clock: monotonicClock, log });
  const agentsOf = agentsBy(agents.catalogue);
  await checkBootstrapFile(options, local, ring, agentsOf);
  const stopped = shutdownRequested();
  const disks = new DrbdWatch();
  let started: RunningManager | null = null;
  // This comes first, so that a returning node has the current secrets before it runs an agent.
  const secrets = await shareSecrets(ring, { options, local, log }, () => started);
  const manager = await startManager({
    ring,
    executor: agents.executor,
    fencing: agents.fencing,
    describeAgent: describeAgentBy(agents.catalogue),
    queryWorkerProgram: new URL('./nyx-query-worker.ts', import.meta.url),
    agentsOf,
    askAddresses: await shareAddresses(ring, log),
    resolveSecret: (name) => secrets.read(name),
    alerts: withConsoleLink(agents, local, () => started),
    network,
    broadcast: (text) => broadcast(text, log),
    openWitness: openWitnessPort,
    replication: disks,
    databases: agents.databases,
    clients: new ClientWatch(),
    stateDirectory: managerStateIn(stateDirectory),
    runDirectory,
    configurationFile: { path: options.configurationFile, text: local.document },
    node: local.settings.self,
    clock: monotonicClock,
    wallClock,
    random: cryptographicRandom,
    log,
  });
  started = manager;
  secrets.onChange(() => manager.refreshSecrets());
  secrets.reportProblems();
  void watchDrbdFiles(manager, disks, log);
  const programCalls = await listenForPrograms(programs.socket, answeringBy(manager, agents), log);
  stopped.then(() => manager.shutDown());
  const api = await serveApi({ ring, manager, agents, options, local, log, logs, disks, network, secrets });
  const end = await firstEnd(manager, ring);
  log.log(end.kind === 'left' ? 'info' : 'warn', 'the manager is exiting', { kind: end.kind, reason: end.reason });
  clearInterval(beat);
  secrets.close();
  // Resources keep running. The next manager process discovers them.
  await within(Promise.all([api.close(), programCalls.close()]), CLOSE_LIMIT_MS);
  return end.kind === 'left' || end.kind === 'unclean' ? MANAGER_EXIT_STATUS[end.kind] : 1;
}

const shareSecrets = async (
  ring: RingClient,
  { options, local, log }: ManagerProcessOptions,
  manager: () => RunningManager | null,
): Promise<SharedSecrets> =>
  SharedSecrets.open(await ring.join('nyx.secrets'), {
    directory: options.secretsDirectory,
    versionsFile: versionsFileIn(options.stateDirectory),
    nodes: () => (manager()?.configuration() ?? local.configuration).nodes,
    uses: () => manager()?.secretUses() ?? null,
    onProblems: (problems) => manager()?.reportProblems('secrets', problems),
    wallClock,
    log,
  });

/** Returns the function that answers the agents' calls of Pacemaker's programs, and reports each refusal. */
const answeringBy =
  (manager: RunningManager, agents: Agents): RunningManager['answerProgram'] =>
  async (call) => {
    const answer = await manager.answerProgram(call);
    if (answer.refusal !== undefined) agents.reportRefusedCall(call.resource, answer.refusal);
    return answer;
  };

interface ApiSources extends ManagerProcessOptions {
  readonly ring: RingClient;
  readonly manager: RunningManager;
  readonly agents: Agents;
  readonly logs: ResourceLogs;
  readonly disks: DrbdWatch;
  readonly network: NetworkEvidence;
  readonly secrets: SharedSecrets;
}

/** Starts the REST API with its listener, and the services that the APIs of other nodes query. */
async function serveApi({
  ring,
  manager,
  agents,
  options,
  local,
  log,
  logs,
  disks,
  network,
  secrets,
}: ApiSources): Promise<StartedApi> {
  const { runDirectory, stateDirectory } = options;
  const { standby, forDoctor } = await startStandby({ ring, manager, agents, options, local, log });
  const examiner = await startDoctor({ ring, manager, agents, options, local, log }, forDoctor);
  const configuration = () => manager.configuration() ?? local.configuration;
  const api = await startApi({
    service: manager,
    onProblems: (problems) => manager.reportProblems('api', problems),
    volumes: () => disks.volumes(),
    registry: registryOnDemand(join(runDirectory, 'ring.sock')),
    doctor: examiner,
    standby,
    createReport: (hours) => createReport(join(runDirectory, 'ring.sock'), hours),
    shareAuditTrail: auditSurvey(ring, log),
    shareTokenUses: tokenSurvey(ring, log),
    askResourceLogs: await logs.share(ring, log),
    askDrbdLayouts: await shareDrbdLayouts(ring, configuration, log),
    collectBackup: await shareBackup({ ring, manager, configuration, directories: options, log }),
    equipment: equipmentOf({
      manager,
      agents: { ...agents, alerts: withConsoleLink(agents, local, () => manager) },
      examiner,
      secrets,
    }),
    askHosts: await shareHostSteps(ring, stateDirectory, manager, log),
    certificateSource: () => certificateSource(local, network),
    clusterKey: await currentKeyIn(local.settings, manager, await retiredKeysIn(stateDirectory)),
    log,
    clock: monotonicClock,
    wallClock,
    random: cryptographicRandom,
    tls: () => listenAddressesOf(manager, local),
    listener: await listenerLaunch(runDirectory, log),
    consoleDirectory: consoleDirectory(),
    socketPath: join(runDirectory, 'api.sock'),
    directory: apiDirectoryIn(stateDirectory),
  });
  reportDirectories(local.settings, options, manager);
  setInterval(() => void api.renewCertificate(), CERTIFICATE_CHECK_INTERVAL_MS).unref();
  // A new cluster key means a new CA, and clients may already have its certificate from another node.
  watchFile(local.settings.keyFile, { persistent: false, interval: KEY_CHECK_INTERVAL_MS }, api.renewCertificate);
  // A lost ring connection ends the manager anyway.
  ring
    .join('nyx.sessions')
    .then(api.shareSessions)
    .catch(() => {});
  return api;
}

/**
 * Resolves on SIGTERM, by which the ring process asks the manager to shut down gracefully. The manager closes the IPC
 * channel once its signal handler is installed, and the ring process waits for that before it sends SIGTERM.
 */
function shutdownRequested(): Promise<unknown> {
  const asked = once(process, 'SIGTERM');
  // Ctrl-C goes to the whole process group. Ignore it here and let the ring process handle it.
  process.on('SIGINT', () => {});
  if (process.connected) process.disconnect?.();
  return asked;
}

/**
 * Gives the API its own connection to the ring, opened on first use. On the manager's connection, registry requests would
 * delay cluster messages, and a ring process from a release without a registry would disconnect the manager.
 */
function registryOnDemand(socketPath: string): () => Promise<Registry> {
  let connection: Promise<RingClient> | null = null;
  const forget = (): void => {
    connection = null;
  };
  return async () => {
    if (connection === null) {
      connection = connectRing({ socketPath });
      connection.then(({ closed }) => closed).then(forget, forget);
    }
    return (await connection).registry;
  };
}

/** The addresses and the port follow the committed configuration. */
function listenAddressesOf(manager: RunningManager, local: LocalConfiguration) {
  const configuration = manager.configuration() ?? local.configuration;
  return { ...listenAddresses(configuration, addressesOfHost), port: configuration.ports.api };
}

/** Adds the link to this node's console to each alert. The node that can deliver an alert is the likeliest to be reachable. */
const withConsoleLink = (
  { alerts }: Agents,
  local: LocalConfiguration,
  manager: () => RunningManager | null,
): Agents['alerts'] => ({
  send(delivery) {
    const configuration = manager()?.configuration() ?? local.configuration;
    const own = { node: local.settings.self, port: configuration.ports.api };
    const consoleUrl = consoleUrlOf(configuration, own, addressesOfHost);
    return alerts.send({ ...delivery, payload: { ...delivery.payload, ...(consoleUrl && { consoleUrl }) } });
  },
});

/** Returns the directory of the web console: the installed one, or else the build in the source tree. */
const consoleDirectory = (): string =>
  ['../console/', '../../console/dist/']
    .map((path) => fileURLToPath(new URL(path, import.meta.url)))
    .find((directory) => existsSync(join(directory, 'index.html'))) ?? '';

/**
 * Returns the addresses for network monitoring at startup: only the heartbeat link addresses, because the floating IP
 * addresses are not known yet.
 */
function linksOf({ settings: { self, nodes } }: LocalConfiguration): WatchedAddresses {
  const addresses = (isOwn: boolean): readonly string[] =>
    nodes.filter(({ name }) => (name === self) === isOwn).flatMap(({ links }) => links);
  return { floating: [], linkAddresses: addresses(true), peerAddresses: addresses(false) };
}

/** Returns the current cluster key, from which the CA is derived, and the node's current names. */
async function certificateSource({ settings }: LocalConfiguration, network: NetworkEvidence) {
  const { cluster, keyFile, self } = settings;
  const [clusterKey] = await readKeyFile(keyFile);
  assert(clusterKey !== undefined, 'a valid key file must contain at least one key');
  return { cluster, clusterKey, names: await namesOfHost(self, network.watched) };
}

/**
 * Returns a function that returns the cluster key from memory, so that a request never blocks the manager on the disk. The
 * ring process may replace the file at any time. While it is unreadable, the ring keeps its key, and so does this function.
 * After each reading, `manager` gets the file's keys and problems.
 */
async function currentKeyIn(
  { keyFile, self }: LocalConfiguration['settings'],
  manager: RunningManager,
  retiredKeys: string[],
): Promise<() => Uint8Array> {
  let key = cryptographicRandom.bytes(32);
  let reading = Promise.resolve();
  const read = (): Promise<void> => {
    reading = reading.then(async () => {
      // The renewal of the certificate reports the error.
      const keys = await readKeyFile(keyFile).catch(() => []);
      key = keys[0] ?? key;
      if (keys.length > 0) manager.noteKeys(keys.map(keyDigest), retiredKeys);
      manager.reportProblems('key', await keyProblems(self, keyFile));
    });
    return reading;
  };
  watchFile(keyFile, { persistent: false, interval: KEY_CHECK_INTERVAL_MS }, read);
  try {
    // A rotation ends all sessions. With polling alone, they would last for another second.
    watch(dirname(keyFile), { persistent: false }, (_, name) => name === basename(keyFile) && read()).on('error', read);
  } catch {
    // The host has no inotify watches left.
  }
  await read();
  return () => key;
}

const apiDirectoryIn = (stateDirectory: string): string => join(stateDirectory, 'api');

function reportDirectories(
  { keyFile, self }: LocalConfiguration['settings'],
  options: Omit<PrivatePaths, 'keyFile' | 'apiDirectory'> & { readonly stateDirectory: string },
  manager: RunningManager,
): void {
  const paths = { ...options, keyFile, apiDirectory: apiDirectoryIn(options.stateDirectory) };
  void watchDirectories(self, paths, (problems) => manager.reportProblems('directories', problems));
}

/** Returns the digests that `nyxctl restore` or `nyxctl join` has left, if this host replaces another. */
const retiredKeysIn = async (stateDirectory: string): Promise<string[]> =>
  (await readFile(join(stateDirectory, RETIRED_KEYS_NAME), 'utf8').catch(() => '')).match(/^\w{1,64}$/gm) ?? [];

async function processesOf(log: Log): Promise<Pick<AgentsOptions, 'processes'>> {
  const processes = await lightProcesses();
  if (processes.isAvailable) return { processes: processes.port };
  log.log('warn', processes.reason);
  return {};
}

const firstEnd = (manager: RunningManager, ring: RingClient): Promise<ManagerEnd> =>
  Promise.race([
    manager.ended,
    ring.closed.then((error): ManagerEnd => ({ kind: 'ring-lost', reason: error.message })),
  ]);

/** Broadcasts with `wall`. Errors are ignored, because the message is also logged. */
function broadcast(text: string, log: Log): void {
  log.log('warn', text);
  try {
    execFile('wall', [toEnglish(text)], () => {});
  } catch {
    // An unfit host may be unable to create a process.
  }
}

/** Connects the manager to the witness clients, which are loaded only in a cluster that has a witness. */
const openWitnessPort: OpenWitnessPort = async (location, credentials) => {
  const { openWitness, proveStore } = await import('@nyx/witness');
  const store = openWitness(location, credentials);
  return { ...store, prove: (key) => proveStore(store, key) };
};

/** Connects this node's audit trail to those of the other nodes, for `nyxctl audit`. */
const auditSurvey =
  (ring: RingClient, log: Log): NonNullable<StartApiOptions['shareAuditTrail']> =>
  async (respond) => {
    const survey = new GroupSurvey(await ring.join('nyx.audit'), {
      command: 'nyxctl audit',
      question: AuditQuery,
      answer: NodeAuditRecords,
      respond,
      log,
    });
    return (query, limitMs) => survey.ask(query, limitMs);
  };

/** Connects this node's uses of API tokens to those of the other nodes. */
const tokenSurvey =
  (ring: RingClient, log: Log): NonNullable<StartApiOptions['shareTokenUses']> =>
  async (respond) => {
    const survey = new GroupSurvey(await ring.join('nyx.tokens'), {
      command: 'nyxctl token list',
      question: Type.Object({}),
      answer: NodeTokenUses,
      respond,
      log,
    });
    return (limitMs) => survey.ask({}, limitMs);
  };

/**
 * Returns a function that looks up the action defaults (timeouts, intervals) in an agent's metadata. That function
 * returns null if the agent is missing or its metadata is unreadable.
 */
function describeAgentBy(catalogue: NodeCatalogue): DescribeAgent {
  return async (agent) => {
    const metadata = await catalogue.metadata(agent);
    if (isNyxError(metadata)) return null;
    const operations = metadata.actions.map(({ name, timeoutMs, intervalMs, depth, role }) => ({
      name,
      timeoutMs,
      intervalMs,
      depth,
      role,
    }));
    return { agent, operations };
  };
}

/**
 * Throws `NYX_HOST_CONFIGURATION_UNUSABLE` if the file is invalid and could become the cluster's first configuration.
 * The check is skipped if this node has stored state or other managers are running, because the node then uses the
 * cluster's configuration. The rules are those of `nyxctl config apply`, including the checks against installed agents.
 */
async function checkBootstrapFile(
  { configurationFile: path, stateDirectory }: Pick<DaemonOptions, 'configurationFile' | 'stateDirectory'>,
  { document }: Pick<LocalConfiguration, 'document'>,
  ring: Pick<RingClient, 'status'>,
  agentsOf: (names: readonly string[]) => Promise<KnownAgents>,
): Promise<void> {
  if (isBootstrapped(stateDirectory)) return;
  const { groups } = await ring.status();
  if (groups.some(({ group, members }) => group === MANAGER_GROUP && members.length > 0)) return;
  const agents = await agentsOf(agentsNamed(document));
  const surroundings = { host: thisHost(), files: hostFiles, checkTiming: timingProblem, agents, previous: document };
  const read = readNewConfiguration(document, path, surroundings);
  if (!read.ok) throw unusableConfiguration(path, read.errors);
}

/** The run directory that nyx-listener.service uses. */
const UNIT_RUN_DIRECTORY = '/run/nyx';
/** The user and group ID on a host without the package's user. Neither Debian nor systemd allocates it. */
const RESERVED_ID = 65_524;

/** Reads the file instead of asking NSS, so that an unreachable directory server cannot delay the manager. */
async function installedAccount(): Promise<ListenerLaunch['account']> {
  const users = await readFile('/etc/passwd', 'utf8').catch(() => '');
  const [, uid, gid] = /^nyx-listener:[^:]*:([1-9]\d*):([1-9]\d*):/m.exec(users) ?? [];
  return uid === undefined ? null : { uid: Number(uid), gid: Number(gid) };
}

/** False for an ordinary user, and in a user namespace that maps only one user. */
async function canChangeUser(): Promise<boolean> {
  const map = await readFile('/proc/self/uid_map', 'utf8').catch(() => '');
  return process.getuid?.() === 0 && !/^\s*0\s+\d+\s+1\s*$/.test(map);
}

/** Chooses how the listener runs: as a systemd unit or as the manager's child, and as which user. Never rejects. */
async function listenerLaunch(runDirectory: string, log: Log): Promise<ListenerLaunch> {
  const program = new URL('./nyx-listener.ts', import.meta.url);
  if (!(await canChangeUser())) {
    log.log('warn', "the listener runs as the manager's user, because no other user is available");
    return { program, account: null };
  }
  const account = await installedAccount();
  const unit = process.env.NYX_LISTENER_UNIT;
  if (unit && account !== null && runDirectory === UNIT_RUN_DIRECTORY) return { unit, account };
  return { program, account: account ?? { uid: RESERVED_ID, gid: RESERVED_ID } };
}
