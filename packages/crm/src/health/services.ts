/**
 * Determines whether each top-level resource is available. The verdict, alerts, metrics and history all use this assessment.
 *
 * A resource is up if its members and the resources that they need run on online nodes, and none has failed. One
 * instance of a clone is enough; for a promotable clone, that instance must be promoted. A client probe overrides that
 * result once it has contradicted it for some seconds.
 */

import {
  floatingAddresses,
  namesInState,
  type PlacedPrimitive,
  placedPrimitives,
  primitiveOf,
  serviceLayout,
  topLevelOf,
  withoutNumber,
} from '@nyx/config';
import type { Override } from '@nyx/contract';
import { t } from '@nyx/foundation';
import type { ClusterModel } from '@nyx/scheduler';
import type { PartitionRole } from '../replicated/agreement/primary-component.ts';
import { isOnline } from '../replicated/machines/node-machine.ts';
import type { ServiceIncident } from '../replicated/messages/alert-messages.ts';
import type { PrimitiveActivity } from '../replicated/model/activity.ts';
import { isFault, originOf, unfitSeq } from '../replicated/reporting/causes.ts';
import { entriesAbout, entriesOfKind, findEntry, reportingOf, seqAt } from '../replicated/reporting/journal.ts';
import { waitingCommits } from '../replicated/rules/database-copies.ts';
import { awaitsProbe } from '../replicated/rules/discovery.ts';
import { peerWaitOf } from '../replicated/rules/peer-wait.ts';
import { isCatchingUpUncertain } from '../replicated/rules/safety.ts';
import { suspendedVolume } from '../replicated/rules/unpromotable-volumes.ts';
import { isUnreachableForClients } from '../replicated/state/agent-attributes.ts';
import {
  type ClusterState,
  type ConfiguredState,
  findBlocked,
  findNode,
  isNodeOnline,
  isRestartingInPlace,
  type NodeRecord,
} from '../replicated/state/cluster-state.ts';
import { listFaults } from '../replicated/state/failures.ts';
import { hasExitedUnmonitored, isUnfit } from '../replicated/state/fitness.ts';
import { findOpenIncident, isOpen, isRoutine, isUnplanned } from '../replicated/state/incidents.ts';
import { findInstance } from '../replicated/state/instance.ts';
import {
  hasLaunchFailure,
  isRestartedByHost,
  makesRun,
  mayRunAt,
  operationsOf,
} from '../replicated/state/instance-queries.ts';
import { effectiveOverrides, maintenanceOf, stopOf } from '../replicated/state/overrides.ts';
import { probeResultOf } from '../replicated/state/probe-results.ts';
import { detachedIn } from '../replicated/state/removal.ts';
import type { ReportingData } from '../replicated/state/reporting-data.ts';
import { isInAttempt } from '../replicated/state/retries.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import type { OutageCause } from '../reporting/service-events.ts';
import {
  awaitsResponse,
  compareProbes,
  describeProbeFailure,
  PROBE_GAP_MS,
  type ProbeComparison,
  unansweredSinceMs,
} from './client-probes.ts';
import {
  type CausingChange,
  changeBeforeOutage,
  isRequest,
  msSinceLastHealthy,
  msSinceLastHeard,
  requestBeforeSilence,
  type SilencingStop,
  stopBeforeSilence,
  wentDownUnmonitored,
} from './outage-evidence.ts';
import { resourceWait } from './resource-waits.ts';
import { awaitsFirstStart, isNewResource, isStartRequested, reportedActivity } from './routine-work.ts';
import { unavailability, unavailableNodes } from './unavailable-nodes.ts';

/** The health of a service. */
export type ServiceHealth =
  /**
   * Only alerts get `stoppedMembers`, the members that are stopped on purpose. `isOnlyProbed`: a resource is down, but the
   * client probe succeeds.
   */
  | {
      readonly is: 'up';
      readonly node: string | null;
      readonly stoppedMembers?: readonly string[];
      readonly isOnlyProbed?: true;
    }
  /**
   * Its state cannot be checked now. `unmonitoredOn` is the node that runs it, if that cannot launch its monitor.
   * `isRecovering`: it runs again, and its outage ends with the next response to its client probe.
   */
  | { readonly is: 'unknown'; readonly unmonitoredOn?: string; readonly isRecovering?: true }
  /** The service need not run. `stop` is present if it was running until the current transition. */
  | { readonly is: 'stopped'; readonly stop?: { readonly causeSeq: number | null } }
  | { readonly is: 'maintenance'; readonly lastSeenOn?: readonly string[] }
  | (Pick<ServiceIncident, 'node' | 'causeSeq'> & {
      readonly is: 'down';
      /** No operator has requested it. */
      readonly isSudden: boolean;
      /** The only evidence is that the service's node is unreachable. The service may still be running there. */
      readonly isUncertain: boolean;
      /** How long ago the service was last known to be up, or `null` if that is unknown. */
      readonly lastUpAgoMs: number | null;
      /** `null` for a problem other than an outage. */
      readonly cause: OutageCause | null;
    });

