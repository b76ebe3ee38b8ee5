/** Tests the rules of groups and order constraints on single plans, in states that a simulated cluster reaches only rarely. */

import { describe, expect, it } from 'vitest';
import {
  type ClusterModel,
  type ColocationConstraint,
  type LocationConstraint,
  type OperationRecord,
  type OrderConstraint,
  type OrderedOperation,
  type PrimitiveModel,
  type ResourceHistory,
  type ResourceModel,
  schedule,
} from '../../src/index.ts';
import { primitivesIn } from '../../src/model/resource-tree.ts';
import { INFINITY } from '../../src/model/score.ts';
import { settingsIn } from '../../src/settings/meta-attributes.ts';
import { dummy, member, runningOn, stoppedOn, twoNodes } from '../models.ts';

const NODES = ['n1', 'n2'];
const STOPPED = { 'target-role': 'Stopped' };

const clone = (id: string, meta: Readonly<Record<string, string>> = {}): ResourceModel => ({
  kind: 'clone',
  id,
  settings: { interleave: true, ...settingsIn(meta) },
  child: dummy(id),
});

const promotable = (id: string): ResourceModel => ({
  kind: 'clone',
  id,
  settings: { interleave: true, promotable: true },
  child: {
    ...dummy(id),
    operations: [...dummy(id).operations, { name: 'monitor', intervalMs: 9000, role: 'Promoted' }],
  },
});

/** Each step is written as in a configuration, such as `promote data`. */
function order(first: string, then: string, more: Partial<OrderConstraint> = {}): OrderConstraint {
  const [[firstId = '', firstAction = 'start'], [thenId = '', thenAction = 'start']] = [
    first.split(' ').toReversed(),
    then.split(' ').toReversed(),
  ];
  return {
    id: `${first}, ${then}`,
    first: firstId,
    firstAction: firstAction as OrderedOperation,
    then: thenId,
    thenAction: thenAction as OrderedOperation,
    kind: 'mandatory',
    ...more,
  };
}

const locate = (resource: string, node: string, score: number): LocationConstraint => ({
  id: `${resource} on ${node}`,
  resource,
  node,
  score,
});
const promoteOn = (resource: string, node: string): LocationConstraint => ({
  ...locate(resource, node, 100),
  id: `promoted ${resource} on ${node}`,
  role: 'Promoted',
});

function promotedOn(node: string, resource: string, monitorExitCode = 8): ResourceHistory {
  const done = { status: 'done', intervalMs: 0, exitCode: 0, expectedExitCode: 0 } as const;
  const monitor = { intervalMs: 9000, exitCode: monitorExitCode, expectedExitCode: 8 };
  const operations = [
    { ...done, id: 'promote', operation: 'promote', callId: 1 },
    { ...done, id: 'monitor', operation: 'monitor', callId: 2, ...monitor },
  ];
  return { node, resource, operations };
}

/** Returns a history with one operation, which has succeeded unless `result` has another exit code. */
function afterOperation(node: string, resource: string, result: Partial<OperationRecord>): ResourceHistory {
  const done = { id: 'latest', operation: 'start', intervalMs: 0, callId: 1, status: 'done' } as const;
  return { node, resource, operations: [{ ...done, exitCode: 0, expectedExitCode: 0, ...result }] };
}

interface Situation {
  readonly resources: readonly ResourceModel[];
  /** All other instances were probed and found stopped, except on a joining node. */
  readonly active: readonly ResourceHistory[];
  readonly orders: readonly OrderConstraint[];
  readonly locations?: readonly LocationConstraint[];
  readonly colocations?: readonly Omit<ColocationConstraint, 'id'>[];
  /** The node whose manager is absent. */
  readonly joining?: string;
}

