/** Tests what the observation derives beyond one node's state: bans, node states, live migrations and clone instances. */

import { describe, expect, it } from 'vitest';
import { compile } from '../../src/compile/compile.ts';
import type { FailCount } from '../../src/index.ts';
import { observe } from '../../src/observe/observe.ts';
import { dummy, member } from '../models.ts';
import { modelOf, NOW_MS, observationOf, observed, records, type Situation, TIMEOUT_MS } from './histories.ts';

const counted = (count: number, more: Partial<FailCount> = {}): Situation => ({
  a: 'stop',
  meta: { 'migration-threshold': '3' },
  failCounts: [
    { node: 'a', resource: 'db', operation: 'monitor', intervalMs: 10_000, count, lastFailureMs: NOW_MS, ...more },
  ],
});
const EXPIRED = { lastFailureMs: NOW_MS - 2 * TIMEOUT_MS };

it.each<[string, Situation, readonly string[]]>([
  ['fewer failures than the threshold ban nothing', counted(2), []],
  ['the threshold bans the node', counted(3), ['threshold a']],
  ['a retry waives it', counted(3, { isWaived: true }), []],
  ['it expires', counted(3, EXPIRED), []],
  ['unless the expiry is suspended', counted(3, { lastFailureMs: 0 }), ['threshold a']],
  ['or the operation blocks', { ...counted(3, EXPIRED), onFail: { monitor: 'block' } }, ['threshold a']],
  ['ignored failures do not count', { ...counted(3), onFail: { monitor: 'ignore' } }, []],
  ['a hard error bans only its node', { a: 'start=6 stop' }, ['hard-error a']],
  ['missing software bans it whatever on-fail says', { a: 'probe=5', onFail: { probe: 'stop' } }, ['hard-error a']],
  ['a hard error lasts as long as any fail count', { ...counted(1), a: 'old:start=5 stop' }, ['hard-error a']],
  ['on-fail: stop bans all nodes', { a: 'monitor=1 stop', onFail: { monitor: 'stop' } }, ['on-fail-stop all']],
  ['also after a new probe', { a: 'monitor=1 | probe', onFail: { monitor: 'stop' } }, ['on-fail-stop all']],
  ['until it expires', { a: 'old:monitor=1 stop', onFail: { monitor: 'stop' } }, []],
  ['a failed promotion is not repeated at once', { a: 'start promote=1 demote' }, ['failed-promotion a']],
  ['but after the restart', { a: 'promote=1 demote stop start' }, []],
  ['stop-only', { a: 'start', b: 'start', meta: { 'multiple-active': 'stop_only' } }, ['stop-only all']],
])('bans: %s', (_, situation, bans) => {
  expect(observed(situation).bans.map(({ cause, node }) => `${cause} ${node ?? 'all'}`)).toEqual(bans);
});

it('names the time at which a failure expires, and has it cleared from then on', () => {
  const { recheckAtMs, obsoleteFailures } = observationOf(counted(1));
  expect([recheckAtMs, obsoleteFailures]).toEqual([NOW_MS + TIMEOUT_MS + 1, []]);
  expect(observationOf({ ...counted(1), nowMs: recheckAtMs ?? 0 })).toMatchObject({
    recheckAtMs: null,
    obsoleteFailures: [{ slot: 'db', node: 'a', reason: { code: 'failure-expired' } }],
  });
});

it.each<[string, Situation, readonly string[]]>([
  ['a managed resource', {}, ['changed-since-failure']],
  ['no unmanaged one', { isObserved: true }, []],
  ['no blocked one', { isUnfenced: true }, []],
  ['no replica, which may be stale', { clone: { promotable: 'true' } }, []],
])('new parameters clear the failures of %s', (_, more, reasons) => {
  expect(obsoleteAfterChange('db_last_failure_0', more)).toEqual(reasons);
});

it("new parameters leave a live cluster's ordinary failures to the manager", () => {
  expect(obsoleteAfterChange('db_monitor_0', {})).toEqual([]);
});

function obsoleteAfterChange(id: string, more: Situation): readonly string[] {
  const operations = records('probe=1').map((record) => ({ ...record, id, digests: { all: 'former' } }));
  const history = [{ node: 'a', resource: 'db', operations, earlierFailures: records('stop=1', 1) }];
  return observationOf({ ...counted(3), history, ...more }).obsoleteFailures.map(({ reason }) => reason.code);
}

it.each<[string, Situation, string]>([
  ['a member runs resources', {}, 'online available'],
  ['not in standby', { nodeA: { standby: true } }, 'online'],
  ['nor after on-fail: standby', { a: 'monitor=1 stop', onFail: { monitor: 'standby' } }, 'online'],
  ['nor while it shuts down', { nodeA: { shutdownRequested: true } }, 'online'],
  ['a joining node is awaited', { nodeA: { presence: 'joining' } }, 'joining'],
  ['a lost node is fenced', { nodeA: { presence: 'lost' } }, 'absent node-lost'],
  ['not without quorum', { nodeA: { presence: 'lost' }, quorate: false }, 'absent node-lost impossible'],
  ['not without a device', { nodeA: { presence: 'lost' }, fenceDevices: [] }, 'absent node-lost impossible'],
  ['not for unmanaged resources', { nodeA: { presence: 'lost' }, isObserved: true }, 'absent node-lost impossible'],
  ['without fencing it counts as off', { nodeA: { presence: 'lost' }, isUnfenced: true }, 'absent'],
  [
    'a member is fenced even without quorum',
    { nodeA: { presence: 'joining', fenceRequested: { code: 'fencing-requested' } }, quorate: false },
    'joining fencing-requested',
  ],
  ['a node that left is off', { nodeA: { presence: 'left' } }, 'absent'],
  ['unless its history disagrees', { a: 'start', nodeA: { presence: 'left' } }, 'absent active-there'],
  ['a failed stop fences', { a: 'start stop=1' }, 'online failed-there'],
  ['so does on-fail: fence', { a: 'start monitor=7', onFail: { monitor: 'fence' } }, 'online failed-there'],
  ['a probe decides about an earlier failed stop', { a: 'stop=1 | probe=0' }, 'online available'],
])('nodes: %s', (_, situation, expected) => {
  const { contact, isAvailable, fencing } = observationOf(situation).nodes.get('a') ?? {};
  const words = [
    contact,
    isAvailable && 'available',
    fencing?.reason.code,
    fencing?.isPossible === false && 'impossible',
  ];
  expect(words.filter(Boolean).join(' ')).toBe(expected);
});