/** An unplanned outage that is certain and began just now. Other outages override these fields. */
export const OUTAGE = { is: 'down', causeSeq: null, isSudden: true, isUncertain: false, lastUpAgoMs: 0 } as const;

export interface ServiceView extends ConfiguredState {
  readonly epochMs: number;
  readonly clusterMs: number;
  readonly partitionRole: PartitionRole;
  /** Without fencing, the lost nodes whose resources are not taken over yet. The DC plans only when there are none. */
  readonly inGracePeriod?: readonly string[];
}

/** Why a primitive is stopped on purpose. */
interface Stop {
  /** The primitive that is kept stopped: itself, or one that it needs. */
  readonly origin: string;
  /** By its target role, and not by an operator. */
  readonly isConfigured: boolean;
  /** It has that target role only because it has left the configuration. */
  readonly isRetired: boolean;
}

export interface ResourceAssessment {
  readonly health: ServiceHealth;
  /** False if it may be stopped in favor of other resources. */
  readonly isCritical: boolean;
  /** It is down only because of a start, restart or move that is in progress. */
  readonly isPlanned: boolean;
  /** It was just added and is starting for the first time. Until it runs or fails, it counts as stopped. */
  readonly isNew: boolean;
  /** Where it runs or is promoted, or was last seen if that is not known. */
  readonly nodes: readonly string[];
  /** The members that are stopped on purpose. */
  readonly stopped: ReadonlyMap<string, Stop>;
  /** The outage of a member that failed or was lost with its node, even if it is now stopped on purpose. */
  readonly unplannedOutage?: ServiceHealth | undefined;
  /** The members with `is-managed: false`. */
  readonly unmanaged: readonly string[];
  readonly causingChange?: CausingChange | undefined;
  /** How its client probe contradicts its resources, if it does. */
  readonly probe?: ProbeComparison;
  /** Present if it runs in part, and the stop of its other parts is why it does not answer its client probe. */
  readonly silencingStop?: SilencingStop;
  /** Why its resources are down, if it is up only because it answers its probe. */
  readonly fault?: ServiceHealth & { readonly is: 'down' };
}

/**
 * Returns the health of each top-level resource for its outage record. A non-critical resource counts as stopped. An unplanned
 * outage goes on when an operator stops the service, so that its cause and the result of fencing are still reported.
 */
export function assessServices(
  view: ServiceView,
  assessments: ReadonlyMap<string, ResourceAssessment>,
): ReadonlyMap<string, ServiceHealth> {
  const { state } = view;
  const changes = new Map(reportingOf(state).work.changes.map((change) => [change.service, change]));
  const ongoing = new Set(
    reportingOf(state).incidents.flatMap((each) => (isUnplanned(each) && isOpen(each) ? each.subject : [])),
  );
  const justStopped = new Set(state.transition.stopped.map(({ resource }) => resource));
  const healthOf = (
    id: string,
    { health, isCritical, stopped, unplannedOutage, nodes, probe, silencingStop }: ResourceAssessment,
  ): ServiceHealth => {
    if (silencingStop) return { is: 'stopped', stop: { causeSeq: silencingStop.causeSeq } };
    // An outage lasts until the service answers, which may be later than the end of its start.
    if (health.is === 'up' && awaitsResponse(view, id)) return { is: 'unknown', isRecovering: true };
    if (health.is === 'up')
      return probe?.finding === 'unanswered' ? { is: 'unknown' } : { ...health, stoppedMembers: [...stopped.keys()] };
    const change = changes.get(id);
    if (health.is === 'down' && isCritical) return withCause(state, health, change);
    if (health.is !== 'down' && health.is !== 'stopped') return health;
    if (health.is === 'stopped' && unplannedOutage && ongoing.has(id)) return unplannedOutage;
    const hasStopped = nodes.length === 0 || [...stopped.keys()].some((each) => justStopped.has(each));
    return { is: 'stopped', ...(change?.wasRunning && hasStopped && { stop: { causeSeq: change.causeSeq } }) };
  };
  return new Map([...assessments].map(([id, assessment]) => [id, healthOf(id, assessment)]));
}