function modelOf({ resources, active, orders, locations = [], colocations = [], joining }: Situation): ClusterModel {
  const stopped = NODES.filter((node) => node !== joining)
    .flatMap((node) => resources.flatMap(primitivesIn).map(({ id }) => stoppedOn(node, id)))
    .filter(({ node, resource }) => !active.some((each) => each.node === node && each.resource === resource));
  const named = colocations.map((each) => ({ ...each, id: `${each.dependent} with ${each.primary}` }));
  return twoNodes({
    dc: 'n1',
    nodes: NODES.map((name) => ({ ...member(name, name), presence: name === joining ? 'joining' : 'member' })),
    resources,
    history: [...active, ...stopped],
    constraints: { orders, locations, colocations: named },
  });
}

/** Returns the sorted operations that change a resource: all that are planned, and those that wait for none of them. */
function planFor(situation: Situation): { readonly all: readonly string[]; readonly first: readonly string[] } {
  const { actions, edges } = schedule(modelOf(situation)).graph;
  const changes = actions.filter(({ kind }) => !['pseudo', 'monitor', 'probe'].includes(kind));
  const waiting = new Set<string>();
  const open = changes.map(({ id }) => id);
  for (const id of open) {
    for (const { then } of edges.filter(({ first, then }) => first === id && !waiting.has(then))) {
      waiting.add(then);
      open.push(then);
    }
  }
  const names = (some: typeof changes): readonly string[] =>
    some.map(({ kind, recordedAs, node }) => `${kind} ${recordedAs} ${node}`).toSorted();
  return { all: names(changes), first: names(changes.filter(({ id }) => !waiting.has(id))) };
}

describe('a dependent', () => {
  it('is not promoted while the only probe that could find its prerequisite cannot run', () => {
    const { all } = planFor({
      resources: [promotable('disk'), promotable('data')],
      active: [runningOn('n1', 'data')],
      orders: [order('promote disk', 'promote data')],
      locations: [locate('disk', 'n1', -INFINITY), promoteOn('data', 'n1')],
      joining: 'n2',
    });
    expect(all).not.toContain('promote data n1');
  });

  it('is not restarted for an instance of its prerequisite whose start is blocked', () => {
    const { all } = planFor({
      resources: [dummy('db', STOPPED), clone('cache'), clone('web', { interleave: 'false' })],
      active: [runningOn('n1', 'cache'), ...NODES.map((node) => runningOn(node, 'web'))],
      orders: [order('db', 'cache', { symmetrical: false }), order('cache', 'web')],
    });
    expect(all).toEqual([]);
  });

  it('is not restarted for a stop before it that cannot run', () => {
    const { all } = planFor({
      resources: [dummy('db', STOPPED), dummy('web')],
      active: [runningOn('n2', 'db'), runningOn('n1', 'web'), stoppedOn('n2', 'web')],
      orders: [order('stop db', 'stop web')],
      joining: 'n2',
    });
    expect(all).toEqual([]);
  });

  it('stops although the clone with `minimum` that stops before it has no instance', () => {
    const { all } = planFor({
      resources: [clone('cache', { ...STOPPED, 'clone-min': '1' }), dummy('web', STOPPED)],
      active: [runningOn('n1', 'web')],
      orders: [order('stop cache', 'stop web')],
    });
    expect(all).toEqual(['stop web n1']);
  });

  it('stays down while an unmanaged member holds up the recovery of its prerequisite', () => {
    const members = [dummy('db'), dummy('queue', { 'is-managed': 'false' })];
    const crashed = runningOn('n1', 'db').operations.map((each) =>
      each.intervalMs > 0 ? { ...each, exitCode: 7 } : each,
    );
    const { all } = planFor({
      resources: [
        { kind: 'clone', id: 'base', settings: {}, child: { kind: 'group', id: 'base', settings: {}, members } },
        dummy('web'),
      ],
      active: [
        { node: 'n1', resource: 'db', operations: crashed },
        ...['queue', 'web'].map((id) => runningOn('n1', id)),
      ],
      orders: [order('base', 'web')],
      locations: [locate('base', 'n2', -INFINITY)],
    });
    expect(all).toEqual(['stop web n1']);
  });

  const following = (cache: ResourceModel, active: readonly string[]): Situation => ({
    resources: [cache, dummy('guest', { 'allow-migrate': 'true' })],
    active: [...active.map((node) => runningOn(node, 'cache')), runningOn('n1', 'guest')],
    orders: [order('cache', 'guest')],
    locations: [locate('cache', 'n1', -INFINITY)],
    colocations: [{ dependent: 'guest', primary: 'cache', score: INFINITY }],
  });

  it('migrates to an instance of its prerequisite that stays up', () => {
    expect(planFor(following(clone('cache'), NODES)).first).toEqual(['migrateTo guest n1']);
  });

  it('is stopped instead of migrated if its prerequisite stops on one node and starts on another', () => {
    expect(planFor(following(clone('cache'), ['n1']))).toEqual({
      all: ['start cache n2', 'start guest n2', 'stop cache n1', 'stop guest n1'],
      first: ['stop guest n1'],
    });
  });

  it.each([
    ['db', 'web'],
    ['web', 'db'],
  ])('stops first although an optional order says the opposite, with the resources %s and %s', (...ids) => {
    const { first } = planFor({
      resources: ids.map((id) => dummy(id, STOPPED)),
      active: ids.map((id) => runningOn('n1', id)),
      orders: [order('db', 'web'), order('web', 'db', { kind: 'optional' })],
    });
    expect(first).toEqual(['stop web n1']);
  });
});

