/**
 * Which services there are, and whether each is there for its users now.
 *
 * A service is a top-level resource of the configuration that should run: a primitive, a group, a clone. It is there if all its
 * members run on nodes that can be asked, and none has failed; of a clone one instance is enough, of what is to be promoted a promoted one.
 */

import type { ClusterModel } from '@nyx/scheduler';
import { floatingAddresses } from '../../configuration/floating-addresses.ts';
import {
  type ClusterConfiguration,
  namesInState,
  type PlacedPrimitive,
  placedPrimitives,
} from '../../configuration/index.ts';
import { listFailures } from '../instances/failures.ts';
import { makesRun, mayRunAt, operationsInFlight } from '../instances/queries.ts';
import { activityIn, type PrimitiveActivity } from '../planning/activity.ts';
import { awaitsProbe } from '../planning/discovery.ts';
import { isCatchingUpUncertain } from '../planning/safety.ts';
import { frozenCopy } from '../planning/unfit-copies.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import type { OutageCause } from '../reporting/service-events.ts';
import { isHidden } from '../state/agent-attributes.ts';
import { type ClusterState, counts, findNode, type NodeRecord } from '../state/cluster-state.ts';
import { effectiveHolds, isKeptStopped, maintenanceOf } from '../state/holds.ts';
import { isoTime } from '../state/journal.ts';
import { unavailability, unavailableNodes } from './unavailable-nodes.ts';

/** How a service is seen. */
export type Sight =
  | { readonly is: 'there'; readonly node: string | null }
  /** It should not run, or somebody else looks after it, or it may well run and nobody can be asked at the moment. */
  | { readonly is: 'resting' | 'unknown' }
  | {
      readonly is: 'away';
      /** Where it ran. */
      readonly node: string | null;
      /** The journal entry that tells of the cause. */
      readonly causeSeq: number | null;
      /** Nobody asked for it. */
      readonly isSudden: boolean;
      /** It may run on a node that does not answer and was not isolated. */
      readonly isUncertain: boolean;
      /** How long ago it was last known to be there; `null`: nobody knows. */
      readonly wellAgoMs: number | null;
      /** `null` for lost redundancy, whose event lists the takeover gaps instead. */
      readonly cause: OutageCause | null;
    };

export interface ServiceView {
  readonly state: ClusterState;
  readonly configuration: ClusterConfiguration;
  readonly epochMs: number;
}

/** The id of the top-level resource that a primitive belongs to. */
export const serviceOf = ({ primitive, group, clone }: PlacedPrimitive): string => clone?.id ?? group ?? primitive.id;

/** Every service by its id, in the order of the configuration. `model`: what the scheduler is told now. */
export function seeServices(view: ServiceView, model: ClusterModel): ReadonlyMap<string, Sight> {
  const activities = activityIn(model, view.configuration);
  const services = Map.groupBy(placedPrimitives(view.configuration), serviceOf);
  return new Map([...services].map(([id, members]) => [id, seeService(view, members, activities)]));
}

function seeService(
  view: ServiceView,
  members: readonly PlacedPrimitive[],
  activities: ReadonlyMap<string, PrimitiveActivity>,
): Sight {
  if (members.some((member) => isKeptStopped(view.state, member))) return { is: 'resting' };
  // What may stop for the sake of others is no part of what people rely on. Who was told that it is down, while it was critical, still hears that it is back.
  const critical = members.filter(({ meta }) => meta.critical);
  const sights = (critical.length > 0 ? critical : members).map((member) =>
    seeMember(view, member, activities.get(member.primitive.id)),
  );
  const sight = sights.find(({ is }) => is !== 'there') ?? sights.at(-1) ?? { is: 'unknown' };
  return sight.is === 'away' && critical.length === 0 ? { is: 'resting' } : sight;
}

function seeMember(view: ServiceView, placed: PlacedPrimitive, activity: PrimitiveActivity | undefined): Sight {
  const { state, configuration } = view;
  const mustBePromoted = placed.clone?.promotion != null && placed.meta.targetRole === 'Started';
  const isHeard = (name: string): boolean => {
    const node = findNode(state, name);
    return node !== undefined && counts(node);
  };
  const isWell = ({ role, failure }: PrimitiveActivity['instances'][number]): boolean =>
    (failure === null || failure.ignored) && (!mustBePromoted || role === 'Promoted');
  const instance = activity?.instances.find((each) => isWell(each) && each.activeOn.some(isHeard));
  const holds = effectiveHolds(state, configuration);
  const [place = null] = activity?.activeOn ?? [];
  const frozen = frozenCopy(state, configuration, serviceOf(placed));
  // Each loss of a peer freezes for a moment, on purpose: only one that lasts is news.
  if (frozen)
    return {
      is: 'away',
      node: frozen.node,
      causeSeq: null,
      isSudden: false,
      isUncertain: false,
      wellAgoMs: 0,
      cause: { type: 'replica-frozen', reason: frozen.why, remedy: frozen.remedy },
    };
  if (maintenanceOf(holds, placed, place)) return { is: 'unknown' };
  const node = instance?.activeOn.find(isHeard);
  if (node !== undefined) return seeHidden(view, placed, node) ?? { is: 'there', node };
  return seeAbsence(view, placed, activity, mustBePromoted);
}

