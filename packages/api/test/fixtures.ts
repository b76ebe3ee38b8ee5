/** Fixtures for the API tests: real clocks, temporary directories and running APIs. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import type { HostState, NodeProblem, ReplicatedVolume } from '@nyx/contract';
import { NyxError, type Random, silentLog } from '@nyx/foundation';
import { Invitations } from '../src/access/invitations.ts';
import { SessionKeys } from '../src/access/session-keys.ts';
import { Sessions } from '../src/access/sessions.ts';
import { Tokens } from '../src/access/tokens.ts';
import { AuditTrail } from '../src/audit/audit-trail.ts';
import { createApi, type StartApiOptions, type StartedApi, startApi } from '../src/index.ts';
import { TokenUses } from '../src/storage/token-uses.ts';
import { ScriptedCluster } from './scripted-cluster.ts';
import { scriptedEquipment } from './scripted-equipment.ts';

const systemRandom: Random = {
  bytes: (count) => new Uint8Array(randomBytes(count)),
  below: (bound) => randomBytes(6).readUIntBE(0, 6) % bound,
};

/** The real clocks and random source, as a manager uses them, and a fixed cluster key. */
export const systemPorts = {
  clock: { nowMs: () => performance.now() },
  wallClock: { epochMs: () => Date.now() },
  random: systemRandom,
  clusterKey: (): Uint8Array => CERTIFICATE_SOURCE.clusterKey,
};

/** The test entry point of the listener. */
export const TEST_LISTENER = { program: new URL('./listener-program.ts', import.meta.url), account: null };

/** The inputs for the test node's certificate. */
export const CERTIFICATE_SOURCE = {
  cluster: 'nyx',
  clusterKey: new Uint8Array(32).fill(7),
  names: ['nyx-primary', 'localhost', '127.0.0.1', '::1'],
};

/** Creates a temporary directory, which `remove` deletes. */
export function temporaryDirectory(): { readonly path: string; remove(): void } {
  const path = mkdtempSync(join(tmpdir(), 'nyx-api-'));
  return { path, remove: () => rmSync(path, { recursive: true, force: true }) };
}

const FINGERPRINT = Array.from({ length: 32 }, () => 'A7').join(':');

function credentialStores(service: ScriptedCluster) {
  const sessions = new Sessions({
    service,
    sessionKeys: new SessionKeys(
      () => service.status(),
      null,
      async () => {},
    ),
    ...systemPorts,
  });
  const options = { service, sessions, uses: new TokenUses(service.users), ...systemPorts };
  return { sessions, tokens: new Tokens(options), invitations: new Invitations(options) };
}

/** The registry option for tests that run no ring process. */
export const noRegistry: StartApiOptions['registry'] = () =>
  Promise.reject(new NyxError('NYX_RING_UNREACHABLE', 'This test has no ring process.'));

/** Creates the API as served on the local socket, to be called through `inject()`. */
export const localApi = (
  service: ScriptedCluster,
  volumes: readonly ReplicatedVolume[] = [],
  registry = noRegistry,
  equipment = scriptedEquipment(),
) =>
  createApi({
    service,
    doctor: service,
    standby: service.standby,
    equipment,
    volumes: async () => volumes,
    createReport: async () => Readable.from(['archive']),
    askHosts: async () => new Map(service.status().nodes.map(({ id }) => [id, { error: null, state: ADOPTED_HOST }])),
    registry,
    // The directory cannot exist, so these tests leave no files behind.
    audit: new AuditTrail({ directory: '/dev/null/audit', node: 'nyx-primary', log: silentLog, ...systemPorts }),
    history: () => service.history([]),
    ...credentialStores(service),
    log: silentLog,
    ...systemPorts,
    certificate: async () => ({
      fingerprint: FINGERPRINT,
      startsAt: '2026-01-01T00:00:00.000Z',
      expiresAt: '2027-01-01T00:00:00.000Z',
      authority: null,
      node: null,
      names: [],
      address: '0.0.0.0:2224',
    }),
    setSiteCertificate: async () => ({ changed: true, missingOn: [] }),
  });

const ADOPTED_HOST: HostState = {
  begun: true,
  pacemaker: 'stopped',
  units: [],
  dependents: [],
  pacemakerInstalled: true,
  filesToEdit: [],
  handlers: [],
  stockHandler: '/usr/lib/drbd/crm-fence-peer.sh',
  weakVolumes: [],
  manualVolumes: [],
  unsupportedDrbd: [],
  unrestorableFiles: [],
};

export interface ApiFixture {
  readonly service: ScriptedCluster;
  readonly directory: string;
  readonly socketPath: string;
  /** The lists of problems that the API has reported, oldest first. */
  readonly reports: readonly (readonly NodeProblem[])[];
  /** Starts the API. Each call uses the same files. */
  start(change?: Partial<StartApiOptions>): Promise<StartedApi>;
  remove(): Promise<void>;
}

/** Creates a fixture that starts a real API, with listeners and files. */
export function apiFixture(service = new ScriptedCluster()): ApiFixture {
  const directory = temporaryDirectory();
  const socketPath = join(directory.path, 'run', 'api.sock');
  const started: StartedApi[] = [];
  const reports: (readonly NodeProblem[])[] = [];
  return {
    reports,
    service,
    directory: directory.path,
    socketPath,
    async start(change = {}) {
      const api = await startApi({
        service,
        onProblems: (problems) => reports.push(problems),
        doctor: service,
        standby: service.standby,
        equipment: scriptedEquipment(),
        volumes: async () => [],
        registry: noRegistry,
        certificateSource: async () => CERTIFICATE_SOURCE,
        log: silentLog,
        ...systemPorts,
        socketPath,
        directory: join(directory.path, 'lib'),
        tls: () => ({ hosts: ['127.0.0.1'], port: 0 }),
        listener: TEST_LISTENER,
        consoleDirectory: join(directory.path, 'console'),
        ...change,
      });
      started.push(api);
      await api.listenerStarted;
      return api;
    },
    async remove() {
      await Promise.all(started.map((api) => api.close()));
      directory.remove();
    },
  };
}