describe('a resource that is colocated with a clone', () => {
  it('does not start on a node where the start of the instance is blocked', () => {
    const { all } = planFor({
      resources: [dummy('db', STOPPED), clone('cache'), dummy('web')],
      active: [runningOn('n1', 'cache')],
      orders: [order('db', 'cache', { symmetrical: false })],
      locations: [locate('web', 'n2', 100)],
      colocations: [{ dependent: 'web', primary: 'cache', score: INFINITY }],
    });
    expect(all).not.toContain('start web n2');
  });

  it('stays beside its instance although an equally good node has fewer resources', () => {
    const { all } = planFor({
      resources: [dummy('db'), clone('cache'), clone('web', { 'clone-max': '1', 'resource-stickiness': '0' })],
      active: [runningOn('n2', 'db'), ...NODES.map((node) => runningOn(node, 'cache')), runningOn('n2', 'web')],
      orders: [],
      locations: [locate('db', 'n2', 100)],
      colocations: [{ dependent: 'web', primary: 'cache', score: INFINITY }],
    });
    expect(all).toEqual([]);
  });

  it('does not flee from an instance to another node that has one too, if the separation is optional', () => {
    const web = clone('web', { 'clone-max': '1', 'resource-stickiness': '100' });
    const placeAfter = (node: string): string => {
      const { all } = planFor({
        resources: [clone('cache'), web],
        active: [...NODES.map((each) => runningOn(each, 'cache')), runningOn(node, 'web')],
        orders: [],
        colocations: [{ dependent: 'web', primary: 'cache', score: -500 }],
      });
      return all.find((line) => line.startsWith('start web'))?.slice(-2) ?? node;
    };
    expect(placeAfter(placeAfter('n1'))).toBe(placeAfter('n1'));
  });

  it('does not draw a promotion to its node through the unpromoted role of another clone', () => {
    const promoted = ['disk', 'data'];
    const { all } = planFor({
      resources: [...promoted.map(promotable), dummy('web', { 'resource-stickiness': '500' })],
      active: [...promoted.flatMap((id) => [promotedOn('n1', id), runningOn('n2', id)]), runningOn('n2', 'web')],
      orders: [],
      locations: promoted.flatMap((id) => NODES.map((node) => promoteOn(id, node))),
      colocations: [
        { dependent: 'data', dependentRole: 'Promoted', primary: 'disk', primaryRole: 'Promoted', score: INFINITY },
        { dependent: 'web', primary: 'data', primaryRole: 'Unpromoted', score: INFINITY },
      ],
    });
    expect(all).toEqual([]);
  });

  it('leaves an instance that stays unpromoted, if it is separated from that role', () => {
    const { all } = planFor({
      resources: [dummy('db', STOPPED), promotable('data'), dummy('web')],
      active: [...NODES.map((node) => runningOn(node, 'data')), runningOn('n1', 'web')],
      orders: [order('db', 'promote data')],
      locations: [promoteOn('data', 'n1')],
      colocations: [{ dependent: 'web', primary: 'data', primaryRole: 'Unpromoted', score: -INFINITY }],
    });
    expect(all).toContain('stop web n1');
  });
});

