/** Tests that the placement interrupts no working service in vain. `docs/reference/scheduling.md` states the rules. */
import { describe, expect, it } from 'vitest';
import {
  type ClusterModel,
  GENERATED,
  movesForRoom,
  type OrderConstraint,
  type PrimitiveModel,
  schedule,
  why,
} from '../../src/index.ts';
import {
  ban,
  clone,
  colocate,
  group,
  locate,
  MUST,
  modelOf,
  move,
  placed,
  primitive,
  promotable,
  type Sketch,
  separate,
} from './sketch.ts';

type Row = readonly [rule: string, sketch: Sketch, placement: string];

const check = (subject: string, rows: readonly Row[]): void => {
  describe(subject, () => it.each(rows)('%s', (_, sketch, placement) => expect(placed(sketch)).toBe(placement)));
};

const plus = (sketch: Sketch, ...constraints: NonNullable<Sketch['constraints']>): Sketch => ({
  ...sketch,
  constraints: [...(sketch.constraints ?? []), ...constraints],
});

function after(first: string, then: string, more: Partial<OrderConstraint> = {}): OrderConstraint {
  const [resource = '', action] = first.split(' ').reverse();
  const firstAction = action ? 'promote' : 'start';
  return { id: `${first} first`, first: resource, firstAction, then, thenAction: 'start', kind: 'mandatory', ...more };
}

const STOPPED = { 'target-role': 'Stopped' };
const ranked = (id: string, priority: number): PrimitiveModel => primitive(id, { priority: String(priority) });
const monitored = (id: string): PrimitiveModel =>
  primitive(id, {}, { operations: [{ name: 'monitor', intervalMs: 10_000 }] });

const failed = (resource: string, operation: string, ...nodes: readonly string[]): Partial<ClusterModel> => ({
  failCounts: nodes.map((node) => ({ resource, node, operation, intervalMs: 0, count: 1, lastFailureMs: 1 })),
});

const SHOP = {
  resources: [ranked('shop', 100), 'staging'],
  now: 'shop |',
  constraints: [separate('staging', 'shop')],
};
const NO_ROOM = plus(SHOP, ban('staging', 'n2'));
const BOTH = { ...SHOP, now: 'shop | staging' };

check('a separated resource of lower priority', [
  ['moves no working service', NO_ROOM, 'shop |'],
  ['not by its preference either', plus(BOTH, locate('staging', 'n1', 5000)), 'shop | staging'],
  ['nor by a move of its own', plus(BOTH, move('staging', 'n1')), 'shop | staging'],
  [
    'also if only another part of the service has the priority',
    plus(
      { ...NO_ROOM, resources: ['shop', ranked('front', 100), 'staging'], now: 'shop front |' },
      colocate('front', 'shop'),
    ),
    'shop front |',
  ],
  [
    'but a third separated resource lends the service no priority',
    plus(
      { ...NO_ROOM, nodes: 3, resources: ['shop', 'staging', ranked('x', 9)], now: 'shop | | x' },
      separate('x', 'shop'),
      ban('staging', 'n3'),
    ),
    'staging | shop | x',
  ],
  [
    'keeps the service from taking its last node for a preference',
    plus(BOTH, ban('staging', 'n1'), locate('shop', 'n2', 500)),
    'shop | staging',
  ],
  ['yields to a ban', plus(BOTH, ban('shop', 'n1')), 'staging | shop'],
  ['yields to a move', plus(BOTH, move('shop', 'n2')), 'staging | shop'],
  ['yields to a failover', { ...BOTH, nodes: [{ standby: true }, {}] }, '| shop'],
  [
    'which a higher priority does too',
    { ...BOTH, nodes: [{ standby: true }, {}], resources: ['shop', ranked('staging', 100)] },
    '| shop',
  ],
]);

const GUARDED = {
  resources: ['batch', ranked('shop', 100)],
  now: 'shop | batch',
  constraints: [separate('shop', 'batch')],
};
const HELD_BY_SCORES = {
  resources: ['batch', promotable('db'), ranked('shop', 100)],
  now: 'db* shop | batch db',
  scores: { db: [10_000, 1000] },
  constraints: [separate('shop', 'batch'), colocate('shop', 'promoted db'), locate('shop', 'n2', 5000)],
};
const FAILING_BACK = plus(GUARDED, locate('batch', 'n1', 5000));
const CHAIN = {
  resources: ['batch', 'tool', ranked('shop', 100)],
  now: 'batch shop | tool',
  constraints: [separate('tool', 'batch'), separate('shop', 'tool'), locate('batch', 'n2', 5000)],
};

