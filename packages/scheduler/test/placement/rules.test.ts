/** Tests the rules of placement that `docs/reference/scheduling.md` states. */
import { describe, expect, it } from 'vitest';
import { type MetaAttributes, type OrderConstraint, type PrimitiveModel, why } from '../../src/index.ts';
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
  targetsFor,
} from './sketch.ts';

type Row = readonly [rule: string, sketch: Sketch, placement: string];

const check = (subject: string, rows: readonly Row[]): void => {
  describe(subject, () => it.each(rows)('%s', (_, sketch, placement) => expect(placed(sketch)).toBe(placement)));
};

const STOPPED = { 'target-role': 'Stopped' };
const UNMANAGED = { 'is-managed': 'false' };
const UNCRITICAL = { critical: 'false' };
const blocking = (id: string): PrimitiveModel =>
  primitive(id, {}, { operations: [{ name: 'monitor', intervalMs: 10_000, onFail: 'block' }] });
const using = (id: string, cpu: number, meta: MetaAttributes = {}): PrimitiveModel =>
  primitive(id, meta, { utilization: { cpu } });
const cpus = (...sizes: readonly number[]) => sizes.map((cpu) => ({ utilization: { cpu } }));
const after = (first: string, then: string): OrderConstraint => ({
  id: 'order',
  first,
  firstAction: 'start',
  then,
  thenAction: 'start',
  kind: 'mandatory',
});

const A = { resources: ['a'], now: 'a |' };
const AB = { resources: [group('g', ['a', 'b'])], now: 'a b |' };

check('bans and scores', [
  ['a preference decides where a resource starts', { resources: ['a'], constraints: [locate('a', 'n2', 50)] }, '| a'],
  ['stickiness outweighs an equal preference', { ...A, constraints: [locate('a', 'n2', 100)] }, 'a |'],
  ['a stronger preference moves a resource', { ...A, constraints: [locate('a', 'n2', 101)] }, '| a'],
  ['the stickiness of a group is the sum over its members', { ...AB, constraints: [locate('g', 'n2', 199)] }, 'a b |'],
  ['no preference outweighs a ban', { ...A, constraints: [locate('a', 'n1', MUST), ban('a', 'n1')] }, '| a'],
  ['a negative total forbids the last node', { ...A, nodes: 1, constraints: [locate('a', 'n1', -101)] }, ''],
  ['the stickiness of a group outweighs its avoid', { ...AB, nodes: 1, constraints: [locate('g', 'n1', -150)] }, 'a b'],
  ['an avoided member stops alone', { ...AB, nodes: 1, constraints: [locate('b', 'n1', -500)] }, 'a'],
  [
    'prefer with must outweighs any sum',
    { ...AB, stickiness: 999_999, constraints: [locate('g', 'n2', MUST)] },
    '| a b',
  ],
  [
    'stickiness must outweighs prefer with must',
    { ...A, stickiness: MUST, constraints: [locate('a', 'n2', MUST)] },
    'a |',
  ],
  ['a move outweighs stickiness must', { ...AB, stickiness: MUST, constraints: [move('g', 'n2')] }, '| a b'],
  ['a move outweighs no ban', { ...AB, constraints: [move('g', 'n2'), ban('b', 'n2')] }, 'a b |'],
  ['a move yields to prefer with must', { ...A, constraints: [move('a', 'n2'), locate('a', 'n1', MUST)] }, 'a |'],
  ['no resource moves to even out the load', { resources: ['a', 'b'], now: 'a b |', stickiness: 0 }, 'a b |'],
  ['a new resource gets the emptier node', { resources: ['new', 'a'], now: 'a |' }, 'a | new'],
  [
    'in an opt-in cluster, only a configured location admits a resource',
    {
      resources: ['a', 'b'],
      options: { symmetricCluster: false },
      constraints: [locate('a', 'n2', 0), move('b', 'n1')],
    },
    '| a',
  ],
  [
    'exclusive discovery bans the other nodes',
    { ...A, constraints: [{ ...locate('a', 'n2', 0), discovery: 'exclusive' }] },
    '| a',
  ],
  [
    'a red node is banned',
    { ...A, nodes: [{ attributes: { '#health-disk': 'red' } }, {}], options: { nodeHealthStrategy: 'migrate-on-red' } },
    '| a',
  ],
  [
    'a resource that was just stopped keeps its stickiness',
    { ...AB, now: '|', constraints: [locate('g', 'n2', 50)], more: { justStopped: [{ resource: 'b', node: 'n1' }] } },
    'a b |',
  ],
  ...(['n2', 'n3'] as const).map(
    (node): Row => [
      `the instance that was just stopped on ${node} completes its move, and the other one stays`,
      {
        nodes: 3,
        resources: [clone('c', { 'clone-max': '2' })],
        now: node === 'n2' ? '| | c' : '| c |',
        constraints: [locate('c', 'n1', 500)],
        more: { justStopped: [{ resource: 'c', node }] },
      },
      node === 'n2' ? 'c |  | c' : 'c | c |',
    ],
  ),
  [
    'a group that has begun to start elsewhere does not turn back',
    {
      resources: [group('g', ['a', 'b', 'c'])],
      now: '| a',
      more: { justStopped: ['a', 'b', 'c'].map((resource) => ({ resource, node: 'n1' })) },
    },
    '| a b c',
  ],
]);

