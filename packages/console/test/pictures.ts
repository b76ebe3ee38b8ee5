/** Status and event fixtures for the console's model tests, in the format of the API. */
import type { JournalEntry, ResourceStatus, StatusView } from '@nyx/crm/contract';

export const resource = (id: string, change: Partial<ResourceStatus> = {}): ResourceStatus => ({
  id,
  agent: 'ocf:heartbeat:nginx',
  group: 'shop',
  state: 'started',
  managed: true,
  node: 'alpha',
  since: '2026-12-03T14:02:11.000Z',
  activeOn: ['alpha'],
  instances: null,
  operation: null,
  failCounts: {},
  detection: null,
  implementation: null,
  why: 'it runs there',
  ...change,
});

const node = (name: string, id: number): StatusView['nodes'][number] => ({
  name,
  id,
  state: 'online',
  standby: false,
  dc: id === 1,
  links: [],
  pending: null,
});

export const picture = (change: Partial<StatusView> = {}): StatusView => ({
  cluster: 'nyx',
  seenBy: 'beta',
  at: '2026-12-21T03:00:00.000Z',
  verdict: { state: 'healthy', severity: 'ok', headline: 'shop is running on alpha.', takeover: null, problems: [] },
  services: [],
  manager: { state: 'member', reason: '' },
  quorum: { quorate: true, votes: 2, expectedVotes: 2, twoNode: true, waitingFor: [], reason: '' },
  dc: 'alpha',
  settled: true,
  configuration: { version: 1, digest: '', author: 'alpha' },
  overrides: [],
  fencing: { enabled: true, devices: [], delay: { ms: 0, origin: '' }, pending: [] },
  nodes: [node('alpha', 1), node('beta', 2)],
  resources: [resource('disk'), resource('web')],
  replicas: [],
  takeoverGaps: [],
  lastFailoverTest: null,
  failures: [],
  warnings: [],
  lastEvent: 0,
  ...change,
});

const START_MS = Date.parse('2026-12-21T03:00:00.000Z');

/** Creates an event that occurs `afterMs` after 03:00 UTC. */
export const entry = (
  seq: number,
  afterMs: number,
  kind: JournalEntry['kind'],
  change: Partial<JournalEntry> = {},
): JournalEntry => ({
  seq,
  at: new Date(START_MS + afterMs).toISOString(),
  by: 'beta',
  kind,
  message: `${kind} ${seq}`,
  node: null,
  resource: null,
  cause: null,
  data: {},
  ...change,
});

/** The events of a failover: alpha loses power, and beta takes over its two resources. */
export const failover: readonly JournalEntry[] = [
  entry(1, 0, 'node-lost', { node: 'alpha', data: { silentMs: 200 } }),
  entry(2, 0, 'dc', { node: 'beta', cause: 1 }),
  entry(3, 50, 'fencing-succeeded', { node: 'alpha', cause: 1 }),
  entry(4, 50, 'operation-started', { resource: 'disk', cause: 3, data: { operation: 'start' } }),
  entry(5, 80, 'operation-finished', { resource: 'disk', cause: 4, data: { operation: 'start' } }),
  entry(6, 90, 'operation-finished', { resource: 'disk', cause: 4, data: { operation: 'monitor' } }),
  entry(7, 150, 'operation-finished', { resource: 'web', cause: 4, data: { operation: 'start' } }),
  entry(8, 160, 'link-down', { node: 'alpha' }),
  entry(9, 170, 'settled'),
  entry(10, 9000, 'service-back', { resource: 'shop', cause: 1, data: { awayMs: 350, estimated: true } }),
];