export const wasFoundDown = (cause: OutageCause | null): boolean => cause?.type === 'stopped' && !!cause.foundDown;

export const hasFailedToStart = (cause: OutageCause | null): boolean =>
  cause?.type === 'failed' && (cause.operation === 'start' || cause.operation === 'promote');

/** Completes an outage with the first fault or command that led to it. */
function withCause(
  state: ClusterState,
  health: ServiceHealth & { readonly is: 'down' },
  change: ReportingData['work']['changes'][number] | undefined,
): ServiceHealth {
  // The command that ended maintenance mode has only revealed the outage, which gets an event of its own.
  if (wasFoundDown(health.cause)) return health;
  // The outage began with the request's stops, even if those were too quick for a review.
  const followsRequest =
    hasFailedToStart(health.cause) && change?.wasRunning && isRequest(findEntry(state, change.causeSeq));
  const causeSeq = followsRequest ? change.causeSeq : (originOf(state, health.causeSeq) ?? change?.causeSeq ?? null);
  const entry = findEntry(state, causeSeq);
  if (health.isSudden || (health.cause?.type !== 'stopped' && health.cause?.type !== 'no-node')) {
    const isRequested = health.cause?.type === 'unanswered' && entry !== undefined && !isFault(entry);
    return { ...health, causeSeq, isSudden: health.isSudden && !isRequested };
  }
  // An orderly stop is unplanned too if a fault caused it, such as the loss of quorum.
  if (change?.wasRunning) return { ...health, causeSeq, isSudden: entry !== undefined && isFault(entry) };
  return { ...health, causeSeq: causeSeq ?? originOf(state, seqAt(state, 'trigger')), lastUpAgoMs: null };
}

/** Assesses each top-level resource, by id in configuration order. `model` is the scheduler's current input. */
export function assessResources(view: ServiceView, model: ClusterModel): ReadonlyMap<string, ResourceAssessment> {
  const { state, configuration } = view;
  const activities = reportedActivity(view, model);
  const healths = assessMembers(view, activities);
  const stops = intendedStops(view, healths);
  inheritOutages(view, healths, stops);
  const unplanned = new Set(
    reportingOf(state)
      .incidents.filter((each) => !isRoutine(each))
      .map(({ subject }) => subject),
  );
  const assess = (id: string, members: readonly PlacedPrimitive[]): ResourceAssessment => {
    const unstopped = members.filter(({ primitive }) => !stops.has(primitive.id));
    const established = unstopped.filter((placed) => !awaitsFirstStart(view, placed));
    const isNew = established.length < unstopped.length && isNewResource(view, members);
    const wanted = isNew
      ? established.filter(({ primitive }) => healths.get(primitive.id)?.is === 'down')
      : established;
    const critical = wanted.filter(({ meta }) => meta.critical);
    const all = (critical.length > 0 ? critical : wanted).flatMap(({ primitive }) => healths.get(primitive.id) ?? []);
    const absent = all.filter(({ is }) => is === 'down' || is === 'unknown');
    const health = absent.find((each) => !isHostRestart(each) && !isUnmonitored(each)) ??
      absent[0] ??
      all.find(({ is }) => is !== 'up') ??
      all.at(-1) ?? { is: 'stopped' };
    return {
      health,
      isCritical: critical.length > 0,
      isPlanned: isComingUp(view, members, health) && !unplanned.has(id),
      isNew: isNew && health.is === 'stopped',
      nodes: nodesOf(state, health, activities.get(members[0]?.primitive.id ?? '')),
      stopped: new Map(
        members.flatMap(({ primitive }) => {
          const stop = stops.get(primitive.id);
          return stop ? [[primitive.id, stop]] : [];
        }),
      ),
      unplannedOutage: members
        .map(({ primitive }) => healths.get(primitive.id))
        .find((each) => each?.is === 'down' && (each.isSudden || each.cause?.type === 'failed')),
      causingChange: changeBeforeOutage(state, id),
      unmanaged: members.filter(({ meta }) => !meta.isManaged).map(({ primitive }) => primitive.id),
    };
  };
  const probed = new Set<string>(configuration.clients.map(({ service }) => service));
  const { services, members: tops } = serviceLayout(configuration);
  const placesOf = (id: string): readonly string[] => {
    const { promotedOn = [], activeOn = [] } = activities.get(tops.get(id)?.[0]?.primitive.id ?? '') ?? {};
    return promotedOn.length > 0 ? promotedOn : activeOn;
  };
  // A service can include another top-level resource, such as the floating address of a database.
  const included = new Map(
    services.map(({ id, resources }) => [id, resources.flatMap((each) => primitiveOf(configuration, each) ?? [])]),
  );
  const all = new Map([...tops].map(([id, members]) => [id, assess(id, included.get(id) ?? members)]));
  for (const { id, parts } of services) {
    const own = probed.has(id) && all.get(id);
    if (!own) continue;
    const stopped = parts
      .flatMap((part) => tops.get(part) ?? [])
      .filter(({ primitive }) => stops.get(primitive.id)?.isRetired === false);
    all.set(id, withProbe(view, id, own, placesOf(id), stopped));
  }
  trustAnswers(view, all, placesOf);
  return all;
}

