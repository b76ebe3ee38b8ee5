/** Status and event fixtures for the console's model tests, in the format of the API. */
import type { ResourceStatus, StatusView } from '@nyx/contract';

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
  lastEvent: 0,
  ...change,
});