const PAIR = { resources: ['db', 'web'], now: 'db web |' };
const WITH = colocate('web', 'db');

check('services', [
  ['a ban of the dependent moves its primary', { ...PAIR, constraints: [WITH, ban('web', 'n1')] }, '| db web'],
  ['even one with stickiness must', { ...PAIR, stickiness: MUST, constraints: [WITH, ban('web', 'n1')] }, '| db web'],
  [
    "a dependent's prefer with must does not override stickiness must",
    { ...PAIR, stickiness: MUST, constraints: [WITH, locate('web', 'n2', MUST)] },
    'db web |',
  ],
  [
    'a move of the dependent takes its primary along',
    { ...PAIR, stickiness: MUST, constraints: [WITH, move('web', 'n2')] },
    '| db web',
  ],
  [
    'the scores of a service add up',
    { ...PAIR, constraints: [WITH, locate('web', 'n2', 150), locate('db', 'n2', 51)] },
    '| db web',
  ],
  [
    'a dependent without a node stops alone',
    { ...PAIR, constraints: [WITH, ban('web', 'n1'), ban('web', 'n2')] },
    'db |',
  ],
  [
    'a dependent stops with its primary',
    { ...PAIR, resources: [primitive('db', STOPPED), 'web'], constraints: [WITH] },
    '|',
  ],
  [
    'a dependent that is not critical stops instead',
    { ...PAIR, resources: ['db', primitive('web', UNCRITICAL)], constraints: [WITH, ban('web', 'n1')] },
    'db |',
  ],
  [
    'so does such a member of a group',
    { ...AB, resources: [group('g', ['a', primitive('b', UNCRITICAL)])], constraints: [ban('b', 'n1')] },
    'a |',
  ],
  [
    'influence overrides critical',
    { ...PAIR, constraints: [colocate('web', 'db', MUST, { influence: false }), ban('web', 'n1')] },
    'db |',
  ],
  [
    'a dependent without influence does not hold its primary back',
    { ...PAIR, constraints: [{ ...WITH, influence: false }, ban('web', 'n2'), locate('db', 'n2', 500)] },
    '| db',
  ],
  [
    'a dependent without influence is considered when its primary starts',
    { ...PAIR, now: '|', constraints: [{ ...WITH, influence: false }, ban('web', 'n1'), locate('db', 'n1', 50)] },
    '| db web',
  ],
  [
    'a running dependent is not given up for another',
    {
      resources: ['db', group('g', ['a', 'b']), 'web'],
      now: 'db web |',
      constraints: [WITH, colocate('g', 'db'), ban('g', 'n1'), ban('web', 'n2')],
    },
    'db web |',
  ],
  [
    'unless the other has a higher priority',
    {
      resources: ['db', primitive('a', { priority: '1' }), 'web'],
      now: 'db web |',
      constraints: [WITH, colocate('a', 'db'), ban('a', 'n1'), ban('web', 'n2')],
    },
    '| db a',
  ],
  [
    'a dependent brings its two primaries together',
    {
      resources: ['a', 'b', 'web'],
      now: 'a | b',
      constraints: [colocate('web', 'a'), colocate('web', 'b'), ban('a', 'n2')],
    },
    'a b web |',
  ],
  [
    'a dependent that can run nowhere ties nothing together',
    {
      resources: ['a', 'b', primitive('web', STOPPED)],
      now: 'a | b',
      constraints: [colocate('web', 'a'), colocate('web', 'b')],
    },
    'a | b',
  ],
  [
    'a colocation of a member binds the whole group',
    { ...AB, resources: [...AB.resources, 'db'], now: 'a b | db', constraints: [colocate('b', 'db'), ban('db', 'n1')] },
    '| a b db',
  ],
  [
    'a dependent of a group needs all of it',
    { resources: [group('g', ['a', primitive('b', STOPPED)]), 'web'], constraints: [colocate('web', 'g')] },
    'a |',
  ],
  [
    'a colocation with a score never moves the primary',
    { ...PAIR, now: 'db | web', constraints: [colocate('web', 'db', 500)] },
    'db web |',
  ],
  [
    'a separation with a score stops nothing',
    { ...PAIR, nodes: 1, constraints: [colocate('web', 'db', -500)] },
    'db web',
  ],
  ['a separation with must stops the dependent', { ...PAIR, nodes: 1, constraints: [separate('web', 'db')] }, 'db'],
  [
    'a primary makes way for a separated resource',
    { ...PAIR, now: 'db | web', constraints: [separate('web', 'db'), ban('web', 'n2')] },
    'web | db',
  ],
  [
    'unless it has stickiness must',
    { ...PAIR, now: 'db | web', stickiness: MUST, constraints: [separate('web', 'db'), ban('web', 'n2')] },
    'db |',
  ],
  [
    'a primary that starts avoids the node of a separated resource',
    { ...PAIR, now: 'web |', constraints: [separate('web', 'db'), locate('db', 'n1', 50)] },
    'web | db',
  ],
  [
    'by treats nodes with equal values as one',
    {
      ...PAIR,
      nodes: ['1', '1', '2'].map((rack) => ({ attributes: { rack } })),
      constraints: [separate('web', 'db', { nodeAttribute: 'rack' }), locate('db', 'n1', 1)],
    },
    'db |  | web',
  ],
  [
    'of two resources that avoid each other, the running one keeps the last node',
    { ...PAIR, nodes: 1, now: 'web', constraints: [separate('web', 'db'), separate('db', 'web')] },
    'web',
  ],
  [
    'a resource does not chase one that avoids it',
    { ...PAIR, now: 'db | web', constraints: [separate('web', 'db'), colocate('db', 'web', 500)] },
    'db | web',
  ],
  [
    'resources that need each other run together or not at all',
    { ...PAIR, constraints: [WITH, colocate('db', 'web'), ban('web', 'n1'), ban('db', 'n2')] },
    '|',
  ],
]);