/** Corrects the assessments of the resources on which a service relies that answers its clients. */
function trustAnswers(
  { state, configuration }: ServiceView,
  all: Map<string, ResourceAssessment>,
  placesOf: (id: string) => readonly string[],
): void {
  const { services, usersOf } = serviceLayout(configuration);
  for (const [id, own] of all) {
    const isProven =
      isUnmonitored(own.health) && usersOf.get(id)?.some((user) => probeResultOf(state, user) === 'answered');
    if (isProven) all.set(id, { ...own, health: { is: 'up', node: placesOf(id)[0] ?? null } });
  }
  // A resource that only supports services which answer, such as their disk, is not down for any client either.
  for (const id of services.flatMap(({ id, parts }) => (all.get(id)?.fault ? parts : []))) {
    const own = all.get(id);
    if (own && usersOf.get(id)?.every((user) => all.get(user)?.fault)) all.set(id, asServed(own, placesOf(id)));
  }
}

/** Whether the members are down only until a start or restart in progress has ended. */
function isComingUp(
  { state, configuration }: ServiceView,
  members: readonly PlacedPrimitive[],
  health: ServiceHealth,
): boolean {
  const orderly = health.is === 'down' && !health.isSudden && health.cause?.type;
  if (orderly !== 'stopped' || state.settled) return orderly === 'restarting';
  // Work on other resources does not start one that was blocked before.
  return (
    !members.some(({ primitive }) => findBlocked(state, primitive.id)) ||
    members.some((placed) =>
      operationsOf(state, namesInState(configuration, placed)).some(({ kind }) => makesRun(kind)),
    )
  );
}

function asServed(assessment: ResourceAssessment, nodes: readonly string[]): ResourceAssessment {
  const { health } = assessment;
  if (health.is !== 'down') return assessment;
  return { ...assessment, fault: health, health: { is: 'up', node: nodes[0] ?? null, isOnlyProbed: true }, nodes };
}

/** Corrects an assessment by the service's client probe. `places` are the nodes on which its first member may run. */
function withProbe(
  view: ServiceView,
  id: string,
  assessment: ResourceAssessment,
  places: readonly string[],
  stoppedParts: readonly PlacedPrimitive[],
): ResourceAssessment {
  const { state } = view;
  const { health } = assessment;
  const [node] = places;
  // A response proves nothing about a service that runs nowhere: another host may have its address.
  if (node === undefined || health.is === 'stopped') return assessment;
  // Without fencing, that host can be a lost node.
  const hasLostPeer = !view.configuration.fencing.enabled && state.nodes.some(({ condition }) => condition === 'lost');
  if (health.is === 'down' && hasLostPeer && isNodeOnline(state, node)) return assessment;
  if (health.is === 'unknown') {
    // Without a monitor, the probe is all that the cluster knows.
    const isProbed = isUnmonitored(health) && probeResultOf(state, id) !== null;
    return isProbed
      ? withProbe(view, id, { ...assessment, health: { is: 'up', node } }, places, stoppedParts)
      : assessment;
  }
  const probe = compareProbes(state, id, health.is !== 'down', places);
  if (probe === null) return assessment;
  const silencingStop = probe.finding === 'unanswered' && stopBeforeSilence(view, id, stoppedParts);
  if (silencingStop) return { ...assessment, silencingStop };
  // The service has answered without the part that is starting now.
  if (probe.finding === 'served' && assessment.isPlanned && isStartRequested(state, laterMembersOf(view, id)))
    return { ...assessment, health: { is: 'up', node }, isPlanned: false, nodes: places };
  if (!probe.isConfirmed || (probe.finding !== 'served' && probe.answeredOn.length > 0))
    return { ...assessment, probe };
  if (health.is === 'down') return asServed({ ...assessment, probe }, places);
  const isSudden = health.is === 'up';
  const sinceMs = unansweredSinceMs(state, id) ?? view.clusterMs;
  // A quick restart opens no incident, because the DC reviews no service between its steps.
  const requestSeq = requestBeforeSilence(view, id, sinceMs);
  const incident = findOpenIncident(reportingOf(state).incidents, id);
  const isSinceStart = incident ? !isUnplanned(incident) && incident.causeSeq !== null : requestSeq !== null;
  const failure = describeProbeFailure(view, id);
  const lastUpAgoMs = PROBE_GAP_MS + view.clusterMs - sinceMs;
  return {
    ...assessment,
    probe,
    health: {
      ...OUTAGE,
      node,
      causeSeq: isUnfit(findNode(state, node)) ? unfitSeq(state, node) : requestSeq,
      isSudden,
      lastUpAgoMs,
      cause: { type: 'unanswered', node, isUnmonitored: health.is === 'maintenance', isSinceStart, failure },
    },
  };
}