check('a separated resource of higher priority', [
  ['is not displaced by a preference', FAILING_BACK, 'shop | batch'],
  ['also with prefer must', plus(GUARDED, locate('batch', 'n1', MUST), ban('shop', 'n2')), 'shop | batch'],
  [
    'also while a part of it has yet to start',
    plus({ ...FAILING_BACK, resources: [...GUARDED.resources, 'proxy'] }, colocate('proxy', 'shop')),
    'shop proxy | batch',
  ],
  ['unlike one of the same priority', { ...FAILING_BACK, resources: ['batch', 'shop'] }, 'batch | shop'],
  ['yields to a move', plus(GUARDED, move('batch', 'n1')), 'batch | shop'],
  ['trades nodes for its own preference', plus(GUARDED, locate('shop', 'n2', 5000)), 'batch | shop'],
  ['but not if its promotion scores outweigh that preference', HELD_BY_SCORES, 'db* shop | batch db'],
  [
    'also if both preferences together outweigh those scores',
    plus(HELD_BY_SCORES, locate('batch', 'n1', 5000)),
    'db* shop | batch db',
  ],
  [
    'yields if the other service can run completely only on its node',
    plus({ ...GUARDED, resources: [...GUARDED.resources, 'ip'] }, colocate('ip', 'batch'), ban('ip', 'n2')),
    'batch ip | shop',
  ],
  [
    'gets room although its own volume must prefer the node that it cannot use',
    {
      resources: ['batch', 'disk', ranked('shop', 100)],
      now: 'disk | batch',
      constraints: [separate('shop', 'batch'), colocate('shop', 'disk'), ban('shop', 'n1'), locate('disk', 'n1', MUST)],
    },
    'batch | disk shop',
  ],
  [
    'is not displaced to make room for a third one of lower priority',
    plus({ ...GUARDED, resources: [...GUARDED.resources, 'tool'] }, separate('tool', 'batch'), ban('tool', 'n1')),
    'shop | batch',
  ],
  ['is not displaced through a third one', CHAIN, 'batch shop | tool'],
  [
    'but yields to one that is down and gets room',
    plus({ ...CHAIN, now: 'batch shop |' }, ban('tool', 'n2')),
    'tool | batch shop',
  ],
  [
    'and does not turn that move back once it has stopped',
    {
      ...CHAIN,
      now: 'tool |',
      constraints: [...CHAIN.constraints.slice(0, 2), ban('tool', 'n2'), ban('shop', 'n2')],
      more: { justStopped: ['batch', 'shop'].map((resource) => ({ resource, node: 'n1' })) },
    },
    'tool | batch',
  ],
  [
    'is still not displaced through a third one while it restarts',
    { ...CHAIN, now: 'batch | tool', more: { justStopped: [{ resource: 'shop', node: 'n1' }] } },
    'batch shop | tool',
  ],
  [
    'unlike one of the same priority in that chain',
    { ...CHAIN, resources: ['batch', 'tool', 'shop'] },
    'tool | batch shop',
  ],
  [
    'moves nothing through a third one for its preference',
    { ...CHAIN, constraints: [...CHAIN.constraints.slice(0, 2), locate('shop', 'n2', MUST)] },
    'batch shop | tool',
  ],
  [
    'gets room when a part of it can run only there',
    {
      resources: ['batch', promotable('db'), group('shop', ['ip', 'web'], { priority: '100' })],
      nodes: 3,
      now: 'db* ip | batch db | db',
      scores: { db: [10_000, 5, -10] },
      constraints: [separate('shop', 'batch'), colocate('shop', 'promoted db'), ban('web', 'n1')],
    },
    'db | db* ip web | batch db',
  ],
]);

