/**
 * Schedules clone notifications.
 *
 * A round covers one kind of operation: all active instances get a pre-notification, the operations run, and all active
 * instances get a post-notification if one has succeeded. An instance that cannot receive it then gets it in a later
 * round. Fencing a node counts as a demotion of its promoted instances and then a stop of all its instances, with only
 * post-notifications.
 *
 * Plans are recomputed after each step and do not know which notifications were sent, so rounds are part of the
 * replicated state. A clone has one round at a time, and its other work waits. Later actions in the plan wait too,
 * because the round's operations count as in flight until it ends (`model/whole-model.ts`).
 */

import { type CloneConfiguration, type ClusterConfiguration, namesInState, placedPrimitives } from '@nyx/config';
import type { GraphAction, Schedule } from '@nyx/scheduler';
import type { InstanceLists, NotificationProgress, NotifiedOperation } from '../../replicated/messages/messages.ts';
import { isNotified } from '../../replicated/model/clone-model.ts';
import { isNotifiedOperation } from '../../replicated/rules/post-notifications.ts';
import { type ClusterState, type ConfiguredState, isNodeOnline } from '../../replicated/state/cluster-state.ts';
import { findInstance, type Instance, type InstanceKey } from '../../replicated/state/instance.ts';
import { isSuspected, mayRun, operationsInFlight } from '../../replicated/state/instance-queries.ts';
import { continueLists, listsOf } from './instance-lists.ts';

/** The order in which the operations of a clone run. */
const ROUNDS: readonly NotifiedOperation[] = ['demote', 'stop', 'start', 'promote'];

/** A notification to send to one instance. */
export interface InstanceNotification {
  readonly clone: CloneConfiguration;
  readonly resource: string;
  readonly node: string;
  readonly type: 'pre' | 'post';
  readonly operation: NotifiedOperation;
  readonly lists: InstanceLists;
}

export interface NotificationStep {
  readonly notifications: readonly NotificationProgress[];
  readonly toSend: readonly InstanceNotification[];
  /** The actions that may begin now. Excludes those that wait for notifications. */
  readonly ready: readonly GraphAction[];
}

interface Work extends ConfiguredState {
  readonly plan: Schedule;
  readonly ready: readonly GraphAction[];
}

