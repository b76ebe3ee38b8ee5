/**
 * Lists the services and determines whether each is available to its clients.
 *
 * A service is a top-level primitive, group or clone that should be running. It is up if all its members run on online
 * nodes and none has failed. One instance of a clone is enough; for a promotable clone, that instance must be promoted.
 */

import type { ClusterModel } from '@nyx/scheduler';
import { floatingAddresses } from '../../configuration/floating-addresses.ts';
import { namesInState, type PlacedPrimitive, placedPrimitives } from '../../configuration/index.ts';
import type { StoredEntry } from '../../reporting/catalog.ts';
import type { OutageCause } from '../../reporting/service-events.ts';
import { listFailures } from '../instances/failures.ts';
import { makesRun, mayRunAt, operationsInFlight } from '../instances/queries.ts';
import { isOnline } from '../nodes/node-machine.ts';
import { activityIn, type PrimitiveActivity } from '../planning/activity.ts';
import { awaitsProbe } from '../planning/discovery.ts';
import { isCatchingUpUncertain } from '../planning/safety.ts';
import { suspendedVolume } from '../planning/unpromotable-volumes.ts';
import { isUnreachableForClients } from '../state/agent-attributes.ts';
import {
  type ClusterState,
  type ConfiguredState,
  findNode,
  isNodeOnline,
  type NodeRecord,
} from '../state/cluster-state.ts';
import type { ServiceIncident } from '../state/incidents.ts';
import { isoTime } from '../state/journal.ts';
import { effectiveOverrides, isKeptStopped, maintenanceOf } from '../state/overrides.ts';
import { peerWaitOf } from '../witness/peer-wait.ts';
import { unavailability, unavailableNodes } from './unavailable-nodes.ts';

/** The health of a service. */
export type ServiceHealth =
  | { readonly is: 'up'; readonly node: string | null }
  /** `stopped`: the service need not run. `unknown`: it is in maintenance mode, or its state cannot be checked now. */
  | { readonly is: 'stopped' | 'unknown' }
  | (Pick<ServiceIncident, 'node' | 'causeSeq' | 'isSudden' | 'isUncertain'> & {
      readonly is: 'down';
      /** How long ago the service was last known to be up, or `null` if that is unknown. */
      readonly lastUpAgoMs: number | null;
      /** `null` for lost redundancy, whose event lists the takeover gaps instead. */
      readonly cause: OutageCause | null;
    });

/** An unplanned outage that is certain and began just now. Other outages override these fields. */
export const OUTAGE = { is: 'down', causeSeq: null, isSudden: true, isUncertain: false, lastUpAgoMs: 0 } as const;

export interface ServiceView extends ConfiguredState {
  readonly epochMs: number;
}

/** The id of the top-level resource that a primitive belongs to. */
export const serviceOf = ({ primitive, group, clone }: PlacedPrimitive): string => clone?.id ?? group ?? primitive.id;

/** Returns the health of each service by id, in configuration order. `model` is the scheduler's current input. */
export function assessServices(view: ServiceView, model: ClusterModel): ReadonlyMap<string, ServiceHealth> {
  const activities = activityIn(model, view.configuration);
  const services = Map.groupBy(placedPrimitives(view.configuration), serviceOf);
  return new Map([...services].map(([id, members]) => [id, assessService(view, members, activities)]));
}

function assessService(
  view: ServiceView,
  members: readonly PlacedPrimitive[],
  activities: ReadonlyMap<string, PrimitiveActivity>,
): ServiceHealth {
  if (members.some((member) => isKeptStopped(view.state, member))) return { is: 'stopped' };
  // Non-critical members may be stopped in favor of other resources, so they cause no outage. A service that was
  // reported down while it was critical still gets its recovery alert.
  const critical = members.filter(({ meta }) => meta.critical);
  const memberHealth = (critical.length > 0 ? critical : members).map((member) =>
    assessMember(view, member, activities.get(member.primitive.id)),
  );
  const health = memberHealth.find(({ is }) => is !== 'up') ?? memberHealth.at(-1) ?? { is: 'unknown' };
  return health.is === 'down' && critical.length === 0 ? { is: 'stopped' } : health;
}

function assessMember(
  view: ServiceView,
  placed: PlacedPrimitive,
  activity: PrimitiveActivity | undefined,
): ServiceHealth {
  const { state, configuration } = view;
  const mustBePromoted = placed.clone?.promotion != null && placed.meta.targetRole === 'Started';
  const isUp = (name: string): boolean => isNodeOnline(state, name);
  const isHealthy = ({ role, failure }: PrimitiveActivity['instances'][number]): boolean =>
    (failure === null || failure.ignored) && (!mustBePromoted || role === 'Promoted');
  const instance = activity?.instances.find((each) => isHealthy(each) && each.activeOn.some(isUp));
  const overrides = effectiveOverrides(state, configuration);
  const [place = null] = activity?.activeOn ?? [];
  const frozen = suspendedVolume(state, configuration, serviceOf(placed));
  // Every loss of a peer briefly freezes the disk by design, so the outage gets the longer grace period of a planned
  // one.
  if (frozen) {
    const cause: OutageCause = { type: 'replica-frozen', reason: frozen.why, remedy: frozen.remedy };
    return { ...OUTAGE, node: frozen.node, isSudden: false, cause };
  }
  if (maintenanceOf(overrides, placed, place)) return { is: 'unknown' };
  const node = instance?.activeOn.find(isUp);
  if (node !== undefined) return unreachableAddressOutage(view, placed, node) ?? { is: 'up', node };
  return assessDownMember(view, placed, activity, mustBePromoted);
}