check('a separated service that moves for its promotion scores', [
  [
    'draws no service to its destination to prevent that',
    {
      resources: [primitive('batch', { 'resource-stickiness': '0' }), promotable('db'), 'shop'],
      nodes: 3,
      now: 'batch db | db* shop | db',
      scores: { db: [null, 5, 10_000] },
      constraints: [separate('shop', 'batch'), colocate('shop', 'promoted db')],
    },
    'batch db | db | db* shop',
  ],
  [
    'nor to turn it to a preferred node, between its demotion and its promotion',
    {
      resources: [primitive('batch', { 'resource-stickiness': '0' }), promotable('db'), 'shop'],
      nodes: 3,
      now: 'db | batch db | db',
      scores: { db: [1000, null, 10_000] },
      constraints: [separate('shop', 'batch'), colocate('shop', 'promoted db'), locate('promoted db', 'n1', 5000)],
    },
    'db | batch db | db* shop',
  ],
]);

it('names the move that would make room for a lower priority', () => {
  expect(movesForRoom(schedule(modelOf(NO_ROOM)))).toEqual([{ resource: 'shop', node: 'n2', beneficiary: 'staging' }]);
  expect(why(modelOf(NO_ROOM), 'staging').suggestion?.command).toBe('move shop n2');
  expect(movesForRoom(schedule(modelOf(plus(NO_ROOM, ban('staging', 'n1')))))).toEqual([]);
});

const BACKUP = {
  resources: [promotable('db'), 'ip', ranked('backup', 1000)],
  now: 'db* ip | db',
  scores: { db: [10, 5] },
  constraints: [colocate('ip', 'promoted db'), colocate('backup', 'unpromoted db'), ban('backup', 'n2')],
};

check('a dependent of the unpromoted role', [
  ['does not move the primary', BACKUP, 'db* ip | db'],
  ['not through a separation either', plus(BACKUP, separate('backup', 'ip')), 'db* ip | db'],
  ['does not choose the primary in a failover', { ...BACKUP, now: 'db | db' }, 'db* ip | db'],
  ['not even between equal scores', { ...BACKUP, now: 'db | db', scores: { db: [5, 5] } }, 'db* ip | db'],
  [
    'nor by moving a service from which the primary is separated',
    plus(
      { ...BACKUP, resources: ['web', promotable('db'), 'ip', 'backup'], now: 'db* ip | web db' },
      separate('ip', 'web'),
    ),
    'db* ip | web db',
  ],
]);

const using = (id: string, priority: number): PrimitiveModel => ({ ...ranked(id, priority), utilization: { cpu: 1 } });
const ONE_FITS = { nodes: [{ utilization: { cpu: 1 } }], options: { placementStrategy: 'utilization' } } as const;
const HEIRS = { ...ONE_FITS, resources: [ranked('web', 10), using('cache', 0), using('db', 5)] };

const sized = (id: string, cpu: number) => ({ ...using(id, 0), utilization: { cpu } });
const STARVED = { ...ONE_FITS, resources: [using('app', 0), using('db', 0)], now: 'app' };

check('a dependent does not hold the capacity of its prerequisite', [
  ['while it still runs', plus(STARVED, after('db', 'app')), 'db'],
  ['while both are stopped', plus({ ...STARVED, now: '' }, after('db', 'app')), 'db'],
  [
    'not with a higher priority',
    plus({ ...STARVED, resources: [using('app', 9), using('db', 0)], now: 'db' }, after('db', 'app')),
    'db',
  ],
  [
    'not through a resource in between',
    plus({ ...STARVED, resources: [...STARVED.resources, 'proxy'] }, after('db', 'proxy'), after('proxy', 'app')),
    'db proxy',
  ],
  [
    'not in the middle of a chain whose end has yielded to it',
    plus(
      {
        nodes: [{ utilization: { cpu: 4 } }],
        options: ONE_FITS.options,
        resources: [sized('web', 2), sized('app', 3), sized('db', 2)],
        now: 'web',
      },
      after('db', 'app'),
      after('app', 'web'),
    ),
    'web db',
  ],
  [
    'not if the prerequisite follows another resource',
    plus({ ...STARVED, resources: [...STARVED.resources, 'ip'] }, colocate('ip', 'db'), after('ip', 'app')),
    'db ip',
  ],
  ['but it does under an optional order', plus(STARVED, after('db', 'app', { kind: 'optional' })), 'app'],
  [
    'or against a member of a group that it does not wait for',
    plus({ ...STARVED, resources: [using('app', 0), group('site', ['ip', using('db', 0)])] }, after('ip', 'app')),
    'app ip',
  ],
  [
    'or against a prerequisite that has another node',
    plus(
      { ...STARVED, nodes: [...ONE_FITS.nodes, ...ONE_FITS.nodes], now: 'app | db' },
      after('db', 'app'),
      locate('db', 'n1', 5000),
    ),
    'app | db',
  ],
]);

