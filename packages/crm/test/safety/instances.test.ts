/** Tables for the record of an instance: what each event keeps of it, and what the queries conclude from it. */
import { describe, expect, it } from 'vitest';
import {
  endFabricFencedInstancesOn,
  endInstancesOn,
  noteNodeLeft,
  noteReboot,
  noteStateFromDisk,
} from '../../src/replicated/apply/instances/node-events.ts';
import { INSTANCE_STATES, type InstanceEvent } from '../../src/replicated/machines/instance-machine.ts';
import type { ClusterState } from '../../src/replicated/state/cluster-state.ts';
import {
  clearFailures,
  type Instance,
  instanceRecord,
  type OperationInFlight,
  readDigests,
  removeBlankInstances,
  revertOperation,
  sendEvent,
} from '../../src/replicated/state/instance.ts';
import * as queries from '../../src/replicated/state/instance-queries.ts';
import { rules } from './rules.ts';
import {
  CACHE,
  cluster,
  DATA,
  failure,
  operation,
  record,
  type Situation,
  STARTED_WITH,
  SUSPECTED,
  TO_BETA,
  UNLAUNCHABLE,
  WEB,
} from './situation.ts';

const KEY = { resource: 'web', node: 'alpha' };
const instanceOf = (fields: Partial<Instance>): Instance =>
  instanceRecord(cluster({ on: { 'web@alpha': fields } }).state, KEY);
const MONITORED = [record('start'), record('monitor', { intervalMs: 1 })];
const NOTICE = {} as NonNullable<Instance['unannounced']>;

it.each<[InstanceEvent, string]>([
  ['FOUND_STARTED', ''],
  ['STOP', ''],
  ['FOUND_STOPPED', 'startedWith dueNotifications'],
  ['REPROBE', 'launchFailure history detection'],
  ['RESULTS_MISSED', 'pending launchFailure'],
  ['NODE_JOINED', 'pending launchFailure history detection'],
  ['NODE_FENCED', 'startedWith pending launchFailure history detection dueNotifications unannounced'],
  ['NODE_FABRIC_FENCED', 'pending launchFailure history detection unannounced'],
])('%s drops these fields of a running instance: [%s]', (event, expected) => {
  const fields = {
    ...{ startedWith: STARTED_WITH, pending: [operation('monitor')], launchFailure: { reason: '', probe: null } },
    ...{ history: MONITORED, detection: 'poll', dueNotifications: [NOTICE], unannounced: NOTICE },
  };
  const instance = instanceOf({ state: 'started', ...fields });
  sendEvent(instance, event);
  const isDropped = (name: string): boolean =>
    ['null', '[]'].includes(JSON.stringify(instance[name as keyof Instance]));
  expect(Object.keys(fields).filter(isDropped).join(' ')).toBe(expected);
});

const failedIn = (name: string, count: number): Partial<Instance> => ({
  state: 'failed',
  history: [record('promote', { exitCode: 1 }), record(name, { exitCode: 1 })],
  failures: [failure(name, count)],
});
const lasts = (predatesProbe: boolean) => ({ failures: [{ predatesProbe }] });
const ASSUMED = { state: 'started', startedWith: { ...STARTED_WITH, isAssumed: true } } as const;