/** Returns an outage if the primitive is a floating address on a node that clients cannot reach, or else `null`. */
function unreachableAddressOutage(
  { state, configuration, epochMs }: ServiceView,
  { primitive }: PlacedPrimitive,
  node: string,
): ServiceHealth | null {
  const networkFailure = findNode(state, node)?.networkFailure;
  if (!networkFailure || !isUnreachableForClients(state.agentAttributes, node)) return null;
  if (floatingAddresses(configuration, [primitive.id]).length === 0) return null;
  const causeSeq = state.journal.findLast((entry) => entry.kind === 'network' && entry.node === node)?.seq ?? null;
  const cause: OutageCause = { type: 'unreachable', node, reason: networkFailure.reason };
  return { ...OUTAGE, node, causeSeq, lastUpAgoMs: epochMs - networkFailure.sinceMs, cause };
}

/** Returns the health of a member that has failed or is not running on any online node. */
function assessDownMember(
  view: ServiceView,
  placed: PlacedPrimitive,
  activity: PrimitiveActivity | undefined,
  mustBePromoted: boolean,
): ServiceHealth {
  const { state, configuration, epochMs } = view;
  const names = namesInState(configuration, placed);
  const mayRunThere = ({ name }: NodeRecord): boolean => names.some((each) => mayRunAt(state, each, name));
  const mayHaveWon = (node: NodeRecord): boolean => node.condition === 'lost' && peerWaitOf(view, node) === 'witness';
  const silent = state.nodes.filter((node) => !isOnline(node) && (mayRunThere(node) || mayHaveWon(node)));
  const lost = silent.find(({ condition }) => condition === 'lost');
  // Resources keep running during an announced restart, and while a node's manager is briefly down.
  if (silent.some((node) => node !== lost || node.backByMs > epochMs)) return { is: 'unknown' };
  const isFailed = activity?.instances.some(({ failure }) => failure !== null && !failure.ignored) ?? false;
  const isUnprobed = state.nodes.some(
    (node) => isOnline(node) && names.every((name) => awaitsProbe(state, configuration, name, node.name)),
  );
  if (!lost && !isFailed && (isUnprobed || state.nodes.some(isCatchingUpUncertain))) return { is: 'unknown' };
  const places = mustBePromoted ? state.lastPromoted : state.lastNode;
  const node = lost?.name ?? names.map((name) => places[name]).find((name) => name !== undefined) ?? null;
  const record = node === null ? undefined : findNode(state, node);
  const isLostOrFenced = record?.condition === 'lost' || record?.condition === 'fenced';
  const ranBefore = names.some((name) => state.transition.ranBefore.includes(name));
  const failure = isFailed ? lastFailure(state, names) : undefined;
  const sinceStopMs = ranBefore && !isFailed ? null : msSinceLastHealthy(failure);
  return {
    is: 'down',
    node,
    causeSeq: isLostOrFenced ? record.conditionSeq : (failure?.seq ?? null),
    isSudden: isFailed || isLostOrFenced || ranBefore,
    isUncertain: lost !== undefined && configuration.fencing.enabled,
    lastUpAgoMs: isLostOrFenced ? silenceOf(state, record) : sinceStopMs,
    cause: outageCause(view, { placed, names, lost, record }),
  };
}

/** Returns how long a node had been unreachable when it was declared lost. */
function silenceOf({ journal }: ClusterState, { conditionSeq }: NodeRecord): number | null {
  const silentMs = journal.findLast(({ seq }) => seq === conditionSeq)?.data.silentMs;
  return typeof silentMs === 'number' ? silentMs : null;
}

const lastFailure = ({ journal }: ClusterState, names: readonly string[]): StoredEntry | undefined =>
  journal.findLast(({ kind, resource }) => kind === 'failure' && names.includes(resource ?? ''));

/**
 * A failed resource was last known to be healthy one monitor interval ago, unless a kernel event reported the failure.
 */
function msSinceLastHealthy(failure: StoredEntry | undefined): number {
  const { trigger, intervalMs } = failure?.data ?? {};
  return trigger === 'interval' && typeof intervalMs === 'number' ? intervalMs : 0;
}

interface Absence {
  readonly placed: PlacedPrimitive;
  readonly names: readonly string[];
  readonly lost: NodeRecord | undefined;
  /** The node on which the resource last ran. */
  readonly record: NodeRecord | undefined;
}

const FRESH_MS = 3_600_000;

function outageCause(
  { state, configuration, epochMs }: ServiceView,
  { placed, names, lost, record }: Absence,
): OutageCause {
  for (const peer of state.nodes) {
    const wait = peerWaitOf({ state, configuration }, peer);
    if (wait === 'witness' || (wait && peer === lost)) return { type: `awaits-${wait}`, node: peer.name };
  }
  if (lost) return { type: 'node-lost', node: lost.name, awaitsFencing: configuration.fencing.enabled };
  const failure = listFailures(state).findLast(
    ({ resource, at }) => names.includes(resource) && at > isoTime(Math.max(0, epochMs - FRESH_MS)),
  );
  if (failure) {
    const { node, operation, reason } = failure;
    return { type: 'failed', resource: placed.primitive.id, node, operation, reason };
  }
  const nodes = unavailableNodes(state, state.nodes);
  if (nodes.length === state.nodes.length) return { type: 'no-node', nodes };
  const start = operationsInFlight(state).find(({ resource, kind }) => names.includes(resource) && makesRun(kind));
  return {
    type: 'stopped',
    lastNode: record?.name ?? null,
    lastNodeState: record ? unavailability(state, record) : null,
    startingOn: start?.node ?? null,
    blockedBy: state.blocked.find(({ resource }) => resource === placed.primitive.id)?.why ?? null,
  };
}