check('resources that inherit one priority are placed by their own', [
  ['whichever constraint is first', plus(HEIRS, colocate('web', 'cache', 50), colocate('web', 'db', 50)), 'web db'],
  [
    'also if they inherit it from different resources',
    plus(
      { ...HEIRS, resources: [...HEIRS.resources, ranked('api', 10)] },
      colocate('web', 'cache', 50),
      colocate('api', 'db', 50),
    ),
    'web db api',
  ],
  [
    'together with their own prerequisites',
    plus(
      { ...ONE_FITS, resources: [ranked('web', 10), using('cache', 2), ranked('db', 5), using('disk', 0)] },
      colocate('web', 'cache', 50),
      colocate('web', 'db', 50),
      colocate('db', 'disk'),
    ),
    'web db disk',
  ],
]);

const FAILBACK = {
  resources: [clone('server'), 'ip'],
  now: '| server ip',
  constraints: [colocate('ip', 'server'), locate('ip', 'n1', 200)],
};
const STARTING = { inFlight: [{ kind: 'start', resource: 'server', node: 'n1' }] } as const;
const unprobed = (sketch: Sketch, node: string): Sketch => ({
  ...sketch,
  more: { history: modelOf(sketch).history.filter((entry) => entry.node !== node) },
});
const PREFERRING = { resources: ['ip'], now: '| ip', constraints: [locate('ip', 'n1', 200)] };

check('an optional move', [
  ['waits for a clone instance that it needs', FAILBACK, 'server | server ip'],
  ['until the start has ended', { ...FAILBACK, more: STARTING }, 'server | server ip'],
  ['and then goes ahead', { ...FAILBACK, now: 'server | server ip' }, 'server ip | server'],
  ['also with prefer must', plus(FAILBACK, locate('ip', 'n1', MUST)), 'server | server ip'],
  [
    'waits for a clone that it is only ordered after',
    { ...FAILBACK, constraints: [after('server', 'ip'), locate('ip', 'n1', 200)] },
    'server | server ip',
  ],
  ['does not wait for an unrelated clone', { ...FAILBACK, constraints: PREFERRING.constraints }, 'server ip | server'],
  ['waits for its probe', unprobed(PREFERRING, 'n1'), '| ip'],
  ['also on a third node', unprobed({ ...PREFERRING, nodes: 3 }, 'n3'), '| ip |'],
  [
    'waits for a replica that has a score, but does not run yet',
    { resources: [promotable('db')], now: '| db*', scores: { db: [500, 5] } },
    'db | db*',
  ],
  [
    'is not made if the resource could not start again',
    plus(
      { ...PREFERRING, resources: [primitive('setup', STOPPED), 'ip'] },
      after('setup', 'ip', { symmetrical: false }),
    ),
    '| ip',
  ],
  [
    'does not wait for an instance that can start only after it',
    {
      resources: ['ip', clone('agent')],
      now: '| ip agent',
      constraints: [colocate('agent', 'ip'), locate('ip', 'n1', 500)],
    },
    'ip agent |',
  ],
  [
    'nor for a start that it would have to repeat',
    {
      resources: ['ip', 'app'],
      now: '| ip',
      constraints: [colocate('ip', 'app', 500), locate('app', 'n1', MUST), after('ip', 'app')],
    },
    'ip app |',
  ],
  [
    'is not turned back by a probe once it has begun',
    {
      ...PREFERRING,
      nodes: 3,
      more: {
        ...unprobed({ ...PREFERRING, nodes: 3 }, 'n3').more,
        inFlight: [{ kind: 'stop', resource: 'ip', node: 'n2' }],
      },
    },
    'ip |  |',
  ],
]);

const BESIDE_CACHE = {
  resources: ['cache', 'ip'],
  now: '| ip',
  constraints: [colocate('ip', 'cache', 500), locate('cache', 'n1', MUST)],
};