check('resources that the cluster does not control', [
  [
    'an unmanaged resource stays despite a ban',
    { ...A, resources: [primitive('a', UNMANAGED)], constraints: [ban('a', 'n1')] },
    'a |',
  ],
  [
    'an unmanaged dependent keeps its primary in place',
    { ...PAIR, resources: ['db', primitive('web', UNMANAGED)], constraints: [WITH, locate('db', 'n2', 500)] },
    'db web |',
  ],
  [
    'a blocked prerequisite does not satisfy a colocation',
    { resources: [blocking('db'), 'web'], now: 'db! |', constraints: [WITH] },
    'db |',
  ],
  [
    'nor does an unmanaged one that lacks its own prerequisite',
    {
      resources: [primitive('disk', STOPPED), primitive('db', UNMANAGED), 'web'],
      now: 'db web |',
      constraints: [WITH, colocate('db', 'disk')],
    },
    'db |',
  ],
  [
    'a primary avoids an unmanaged dependent that must be separate from it',
    {
      resources: ['db', primitive('web', { 'is-managed': 'false' })],
      now: 'web |',
      constraints: [separate('web', 'db'), locate('db', 'n1', 100)],
    },
    'web | db',
  ],
  [
    'but runs beside it if no other node is left',
    {
      nodes: 1,
      resources: ['db', primitive('web', { 'is-managed': 'false' })],
      now: 'web',
      constraints: [separate('web', 'db')],
    },
    'db web',
  ],
  [
    'a member that a blocked one keeps on its node displaces nothing elsewhere',
    {
      nodes: [{ standby: true }, {}],
      resources: [group('g', ['a', blocking('b')]), 'web'],
      now: 'a b! | web',
      constraints: [separate('web', 'g')],
    },
    'b | web',
  ],
  [
    'a blocked resource still repels',
    { resources: [blocking('db'), 'web'], now: 'db! web |', constraints: [separate('web', 'db')] },
    'db | web',
  ],
]);