/** A floating address serves nobody on a node that clients do not reach. `null` where that is not so. */
function seeHidden(
  { state, configuration, epochMs }: ServiceView,
  { primitive }: PlacedPrimitive,
  node: string,
): Sight | null {
  const { impairment = null, impairedSinceMs = null } = findNode(state, node) ?? {};
  if (impairedSinceMs === null || !isHidden(state.agentAttributes, node)) return null;
  if (floatingAddresses(configuration, [primitive.id]).length === 0) return null;
  const causeSeq = state.journal.findLast((entry) => entry.kind === 'network' && entry.node === node)?.seq ?? null;
  const cause: OutageCause = { type: 'unreachable', node, reason: impairment ?? '' };
  return {
    is: 'away',
    node,
    causeSeq,
    isSudden: true,
    isUncertain: false,
    wellAgoMs: epochMs - impairedSinceMs,
    cause,
  };
}

/** A member that runs on no node which can be asked, or has failed. */
function seeAbsence(
  view: ServiceView,
  placed: PlacedPrimitive,
  activity: PrimitiveActivity | undefined,
  mustBePromoted: boolean,
): Sight {
  const { state, configuration, epochMs } = view;
  const names = namesInState(configuration, placed);
  const mayRunThere = ({ name }: NodeRecord): boolean => names.some((each) => mayRunAt(state, each, name));
  const silent = state.nodes.filter((node) => !counts(node) && mayRunThere(node));
  const lost = silent.find(({ condition }) => condition === 'lost');
  // Whoever has announced a restart runs on undisturbed, and so does what a manager leaves behind for a moment.
  if (silent.some((node) => node !== lost || node.backByMs > epochMs)) return { is: 'unknown' };
  const isFailed = activity?.instances.some(({ failure }) => failure !== null && !failure.ignored) ?? false;
  const isUnprobed = state.nodes.some(
    (node) => counts(node) && names.every((name) => awaitsProbe(state, configuration, name, node.name)),
  );
  if (!lost && !isFailed && (isUnprobed || state.nodes.some(isCatchingUpUncertain))) return { is: 'unknown' };
  const places = mustBePromoted ? state.lastPromoted : state.lastNode;
  const node = lost?.name ?? names.map((name) => places[name]).find((name) => name !== undefined) ?? null;
  const record = node === null ? undefined : findNode(state, node);
  const isCut = record?.condition === 'lost' || record?.condition === 'fenced';
  const ranBefore = names.some((name) => state.ranBefore.includes(name));
  const failure = isFailed ? lastFailure(state, names) : undefined;
  return {
    is: 'away',
    node,
    causeSeq: isCut ? record.conditionSeq : (failure?.seq ?? null),
    isSudden: isFailed || isCut || ranBefore,
    isUncertain: lost !== undefined && configuration.fencing.enabled,
    wellAgoMs: isCut ? silenceOf(state, record) : isFailed ? sinceLastLook(failure) : ranBefore ? null : 0,
    cause: outageCause(view, { placed, names, lost, record }),
  };
}

/** How long a node had been silent when it was lost. */
function silenceOf({ journal }: ClusterState, { conditionSeq }: NodeRecord): number | null {
  const silentMs = journal.findLast(({ seq }) => seq === conditionSeq)?.data.silentMs;
  return typeof silentMs === 'number' ? silentMs : null;
}

const lastFailure = ({ journal }: ClusterState, names: readonly string[]): StoredEntry | undefined =>
  journal.findLast(({ kind, resource }) => kind === 'failure' && names.includes(resource ?? ''));

/** The last look at a resource that was well is one interval of its monitor ago, unless the kernel told of its end. */
function sinceLastLook(failure: StoredEntry | undefined): number {
  const { trigger, intervalMs } = failure?.data ?? {};
  return trigger === 'interval' && typeof intervalMs === 'number' ? intervalMs : 0;
}

interface Absence {
  readonly placed: PlacedPrimitive;
  readonly names: readonly string[];
  readonly lost: NodeRecord | undefined;
  /** Where it ran last. */
  readonly record: NodeRecord | undefined;
}

const FRESH_MS = 3_600_000;

function outageCause(
  { state, configuration, epochMs }: ServiceView,
  { placed, names, lost, record }: Absence,
): OutageCause {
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
