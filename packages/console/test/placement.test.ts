/** Tests where the diagram and the table put each resource, and which services a search finds. */
import type { InstanceStatus, ResourceStatus, ServiceStatus, StatusView } from '@nyx/contract';
import { expect, it } from 'vitest';
import { presencesOf } from '../src/model/placement.ts';
import { serviceRowsOf } from '../src/model/service-rows.ts';
import { picture, resource } from './pictures.ts';

const PROMOTED: InstanceStatus = { id: 'data', node: 'alpha', role: 'Promoted', failed: false };
const REPLICA: InstanceStatus = { ...PROMOTED, node: 'beta', role: 'Unpromoted' };
const ONLY_REPLICA = { node: 'beta', activeOn: ['beta'], instances: [REPLICA], lastSeen: [PROMOTED] };
const LOST: Partial<StatusView> = {
  nodes: picture().nodes.map((node) => (node.name === 'alpha' ? { ...node, state: 'lost' } : node)),
};
const PAUSED: Partial<StatusView> = {
  overrides: [{ kind: 'maintenance', node: 'alpha', resource: null, at: '', by: 'alice', reason: '' }],
};
const UNHARMED = 'beta started Unpromoted';

it.each<[string, Partial<StatusView>, Partial<ResourceStatus>, string[]]>([
  ['a lost promoted instance', LOST, { ...ONLY_REPLICA, state: 'unknown' }, ['alpha unknown Promoted', UNHARMED]],
  ['a node in maintenance mode', PAUSED, ONLY_REPLICA, ['alpha maintenance Promoted', UNHARMED]],
  ['a node lost in maintenance mode', { ...LOST, ...PAUSED }, ONLY_REPLICA, ['alpha unknown Promoted', UNHARMED]],
  [
    'one failed instance',
    {},
    { state: 'failed', instances: [{ ...PROMOTED, failed: true }, REPLICA] },
    ['alpha failed Promoted', UNHARMED],
  ],
  ['a primitive on a lost node', LOST, { state: 'unknown', activeOn: [] }, ['alpha unknown Started']],
  [
    'a multiple-active primitive',
    {},
    { activeOn: ['alpha', 'beta'] },
    ['alpha started Started', 'beta started Started'],
  ],
  ['a stopped clone', {}, { state: 'stopped', node: null, activeOn: [], instances: [] }, ['null stopped Started']],
])('gives each node its own state with %s', (_, cluster, change, expected) => {
  const presences = presencesOf(picture(cluster), resource('data', change));
  expect(presences.map(({ node, state, role }) => `${node} ${state} ${role}`)).toEqual(expected);
});

const service = (id: string, change: Partial<ServiceStatus>): ServiceStatus => ({
  id,
  state: 'healthy',
  severity: 'ok',
  resources: [id],
  dependencies: [],
  nodes: ['alpha'],
  addresses: [],
  since: null,
  failCount: 0,
  takeoverNode: null,
  cause: null,
  nextStep: null,
  ...change,
});

it.each([
  ['', ['mail', 'shop']],
  [' SHOP ', ['shop']],
  ['web', ['shop web']],
  ['drbd', ['shop data']],
  ['alpha', ['shop']],
  ['beta', ['shop data']],
  ['mail nginx', ['mail mail']],
  ['mail drbd', []],
])('lists problems first, and shows the members that match "%s"', (query, expected) => {
  const status = picture({
    resources: [
      resource('data', { group: null, agent: 'ocf:linbit:drbd', instances: [PROMOTED, REPLICA] }),
      resource('web'),
      resource('mail', { group: null, node: null, activeOn: [] }),
    ],
    services: [
      service('shop', { resources: ['web'], dependencies: ['data'], state: 'no-redundancy', severity: 'critical' }),
      service('mail', { state: 'down', severity: 'critical', nodes: [] }),
    ],
  });
  const rows = serviceRowsOf(status, query);
  expect(rows.map((row) => [row.service, ...row.matches].map(({ id }) => id).join(' '))).toEqual(expected);
});