check('the start of a resource that is only preferred', [
  ['holds back a service that works', BESIDE_CACHE, 'cache | ip'],
  ['but not one that has failed', { ...BESIDE_CACHE, now: '| ip!' }, 'cache ip |'],
  [
    'nor one whose move has begun',
    { ...BESIDE_CACHE, now: '|', more: { justStopped: [{ resource: 'ip', node: 'n2' }] } },
    'cache ip |',
  ],
]);

const SPLIT = plus(
  { ...FAILBACK, resources: [...FAILBACK.resources, 'app'], now: 'app | server ip' },
  colocate('app', 'ip'),
  locate('ip', 'n1', 500),
);

const TWO_PRIMARIES = {
  nodes: 3,
  resources: [clone('server'), promotable('db')],
  now: 'db* | db* | db',
  scores: { db: [5, 500, 50] },
  constraints: [colocate('promoted db', 'server', 10)],
};

check('a part that already runs on the destination', [
  ['is not moved away to wait', SPLIT, 'server ip app | server'],
  [
    'nor to restart in place',
    { ...SPLIT, now: 'app | server', more: { justStopped: [{ resource: 'ip', node: 'n2' }] } },
    'server ip app | server',
  ],
  [
    'unless the rest could not start there',
    plus(
      { ...SPLIT, resources: [...SPLIT.resources, primitive('setup', STOPPED)], now: 'server app | server ip' },
      after('setup', 'ip', { symmetrical: false }),
    ),
    'server | server ip app',
  ],
  ['is not demoted if it is the better of two primaries', TWO_PRIMARIES, 'server db | server db* | server db'],
  [
    'but a second primary that is wanted ends no wait',
    { ...TWO_PRIMARIES, resources: [clone('server'), promotable('db', { 'promoted-max': '2' })] },
    'server db* | server db* | server db',
  ],
]);

check('the stickiness of parts that a move has stopped', [
  [
    'does not draw back the part that has arrived',
    {
      resources: ['ip', 'app', 'proxy'].map((id) => primitive(id, { 'resource-stickiness': '100' })),
      now: 'ip |',
      constraints: [colocate('app', 'ip'), colocate('proxy', 'app')],
      more: { justStopped: ['app', 'proxy'].map((resource) => ({ resource, node: 'n2' })) },
    },
    'ip app proxy |',
  ],
]);

check('one of two primaries', [
  [
    'waits for the replica that is to take its role',
    {
      nodes: 3,
      resources: [promotable('db', { 'promoted-max': '2' })],
      now: 'db* | db* |',
      scores: TWO_PRIMARIES.scores,
    },
    'db* | db* | db',
  ],
]);

const WITH_DISK = plus(
  { ...FAILBACK, resources: [...FAILBACK.resources, 'app'], now: '| server ip app' },
  colocate('app', 'ip'),
);

check('no move waits', [
  ['after a ban of the resource', plus(FAILBACK, ban('ip', 'n2')), 'server ip | server'],
  ['after a ban of a dependent', plus(WITH_DISK, ban('app', 'n2')), 'server ip app | server'],
  [
    'for the recovery of a failed primary',
    { resources: [promotable('db')], now: 'db | db*!', scores: { db: [500, 5] } },
    'db* | db',
  ],
  ['for a standby', { ...FAILBACK, nodes: [{}, { standby: true }] }, 'server ip |'],
  ['for a shutdown', { ...FAILBACK, nodes: [{}, { shutdownRequested: true }] }, 'server ip |'],
  ['on request', plus(WITH_DISK, move('app', 'n1')), 'server ip app | server'],
  [
    'if clients cannot reach the node',
    plus(WITH_DISK, { ...locate('app', 'n1', 100_000), ...GENERATED.clients('app', 'n1') }),
    'server ip app | server',
  ],
]);

const RETURNING = {
  resources: [promotable('w'), 'web', promotable(monitored('m')), 'mail'],
  now: 'w* web m* | w',
  scores: { w: [5, 5], m: [5, null] },
  constraints: [colocate('web', 'promoted w'), colocate('mail', 'promoted m'), separate('mail', 'web')],
};
const REPLICA_RUNS = { ...RETURNING, now: 'w* web m* | w m' };
const FIRST_MONITOR = {
  id: 'first',
  operation: 'monitor',
  intervalMs: 10_000,
  callId: 9,
  status: 'done',
  exitCode: 0,
  expectedExitCode: 0,
} as const;