/** A service can run in part without any of these, but not without its first member. */
const laterMembersOf = ({ configuration }: ServiceView, id: string): readonly string[] =>
  (serviceLayout(configuration).members.get(id) ?? []).slice(1).map(({ primitive }) => primitive.id);

/** A restart by the host ends by itself, so it must not hide another outage of the same service. */
const isHostRestart = (health: ServiceHealth): boolean => health.is === 'down' && health.cause?.type === 'restarting';

function nodesOf(state: ClusterState, health: ServiceHealth, activity?: PrimitiveActivity): readonly string[] {
  const { promotedOn = [], activeOn = [] } = activity ?? {};
  if (health.is === 'down') {
    const { node, isUncertain } = health;
    return isUncertain && node !== null && (activeOn.includes(node) || !isNodeOnline(state, node)) ? [node] : [];
  }
  const nodes = promotedOn.length > 0 ? promotedOn : activeOn;
  return health.is === 'up' ? nodes.filter((node) => isNodeOnline(state, node)) : nodes;
}

/** Assesses each primitive by itself. */
function assessMembers(view: ServiceView, activities: ReadonlyMap<string, PrimitiveActivity>) {
  const { state, configuration } = view;
  const overrides = effectiveOverrides(state, configuration);
  // The list of failures reads all records. Giving each primitive only its own keeps the total cost linear.
  const instances = Map.groupBy(state.instances, ({ resource }) => withoutNumber(resource));
  return new Map<string, ServiceHealth>(
    placedPrimitives(configuration).map((placed) => {
      const { id } = placed.primitive;
      const own = { ...state, instances: instances.get(id) ?? [] };
      return [id, assessMember({ ...view, state: own }, placed, activities.get(id), overrides)];
    }),
  );
}

/** Returns the primitives that are kept stopped, and those that are not running because they need one of them. */
function intendedStops({ state, configuration }: ServiceView, healths: ReadonlyMap<string, ServiceHealth>) {
  const stops = new Map<string, Stop>();
  const retired = new Set(state.removal?.retired);
  const detached = detachedIn(state.removal);
  for (const placed of placedPrimitives(configuration)) {
    const { id } = placed.primitive;
    const isRetired = retired.has(id);
    // The stops of a rename are an outage like those of a restart, so that one that lasts causes an alert.
    const isConfigured = isRetired ? detached.has(id) : placed.meta.targetRole === 'Stopped';
    if (isConfigured || stopOf(state.committed.overrides, placed))
      stops.set(id, { origin: id, isConfigured, isRetired });
  }
  const { neededBy } = serviceLayout(configuration);
  for (const [id, stop] of stops)
    for (const { dependent } of neededBy.get(id) ?? []) {
      // Dependents stop first, so one that is still up is about to stop, unless the cluster has settled.
      const keepsRunning = state.settled && healths.get(dependent)?.is === 'up';
      if (!stops.has(dependent) && !keepsRunning) stops.set(dependent, stop);
    }
  return stops;
}