it('starts one instance of an ordered clone at a time although its last member is not started', () => {
  const members = [dummy('db'), dummy('web', STOPPED)];
  const child = { kind: 'group', id: 'stack', settings: {}, members } as const;
  const { all, first } = planFor({
    resources: [{ kind: 'clone', id: 'stack', settings: { ordered: true }, child }],
    active: [],
    orders: [],
  });
  expect(all).toEqual(['start db n1', 'start db n2']);
  expect(first).toHaveLength(1);
});

it('starts no member of a group on another node while a blocked member keeps the previous one in place', () => {
  const web: PrimitiveModel = { ...dummy('web'), operations: [{ name: 'stop', intervalMs: 0, onFail: 'block' }] };
  const stop = { id: 'stop', operation: 'stop', intervalMs: 0, callId: 1, status: 'done' } as const;
  const { all } = planFor({
    resources: [{ kind: 'group', id: 'service', settings: {}, members: [dummy('disk'), dummy('address'), web] }],
    active: [
      runningOn('n1', 'disk'),
      { node: 'n1', resource: 'web', operations: [{ ...stop, exitCode: 1, expectedExitCode: 0 }] },
    ],
    orders: [],
    locations: [locate('service', 'n1', -INFINITY)],
  });
  expect(all).toEqual([]);
});

describe.each([
  ['unmanaged', dummy('db', { 'is-managed': 'false' }), runningOn('n1', 'db')],
  [
    'blocked',
    { ...dummy('db'), operations: [{ name: 'stop', intervalMs: 0, onFail: 'block' }] },
    afterOperation('n1', 'db', { operation: 'stop', exitCode: 1 }),
  ],
] as const)('a member of a group that is %s', (_, db, history) => {
  const withDisk = (disk: PrimitiveModel, state: ResourceHistory): ClusterModel =>
    modelOf({
      resources: [{ kind: 'group', id: 'service', settings: {}, members: [disk, dummy('address'), db] }],
      active: [state, runningOn('n1', 'address'), history],
      orders: [],
    });
  const changesOfDisk = (model: ClusterModel): readonly string[] =>
    schedule(model)
      .summary.filter(({ resource }) => resource === 'disk')
      .map(({ verb, blocked }) => (blocked ? `${verb} blocked` : verb));

  it('keeps an earlier member from being recovered', () => {
    const failed = afterOperation('n1', 'disk', { operation: 'monitor', intervalMs: 10_000, exitCode: 1 });
    expect(changesOfDisk(withDisk(dummy('disk'), failed))).toEqual(['Stop blocked']);
  });

  it('keeps only the copy of a multiple-active member that is beside it', () => {
    const model = withDisk(dummy('disk'), runningOn('n1', 'disk'));
    const history = model.history.map((each) => (each.resource === 'disk' ? runningOn(each.node, 'disk') : each));
    const stops = schedule({ ...model, history }).graph.actions.filter(({ kind }) => kind === 'stop');
    expect(stops.map(({ id }) => id)).not.toContain('disk_stop_0@n1');
  });

  it.each([
    ['fencing', 'Stop blocked'],
    ['quorum', 'Stop'],
  ])('leaves an earlier member that requires %s with "%s" when quorum is lost', (requires, change) => {
    const model = withDisk(dummy('disk', { requires }), runningOn('n1', 'disk'));
    expect(changesOfDisk({ ...model, quorate: false })).toEqual([change]);
  });
});