const TWO_OF_THREE = { nodes: 3, resources: [clone('c', { 'clone-max': '2' })] };
const UNIQUE = { 'globally-unique': 'true', 'clone-max': '2', 'clone-node-max': '2' };

check('clones', [
  ['instances keep their nodes', { ...TWO_OF_THREE, now: '| c | c' }, '| c | c'],
  [
    'the instance that likes its node least moves to a better one',
    { ...TWO_OF_THREE, now: 'c | c |', constraints: [locate('c', 'n3', 500), locate('c', 'n1', 10)] },
    'c |  | c',
  ],
  [
    'an instance goes where a dependent needs it',
    {
      ...TWO_OF_THREE,
      resources: [...TWO_OF_THREE.resources, 'web'],
      constraints: [colocate('web', 'c'), ban('web', 'n1'), ban('web', 'n2')],
    },
    'c |  | c web',
  ],
  [
    'a surplus instance moves before a stopped one starts',
    { resources: [clone('c', { ...UNIQUE, 'clone-max': '3', 'clone-node-max': '1' })], now: 'c:1 c:2 |' },
    'c:1 | c:2',
  ],
  [
    'instances spread before scores count',
    { resources: [clone('c', UNIQUE)], constraints: [locate('c', 'n1', MUST)] },
    'c:0 | c:1',
  ],
  [
    'but not against stickiness must',
    { resources: [clone('c', UNIQUE)], now: 'c:0 c:1 |', stickiness: MUST },
    'c:0 c:1 |',
  ],
  [
    'an interleaved instance needs one on its node',
    { resources: [clone('c'), clone('d')], constraints: [after('c', 'd'), ban('c', 'n1')] },
    '| c d',
  ],
  [
    'under an order that is not symmetrical, it needs one only to start',
    {
      resources: [clone('c'), clone('d')],
      nodes: 3,
      now: 'd | |',
      constraints: [{ ...after('c', 'd'), symmetrical: false }, ban('c', 'n1'), ban('c', 'n2')],
    },
    'd |  | c d',
  ],
  [
    'it needs none if the prerequisite has a minimum',
    { resources: [clone('c', { 'clone-min': '1' }), clone('d')], constraints: [after('c', 'd'), ban('c', 'n1')] },
    'd | c d',
  ],
  [
    'a clone that follows a resource does not hold it back',
    { resources: ['a', clone('c')], now: 'a c |', constraints: [colocate('c', 'a'), locate('a', 'n2', 500)] },
    '| a c',
  ],
]);

const DATA = { resources: [promotable('data')], now: 'data* | data' };
const UNSCORED = { ...DATA, resources: [promotable('data', { 'promotion-scores': 'false' })] };
const FROZEN = {
  ...DATA,
  scores: { data: [10, 5] },
  options: { noQuorumPolicy: 'freeze' },
  more: { quorate: false },
} as const;
const SERVED = {
  resources: [promotable('data'), 'web'],
  now: 'data* web | data',
  constraints: [colocate('web', 'promoted data')],
};
const VOLUMES = {
  resources: [promotable('v1'), promotable('v2'), 'web'],
  now: 'v1* v2* web | v1 v2',
  constraints: [colocate('web', 'promoted v1'), colocate('web', 'promoted v2')],
};

