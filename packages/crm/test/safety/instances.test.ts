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

it.each<[Partial<Instance>, string, object]>([
  [{ state: 'started', history: MONITORED }, 'REPROBE REPROBE', { isRechecked: true, isConfirmedUnpromoted: false }],
  [{ state: 'promoted', history: MONITORED }, 'REPROBE', { isRechecked: true, wasPromoted: true }],
  [{ state: 'started', history: MONITORED }, 'NODE_JOINED', { isRechecked: false }],
  [{ mayHaveReceived: STARTED_WITH }, 'REPROBE NODE_JOINED', { mayHaveReceived: STARTED_WITH }],
  [{ mayHaveReceived: STARTED_WITH }, 'FOUND_STOPPED REPROBE', { mayHaveReceived: null }],
  [{ mayHaveReceived: STARTED_WITH }, 'NODE_FENCED', { mayHaveReceived: null }],
  [{ state: 'started', history: [record('start')] }, 'REPROBE', { isRechecked: false }],
  [{ state: 'failed', history: MONITORED }, 'REPROBE', { isRechecked: false, wasPromoted: false }],
  [{ state: 'started', history: MONITORED, detection: 'suspended' }, 'REPROBE', { isRechecked: false }],
  [
    { state: 'started', history: MONITORED },
    'STOP REPROBE',
    { history: [], isConfirmedUnpromoted: true, beforeOperation: { state: 'started' } },
  ],
  [{ state: 'stopped' }, 'START', { isConfirmedUnpromoted: true }],
  [{ state: 'promoted' }, 'STOP', { isConfirmedUnpromoted: false, wasPromoted: true }],
  [
    { state: 'promoted' },
    'DEMOTE SUCCEEDED',
    { isConfirmedUnpromoted: true, wasPromoted: false, beforeOperation: null },
  ],
  [{ state: 'started' }, 'PROMOTE SUCCEEDED', { wasPromoted: true }],
  [ASSUMED, 'NODE_JOINED', { startedWith: null }],
  [ASSUMED, 'REPROBE', { startedWith: { isAssumed: true } }],
  [failedIn('start', 1), 'REPROBE', lasts(true)],
  [failedIn('start', 0), 'REPROBE', lasts(false)],
  [failedIn('stop', 0), 'REPROBE', lasts(true)],
  [failedIn('demote', 0), 'REPROBE', lasts(true)],
  [
    { ...failedIn('start', 1), history: [record('start'), record('start', { exitCode: 1, intervalMs: 1 })] },
    'REPROBE',
    lasts(false),
  ],
  [failedIn('start', 1), 'NODE_FENCED', lasts(false)],
])('row %#: the record after $1 is as listed', (fields, events, expected) => {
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
  ['started', 'FOUND_STARTED', 'reload', {}, { state: 'started' }],
])(
  'an instance that was %s before %s is restored as listed if its %s never ran',
  (state, event, kind, meanwhile, expected) => {
    const instance = instanceOf({ state, history: MONITORED });
    sendEvent(instance, event);
    revertOperation(Object.assign(instance, meanwhile), operation(kind));
    expect(instance).toMatchObject(expected);
  },
);

it.each<[Partial<Instance>, boolean]>([
  [{}, false],
  [{ state: 'stopped' }, true],
  [SUSPECTED, true],
  [UNLAUNCHABLE, true],
  [{ pending: [operation('probe')], failures: [failure('start')] }, true],
  [{ ownership: { start: 'active', promote: 'none' } }, true],
  [{ ownership: { start: 'none', promote: 'active' } }, true],
  [{ fencingNotifications: ['stop'] }, true],
])('row %#: a record is kept only if it is not blank', (fields, isKept) => {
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

  it.each<[Partial<Instance>, Situation, (state: ClusterState, node: string) => void, object]>([
    [
      { state: 'started' },
      { terms: {}, on: { 'old@beta': 'started' } },
      fence,
      { state: 'unknown', fencingNotifications: [] },
    ],
    [{ state: 'started' }, ON_BETA, fenceByFabric, { state: 'fabricFenced', fencingNotifications: ['stop'] }],
    [{ state: 'promoted' }, ON_BETA, fence, { fencingNotifications: ['demote', 'stop'] }],
    [{ state: 'stopped' }, ON_BETA, fenceByFabric, { state: 'unknown', fencingNotifications: [] }],
    [CLONE, {}, fence, { state: 'unknown' }],
    [CLONE, { terms: {} }, fence, { state: 'fabricFenced' }],
    [{ state: 'fabricFenced' }, {}, endFabricFencedInstancesOn, { state: 'unknown', startedWith: null }],
    [{ state: 'started' }, {}, endFabricFencedInstancesOn, { state: 'started' }],
    [{ state: 'stopped', ...POLICY }, {}, noteNodeLeft, { state: 'unknown', ...lasts(false) }],
    [{ state: 'started', ...POLICY }, {}, noteNodeLeft, { state: 'started', ...lasts(true) }],
    [{ state: 'started' }, {}, noteReboot, { startedWith: { isAssumed: true } }],
    [
      { state: 'stopped', fencingNotifications: ['stop'] },
      {},
      noteStateFromDisk,
      { state: 'unknown', fencingNotifications: [] },
    ],
  ])('row %#: changes its instances as listed', (fields, situation, happen, expected) => {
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

it.each<[Situation['on'], boolean]>([
  [{ 'web@alpha': { state: 'started', pending: [operation('stop')] } }, false],
  [{ 'old@beta': 'started' }, true],
  [{ 'web@beta': { pending: [operation('probe')] } }, true],
  [{ 'web@beta': 'unknown' }, true],
  [{ 'web@alpha': { pending: [operation('monitor'), operation('migrateTo', TO_BETA)] } }, true],
])('row %#: beta may run something: $1', (on = {}, expected) => {
  const { state, configuration } = cluster({ resources: `${WEB}, ${CACHE}`, on });
  expect([configuration, null].map((each) => queries.mayRunSomething(state, each, 'beta'))).toEqual([expected, true]);
});

it.each<[Situation, readonly boolean[]]>([
  [{ gamma: 'joining' }, [true, true, false]],
  [{ gamma: 'lost' }, [true, true]],
  [{ gamma: 'lost', on: { 'web@gamma': 'started' } }, [true, true, false]],
])('in %j, the known nodes are configured: %j', (situation, expected) => {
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

it.each<[Instance['history'], string | null, boolean, boolean]>([
  [[record('migrate_to'), record('monitor', { intervalMs: 1 })], 'suspended', true, true],
  [[record('migrate_to', { exitCode: 1 })], 'suspended', false, false],
  [[record('migrate_to', { status: 'timed-out' })], null, false, false],
  [MONITORED, null, false, false],
])('row %#: the history shows a migration and a restart by the host as listed', (history, detection, ...expected) => {
  expect([queries.hasMigratedAway(history), queries.isRestartedByHost(instanceOf({ history, detection }))]).toEqual(
    expected,
  );
});
