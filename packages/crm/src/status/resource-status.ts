/**
 * The status of each primitive: where it runs, which operation is in flight, and the reason for its placement.
 * Locations come from the scheduler's interpretation of the records (`resourceActivity`), as in every plan.
 *
 * Only state that an online member reports is shown as fact. State from disk, or from a node whose manager is down, is
 * shown as `unknown`, with the node on which the resource was last seen.
 */

import {
  type CloneConfiguration,
  type ClusterConfiguration,
  nameInState,
  namesInState,
  type PlacedPrimitive,
  placedPrimitives,
  weakRequirementOf,
} from '@nyx/config';
import type {
  FailureDetection,
  InstanceStatus,
  OperationInProgress,
  Override,
  ResourceState,
  ResourceStatus,
} from '@nyx/contract';
import { listed, t } from '@nyx/foundation';
import {
  type ClusterModel,
  configuredIntervalMs,
  failureWords,
  placementWords,
  type ResourceActivity,
} from '@nyx/scheduler';
import { resourceWait } from '../health/resource-waits.ts';
import { awaitsFirstStart, reportedActivity } from '../health/routine-work.ts';
import type { ResourceAssessment } from '../health/services.ts';
import type { PrimitiveActivity } from '../replicated/model/activity.ts';
import { entriesAbout, entriesOfKind } from '../replicated/reporting/journal.ts';
import { describeWaitForMember } from '../replicated/rules/launch-reports.ts';
import { type ClusterState, findBlocked, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { pendingFencing } from '../replicated/state/fencing-operation.ts';
import {
  DETECTION_BY_KERNEL,
  DETECTION_SUSPENDED,
  findInstance,
  type Instance,
  instancesOf,
  type OperationInFlight,
} from '../replicated/state/instance.ts';
import {
  hasLaunchFailure,
  instanceHistory,
  isRestartedByHost,
  operationsOf,
} from '../replicated/state/instance-queries.ts';
import { effectiveOverrides, maintenanceOf, stopOf } from '../replicated/state/overrides.ts';
import { isoTime } from '../replicated/state/writer.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import { renderPhrase } from '../reporting/phrases.ts';
import { describeRequester } from '../reporting/template.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { attemptFor } from './countdowns.ts';
import type { StatusInput } from './view-input.ts';

interface Subject {
  readonly id: string;
  /** The resource's names in the replicated state. There is only one, unless it is a unique clone. */
  readonly names: readonly string[];
  readonly isClone: boolean;
  readonly isNew: boolean;
  readonly activity: PrimitiveActivity | undefined;
  /** The nodes on which the resource was last seen active and is not in maintenance mode. */
  readonly monitoredOn: readonly string[];
  /** The override that puts the resource in maintenance mode on every node where it is active. */
  readonly maintenance: Readonly<Override> | undefined;
  /** The override that keeps the resource stopped. */
  readonly stop: Readonly<Override> | undefined;
  readonly awaited: string | null;
  /** The operation in flight, other than a recurring monitor or a notification. One on an offline node may never end. */
  readonly operation: OperationInFlight | undefined;
}

export function resourceStatuses(input: StatusInput): ResourceStatus[] {
  const { state, configuration, epochMs, clusterMs, membership } = input;
  if (!configuration) return [];
  const model = clusterModel({
    state,
    configuration,
    epochMs,
    clusterMs,
    quorate: membership?.quorum.quorate ?? false,
  });
  const activities = reportedActivity({ state, configuration }, model);
  const overrides = effectiveOverrides(state, configuration);
  return placedPrimitives(configuration).map((placed) => {
    const id = placed.primitive.id as string;
    const names = namesInState(configuration, placed);
    const activity = activities.get(id);
    const { activeOn = [] } = activity ?? {};
    const monitoredOn = activeOn.filter((node) => !maintenanceOf(overrides, placed, node));
    const [place = null] = monitoredOn.length === 0 ? activeOn : [];
    const wait = resourceWait(state, configuration, id)?.why ?? null;
    const subject: Subject = {
      id,
      names,
      isClone: placed.clone !== null,
      isNew: awaitsFirstStart({ state, configuration }, placed),
      activity,
      monitoredOn,
      maintenance: maintenanceOf(overrides, placed, place),
      stop: stopOf(state.committed.overrides, placed),
      awaited: wait && renderPhrase(wait),
      operation: operationsOf(state, names).find(
        ({ intervalMs, kind, node }) => intervalMs === 0 && kind !== 'notify' && isNodeOnline(state, node),
      ),
    };
    const lost = lostAfterFailover(input, configuration, subject);
    if (!activity || lost.length === 0) return resourceStatus(input, configuration, model, placed, subject);
    const reachable = { ...activity, activeOn: activeOn.filter((node) => !lost.includes(node)) };
    const status = resourceStatus(input, configuration, model, placed, {
      ...subject,
      activity: reachable,
      awaited: null,
    });
    const why = t`its \`requires\` setting lets it run before lost nodes are fenced, so it may also be running on ${listed(lost)}`;
    return { ...status, why };
  });
}

/** A resource that cannot start only because it needs one that is stopped on purpose is stopped too, and not blocked. */
export const withIntendedStops = (
  resources: readonly ResourceStatus[],
  assessments: ReadonlyMap<string, ResourceAssessment>,
): ResourceStatus[] => {
  const stopped = new Set(assessments.values().flatMap((each) => each.stopped.keys()));
  return resources.map((each) =>
    each.state === 'blocked' && each.node === null && stopped.has(each.id) ? { ...each, state: 'stopped' } : each,
  );
};

/** Returns the lost nodes that may run a second copy of a resource that is active here without waiting for fencing. */
function lostAfterFailover(
  input: StatusInput,
  configuration: ClusterConfiguration,
  subject: Subject,
): readonly string[] {
  if (!configuration.fencing.enabled || weakRequirementOf(configuration, subject.id) === null) return [];
  if (!subject.activity?.activeOn.some((node) => isRecordCurrent(input, subject, node))) return [];
  return input.state.nodes.filter(({ condition }) => condition === 'lost').map(({ name }) => name);
}

function resourceStatus(
  input: StatusInput,
  configuration: ClusterConfiguration,
  model: ClusterModel,
  { primitive, group, clone }: PlacedPrimitive,
  subject: Subject,
): ResourceStatus {
  const { state } = input;
  const { id, names, activity, operation } = subject;
  const seenOn = activity?.activeOn ?? [];
  const suspectedOn = activity?.instances.flatMap((each) => each.suspectedOn) ?? [];
  const isKnown = (node: string): boolean =>
    subject.monitoredOn.includes(node) && !suspectedOn.includes(node) && isRecordCurrent(input, subject, node);
  const activeOn = seenOn.filter(isKnown);
  const promotedOn = activity?.promotedOn.filter(isKnown) ?? [];
  const instances = instancesOf(state, names);
  const active = instances.filter(({ node }) => activeOn.includes(node));
  const implementations = active.flatMap(({ implementation }) => implementation ?? []);
  const place = promotedOn[0] ?? activeOn[0];
  const lastSeen = clone && instanceStatuses((node) => !isKnown(node), configuration, clone, activity?.instances ?? []);
  return {
    id,
    agent: primitive.agent,
    group,
    state: resourceState(input, configuration, subject),
    managed: activity?.instances.every(({ managed }) => managed) ?? true,
    node: place ?? operation?.node ?? seenOn[0] ?? null,
    since: place === undefined ? null : activeSince(state, names, place),
    activeOn,
    instances: clone && instanceStatuses(isKnown, configuration, clone, activity?.instances ?? []),
    lastSeen: lastSeen ?? [],
    operation: operation ? inProgress(operation) : null,
    failCounts: failCounts(instances),
    detection: activeOn.length === 0 ? null : detectionOf(active),
    implementation: implementations[0] ?? null,
    why: reasonOf(input, model, subject),
  };
}

const inProgress = ({ kind, operation, node, migration }: OperationInFlight): OperationInProgress => ({
  name: kind === 'probe' ? 'probe' : operation,
  node,
  migration: migration ? { source: migration.source, target: migration.target } : null,
});

const instanceStatuses = (
  isIncluded: (node: string) => boolean,
  configuration: ClusterConfiguration,
  { promotion }: CloneConfiguration,
  instances: readonly ResourceActivity[],
): InstanceStatus[] =>
  instances.flatMap(({ resource, role, activeOn, failure }) =>
    activeOn.filter(isIncluded).map((node) => ({
      id: nameInState(configuration, resource),
      node,
      role: promotion === null ? 'Started' : role === 'Promoted' ? role : 'Unpromoted',
      failed: failure !== null,
    })),
  );

/**
 * Returns whether the resource's record on a node is up to date. No monitor starts on a node that is waiting to be
 * fenced, so such a node counts only if a monitor has already run there.
 */
function isRecordCurrent({ isCurrent, state }: StatusInput, { names }: Subject, name: string): boolean {
  if (!isCurrent || !isNodeOnline(state, name)) return false;
  const isMonitored = (resource: string): boolean =>
    instanceHistory(state, resource, name).some(({ intervalMs }) => intervalMs > 0);
  return pendingFencing(state).every(({ target }) => target !== name) || names.some(isMonitored);
}

const failureOf = (activity: PrimitiveActivity | undefined): ResourceActivity['failure'] =>
  activity?.instances.find(({ failure }) => failure !== null)?.failure ?? null;

/**
 * Returns the nodes on which the resource was last seen but cannot be checked now. For a clone, returns none while any
 * instance can be checked.
 */
function unverifiedNodes(input: StatusInput, subject: Subject): readonly string[] {
  const { activity, isClone } = subject;
  const unverified = activity?.activeOn.filter((node) => !isRecordCurrent(input, subject, node)) ?? [];
  return isClone && unverified.length < (activity?.activeOn.length ?? 0) ? [] : unverified;
}

/** Returns the nodes on which the resource is down for a restart or a package upgrade. */
const restartingNodes = ({ state }: StatusInput, { names, monitoredOn }: Subject): readonly string[] =>
  monitoredOn.filter((node) => names.some((name) => isRestartedByHost(findInstance(state, name, node))));

/** Explains the resource's placement, preceded by its failure if it has one. */
function reasonOf(input: StatusInput, model: ClusterModel, subject: Subject): string {
  const { plan, isCurrent } = input;
  const { id, activity, awaited: waitReason } = subject;
  const unverified = unverifiedNodes(input, subject);
  if (!isCurrent) {
    // A converted state has no resource records.
    if (input.state.instances.length === 0) return t`its current state is unknown`;
    return unverified.length === 0
      ? t`its current state is unknown; when this node was last a cluster member, it was stopped`
      : t`its current state is unknown; when this node was last a cluster member, it was running on ${listed(unverified)}`;
  }
  if (unverified.length > 0 && waitReason === null) {
    return t`it was last seen on ${listed(unverified)}, where its state cannot be checked now`;
  }
  if (subject.maintenance) return maintenanceText(subject.maintenance, activity);
  if (subject.stop && waitReason === null && activity?.activeOn.length === 0) {
    return t`stopped by ${describeRequester(subject.stop)}. To start it, run: [[nyxctl start ${subject.stop.resource ?? id}]]`;
  }
  if (subject.operation?.kind === 'start' && !subject.isClone) return t`it is starting on ${subject.operation.node}`;
  const forMember = input.configuration && describeWaitForMember(input.state, input.configuration, id);
  const placement = renderPhrase(
    waitReason ?? forMember ?? (plan ? placementWords(model, plan, id) : t`it has not been scheduled yet`),
  );
  const failure = failureOf(activity);
  if (failure) return `${failureWords(failure)}; ${placement}`;
  const restarting = restartingNodes(input, subject);
  if (restarting.length === 0) return placement;
  return t`it is down on ${listed(restarting)} until a restart or package upgrade on the host has finished`;
}

function maintenanceText(override: Readonly<Override>, activity: PrimitiveActivity | undefined): string {
  const { activeOn = [], promotedOn = [] } = activity ?? {};
  const running =
    promotedOn.length === 0
      ? t`when maintenance began, it was running on ${listed(activeOn)}`
      : t`when maintenance began, it was running on ${listed(activeOn)}, promoted on ${listed(promotedOn)}`;
  const active = failureOf(activity) ? t`it was last seen with a failure` : running;
  const seen = activeOn.length === 0 ? t`when maintenance began, it was stopped` : active;
  return t`put in maintenance mode by ${describeRequester(override)}. It is not monitored; ${seen}`;
}

function resourceState(input: StatusInput, configuration: ClusterConfiguration, subject: Subject): ResourceState {
  const { state, isCurrent } = input;
  const { id, activity, awaited: waitReason, operation } = subject;
  if (!isCurrent) return 'unknown';
  if (operation?.operation === 'start') return 'starting';
  if (operation?.operation === 'stop') return 'stopping';
  const isLost = configuration.fencing.enabled && state.nodes.some((entry) => entry.condition === 'lost');
  if (isLost && waitReason !== null) return 'unknown';
  if (unverifiedNodes(input, subject).length > 0) return 'unknown';
  if (subject.maintenance) return 'maintenance';
  if (failureOf(activity)) return 'failed';
  if (restartingNodes(input, subject).length > 0) return 'starting';
  const isUnlaunchable = (name: string): boolean => subject.names.some((each) => hasLaunchFailure(state, each, name));
  if (activity && activity.activeOn.length > 0 && activity.activeOn.every(isUnlaunchable)) return 'blocked';
  const isStuck = findBlocked(state, id) !== undefined && attemptFor(input, id) === null;
  if (activity && activity.activeOn.length > 0) return subject.isClone && isStuck ? 'blocked' : 'started';
  if (waitReason !== null) return subject.isNew && !subject.stop ? 'starting' : 'unknown';
  return isStuck || activity?.instances.some(({ blocked }) => blocked) ? 'blocked' : 'stopped';
}

function failCounts(instances: readonly Instance[]): Record<string, number> {
  const counted: Record<string, number> = {};
  for (const { node, failures } of instances) {
    for (const { count } of failures) if (count > 0) counted[node] = Math.min(1_000_000, (counted[node] ?? 0) + count);
  }
  return counted;
}

function detectionOf(instances: readonly Instance[]): FailureDetection | null {
  const [reported] = instances.flatMap(({ detection }) => detection ?? []);
  if (reported === DETECTION_BY_KERNEL || reported === DETECTION_SUSPENDED) return { kind: reported };
  const intervals = instances
    .flatMap(({ history }) => history.map(({ intervalMs }) => intervalMs))
    .filter((ms) => ms > 0);
  const shortest = Math.min(...intervals);
  return intervals.length === 0 ? null : { kind: 'monitor', intervalMs: configuredIntervalMs(shortest) };
}

const BEGINS: readonly unknown[] = ['start', 'promote', 'migrate_from'];
const ENDS: readonly unknown[] = ['stop', 'migrate_to'];
const NOT_RUNNING = 7;

/**
 * Returns the time of the latest successful start, promotion or incoming migration of a resource that is active on the
 * node, in ISO 8601. Returns `null` if the cluster did not start it, or no longer has a record of that.
 */
function activeSince(state: ClusterState, names: readonly string[], node: string): string | null {
  const begins = names
    .flatMap((name) => findInstance(state, name, node)?.history ?? [])
    .filter(({ operation, exitCode }) => BEGINS.includes(operation) && exitCode === 0)
    .flatMap(({ epochMs }) => epochMs ?? []);
  if (begins.length > 0) return isoTime(Math.max(...begins));
  // A cleanup, the end of maintenance mode and a restart of the manager discard the history, but not the event log.
  const last = entriesAbout(state, names).findLast((entry) => entry.node === node && beginsOrEnds(entry));
  if (last?.kind !== 'operation-finished' || !BEGINS.includes(last.data.operation)) return null;
  const isFencedSince = entriesOfKind(state, 'fencing-succeeded').some(
    (each) => each.node === node && each.seq > last.seq,
  );
  return isFencedSince ? null : last.at;
}

const beginsOrEnds = ({ data: { operation, exitCode } }: StoredEntry): boolean =>
  BEGINS.includes(operation) || ENDS.includes(operation) || exitCode === NOT_RUNNING;