describe('an order passes through', () => {
  const promoted = (id: string): ResourceHistory => afterOperation('n1', id, { operation: 'promote' });

  it('a stopped resource to a demotion', () => {
    const { first } = planFor({
      resources: [promotable('data'), dummy('files', STOPPED), dummy('web')],
      active: [promoted('data'), runningOn('n2', 'data'), runningOn('n1', 'web')],
      orders: [order('promote data', 'files'), order('files', 'web')],
    });
    expect(first).toEqual(['stop web n1']);
  });

  it('a stopped interleaved clone', () => {
    const { first } = planFor({
      resources: [clone('disk', STOPPED), clone('files'), clone('web')],
      active: [runningOn('n1', 'disk'), runningOn('n1', 'web')],
      orders: [order('disk', 'files'), order('files', 'web')],
    });
    expect(first).toEqual(['stop web n1']);
  });

  it('a clone that is promoted nowhere', () => {
    const ids = ['disk', 'data', 'db'];
    const { first } = planFor({
      resources: ids.map(promotable),
      active: ids.flatMap((id) => [id === 'data' ? runningOn('n1', id) : promoted(id), runningOn('n2', id)]),
      orders: [order('promote disk', 'promote data'), order('promote data', 'promote db')],
    });
    expect(first).toEqual(['demote db n1']);
  });
});

it('stops the source of a completed live migration after the dependents that stop', () => {
  const ends = { migrateSource: 'n1', migrateTarget: 'n2' };
  const { first } = planFor({
    resources: [dummy('guest', { 'allow-migrate': 'true' }), dummy('web', STOPPED)],
    active: [
      afterOperation('n1', 'guest', { operation: 'migrate_to', ...ends }),
      afterOperation('n2', 'guest', { operation: 'migrate_from', ...ends }),
      runningOn('n1', 'web'),
    ],
    orders: [order('guest', 'web')],
  });
  expect(first).toEqual(['stop web n1']);
});

it('starts a dependent only after the probes of its running prerequisite', () => {
  const model = modelOf({
    resources: [dummy('db'), dummy('web')],
    active: [runningOn('n1', 'db')],
    orders: [order('db', 'web')],
    locations: [locate('web', 'n1', INFINITY)],
  });
  const history = model.history.filter(({ resource, node }) => resource !== 'db' || node !== 'n2');
  expect(schedule({ ...model, history }).graph.edges).toContainEqual({
    first: 'db_monitor_0@n2',
    then: 'web_start_0@n1',
  });
});

it('keeps the failed monitor of an instance that is recovered into the unpromoted role', () => {
  const { all } = planFor({ resources: [promotable('data')], active: [promotedOn('n1', 'data', 1)], orders: [] });
  expect(all.filter((line) => line.endsWith('n1'))).toEqual(['demote data n1', 'start data n1', 'stop data n1']);
});

describe('before a clone has been probed on a node', () => {
  const unprobedOn = (node: string, situation: Situation): ClusterModel => {
    const model = modelOf(situation);
    return { ...model, history: model.history.filter((each) => each.resource !== 'disk' || each.node !== node) };
  };
  const stack = { resources: [clone('disk'), dummy('web')], orders: [order('disk', 'web')] };

  it('its dependent does not stop for a move to that node', () => {
    const active = [runningOn('n1', 'disk'), runningOn('n1', 'web')];
    const { edges } = schedule(
      unprobedOn('n2', { ...stack, active, locations: [locate('web', 'n1', -INFINITY)] }),
    ).graph;
    expect(edges.map(({ first, then }) => `${first} < ${then}`)).toContain('disk:1_monitor_0@n2 < web_stop_0@n1');
  });

  it('its dependent there keeps running, and restarts once the probe has found no instance', () => {
    const situation = { ...stack, active: [runningOn('n1', 'web')], locations: [locate('web', 'n1', INFINITY)] };
    const { edges } = schedule(unprobedOn('n1', situation)).graph;
    expect(edges).toContainEqual({ first: expect.stringMatching(/^disk:\d_monitor_0@n1$/), then: 'web_stop_0@n1' });
    expect(planFor(situation).first).toContain('stop web n1');
  });
});