check('a move that makes room', [
  ["waits for the beneficiary's replica on every node", RETURNING, 'w* web m* | w m'],
  ['and for its score', REPLICA_RUNS, 'w* web m* | w m'],
  ['which makes it needless', { ...REPLICA_RUNS, scores: { w: [5, 5], m: [5, 5] } }, 'w* web m | w m* mail'],
  [
    'goes ahead after a first monitor that leaves no score',
    {
      ...REPLICA_RUNS,
      more: {
        history: modelOf(REPLICA_RUNS).history.map((entry) =>
          entry.resource === 'm' ? { ...entry, operations: [...entry.operations, FIRST_MONITOR] } : entry,
        ),
      },
    },
    'w m* mail | w* web m',
  ],
  [
    'or without a monitor',
    { ...REPLICA_RUNS, resources: [promotable('w'), 'web', promotable('m'), 'mail'] },
    'w m* mail | w* web m',
  ],
  [
    'waits for new instances, whichever numbers they get',
    {
      resources: ['web', 'ip', clone('cache'), ranked('mail', 10), 'proxy'],
      now: 'mail | web ip',
      constraints: [
        colocate('ip', 'web'),
        separate('mail', 'web'),
        locate('mail', 'n2', MUST),
        colocate('proxy', 'mail'),
        colocate('proxy', 'cache'),
        after('cache', 'proxy'),
      ],
    },
    'cache mail proxy | web ip cache',
  ],
  [
    'is not turned back by the start that it has made room for',
    {
      resources: ['web', 'mail'],
      now: '|',
      constraints: [separate('mail', 'web'), ban('mail', 'n2')],
      more: {
        justStopped: [{ resource: 'web', node: 'n1' }],
        inFlight: [{ kind: 'start', resource: 'mail', node: 'n1' }],
      },
    },
    'mail | web',
  ],
  ['or after a failed start', { ...RETURNING, more: failed('m', 'start', 'n2') }, 'w m* mail | w* web m'],
]);

const SEPARATED = {
  resources: [promotable(monitored('m')), 'mail', 'web'],
  now: 'm web |',
  scores: { m: [null, null] },
  constraints: [colocate('mail', 'promoted m'), ban('mail', 'n1'), separate('web', 'mail'), locate('web', 'n2', 5000)],
};
const HIGHER_SCORE = { resources: [promotable('db'), 'ip'], now: 'db* ip | db', scores: { db: [1, 1000] } };
const writing = (sketch: Sketch, ...concerns: readonly string[]): Sketch => ({
  ...sketch,
  more: { unfinishedWrites: [{ resource: 'db', node: 'n1', concerns }] },
});

check('an optional move waits until the linked services are at rest', [
  ['for the replica of a separated service that is decided earlier', SEPARATED, 'm web | m'],
  ['and for its score', { ...SEPARATED, now: 'm web | m' }, 'm web | m'],
  ['which takes the destination', { ...SEPARATED, now: 'm web | m', scores: { m: [null, 5] } }, 'm web | m* mail'],
  [
    'through a chain of separations',
    {
      nodes: 4,
      resources: ['first', 'second', 'web'],
      now: 'web | | second |',
      constraints: [
        separate('second', 'first'),
        separate('web', 'second'),
        locate('web', 'n2', 5000),
        locate('first', 'n4', 5),
      ],
    },
    'web |  | second | first',
  ],
  [
    'but not for another user of the same clone',
    {
      resources: [clone('server'), 'ip', 'other'],
      now: 'server | server ip',
      constraints: [...FAILBACK.constraints, colocate('other', 'server'), ban('other', 'n1')],
    },
    'server ip | server other',
  ],
  ['for the operation that has changed a score', writing(HIGHER_SCORE, 'db'), 'db* ip | db'],
  ["but not for one that has changed another service's attribute", writing(HIGHER_SCORE, 'ip'), 'db ip | db*'],
  [
    'nor if the score forbids the primary',
    writing({ ...HIGHER_SCORE, scores: { db: [-1, 1000] } }, 'db'),
    'db ip | db*',
  ],
]);

