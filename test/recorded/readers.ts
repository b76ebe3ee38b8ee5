/**
 * Opens each stored format of a recording with the product's own reader.
 *
 * The recorder runs this file with the code of the release, and saves the results. The tests run it with the current code,
 * and require the same results. If a reader's interface changes, adapt the call and keep the form of the result.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type Log, silentLog } from '@nyx/foundation';
import { MountedDevices } from '../../packages/agents/src/host/mounted-devices.ts';
import { OperationRecords } from '../../packages/agents/src/io/operation-records.ts';
import { SessionKeys } from '../../packages/api/src/access/session-keys.ts';
import { readRecords } from '../../packages/api/src/audit/read-records.ts';
import { openOutageStore } from '../../packages/api/src/storage/outage-store.ts';
import { clusterCertificate } from '../../packages/api/src/tls/cluster-certificate.ts';
import { readSharedCertificate } from '../../packages/api/src/tls/site-certificate.ts';
import type { ClusterConfiguration } from '../../packages/config/src/index.ts';
import { serviceLayout } from '../../packages/config/src/model/service-layout.ts';
import { readDocument } from '../../packages/crm/src/environment.ts';
import { CheckpointFiles } from '../../packages/crm/src/io/checkpoint-files.ts';
import { decodeMessage } from '../../packages/crm/src/io/codec.ts';
import { type OriginOptions, readOrigin } from '../../packages/crm/src/io/origin.ts';
import { StateStore } from '../../packages/crm/src/io/state-store.ts';
import { readRecord, recordKey } from '../../packages/crm/src/member/witness/record.ts';
import type { ClusterState } from '../../packages/crm/src/replicated/state/cluster-state.ts';
import { HostSteps } from '../../packages/daemon/src/handover/host-steps.ts';
import { nodeNameIn } from '../../packages/daemon/src/local-configuration.ts';
import { refuseImplicitPortChange } from '../../packages/daemon/src/ring-port.ts';
import { DATAGRAM_FORMAT } from '../../packages/membership/src/core/protection/datagram-header.ts';
import { RING_FORMAT } from '../../packages/membership/src/core/ring/options.ts';
import { keyDigest, readKeyFile } from '../../packages/membership/src/io/key-file.ts';
import { RingStore } from '../../packages/membership/src/io/ring-store.ts';
import { SecretStore } from '../../packages/secrets/src/io/secret-store.ts';
import { ClusterRecords } from '../../packages/witness/src/server/cluster-records.ts';
import { ClusterTokens } from '../../packages/witness/src/server/tokens.ts';
import { NODES } from './recordings.ts';

const [NODE] = NODES;
export const ETC = `${NODE}/etc/nyx`;
export const VAR = `${NODE}/var/lib/nyx`;
export const RUN = `${NODE}/run/nyx`;
export const LARGER_CLUSTER = 'larger-cluster/ring';
export const MOUNT_POINT = '/srv/data';
export const OPERATIONS = `${RUN}/operations`;
export const MOUNTS = `${RUN}/mounted-devices.json`;

export const textIn = (root: string, path: string): string => readFileSync(join(root, path), 'utf8');

/** For the readers that only log a file which they cannot use. */
const throwingLog: Log = {
  ...silentLog,
  log(_level, message, fields) {
    throw new Error(`${message}: ${JSON.stringify(fields)}`);
  },
};

export async function stateIn(root: string): Promise<ClusterState> {
  const { state } = (await StateStore.open(join(root, VAR, 'manager'))).recovered;
  if (state === null) throw new Error('the state log is empty');
  return state;
}

function readingOf(root: string, path: string) {
  const reading = readDocument(textIn(root, path), path);
  if (!reading.ok) throw new Error(reading.refusal.message);
  return reading;
}

export const configurationIn = (root: string): ClusterConfiguration => readingOf(root, `${ETC}/nyx.yaml`).configuration;

/** Maps the node's own file and each documented configuration. */
function ofConfigurations<Value>(root: string, map: (reading: ReturnType<typeof readingOf>) => Value) {
  const paths = [
    `${ETC}/nyx.yaml`,
    ...readdirSync(join(root, 'configurations')).map((name) => `configurations/${name}`),
  ];
  return Object.fromEntries(paths.map((path) => [basename(path), map(readingOf(root, path))]));
}

export const ringStoreIn = (root: string, directory = `${VAR}/ring`): RingStore =>
  new RingStore({
    stateDirectory: join(root, directory),
    runDirectory: join(root, RUN),
    log: throwingLog,
    wallClock: { epochMs: () => 0 },
  });

/** The stand-in for a running manager, of which a reader uses only these parts. */
const managerWith = <Service>(parts: object): Service => parts as Service;

export const openSessionKeys = (root: string, log: Log): Promise<SessionKeys> => {
  const status = () => ({ seenBy: NODE, nodes: NODES.map((name) => ({ name })) });
  const manager = managerWith<Parameters<typeof SessionKeys.open>[1]>({ status, users: { onChange() {} } });
  return SessionKeys.open(join(root, VAR, 'api/session-keys.json'), manager, log);
};

export const secretStoreIn = (root: string): SecretStore =>
  new SecretStore(join(root, ETC, 'secrets'), join(root, VAR, 'secret-versions.json'));