rules<[Partial<Instance>, string, object]>({
  'an instance that a monitor had confirmed counts as rechecked during a cleanup, but its role is only a guess': [
    [{ state: 'started', history: MONITORED }, 'REPROBE REPROBE', { isRechecked: true, isConfirmedUnpromoted: false }],
    [{ state: 'promoted', history: MONITORED }, 'REPROBE', { isRechecked: true, wasPromoted: true }],
  ],
  'an instance whose node has rejoined does not count as rechecked': [
    [{ state: 'started', history: MONITORED }, 'NODE_JOINED', { isRechecked: false }],
  ],
  'an instance that no working monitor has confirmed does not count as rechecked': [
    [{ state: 'started', history: [record('start')] }, 'REPROBE', { isRechecked: false }],
    [{ state: 'failed', history: MONITORED }, 'REPROBE', { isRechecked: false, wasPromoted: false }],
    [{ state: 'started', history: MONITORED, detection: 'suspended' }, 'REPROBE', { isRechecked: false }],
  ],
  'a migration may have arrived until a probe or a fencing excludes it': [
    [{ mayHaveReceived: STARTED_WITH }, 'REPROBE NODE_JOINED', { mayHaveReceived: STARTED_WITH }],
    [{ mayHaveReceived: STARTED_WITH }, 'FOUND_STOPPED REPROBE', { mayHaveReceived: null }],
    [{ mayHaveReceived: STARTED_WITH }, 'NODE_FENCED', { mayHaveReceived: null }],
  ],
  'a cleanup during an operation discards the history, but not the state to restore': [
    [
      { state: 'started', history: MONITORED },
      'STOP REPROBE',
      { history: [], isConfirmedUnpromoted: true, beforeOperation: { state: 'started' } },
    ],
  ],
  'a start cannot promote an instance': [[{ state: 'stopped' }, 'START', { isConfirmedUnpromoted: true }]],
  'a promoted instance is confirmed unpromoted only when an operation has succeeded': [
    [{ state: 'promoted' }, 'STOP', { isConfirmedUnpromoted: false, wasPromoted: true }],
    [
      { state: 'promoted' },
      'DEMOTE SUCCEEDED',
      { isConfirmedUnpromoted: true, wasPromoted: false, beforeOperation: null },
    ],
  ],
  'a successful promotion is remembered': [[{ state: 'started' }, 'PROMOTE SUCCEEDED', { wasPromoted: true }]],
  'assumed start parameters last until the node is online again': [
    [ASSUMED, 'NODE_JOINED', { startedWith: null }],
    [ASSUMED, 'REPROBE', { startedWith: { isAssumed: true } }],
  ],
  'the on-fail policy of a failed start outlasts a new probe only if the failure counted': [
    [failedIn('start', 1), 'REPROBE', lasts(true)],
    [failedIn('start', 0), 'REPROBE', lasts(false)],
  ],
  'a failed stop or demotion outlasts a new probe even if it did not count': [
    [failedIn('stop', 0), 'REPROBE', lasts(true)],
    [failedIn('demote', 0), 'REPROBE', lasts(true)],
  ],
  'a failure whose operation has succeeded since does not outlast a new probe': [
    [
      { ...failedIn('start', 1), history: [record('start'), record('start', { exitCode: 1, intervalMs: 1 })] },
      'REPROBE',
      lasts(false),
    ],
  ],
  'fencing ends the on-fail policies': [[failedIn('start', 1), 'NODE_FENCED', lasts(false)]],
})((fields, events, expected) => {
  const instance = instanceOf(fields);
  for (const event of events.split(' ')) sendEvent(instance, event as InstanceEvent);
  expect(instance).toMatchObject(expected);
});

it.each<[Instance['state'], InstanceEvent, OperationInFlight['kind'], Partial<Instance>, object]>([
  [
    'stopped',
    'START',
    'start',
    { startedWith: STARTED_WITH, unannounced: NOTICE },
    { state: 'stopped', startedWith: null, unannounced: null, beforeOperation: null },
  ],
  ['stopped', 'START', 'migrateFrom', { startedWith: STARTED_WITH }, { state: 'unknown', startedWith: STARTED_WITH }],
  ['started', 'PROMOTE', 'promote', {}, { state: 'started', isConfirmedUnpromoted: true }],
  ['started', 'STOP', 'stop', { history: [] }, { state: 'unknown' }],
  ['unknown', 'STOP', 'stop', {}, { state: 'unknown', history: [] }],
  ['started', 'STOP', 'monitor', {}, { state: 'stopping' }],
  ['started', 'STOP', 'probe', {}, { state: 'stopping' }],
])(
  'an instance that was %s before %s is restored as listed if its %s never ran',
  (state, event, kind, meanwhile, expected) => {
    const instance = instanceOf({ state, history: MONITORED });
    sendEvent(instance, event);
    revertOperation(Object.assign(instance, meanwhile), operation(kind));
    expect(instance).toMatchObject(expected);
  },
);

rules<[Partial<Instance>, boolean]>({
  'a blank record is removed': [[{}, false]],
  'a record that says whether the instance may run is kept': [
    [{ state: 'stopped' }, true],
    [SUSPECTED, true],
  ],
  'a record with a failure or a pending operation is kept': [
    [UNLAUNCHABLE, true],
    [{ pending: [operation('probe')], failures: [failure('start')] }, true],
  ],
  'a record with an ownership is kept': [
    [{ ownership: { start: 'active', promote: 'none' } }, true],
    [{ ownership: { start: 'none', promote: 'active' } }, true],
  ],
  'a record is kept until the other instances are notified of its fencing': [
    [{ fencingNotifications: ['stop'] }, true],
  ],
})((fields, isKept) => {
  const state = { instances: [instanceOf({ state: 'unknown', ...fields })] };
  removeBlankInstances(state);
  expect(state.instances).toHaveLength(Number(isKept));
});