it.each([
  [
    'the move of db to n2 waits for the end of an operation of db on n1 that has changed a score or an attribute',
    writing(HIGHER_SCORE, 'db'),
    'db',
  ],
  ['the move of ip to n1 waits for the start of server on n1', FAILBACK, 'ip'],
  ['the move of ip to n1 waits for the probe of ip on n1', unprobed(PREFERRING, 'n1'), 'ip'],
  ['the move of w to n2 waits for the promotion score of m on n2', REPLICA_RUNS, 'mail'],
  [
    'the move of db to n1 waits for the start of db on n1',
    { resources: [promotable('db')], now: '| db*', scores: { db: [500, 5] } },
    'db',
  ],
])('why says that %s', (sentence, sketch, resource) => {
  expect(why(modelOf(sketch), resource).reasons[0]?.sentence).toBe(sentence);
});

const retrying = (resource: string, operation: 'start' | 'promote', node: string): Partial<ClusterModel> => ({
  attempts: [{ resource, operation, node }],
});
const ONLY_ON_N2 = { resources: ['db', 'web'], now: 'db |', constraints: [colocate('web', 'db'), ban('web', 'n1')] };
const VOLUME_ON_N2 = {
  resources: [promotable('w'), 'web', 'mail'],
  now: 'w | w mail',
  scores: { w: [null, 5] },
  constraints: [colocate('web', 'promoted w'), separate('mail', 'web')],
};

const HALF_RETRIED = {
  resources: ['web', 'db', group('post', ['ip', 'mail'])],
  now: 'db | ip',
  constraints: [separate('post', 'db'), ban('mail', 'n2')],
  more: retrying('mail', 'start', 'n1'),
};
const FAILED_TWICE = { ...VOLUME_ON_N2, more: failed('w', 'promote', 'n1', 'n2') };

check('a retry', [
  ['attracts no prerequisite', { ...ONLY_ON_N2, more: retrying('web', 'start', 'n2') }, 'db |'],
  ['unlike an ordinary start', ONLY_ON_N2, '| db web'],
  [
    'gets no room from a separated service',
    { ...NO_ROOM, resources: ['shop', 'staging'], more: retrying('staging', 'start', 'n1') },
    'shop |',
  ],
  [
    'displaces nothing through its dependents',
    { ...VOLUME_ON_N2, more: retrying('w', 'promote', 'n2') },
    'w | w* mail',
  ],
  ['nor does a promotion that has failed below the threshold', FAILED_TWICE, 'w | w* mail'],
  [
    'also while it is in progress',
    { ...FAILED_TWICE, more: { ...FAILED_TWICE.more, inFlight: [{ kind: 'promote', resource: 'w', node: 'n2' }] } },
    'w | w* mail',
  ],
  ['until it has succeeded', { ...VOLUME_ON_N2, now: 'w | w* mail' }, 'w mail | w* web'],
  [
    'does not keep its service from yielding to a failover',
    plus(HALF_RETRIED, colocate('web', 'db'), ban('web', 'n1')),
    'ip mail | web db',
  ],
  [
    'nor to a move',
    plus({ ...HALF_RETRIED, resources: HALF_RETRIED.resources.slice(1) }, move('db', 'n2')),
    'ip mail | db',
  ],
  [
    'takes no capacity from a running resource',
    { ...ONE_FITS, resources: [using('a', 0), using('b', 9)], now: 'a', more: retrying('b', 'start', 'n1') },
    'a',
  ],
]);

it('an attempt moves nothing that stays before it and after its success, whatever two separated services prefer', () => {
  const NODES = ['n1', 'n2', 'n3'];
  const PRIORITIES = [0, 10, 100];
  const sketches = NODES.flatMap((mailNode) =>
    NODES.flatMap((shopNode) =>
      PRIORITIES.flatMap((priority) =>
        [separate('shop', 'mail'), separate('mail', 'shop')].map((separation) => ({
          nodes: 3,
          resources: [ranked('mail', 10), promotable('db'), 'shop', clone('cache'), ranked('proxy', priority)],
          now: 'db mail | db* shop | db',
          scores: { db: NODES.map((node) => (node === shopNode ? 10_000 : 1000)) },
          constraints: [
            ...[colocate('shop', 'promoted db'), colocate('proxy', 'shop'), colocate('proxy', 'cache')],
            ...[separation, locate('mail', mailNode, 5000)],
          ],
        })),
      ),
    ),
  );
  const moves = (sketch: Sketch) => schedule(modelOf(sketch)).summary.filter(({ verb }) => verb !== 'Start');
  const bans = NODES.map((node) => ban('cache', node));
  const harmless = sketches.filter((sketch) => [plus(sketch, ...bans), sketch].flatMap(moves).length === 0);
  const attempts = NODES.map((node) => ({ resource: 'cache', operation: 'start', node }) as const);
  expect(harmless).not.toEqual([]);
  expect(harmless.flatMap((sketch) => moves({ ...sketch, more: { attempts } }))).toEqual([]);

  const more = { attempts: attempts.map((attempt) => ({ ...attempt, isInProgress: true })) };
  const steps = [
    'db mail cache | db* shop | db',
    'db mail | db* shop cache proxy | db',
    'db mail cache | db* shop cache | db cache',
    'db mail cache | db* shop cache proxy | db cache',
  ];
  for (const now of steps) expect(harmless.flatMap((sketch) => moves({ ...sketch, now, more }))).toEqual([]);
});