/** Passes each outage on to the primitives that need the resource, unless they are down for a reason of their own. */
function inheritOutages(
  view: ServiceView,
  healths: Map<string, ServiceHealth>,
  stops: ReadonlyMap<string, Stop>,
): void {
  const { neededBy } = serviceLayout(view.configuration);
  const specific: string[] = [];
  // A resource that waits for its start after a fencing has no cause that would explain the outage of another.
  const waiting: string[] = [];
  const restarting: string[] = [];
  for (const [id, health] of healths) {
    if (health.is !== 'down' || stops.has(id)) continue;
    if (isHostRestart(health)) restarting.push(id);
    else if (health.cause?.type !== 'stopped') specific.push(id);
    else if (health.isSudden) waiting.push(id);
  }
  for (const sources of [new Set(specific), new Set(waiting), new Set(restarting)])
    for (const id of sources)
      for (const { dependent, acceptsUnpromoted } of neededBy.get(id) ?? []) {
        const [outage, own] = [healths.get(id), healths.get(dependent)];
        if (!outage || !own || acceptsUnpromoted || sources.has(dependent)) continue;
        healths.set(dependent, inheritedHealth(own, id, outage));
        sources.add(dependent);
      }
}

function inheritedHealth(own: ServiceHealth, needed: string, outage: ServiceHealth): ServiceHealth {
  if (outage.is !== 'down') return own;
  if (isHostRestart(outage)) return own.is === 'up' ? { ...outage, node: own.node } : own;
  const isWaiting = outage.cause?.type === 'stopped';
  if (own.is === 'down' && own.cause?.type === 'stopped' && !isWaiting)
    return { ...outage, node: own.node, isUncertain: own.isUncertain };
  if (!('node' in own) || (own.is === 'down' && !isHostRestart(own))) return own;
  if (!isWaiting) return { ...outage, node: own.node };
  const blockedBy = t`the required resource ${needed} is down`;
  const cause = { type: 'stopped', lastNode: own.node, lastNodeState: null, startingOn: null, blockedBy } as const;
  return { ...outage, node: own.node, cause };
}

function assessMember(
  view: ServiceView,
  placed: PlacedPrimitive,
  activity: PrimitiveActivity | undefined,
  overrides: readonly Override[],
): ServiceHealth {
  const { state, configuration } = view;
  const mustBePromoted = placed.clone?.promotion != null && placed.meta.targetRole === 'Started';
  const isHealthy = ({ role, failure }: PrimitiveActivity['instances'][number]): boolean =>
    (failure === null || failure.ignored) && (!mustBePromoted || role === 'Promoted');
  const frozen =
    placed.clone &&
    (suspendedVolume(state, configuration, topLevelOf(placed)) ?? waitingCommits(view, topLevelOf(placed)));
  // Every loss of a peer briefly freezes the disk by design, so the outage gets the longer grace period of a planned
  // one.
  if (frozen) {
    const cause: OutageCause = {
      type: 'replica-frozen',
      reason: frozen.why,
      remedy: frozen.remedy,
      lostNode: frozen.lostNode,
    };
    const causeSeq = seqAt(state, `node ${frozen.lostNode ?? ''}`);
    return { ...OUTAGE, node: frozen.node, causeSeq, isSudden: false, cause };
  }
  const running = (activity?.instances ?? [])
    .flatMap((each) => (isHealthy(each) ? each.activeOn.filter((name) => !each.suspectedOn.includes(name)) : []))
    .filter((name) => isNodeOnline(state, name) && !maintenanceOf(overrides, placed, name));
  const names = namesInState(configuration, placed);
  // An instance whose agent cannot be launched is not monitored, and may have died.
  const monitored = running.filter((name) => !names.some((each) => hasLaunchFailure(state, each, name)));
  const node = monitored.find((name) => !names.some((each) => isRestartedByHost(findInstance(state, each, name))));
  if (node !== undefined) return unreachableAddressOutage(view, placed, node) ?? { is: 'up', node };
  const unmonitoredOn = running.find((name) => !monitored.includes(name));
  if (unmonitoredOn !== undefined) return unmonitoredHealth(state, placed, names, unmonitoredOn);
  if (monitored[0] !== undefined) {
    const cause: OutageCause = { type: 'restarting', resource: placed.primitive.id, node: monitored[0] };
    return { ...OUTAGE, node: cause.node, isSudden: false, cause };
  }
  const places = (mustBePromoted ? activity?.promotedOn : activity?.activeOn) ?? [];
  // Maintenance mode pauses monitors, but the loss of a node is still detected.
  const lost = state.nodes.filter(
    (node) => node.condition === 'lost' && !isRestartingInPlace(node, configuration.fencing.enabled, view.clusterMs),
  );
  const isLost = places.length > 0 && places.every((place) => lost.some(({ name }) => name === place));
  if (!isLost && [null, ...places].some((place) => maintenanceOf(overrides, placed, place)))
    return { is: 'maintenance', lastSeenOn: places };
  return assessDownMember(view, placed, activity, mustBePromoted);
}