/** Returns the events of the stored outages. The store is told to save `replacement` instead, if that is given. */
export async function storedOutages(root: string, log: Log, replacement?: readonly unknown[]): Promise<unknown> {
  let outages: unknown;
  const history = (stored: unknown) => {
    outages ??= stored;
    return { outagesToSave: () => replacement ?? stored };
  };
  const manager = managerWith<Parameters<typeof openOutageStore>[1]>({ history, onEvent: () => () => {} });
  await (await openOutageStore(join(root, VAR, 'api/outages.json'), manager, log)).close();
  return outages;
}

export const READERS = {
  'the state log': async (root): Promise<unknown> => (await StateStore.open(join(root, VAR, 'manager'))).recovered,

  // Two releases with different digests would take equal files for different ones.
  'the configurations': (root) => ofConfigurations(root, ({ digest, featureLevel }) => ({ digest, featureLevel })),

  'the names of the services': (root) =>
    ofConfigurations(root, ({ configuration }) => serviceLayout(configuration).services.map(({ id }) => id)),

  'the cluster key': async (root) => (await readKeyFile(join(root, ETC, 'cluster.key'))).map(keyDigest),

  async 'the secrets and their versions'(root) {
    const store = secretStoreIn(root);
    await store.load();
    return Promise.all(
      store.entries().map(async (entry) => [entry, entry.isRemoved || (await store.read(entry.name))]),
    );
  },

  // Remote clients have the fingerprint of the CA, which is derived from the key.
  async 'the certificates'(root) {
    const [clusterKey = new Uint8Array()] = await readKeyFile(join(root, ETC, 'cluster.key'));
    const { authority, leaf } = clusterCertificate({ cluster: configurationIn(root).cluster, clusterKey });
    const store = secretStoreIn(root);
    const site = await readSharedCertificate(managerWith({ read: (name: string) => store.read(name) }));
    return { authority: authority.fingerprint256, leaf: leaf.fingerprint256, site };
  },

  'the node name': (root) => readFileSync(nodeNameIn(join(root, VAR)), 'utf8').trim(),

  // The node would refuse to start if it took the recorded port for another one.
  'the ring port': (root) =>
    refuseImplicitPortChange(
      { configurationFile: 'nyx.yaml', stateDirectory: join(root, VAR) },
      readingOf(root, `${ETC}/nyx.yaml`),
    ),

  async 'the witness identity of a restored host'(root) {
    const options = managerWith<OriginOptions>({
      ring: { status: async () => ({ version: '' }) },
      stateDirectory: join(root, 'restored/var/lib/nyx/manager'),
      runDirectory: join(root, 'restored/run'),
      configurationFile: { path: 'nyx.yaml', text: textIn(root, 'restored/etc/nyx/nyx.yaml') },
      node: NODE,
      random: { bytes: (count: number) => new Uint8Array(count) },
      log: throwingLog,
    });
    return (await readOrigin(options)).witnessIdentity;
  },

  'the outages': (root) => storedOutages(root, throwingLog),

  async 'the session keys'(root) {
    await openSessionKeys(root, throwingLog);
    const [own, ...peers] = JSON.parse(textIn(root, `${VAR}/api/session-keys.json`)).nodes;
    // Each start puts a new key in front of the earlier ones.
    return [{ ...own, keys: own.keys.slice(1) }, ...peers];
  },

  'the audit trail': (root) => {
    const directory = join(root, VAR, 'api/audit');
    const names = readdirSync(directory).toSorted();
    return Promise.all(names.map((name) => readRecords(join(directory, name), { limit: 1000 })));
  },

  'the ring sequence number': (root) => ringStoreIn(root).load().reservedRingSeq,

  'the expected votes': (root) => ringStoreIn(root, LARGER_CLUSTER).loadVotes(),

  async 'the witness record and token'(root) {
    const [directory, state] = [join(root, 'witness'), await stateIn(root)];
    const cluster = new ClusterTokens(directory).clusterOf(textIn(root, `${ETC}/secrets/witness`).trim());
    const stored = await new ClusterRecords(directory, cluster ?? '').read(recordKey(state));
    return { cluster, reading: readRecord(state, NODE, stored) };
  },

  'the record of a handover': (root) => new HostSteps(join(root, 'adopted'), configurationIn(root)).isUnfinished(),

  async 'the operation records'(root) {
    const ids = readdirSync(join(root, OPERATIONS)).map(
      (name) => JSON.parse(textIn(root, `${OPERATIONS}/${name}`).split('\n')[0] ?? '').operationId,
    );
    const records = new OperationRecords(join(root, OPERATIONS));
    // An operation that is spared is never signaled, whichever process has its pid on this machine.
    return (await records.sweep(ids)).toSorted().map((id) => ({ ...records.inherited(id)?.stored, pid: null }));
  },

  'the mounted devices': (root): unknown => new MountedDevices(join(root, MOUNTS)).of(MOUNT_POINT),

  'the checkpoint of the manager'(root) {
    const { note, state, operations } = new CheckpointFiles(join(root, RUN), { nowMs: () => 0 }, throwingLog).read();
    return { note, state, operations };
  },

  'the formats of the messages': (root) => ({
    message: decodeMessage(readFileSync(join(root, 'message'))),
    DATAGRAM_FORMAT,
    RING_FORMAT,
  }),
} satisfies Record<string, (root: string) => unknown>;

export type Format = keyof typeof READERS;

/** Returns the content of a format as plain JSON. A reader may write to the files. */
export const contentOf = async (format: Format, root: string): Promise<unknown> =>
  JSON.parse(JSON.stringify((await READERS[format](root)) ?? null));