describe('serialized live migrations', () => {
  const model = modelOf({
    resources: ['a', 'b'].map((id) => dummy(id, { 'allow-migrate': 'true' })),
    active: ['a', 'b'].map((id) => runningOn('n1', id)),
    locations: ['a', 'b'].map((id) => locate(id, 'n2', INFINITY)),
    orders: [order('a', 'b', { kind: 'serialize' })],
  });
  const edgesOf = (changes: Partial<ClusterModel>): readonly string[] =>
    schedule({ ...model, ...changes }).graph.edges.map(({ first, then }) => `${first} < ${then}`);

  it('run one after the other', () => {
    expect(edgesOf({})).toContain('a_migrate_from_0@n2 < b_migrate_to_0@n1');
  });

  it('wait for the end of one that has begun, even if it is listed later', () => {
    const begun = { resource: 'b', node: 'n1', kind: 'migrateTo', migrateSource: 'n1', migrateTarget: 'n2' } as const;
    expect(edgesOf({ inFlight: [begun] })).toContain('b_migrate_from_0@n2 < a_migrate_to_0@n1');
  });
});

describe('a prerequisite whose dependent may be on a node without a manager', () => {
  const stop = { resources: [dummy('db', STOPPED), dummy('web')], orders: [order('db', 'web')] };
  const active = [runningOn('n1', 'db')];
  const suspected = [{ resource: 'web', node: 'n2' }];

  /** Returns the actions that the stop of the prerequisite waits for. */
  function awaitedIn(model: ClusterModel): readonly string[] {
    const { actions, edges } = schedule(model).graph;
    const { id } = actions.find(({ kind, recordedAs }) => kind === 'stop' && recordedAs === 'db') ?? expect.fail();
    return actions
      .filter((action) => edges.some(({ first, then }) => first === action.id && then === id))
      .map(({ kind, recordedAs, node }) => `${kind} ${recordedAs} ${node}`);
  }

  it('stops after the probe there if the dependent is known to run', () => {
    const model = modelOf({ ...stop, active: [...active, runningOn('n2', 'web')], joining: 'n2' });
    expect(awaitedIn(model)).toContain('probe web n2');
  });

  it('stops after the probe there if the dependent was started and its history is gone', () => {
    expect(awaitedIn({ ...modelOf({ ...stop, active, joining: 'n2' }), suspected })).toContain('probe web n2');
  });

  it('stops at once if the dependent was never started there', () => {
    expect(awaitedIn(modelOf({ ...stop, active, joining: 'n2' }))).toEqual([]);
  });

  const withLostNode = (model: ClusterModel): ClusterModel => ({
    ...model,
    options: { ...model.options, fencingEnabled: true },
    fenceDevices: [{ id: 'power', agent: 'fence_ipmilan', targets: NODES }],
    nodes: model.nodes.map((node) => (node.name === 'n2' ? { ...node, presence: 'lost' } : node)),
  });

  it.each([
    ['after the fencing if the dependent was started there', {}, suspected, ['fence null n2']],
    ['at once if the dependent was never started there', {}, [], []],
    ['at once if the dependent requires no fencing', { requires: 'quorum' }, suspected, []],
  ])('stops %s, once the node is lost', (_, meta, listed, awaited) => {
    const resources = [dummy('db', STOPPED), dummy('web', meta)];
    const model = withLostNode(modelOf({ ...stop, resources, active, joining: 'n2' }));
    expect(awaitedIn({ ...model, suspected: listed })).toEqual(awaited);
  });
});