it.each<[string, string, string, string, Situation?]>([
  ['is being sent', 'start migrate_to=pending', 'probe migrate_from=pending', 'sent: a, b'],
  ['has been sent', 'start migrate_to', 'probe', 'sent: a, b'],
  ['has been received', 'start migrate_to', 'probe late:migrate_from', 'received: b'],
  ['is complete', 'start migrate_to stop', 'probe migrate_from', 'b'],
  ['has failed on the source', 'start migrate_to=1', 'probe', 'stop a, stop b'],
  ['has failed on the target', 'start migrate_to', 'probe late:migrate_from=1', 'stop a, stop b'],
  ['was cleaned up only on the source', 'start migrate_to=1 stop', 'probe', 'stop b'],
  ['was cleaned up only on the target', 'start migrate_to=1', 'late:stop', 'stop a'],
  ['waits for the probe of its target', 'start migrate_to', '', 'a'],
  ['has lost its source', 'start migrate_to=pending', '', 'stop a, stop b', { nodeA: { presence: 'lost' } }],
])('a live migration that %s', (_, a, b, expected, more = {}) => {
  const { migration, copies } = observed({ a, b, ...more });
  const places = copies.map(({ node, recovery }) => (recovery ? `${recovery} ${node}` : node)).join(', ');
  expect(migration ? `${migration.stage}: ${places}` : places).toBe(expected);
});

describe('slots', () => {
  const slotsOf = (situation: Situation): readonly string[] => {
    const { slots, observation } = observe(compile(modelOf(situation)));
    return slots.map(({ id, isRemoved }) =>
      [
        id,
        ...(observation.slots.get(id)?.copies ?? []).map(({ node }) => node),
        ...(isRemoved ? ['removed'] : []),
      ].join(' '),
    );
  };
  const { agent } = dummy('db');
  const running = (node: string, resource: string) => ({ node, resource, agent, operations: records('start') });

  it.each<[string, Situation, readonly string[]]>([
    ['active instances get the lowest numbers', { clone: {}, a: 'probe', b: 'start' }, ['db:0 b', 'db:1']],
    [
      'a surplus instance is never the promoted one',
      { clone: { 'clone-max': '1', promotable: 'true' }, a: 'start', b: 'start promote' },
      ['db:0 b', 'db:1 a removed'],
    ],
    [
      'a unique instance keeps its number',
      { clone: { 'globally-unique': 'true' }, history: [running('a', 'db:1'), running('a', 'db:7')] },
      ['db:0', 'db:1 a', 'db:7 a removed'],
    ],
    ['a removed resource comes last', { history: [running('b', 'old')] }, ['db', 'old b removed']],
    [
      'the members of a cloned group on one node are one instance',
      {
        resources: [
          {
            kind: 'clone',
            id: 'c',
            settings: {},
            child: { kind: 'group', id: 'g', settings: {}, members: [dummy('x'), dummy('y')] },
          },
        ],
        history: [running('a', 'x'), running('b', 'x'), running('b', 'y')],
      },
      ['x:0 a', 'y:0', 'x:1 b', 'y:1 b'],
    ],
  ])('%s', (_, situation, expected) => {
    expect(slotsOf(situation)).toEqual(expected);
  });

  it('inherit each setting from the nearest level that sets it', () => {
    const child = {
      kind: 'group',
      id: 'g',
      settings: { priority: 3, critical: false },
      members: [dummy('x', { priority: '4' })],
    } as const;
    const { slots } = observe(
      compile(
        modelOf({
          resources: [{ kind: 'clone', id: 'c', settings: { priority: 2, critical: true, stickiness: 7 }, child }],
          resourceDefaults: { priority: 1, stickiness: 100, migrationThreshold: 5 },
        }),
      ),
    );
    expect(slots[0]).toMatchObject({ priority: 4, isCritical: false, stickiness: 7, migrationThreshold: 5 });
  });

  it.each([
    ['never', ['a', 'c']],
    ['exclusive', ['b']],
  ] as const)('are probed as discovery: %s says', (discovery, expected) => {
    const locations = [{ id: 'l', resource: 'db', node: 'b', score: 1, discovery }];
    const nodes = ['a', 'b', 'c'].map((name) => member(name, name));
    const { slots } = observe(compile(modelOf({ nodes, constraints: { locations, colocations: [], orders: [] } })));
    expect([...(slots[0]?.discoverableOn ?? [])]).toEqual(expected);
  });
});