const REFUSED = {
  resources: [promotable('v1'), promotable('v2'), 'web'],
  now: 'v1 v2 | v1 v2',
  scores: { v1: [5, 500], v2: [5, 500] },
  constraints: [colocate('web', 'promoted v1'), colocate('web', 'promoted v2')],
  more: failed('v2', 'promote', 'n2'),
};

check('a failed promotion', [
  ['bans the role, and the replica keeps running', REFUSED, 'v1* v2* web | v1 v2'],
  ['also against a move', plus(REFUSED, move('web', 'n2')), 'v1* v2* web | v1 v2'],
  [
    'and a separated service does not move to force the role there',
    {
      ...plus(REFUSED, separate('web', 'mail'), move('web', 'n2')),
      nodes: [{}, {}, {}],
      resources: [...REFUSED.resources, 'mail'],
      now: 'v1* v2* web | v1 v2 | mail v1 v2',
      scores: { v1: [5, 5, null], v2: [5, 5, null] },
    },
    'v1* v2* web | v1 v2 | v1 v2 mail',
  ],
  [
    'unless the ban yields to a new fault',
    {
      ...plus(REFUSED, separate('web', 'mail'), locate('web', 'n2', 5000)),
      nodes: [{}, {}, {}],
      resources: ['mail', ...REFUSED.resources],
      now: 'v1* v2* web | mail v1 v2 | v1 v2',
      scores: { v1: [5, 5, null], v2: [5, 5, null] },
      more: { failCounts: (REFUSED.more.failCounts ?? []).map((each) => ({ ...each, impairedNodes: ['n1'] })) },
    },
    'v1 v2 | v1* v2* web | mail v1 v2',
  ],
  ['but not if the other node is in standby', { ...REFUSED, nodes: [{ standby: true }, {}] }, '| v1* v2* web'],
  ['or cannot run the whole service', plus(REFUSED, ban('web', 'n1')), 'v1 v2 | v1* v2* web'],
  ['or has no score', { ...REFUSED, scores: { v1: [5, 5], v2: [null, 5] } }, 'v1 v2 | v1* v2* web'],
  [
    'and moves no primary that has been promoted there since',
    { ...REFUSED, now: 'v1 v2 | v1* v2* web' },
    'v1 v2 | v1* v2* web',
  ],
]);

const SITE = {
  resources: [promotable('data'), group('site', ['ip', 'server', 'helper'])],
  now: 'data* ip server helper | data',
  scores: { data: [5, 5] },
  constraints: [colocate('promoted data', 'site'), after('promote data', 'site')],
};
const NOWHERE = [ban('helper', 'n1'), ban('helper', 'n2')];

check('a later member of a group that waits for its dependent', [
  ['can run nowhere without harm', plus(SITE, ...NOWHERE), 'data* ip server | data'],
  ['still moves the group', plus(SITE, ban('helper', 'n1')), 'data | data* ip server helper'],
  [
    'also if the wait is a colocation',
    { ...SITE, constraints: [colocate('promoted data', 'site'), colocate('site', 'promoted data'), ...NOWHERE] },
    'data* ip server | data',
  ],
  [
    'or passes through another resource',
    {
      ...SITE,
      resources: [...SITE.resources, 'fs'],
      constraints: [
        colocate('promoted data', 'site'),
        colocate('fs', 'promoted data'),
        after('fs', 'server'),
        ...NOWHERE,
      ],
    },
    'data* ip server fs | data',
  ],
]);
