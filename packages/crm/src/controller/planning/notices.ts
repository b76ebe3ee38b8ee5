/**
 * Schedules clone notifications.
 *
 * A round covers one kind of operation: all active instances get a pre-notification, the operations run, and all active
 * instances get a post-notification. Fencing a node counts as a stop of its instances, with only a post-notification.
 *
 * Plans are recomputed after each step and do not know which notifications were sent, so rounds are part of the
 * replicated state. A clone has one round at a time, and its other work waits. Later actions in the plan wait too,
 * because the round's operations count as in flight until it ends (`cluster-model.ts`).
 */
import type { GraphAction, Schedule } from '@nyx/scheduler';
import {
  type CloneConfiguration,
  type ClusterConfiguration,
  namesInState,
  placedPrimitives,
} from '../../configuration/index.ts';
import type { Instance } from '../instances/instance.ts';
import { instanceHistory, mayRun, operationsInFlight } from '../instances/queries.ts';
import type { Notice } from '../messages.ts';
import { type ClusterState, counts, findNode } from '../state/cluster-state.ts';
import { isNotified } from './clone-model.ts';
import { continued, isTold, listsOf, TOLD_OPERATIONS, type ToldOperation } from './instance-lists.ts';

/** A notification to send to one instance. */
export interface Telling {
  readonly clone: CloneConfiguration;
  readonly resource: string;
  readonly node: string;
  readonly type: 'pre' | 'post';
  readonly operation: ToldOperation;
}

export interface NoticeStep {
  readonly notices: readonly Notice[];
  readonly tellings: readonly Telling[];
  /** The actions that may begin now. Excludes those that wait for notifications. */
  readonly ready: readonly GraphAction[];
}

interface Work {
  readonly state: ClusterState;
  readonly configuration: ClusterConfiguration;
  readonly plan: Schedule;
  readonly ready: readonly GraphAction[];
}

/** Returns the recorded names of the instances of each clone that gets notifications. */
export const toldInstances = (
  state: ClusterState,
  configuration: ClusterConfiguration,
): ReadonlyMap<CloneConfiguration, ReadonlySet<string>> =>
  new Map(
    configuration.resources
      .filter((each) => each.kind === 'clone')
      .filter((each) => isNotified(state, each))
      .map((clone) => [
        clone,
        new Set(
          placedPrimitives(configuration)
            .filter((placed) => placed.clone?.id === clone.id)
            .flatMap((placed) => namesInState(configuration, placed)),
        ),
      ]),
  );

/** Advances each clone's round as far as possible. */
export function stepNotices({ state, configuration, plan, ready }: Work): NoticeStep {
  const steps = [...toldInstances(state, configuration)].map(([clone, names]) => ({
    names,
    ...stepClone({ state, configuration, plan, ready }, clone, names),
  }));
  const isOfClone = ({ recordedAs }: GraphAction): boolean =>
    recordedAs !== null && steps.some(({ names }) => names.has(recordedAs));
  return {
    notices: steps.flatMap(({ notice }) => notice ?? []),
    tellings: steps.flatMap(({ tellings }) => tellings),
    ready: [
      ...ready.filter((action) => !(isTold(action.kind) && isOfClone(action))),
      ...steps.flatMap(({ begun }) => begun),
    ],
  };
}

interface CloneStep {
  readonly notice: Notice | null;
  readonly tellings: readonly Telling[];
  readonly begun: readonly GraphAction[];
}

/** The input for one clone's round. */
interface Part extends Work {
  readonly clone: CloneConfiguration;
  /** The names of its instances in the replicated state. */
  readonly names: ReadonlySet<string>;
  /** Its actions that are ready in the plan. */
  readonly wanted: readonly GraphAction[];
  readonly audience: readonly Place[];
}

type Round = NonNullable<Notice['round']>;
type Place = Round['instances'][number];

function stepClone(work: Work, clone: CloneConfiguration, names: ReadonlySet<string>): CloneStep {
  const { state, ready } = work;
  const known = state.notices.find((notice) => notice.clone === clone.id) ?? null;
  const wanted = ready.filter(({ kind, recordedAs }) => isTold(kind) && recordedAs !== null && names.has(recordedAs));
  const part = { ...work, clone, names, wanted, audience: activeInstances(state, names) };
  return (known?.round ? goOn(part, known, known.round) : null) ?? beginNext(part, known);
}