function unmonitoredHealth(
  state: ClusterState,
  { primitive }: PlacedPrimitive,
  names: readonly string[],
  node: string,
): ServiceHealth {
  if (!names.some((name) => hasExitedUnmonitored(state, findInstance(state, name, node))))
    return { is: 'unknown', unmonitoredOn: node };
  const reason = t`its processes have exited, and its agent cannot be launched`;
  const cause: OutageCause = { type: 'failed', resource: primitive.id, node, operation: 'monitor', reason };
  return { ...OUTAGE, node, causeSeq: unfitSeq(state, node), cause };
}

const isUnmonitored = (health: ServiceHealth): boolean => health.is === 'unknown' && health.unmonitoredOn !== undefined;

/** Returns an outage if the primitive is a floating address on a node that clients cannot reach, or else `null`. */
function unreachableAddressOutage(
  { state, configuration, clusterMs }: ServiceView,
  { primitive }: PlacedPrimitive,
  node: string,
): ServiceHealth | null {
  const networkFailure = findNode(state, node)?.networkFailure;
  if (!networkFailure || !isUnreachableForClients(state.agentAttributes, node)) return null;
  if (floatingAddresses(configuration, [primitive.id]).length === 0) return null;
  const causeSeq = entriesOfKind(state, 'network').findLast((entry) => entry.node === node)?.seq ?? null;
  const cause: OutageCause = { type: 'unreachable', node, reason: networkFailure.reason };
  return { ...OUTAGE, node, causeSeq, lastUpAgoMs: clusterMs - networkFailure.sinceMs, cause };
}

/** Returns the health of a member that has failed or is not running on any online node. */
function assessDownMember(
  view: ServiceView,
  placed: PlacedPrimitive,
  activity: PrimitiveActivity | undefined,
  mustBePromoted: boolean,
): ServiceHealth {
  const { state, configuration, clusterMs, inGracePeriod = [] } = view;
  const names = namesInState(configuration, placed);
  const mayRunThere = ({ name }: NodeRecord): boolean => names.some((each) => mayRunAt(state, each, name));
  const mayHaveWon = (node: NodeRecord): boolean => node.condition === 'lost' && peerWaitOf(view, node) === 'witness';
  const silent = state.nodes.filter((node) => !isOnline(node) && (mayRunThere(node) || mayHaveWon(node)));
  const lost = silent.find(({ condition }) => condition === 'lost');
  // Resources keep running during an announced restart, and while a node's manager is briefly down.
  if (silent.some((node) => node !== lost || isRestartingInPlace(node, configuration.fencing.enabled, clusterMs)))
    return { is: 'unknown' };
  const isFailed = activity?.instances.some(({ failure }) => failure !== null && !failure.ignored) ?? false;
  const unprobed = state.nodes.filter(
    (node) => isOnline(node) && names.every((name) => awaitsProbe(state, configuration, name, node.name)),
  );
  // A lost peer says nothing about an instance that was serving on a node whose manager has restarted.
  const wasServing = (node: NodeRecord): boolean =>
    mayRunThere(node) && (!mustBePromoted || names.some((name) => findInstance(state, name, node.name)?.wasPromoted));
  const isInDoubt = lost ? unprobed.some(wasServing) : unprobed.length > 0 || state.nodes.some(isCatchingUpUncertain);
  // The probe with which an attempt begins casts no doubt on the outage.
  const isAttempt = isInAttempt(state, placed.primitive.id) && !unprobed.some(mayRunThere);
  if (!isFailed && isInDoubt && !isAttempt) return { is: 'unknown' };
  const places = mustBePromoted ? state.lastPromoted : state.lastNode;
  const node = lost?.name ?? names.map((name) => places[name]).find((name) => name !== undefined) ?? null;
  const record = node === null ? undefined : findNode(state, node);
  const isLostOrFenced = record !== undefined && wasLostWithNode(state, names, record);
  const ranBefore = names.some((name) => reportingOf(state).work.ranBefore.includes(name));
  const failure = isFailed ? lastFailure(state, names) : undefined;
  const isFound = !isFailed && wentDownUnmonitored(state, names);
  const sinceStopMs = (ranBefore && !isFailed) || isFound ? null : msSinceLastHealthy(view, placed, failure);
  const restartSeq = ranBefore
    ? (entriesOfKind(state, 'quorum').findLast(({ data }) => data.fromDisk === true)?.seq ?? null)
    : null;
  // The primary partition may have started the resource after this one stopped it.
  const mayRunElsewhere =
    view.partitionRole === 'non-primary' && state.nodes.some(({ condition }) => condition === 'lost');
  return {
    is: 'down',
    node,
    causeSeq: isLostOrFenced ? seqAt(state, `node ${record.name}`) : (failure?.seq ?? restartSeq),
    isSudden: isFailed || isLostOrFenced || ranBefore || isFound,
    isUncertain:
      mayRunElsewhere || (lost !== undefined && (configuration.fencing.enabled || inGracePeriod.includes(lost.name))),
    lastUpAgoMs: isLostOrFenced ? msSinceLastHeard(view, placed, record.name) : sinceStopMs,
    cause: outageCause(view, { placed, names, lost, record, isFailed }),
  };
}