check('promotion', [
  [
    'the higher score moves the role, whatever the stickiness',
    { ...DATA, stickiness: MUST, scores: { data: [10, 11] } },
    'data | data*',
  ],
  ['the role stays at equal scores', { ...DATA, now: 'data | data*', scores: { data: [5, 5] } }, 'data | data*'],
  ['no instance is promoted without a score', { ...DATA, constraints: [locate('data', 'n1', 500)] }, 'data | data'],
  ['nor with a negative one', { ...DATA, scores: { data: [-1, null] } }, 'data | data'],
  ...[locate('promoted data', 'n2', MUST), move('promoted data', 'n2')].flatMap((constraint) =>
    [null, -1].map(
      (score): Row => [
        `"${constraint.id}" causes no promotion if the score is ${score}`,
        { ...DATA, scores: { data: [5, score] }, constraints: [constraint] },
        'data* | data',
      ],
    ),
  ),
  ...[null, -1].map(
    (score): Row => [
      `a location of the promoted role keeps a running primary whose score is ${score}`,
      { ...DATA, scores: { data: [score, 5] }, constraints: [locate('promoted data', 'n1', 100)] },
      'data* | data',
    ],
  ),
  [
    'with promotion-scores: false, a location of the promoted role supplies a score',
    { ...UNSCORED, constraints: [locate('promoted data', 'n2', 1)] },
    'data | data*',
  ],
  ['but no other node is promoted', { ...UNSCORED, now: 'data | data' }, 'data | data'],
  [
    'and a negative score still forbids the promotion',
    { ...UNSCORED, scores: { data: [null, -1] }, constraints: [locate('promoted data', 'n2', 100)] },
    'data | data',
  ],
  ['a dependent supplies none', { ...SERVED, constraints: [...SERVED.constraints, move('web', 'n2')] }, 'data | data'],
  [
    'no move outweighs a score of -INFINITY',
    { ...DATA, scores: { data: [5, -MUST] }, constraints: [move('promoted data', 'n2')] },
    'data* | data',
  ],
  [
    "a clone's location also scores its role",
    { ...DATA, scores: { data: [5, 5] }, constraints: [locate('data', 'n2', 1)] },
    'data | data*',
  ],
  [
    'an avoided node gets no promotion',
    { ...DATA, scores: { data: [null, 500] }, constraints: [locate('data', 'n2', -1)] },
    'data | data',
  ],
  ["a dependent's stickiness holds the role", { ...SERVED, scores: { data: [10, 110] } }, 'data* web | data'],
  [
    'also while the dependent restarts',
    { ...SERVED, resources: [promotable('data'), primitive('web', STOPPED)], scores: { data: [10, 110] } },
    'data* | data',
  ],
  [
    'the role follows a dependent that must move',
    { ...SERVED, scores: { data: [500, 5] }, constraints: [...SERVED.constraints, ban('web', 'n1')] },
    'data | data* web',
  ],
  [
    'the target role Unpromoted forbids it',
    { ...DATA, resources: [promotable('data', { 'target-role': 'Unpromoted' })], scores: { data: [5, 5] } },
    'data | data',
  ],
  [
    'a cloned group is promoted only where every member runs',
    {
      resources: [promotable(group('g', ['a', 'b']))],
      scores: { a: [500, 5], b: [500, 5] },
      constraints: [ban('b', 'n1')],
    },
    'a | a* b*',
  ],
  [
    'of unique instances, the one with the higher score is promoted',
    { nodes: 1, resources: [promotable('c', UNIQUE)], scores: { 'c:0': [5], 'c:1': [10] } },
    'c:0 c:1*',
  ],
  [
    "a dependent's promotion score moves no healthy prerequisite",
    {
      resources: ['a', promotable('data')],
      now: 'a data* | data',
      scores: { data: [5, 5000] },
      constraints: [colocate('promoted data', 'a')],
    },
    'a data* | data',
  ],
  [
    'nor does the lack of one',
    {
      resources: ['a', promotable('data')],
      now: 'a data | data',
      scores: { data: [null, 5] },
      constraints: [colocate('promoted data', 'a')],
    },
    'a data | data',
  ],
  [
    'unpromoted with a resource means promoted apart from it',
    {
      resources: ['a', promotable('data')],
      now: 'a data | data',
      scores: { data: [10, 5] },
      constraints: [colocate('unpromoted data', 'a')],
    },
    'a data | data*',
  ],
  [
    'and the clone needs that resource to run',
    {
      resources: [primitive('a', STOPPED), promotable('data')],
      scores: { data: [10, 5] },
      constraints: [colocate('unpromoted data', 'a')],
    },
    '|',
  ],
  [
    'unpromoted with a promoted role allows only the instance beside that role, and no promotion',
    {
      resources: [promotable('a'), promotable('data')],
      scores: { a: [10, 5], data: [10, 5] },
      constraints: [colocate('unpromoted data', 'promoted a')],
    },
    'a* data | a',
  ],
  [
    'a negative priority in a cloned group forbids it',
    {
      resources: [promotable(group('g', ['a', primitive('b', { priority: '-1' })]))],
      scores: { a: [9, 5], b: [9, 5] },
    },
    'a b | a b',
  ],
  [
    'a negative priority of a cloned primitive does not',
    { resources: [promotable(primitive('data', { priority: '-1' }))], scores: { data: [9, 5] } },
    'data* | data',
  ],
  ['a frozen partition promotes no replica', { ...FROZEN, now: 'data | data' }, 'data | data'],
  ['a frozen partition keeps its primary despite a higher score', { ...FROZEN, now: 'data | data*' }, 'data | data*'],
  ['a frozen partition recovers its primary in place', { ...FROZEN, now: 'data | data*!' }, 'data | data*'],
  [
    'a resource can follow a replica',
    { ...SERVED, scores: { data: [500, 5] }, constraints: [colocate('web', 'unpromoted data')] },
    'data* | data web',
  ],
  [
    'a blocked primary prevents another promotion',
    { resources: [promotable(blocking('data'))], now: 'data*! | data', scores: { data: [5, 500] } },
    'data* | data',
  ],
  ['two confirmed primaries become one', { ...DATA, now: 'data* | data*', scores: { data: [5, 10] } }, 'data | data*'],
  [
    'all volumes of a service move if one must',
    { ...VOLUMES, scores: { v1: [500, 5], v2: [null, 5] } },
    'v1 v2 | v1* v2* web',
  ],
  [
    'even if the service is not critical',
    {
      ...VOLUMES,
      resources: [promotable('v1'), promotable('v2'), primitive('web', UNCRITICAL)],
      scores: { v1: [500, 5], v2: [null, 5] },
    },
    'v1 v2 | v1* v2* web',
  ],
  [
    'the highest sum of their scores decides',
    { ...VOLUMES, scores: { v1: [20, 10], v2: [10, 5000] } },
    'v1 v2 | v1* v2* web',
  ],
  [
    'if no node suits all, each is placed by itself',
    { ...VOLUMES, scores: { v1: [5, null], v2: [null, 5] } },
    'v1* v2 | v1 v2*',
  ],
  [
    'so too if the move would leave another resource without a node',
    {
      resources: [...VOLUMES.resources, 'x'],
      now: 'v1* v2* web x | v1 v2',
      scores: { v1: [5, 5], v2: [null, 5] },
      constraints: [...VOLUMES.constraints, colocate('x', 'promoted v1'), ban('x', 'n2')],
    },
    'v1* v2 x | v1 v2*',
  ],
]);