it('a cleanup keeps the state and the successful results, and unreadable digests count as none', () => {
  const instance = instanceOf({ state: 'failed', history: [record('start')], failures: [failure('stop')] });
  clearFailures(instance);
  expect(instance).toMatchObject({ state: 'failed', history: [record('start')], failures: [] });
  expect(['{"all":"a"}', '{'].map(readDigests)).toEqual([{ all: 'a' }, {}]);
});

describe('what happens to a node', () => {
  const CLONE = { state: 'started', startedWith: { ...STARTED_WITH, clone: {} } } as Partial<Instance>;
  const POLICY = { failures: [failure('start', 1, true)] };
  const fence = (state: ClusterState) => endInstancesOn(state, 'alpha', false);
  const fenceByFabric = (state: ClusterState) => endInstancesOn(state, 'alpha', true);
  const ON_BETA: Situation = { on: { 'web@beta': 'started' } };

  rules<[Partial<Instance>, Situation, (state: ClusterState, node: string) => void, object]>({
    'fencing ends a primitive even with a witness, and notifies no other resource': [
      [
        { state: 'started' },
        { terms: {}, on: { 'old@beta': 'started' } },
        fence,
        { state: 'unknown', fencingNotifications: [] },
      ],
    ],
    'fabric fencing leaves an instance running, but counts as its stop for the other instances': [
      [{ state: 'started' }, ON_BETA, fenceByFabric, { state: 'fabricFenced', fencingNotifications: ['stop'] }],
    ],
    'the fencing of a promoted instance counts as its demotion and its stop': [
      [{ state: 'promoted' }, ON_BETA, fence, { fencingNotifications: ['demote', 'stop'] }],
    ],
    'a stopped instance neither survives fabric fencing nor causes a notification': [
      [{ state: 'stopped' }, ON_BETA, fenceByFabric, { state: 'unknown', fencingNotifications: [] }],
    ],
    'a clone instance may survive fencing only with a witness, which may leave its host running': [
      [CLONE, {}, fence, { state: 'unknown' }],
      [CLONE, { terms: {} }, fence, { state: 'fabricFenced' }],
    ],
    'a power-off after fabric fencing ends only the fabric-fenced instances': [
      [{ state: 'fabricFenced' }, {}, endFabricFencedInstancesOn, { state: 'unknown', startedWith: null }],
      [{ state: 'started' }, {}, endFabricFencedInstancesOn, { state: 'started' }],
    ],
    'a graceful shutdown keeps the state and the on-fail policies only of instances that may run': [
      [{ state: 'stopped', ...POLICY }, {}, noteNodeLeft, { state: 'unknown', ...lasts(false) }],
      [{ state: 'started', ...POLICY }, {}, noteNodeLeft, { state: 'started', ...lasts(true) }],
    ],
    'after a reboot, an earlier start is no evidence that the instance runs': [
      [{ state: 'started' }, {}, noteReboot, { startedWith: { isAssumed: true } }],
    ],
    'a state from disk proves no stop and repeats no notification, because it is written with a delay': [
      [
        { state: 'stopped', fencingNotifications: ['stop'] },
        {},
        noteStateFromDisk,
        { state: 'unknown', fencingNotifications: [] },
      ],
    ],
  })((fields, situation, happen, expected) => {
    const { state } = cluster({ ...situation, on: { ...situation.on, 'web@alpha': fields } });
    happen(state, 'alpha');
    expect(instanceRecord(state, KEY)).toMatchObject(expected);
  });
});

const allBut = (...states: string[]): string => INSTANCE_STATES.filter((each) => !states.includes(each)).join(' ');