const tell = ({ clone, audience }: Part, type: Telling['type'], operation: ToldOperation): readonly Telling[] =>
  audience.map((place) => ({ clone, ...place, type, operation }));

const carryOut = (
  notice: Omit<Notice, 'round'>,
  operation: ToldOperation,
  begun: readonly GraphAction[],
): CloneStep => ({
  notice: { ...notice, round: { operation, phase: 'meanwhile', instances: placesOfActions(begun) } },
  tellings: [],
  begun,
});

/** Advances a round. Returns `null` if the plan no longer contains the announced operations. */
function goOn(part: Part, known: Notice, round: Round): CloneStep | null {
  const { state, names, wanted, audience } = part;
  const { operation, phase, instances } = round;
  const isBusy = operationsInFlight(state).some(
    ({ kind, resource, node }) =>
      names.has(resource) && isThere(state, node) && kind === (phase === 'meanwhile' ? operation : 'notify'),
  );
  if (isBusy) return { notice: known, tellings: [], begun: [] };
  if (phase === 'before') {
    const isAnnounced = ({ node }: GraphAction): boolean => instances.some((each) => each.node === node);
    const actions = wanted.filter((action) => action.kind === operation && isAnnounced(action));
    return actions.length > 0 ? carryOut(known, operation, actions) : null;
  }
  if (phase === 'meanwhile' && audience.length > 0 && instances.some((place) => hasEnded(state, operation, place))) {
    const after: Notice = { ...known, round: { ...round, phase: 'after' } };
    return { notice: after, tellings: tell(part, 'post', operation), begun: [] };
  }
  // This plan still treats the round's operations as in flight, so the next plan decides what follows.
  return { notice: { ...known, round: null }, tellings: [], begun: [] };
}

function beginNext(part: Part, known: Notice | null): CloneStep {
  const { state, configuration, plan, clone, names, wanted, audience } = part;
  const { triggerSeq } = state;
  const before = known?.triggerSeq === triggerSeq ? known : null;
  const isolated = audience.length === 0 ? [] : instancesWhere(state, names, (each) => each.needsStopNotification);
  const operation = TOLD_OPERATIONS.find((kind) => wanted.some((action) => action.kind === kind));
  if (operation === undefined && isolated.length === 0)
    return { notice: before && { ...before, round: null }, tellings: [], begun: [] };
  const now = listsOf(configuration, clone, plan);
  const lists = before ? continued(before.lists, now) : now;
  if (isolated.length > 0 || operation === undefined) {
    const notice = { clone: clone.id, triggerSeq, lists: { ...lists, stop: [...lists.stop, ...isolated] } };
    const round: Round = { operation: 'stop', phase: 'after', instances: isolated };
    return { notice: { ...notice, round }, tellings: tell(part, 'post', 'stop'), begun: [] };
  }
  const notice = { clone: clone.id, triggerSeq, lists };
  const actions = wanted.filter(({ kind }) => kind === operation);
  if (audience.length === 0) return carryOut(notice, operation, actions);
  const round: Round = { operation, phase: 'before', instances: placesOfActions(actions) };
  return { notice: { ...notice, round }, tellings: tell(part, 'pre', operation), begun: [] };
}

const isThere = (state: ClusterState, name: string): boolean => {
  const node = findNode(state, name);
  return node !== undefined && counts(node);
};

const placesOfActions = (actions: readonly GraphAction[]): Place[] =>
  actions.flatMap(({ recordedAs, node }) =>
    recordedAs === null || node === null ? [] : [{ resource: recordedAs, node }],
  );

/** Whether the operation has succeeded on the instance. */
const hasEnded = (state: ClusterState, operation: ToldOperation, { resource, node }: Place): boolean =>
  instanceHistory(state, resource, node).some(
    (record) =>
      record.operation === operation && record.status === 'done' && record.exitCode === record.expectedExitCode,
  );

/** The instances that can receive notifications. */
const activeInstances = (state: ClusterState, names: ReadonlySet<string>): readonly Place[] =>
  instancesWhere(
    state,
    names,
    (each) => isThere(state, each.node) && mayRun(each) && each.state !== 'unknown' && each.state !== 'starting',
  );

const instancesWhere = (
  { instances }: ClusterState,
  names: ReadonlySet<string>,
  isSelected: (instance: Instance) => boolean,
): Place[] =>
  instances
    .filter((each) => names.has(each.resource) && isSelected(each))
    .map(({ resource, node }) => ({ resource, node }));