/** False if the resource had been stopped before its last node was fenced. */
function wasLostWithNode(state: ClusterState, names: readonly string[], { name, condition }: NodeRecord): boolean {
  if (condition !== 'fenced') return condition === 'lost';
  const last = entriesAbout(state, names).findLast(
    ({ kind, node }) =>
      (kind === 'operation-started' || kind === 'operation-finished' || kind === 'operation-failed') && node === name,
  );
  return last?.kind !== 'operation-finished' || last.data.operation !== 'stop';
}

const lastFailure = (state: ClusterState, names: readonly string[]): StoredEntry | undefined =>
  entriesAbout(state, names).findLast(({ kind }) => kind === 'failure');

interface Absence {
  readonly placed: PlacedPrimitive;
  readonly names: readonly string[];
  readonly isFailed: boolean;
  readonly lost: NodeRecord | undefined;
  /** The node on which the resource last ran. */
  readonly record: NodeRecord | undefined;
}

/** Returns the latest failure, unless the resource has recovered from it. `state` has only its records. */
function unrecoveredFailure(state: ClusterState, { isFailed, placed, names }: Absence) {
  const failure = listFaults(state).at(-1);
  if (!failure || isFailed) return failure;
  const recovery = placed.clone?.promotion ? 'promote' : 'start';
  // Fencing and probes discard the history that shows a recovery, but keep the failure.
  const last = entriesAbout(state, names).findLast(({ kind, node, data }) =>
    kind === 'failure' ? node === failure.node : kind === 'operation-finished' && data.operation === recovery,
  );
  return last?.kind === 'failure' ? failure : undefined;
}

function outageCause({ state, configuration }: ServiceView, absence: Absence): OutageCause {
  const { placed, names, lost, record } = absence;
  for (const peer of state.nodes) {
    const wait = peerWaitOf({ state, configuration }, peer);
    if (wait === 'witness' || (wait && peer === lost)) return { type: `awaits-${wait}`, node: peer.name };
  }
  if (lost)
    return {
      type: 'node-lost',
      node: lost.name,
      awaitsFencing: configuration.fencing.enabled && !configuration.observing,
    };
  const failure = unrecoveredFailure(state, absence);
  if (failure) {
    const { node, operation, reason } = failure;
    return { type: 'failed', resource: placed.primitive.id, node, operation, reason };
  }
  const nodes = unavailableNodes(state, state.nodes);
  if (nodes.length === state.nodes.length) return { type: 'no-node', nodes };
  const start = operationsOf(state, names).find(({ kind }) => makesRun(kind));
  // The recorded reason is from the last time that the cluster settled, and may have ended since.
  const wait = state.settled
    ? findBlocked(state, placed.primitive.id)
    : resourceWait(state, configuration, placed.primitive.id);
  return {
    type: 'stopped',
    lastNode: record?.name ?? null,
    lastNodeState: record ? unavailability(state, record) : null,
    ...(!record && placed.clone?.promotion && { unpromoted: placed.primitive.id }),
    ...(wentDownUnmonitored(state, names) && { foundDown: placed.primitive.id }),
    startingOn: start?.node ?? null,
    blockedBy: wait?.why ?? null,
    ...(wait?.awaits?.event === 'fencing' && { lostNode: wait.awaits.node }),
  };
}