it.each<[string, (state: ClusterState, instance: Instance) => boolean, string]>([
  ['may run', (state) => queries.mayRunAt(state, 'web', 'alpha'), allBut('stopped', 'fabricFenced')],
  [
    'has start parameters',
    (_, instance) => queries.startParametersOf(instance) !== null,
    allBut('stopped', 'fabricFenced'),
  ],
  [
    'may be promoted',
    (state) => queries.mayBePromotedAt(state, 'web', 'alpha'),
    allBut('stopped', 'started', 'starting', 'stopping', 'fabricFenced'),
  ],
  ['is suspected', (_, instance) => queries.isSuspected(instance), 'unknown'],
  [
    'counts in the fence race',
    (state) => queries.fenceRaceWeights(state).has('alpha'),
    allBut('stopped', 'starting', 'fabricFenced'),
  ],
  ['counts twice', (state) => queries.fenceRaceWeights(state).get('alpha') === 2, 'promoted demoting'],
])('an instance that Nyx has started %s in the listed states', (_, holds, expected) => {
  const states = INSTANCE_STATES.filter((current) => {
    const { state } = cluster({ on: { 'web@alpha': { state: current, startedWith: STARTED_WITH } } });
    return holds(state, instanceRecord(state, KEY));
  });
  expect(states.join(' ')).toBe(expected);
});

it('a missing record proves nothing, and a role on several nodes counts for none of them', () => {
  const { state } = cluster({ resources: DATA, on: { 'data@alpha': 'promoted', 'data@beta': 'promoted' } });
  const { mayRunAt, mayBePromotedAt, isConfirmedUnpromoted, hasLaunchFailure } = queries;
  expect(
    [mayRunAt, mayBePromotedAt, isConfirmedUnpromoted, hasLaunchFailure].filter((query) =>
      query(state, 'web', 'alpha'),
    ),
  ).toEqual([]);
  expect([queries.isSuspected(instanceOf({ state: 'unknown' })), queries.fenceRaceWeights(state).size]).toEqual([
    false,
    0,
  ]);
});

rules<[Situation['on'], boolean]>({
  'a node whose instances are all confirmed stopped runs nothing': [
    [{ 'web@alpha': { state: 'started', pending: [operation('stop')] } }, false],
  ],
  'a node may run a resource that is no longer configured': [[{ 'old@beta': 'started' }, true]],
  'a node may run a resource until its probe has ended': [
    [{ 'web@beta': { pending: [operation('probe')] } }, true],
    [{ 'web@beta': 'unknown' }, true],
  ],
  'a node may run a resource that is migrating to it': [
    [{ 'web@alpha': { pending: [operation('monitor'), operation('migrateTo', TO_BETA)] } }, true],
  ],
})((on = {}, expected) => {
  const { state, configuration } = cluster({ resources: `${WEB}, ${CACHE}`, on });
  expect([configuration, null].map((each) => queries.mayRunSomething(state, each, 'beta'))).toEqual([expected, true]);
});

rules<[Situation, readonly boolean[]]>({
  'a removed node stays known while it is a member or may run a resource': [
    [{ gamma: 'joining' }, [true, true, false]],
    [{ gamma: 'lost', on: { 'web@gamma': 'started' } }, [true, true, false]],
  ],
  'a removed node that is absent and runs nothing is forgotten': [[{ gamma: 'lost' }, [true, true]]],
})((situation, expected) => {
  const { state, configuration } = cluster(situation);
  expect(queries.knownNodes(state, configuration).map(({ isConfigured }) => isConfigured)).toEqual(expected);
});

it('the lists of a state contain only the matching instances', () => {
  const pending = [operation('stop')];
  const on = {
    'web@alpha': { ...UNLAUNCHABLE, ...SUSPECTED },
    'old@alpha': { pending },
    'old@beta': { ...SUSPECTED, pending },
  };
  const { state } = cluster({ beta: 'lost', on });
  const lists = [queries.launchFailures(state), queries.operationsOnOnlineNodes(state)];
  expect(lists.map((list) => list.map(({ resource, node }) => `${resource}@${node}`))).toEqual([
    ['web@alpha'],
    ['old@alpha'],
  ]);
});

rules<[Instance['history'], string | null, boolean, boolean]>({
  'a successful migrate_to shows a migration, and a suspended monitor shows a restart by the host': [
    [[record('migrate_to'), record('monitor', { intervalMs: 1 })], 'suspended', true, true],
  ],
  'an unsuccessful migrate_to shows no migration, and without a monitor nothing shows a restart by the host': [
    [[record('migrate_to', { exitCode: 1 })], 'suspended', false, false],
    [[record('migrate_to', { status: 'timed-out' })], null, false, false],
  ],
  'an ordinary history shows neither a migration nor a restart by the host': [[MONITORED, null, false, false]],
})((history, detection, ...expected) => {
  expect([queries.hasMigratedAway(history), queries.isRestartedByHost(instanceOf({ history, detection }))]).toEqual(
    expected,
  );
});