const LIMITED = { options: { placementStrategy: 'utilization' }, nodes: cpus(2, 2) } as const;

check('a cycle of mandatory colocations', [
  [
    'starts on one node, although the load favors another one for its second resource',
    { resources: ['a', 'b', 'c'], constraints: [colocate('a', 'b'), colocate('b', 'c'), colocate('c', 'a')] },
    'a b c |',
  ],
]);

check('capacity', [
  ['the default strategy ignores it', { nodes: cpus(1), resources: [using('a', 2)] }, 'a'],
  [
    'the resource with the lower stickiness leaves an overloaded node',
    {
      ...LIMITED,
      nodes: cpus(2, 2),
      resources: [using('a', 2), using('b', 2, { 'resource-stickiness': 'INFINITY' })],
      now: 'a b |',
    },
    'b | a',
  ],
  [
    'a higher priority displaces a lower one',
    { ...LIMITED, nodes: cpus(2), resources: [using('a', 2), using('b', 2, { priority: '1' })], now: 'a' },
    'b',
  ],
  [
    'but not if another node is free',
    { ...LIMITED, resources: [using('a', 2), 'x', 'y', using('b', 2, { priority: '1' })], now: 'a | x y' },
    'a | x y b',
  ],
  [
    'an equal priority displaces nothing',
    {
      ...LIMITED,
      resources: [using('a', 2), using('b', 2)],
      now: 'a | b',
      constraints: [locate('a', 'n2', 500), ban('b', 'n1')],
    },
    'a | b',
  ],
  [
    'a prerequisite has the priority of its dependent',
    {
      ...LIMITED,
      nodes: cpus(2),
      resources: [using('a', 2), using('db', 2), primitive('web', { priority: '1' })],
      now: 'a',
      constraints: [WITH],
    },
    'db web',
  ],
  [
    'an unmanaged resource keeps its share',
    { ...LIMITED, resources: [using('b', 2, { priority: '1' }), using('a', 2, UNMANAGED)], now: 'a |' },
    'a | b',
  ],
  [
    'a service goes where all of it fits',
    { ...LIMITED, nodes: cpus(2, 4), resources: [using('db', 2), using('web', 2)], constraints: [WITH] },
    '| db web',
  ],
  [
    'balanced takes the most free capacity',
    { nodes: cpus(4, 8), options: { placementStrategy: 'balanced' }, resources: [using('a', 1), using('b', 1)] },
    '| a b',
  ],
  [
    'minimal fills a used node',
    {
      nodes: cpus(4, 4),
      options: { placementStrategy: 'minimal' },
      resources: [using('a', 1), using('b', 1)],
      now: '| a',
    },
    '| a b',
  ],
]);