/** Returns the recorded names of the instances of each clone that gets notifications. */
const notifiedInstances = (
  state: ClusterState,
  configuration: ClusterConfiguration,
): ReadonlyMap<CloneConfiguration, ReadonlySet<string>> =>
  new Map(
    configuration.resources
      .filter((each) => each.kind === 'clone')
      .filter((each) => isNotified({ state, configuration }, each))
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
export function stepNotifications({ state, configuration, plan, ready }: Work): NotificationStep {
  const steps = [...notifiedInstances(state, configuration)].map(([clone, names]) => ({
    names,
    ...stepClone({ state, configuration, plan, ready }, clone, names),
  }));
  const isOfClone = ({ recordedAs }: GraphAction): boolean =>
    recordedAs !== null && steps.some(({ names }) => names.has(recordedAs));
  return {
    notifications: steps.flatMap(({ notice }) => notice ?? []),
    toSend: steps.flatMap(({ toSend }) => toSend),
    ready: [
      ...ready.filter((action) => !(isNotifiedOperation(action.kind) && isOfClone(action))),
      ...steps.flatMap(({ begun }) => begun),
    ],
  };
}

interface CloneStep {
  readonly notice: NotificationProgress | null;
  readonly toSend: readonly InstanceNotification[];
  readonly begun: readonly GraphAction[];
}

/** The input for one clone's round. */
interface CloneWork extends Work {
  readonly clone: CloneConfiguration;
  /** The names of its instances in the replicated state. */
  readonly names: ReadonlySet<string>;
  /** Its actions that are ready in the plan. */
  readonly wanted: readonly GraphAction[];
  readonly recipients: readonly InstanceKey[];
}

type Round = NonNullable<NotificationProgress['round']>;

function stepClone(work: Work, clone: CloneConfiguration, names: ReadonlySet<string>): CloneStep {
  const { state, ready } = work;
  const known = state.transition.notifications.find((notice) => notice.clone === clone.id) ?? null;
  const wanted = ready.filter(
    ({ kind, recordedAs }) => isNotifiedOperation(kind) && recordedAs !== null && names.has(recordedAs),
  );
  const part = { ...work, clone, names, wanted, recipients: activeInstances(state, names) };
  return (known?.round ? advanceRound(part, known, known.round) : null) ?? beginNext(part, known);
}

const notifyAll = (
  { clone, recipients }: CloneWork,
  type: InstanceNotification['type'],
  operation: NotifiedOperation,
  lists: InstanceLists,
): readonly InstanceNotification[] => recipients.map((place) => ({ clone, ...place, type, operation, lists }));

const carryOut = (
  notice: Omit<NotificationProgress, 'round'>,
  operation: NotifiedOperation,
  begun: readonly GraphAction[],
): CloneStep => ({
  notice: { ...notice, round: { operation, phase: 'meanwhile', instances: placesOfActions(begun) } },
  toSend: [],
  begun,
});

/** Advances a round. Returns `null` if the plan no longer contains the announced operations. */
function advanceRound(part: CloneWork, known: NotificationProgress, round: Round): CloneStep | null {
  const { state, names, wanted } = part;
  const { operation, phase, instances } = round;
  const isBusy = operationsInFlight(state).some(
    ({ kind, resource, node }) =>
      names.has(resource) && isNodeOnline(state, node) && kind === (phase === 'meanwhile' ? operation : 'notify'),
  );
  if (isBusy) return { notice: known, toSend: [], begun: [] };
  if (phase === 'before') {
    const isAnnounced = ({ node }: GraphAction): boolean => instances.some((each) => each.node === node);
    const actions = wanted.filter((action) => action.kind === operation && isAnnounced(action));
    return actions.length > 0 ? carryOut(known, operation, actions) : null;
  }
  const due = dueNotifications(part);
  if (due.length > 0) return { notice: { ...known, round: { ...round, phase: 'after' } }, toSend: due, begun: [] };
  // This plan still treats the round's operations as in flight, so the next plan decides what follows.
  return { notice: { ...known, round: null }, toSend: [], begun: [] };
}

function beginNext(part: CloneWork, known: NotificationProgress | null): CloneStep {
  const { state, configuration, plan, clone, names, wanted, recipients } = part;
  const before = known?.triggers === state.transition.triggers ? known : null;
  // New lists lack an instance that awaits its probe. If later rounds kept them, a restarted replica would be told that
  // there is no promoted instance, and would not replicate.
  const noticeWith = (lists: InstanceLists) => {
    const triggers = before === null && isAwaitingProbe(part) ? null : state.transition.triggers;
    return { clone: clone.id, triggers, lists };
  };
  const late = dueNotifications(part);
  if (late[0]) {
    const round: Round = { operation: late[0].operation, phase: 'after', instances: [] };
    const lists = before?.lists ?? listsOf(configuration, clone, plan);
    return { notice: { ...noticeWith(lists), round }, toSend: late, begun: [] };
  }
  const fencedAs = (kind: 'demote' | 'stop'): InstanceKey[] =>
    recipients.length === 0 ? [] : instancesWhere(state, names, (each) => each.fencingNotifications.includes(kind));
  const implied = fencedAs('demote').length > 0 ? 'demote' : 'stop';
  const fenced = fencedAs(implied);
  const operation = ROUNDS.find((kind) => wanted.some((action) => action.kind === kind));
  if (operation === undefined && fenced.length === 0)
    return { notice: before && { ...before, round: null }, toSend: [], begun: [] };
  const now = listsOf(configuration, clone, plan);
  const lists = before ? continueLists(before.lists, now) : now;
  if (fenced.length > 0 || operation === undefined) {
    const notice = noticeWith({ ...lists, [implied]: [...lists[implied], ...fenced] });
    const round: Round = { operation: implied, phase: 'after', instances: fenced };
    return { notice: { ...notice, round }, toSend: notifyAll(part, 'post', implied, notice.lists), begun: [] };
  }
  const notice = noticeWith(lists);
  const actions = wanted.filter(({ kind }) => kind === operation);
  if (recipients.length === 0) return carryOut(notice, operation, actions);
  const round: Round = { operation, phase: 'before', instances: placesOfActions(actions) };
  return { notice: { ...notice, round }, toSend: notifyAll(part, 'pre', operation, lists), begun: [] };
}

const isAwaitingProbe = ({ state, names }: CloneWork): boolean =>
  instancesWhere(state, names, (each) => isSuspected(each) || each.pending.some(({ kind }) => kind === 'probe')).some(
    ({ node }) => isNodeOnline(state, node),
  );

const placesOfActions = (actions: readonly GraphAction[]): InstanceKey[] =>
  actions.flatMap(({ recordedAs, node }) =>
    recordedAs === null || node === null ? [] : [{ resource: recordedAs, node }],
  );

/** Returns the oldest due post-notification of each instance that can receive one now. */
const dueNotifications = ({ state, clone, recipients }: CloneWork): readonly InstanceNotification[] =>
  recipients.flatMap((place) => {
    const instance = findInstance(state, place.resource, place.node);
    const due = instance?.dueNotifications[0];
    const isIdle = instance?.pending.every(({ kind }) => kind === 'monitor');
    return due && isIdle ? [{ clone, ...place, type: 'post', ...due }] : [];
  });

/** The instances that can receive notifications. */
const activeInstances = (state: ClusterState, names: ReadonlySet<string>): readonly InstanceKey[] =>
  instancesWhere(
    state,
    names,
    (each) => isNodeOnline(state, each.node) && mayRun(each) && each.state !== 'unknown' && each.state !== 'starting',
  );

const instancesWhere = (
  { instances }: ClusterState,
  names: ReadonlySet<string>,
  isSelected: (instance: Instance) => boolean,
): InstanceKey[] =>
  instances
    .filter((each) => names.has(each.resource) && isSelected(each))
    .map(({ resource, node }) => ({ resource, node }));