describe('the comparison', () => {
  it('names the first criterion in which each node was worse, and what banned the others', () => {
    const constraints = [WITH, ban('db', 'n2'), ban('web', 'n3'), locate('web', 'n4', 50)];
    const candidates = targetsFor({ ...PAIR, nodes: 4, constraints }).get('db')?.candidates;
    const bansOfWeb = [{ kind: 'location', source: 'web on n3' }];
    expect(candidates).toMatchObject([
      { node: 'n1', score: 200, bans: [], lostBy: null },
      { node: 'n2', bans: [{ kind: 'location', source: 'db on n2' }], lostBy: null },
      { node: 'n3', lostBy: { criterion: 'dependents', resource: 'web', loss: { bans: bansOfWeb } } },
      { node: 'n4', score: 50, preferences: [{ resource: 'web' }], lostBy: { criterion: 'score' } },
    ]);
  });
});

it('a service that is down has its own obstacle on each node, although its volume is elsewhere', () => {
  const sketch = {
    ...LIMITED,
    resources: [promotable('data'), group('web', ['fs', using('app', 2)]), using('wiki', 2)],
    now: 'data* fs | data wiki',
    scores: { data: [5, 5] },
    constraints: [colocate('web', 'promoted data'), ban('app', 'n1')],
  };
  const { reasons } = why(modelOf(sketch), 'web');
  expect(reasons.map(({ sentence }) => sentence)).toEqual([
    expect.stringContaining('app on n1'),
    'app needs 2 cpu but n2 has only 0 of 2 free',
  ]);
});

describe('hostile input', () => {
  const ids = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `r${index}`);

  it('a ring of 5,000 colocations is placed on one node', () => {
    const resources = ids(5000);
    const constraints = resources.map((id, index) => colocate(id, resources.at(index - 1) ?? id));
    expect(placed({ resources, constraints })).toBe(`${resources.join(' ')} |`);
  });

  it('the forecasts for a resource with 300 primaries end, and every primary runs', () => {
    const primaries = ids(300);
    const sketch = {
      nodes: 16,
      resources: [...primaries, 'web'],
      constraints: primaries.map((id) => colocate('web', id)),
    };
    const targets = targetsFor(sketch);
    expect(primaries.filter((id) => targets.get(id)?.node === null)).toEqual([]);
  });
});
