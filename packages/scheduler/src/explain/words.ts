/** Formats parts of a plan as text for operators. */

import { formatDuration, listedInFull, t, translated } from '@nyx/foundation';
import { stripInstance } from '../model/names.ts';
import type { PlainReasonCode, PlanReason } from '../model/plan-reason.ts';
import type { Ban, Preference } from '../plan/comparison.ts';
import type { GraphAction, ResourceAssignment, Schedule, SummaryEntry } from '../plan/schedule.ts';
import { calendarFields } from '../rules/calendar.ts';
import { isKnownTimeZone, type TimeZone, utcOffsetMs } from '../rules/time-zone.ts';
import type { DescribedEntry } from './reasons.ts';

/** Drops the few milliseconds that are added to distinguish two monitors with the same interval. */
export const configuredIntervalMs = (intervalMs: number): number =>
  intervalMs % 1000 < 10 ? Math.max(1000, intervalMs - (intervalMs % 1000)) : intervalMs;

/** Formats the configured interval of a recurring monitor. */
export const intervalWords = (intervalMs: number): string => formatDuration(configuredIntervalMs(intervalMs));

const two = (value: number): string => String(value).padStart(2, '0');

/** Returns the name of the time zone in which conditions are evaluated, which is UTC if the name is unknown. */
export const zoneWords = (zone?: TimeZone): string =>
  typeof zone === 'string' && isKnownTimeZone(zone) ? zone : 'UTC';

/** Formats a timestamp as `2026-01-01 12:00 UTC`, or as `2026-01-01 21:00 Asia/Tokyo` with that time zone. */
export function momentWords(epochMs: number, zone?: TimeZone): string {
  const name = zoneWords(zone);
  const { year, month, day, hours, minutes } = calendarFields(
    epochMs + utcOffsetMs(epochMs, name === 'UTC' ? 0 : name),
  );
  return `${year}-${two(month)}-${two(day)} ${two(hours)}:${two(minutes)} ${name}`;
}

/** Formats an ISO 8601 timestamp such as `2026-01-01T12:00:00.000Z` as `2026-01-01 12:00 UTC`. */
export const writtenMomentWords = (at: string): string => `${at.slice(0, 16).replace('T', ' ')} UTC`;

const OPERATIONS = new Map(
  Object.entries({
    start: () => t`start`,
    stop: () => t`stop`,
    monitor: () => t`monitor`,
    probe: () => t`probe`,
    promote: () => t`promote`,
    demote: () => t`demote`,
    're-promote': () => t`re-promote`,
    move: () => t`move`,
    migrate: () => t`migrate`,
    restart: () => t`restart`,
    recover: () => t`recover`,
    notify: () => t`notify`,
    cancel: () => t`cancel`,
    delete: () => t`delete`,
  }),
);

/** Names an operation. Unlisted names, such as `migrate_to`, are the same in every language. */
export const operationWords = (operation: string): string => OPERATIONS.get(operation)?.() ?? operation;

/** Names the origin of a score. */
export function preferenceWords({ kind, resource, source, reason }: Preference): string {
  switch (kind) {
    case 'location':
    case 'colocation':
      return reason ? reasonWords(reason) : t`constraint ${source}`;
    case 'stickiness':
      return t`stickiness`;
    case 'health':
      return t`node health (node-health-strategy ${source})`;
    case 'promotion':
      return t`promotion score of ${resource}`;
  }
}

const BANS: Readonly<Record<Ban['kind'], (source: string) => string>> = {
  unavailable: () => t`the node is unavailable`,
  'target-role': (role) => t`the target role is ${role}`,
  unmanaged: (slot) => t`${stripInstance(slot)} is unmanaged`,
  failures: () => t`a failure`,
  location: (id) => t`constraint ${id}`,
  discovery: () => t`discovery is exclusive to other nodes`,
  'opt-in': () => t`no constraint allows the resource on that node`,
  health: (strategy) => t`node health (node-health-strategy ${strategy})`,
  'fabric-fenced': (error) => t`the node is fabric-fenced (${error})`,
  'negative-total': (total) => t`the total score is negative (${total})`,
  'no-promotion-score': () => t`no promotion score was set`,
  'role-in-doubt': (slot) => t`${stripInstance(slot)} may still be promoted on another node`,
  'quorum-freeze': () => t`this partition has no quorum, so it promotes no other instance (no-quorum-policy is freeze)`,
  'negative-priority': (id) => t`${id} is in a cloned group and has a negative priority`,
  colocation: (id) => t`constraint ${id}`,
  interleave: (id) => t`the clone that must start first does not run on that node (constraint ${id})`,
  instance: (clone) => t`${clone} does not run on that node`,
  group: (slot) => t`${stripInstance(slot)} does not run on that node`,
  'clone-limit': (clone) => t`${clone} already has its maximum number of instances on that node`,
  retry: (id) => t`the retry of ${id} has not succeeded yet, and displaces no resource`,
  utilization: () => t`node capacity`,
};

/** Names the origin of a ban. */
export const banWords = ({ kind, source, reason }: Ban): string => (reason ? reasonWords(reason) : BANS[kind](source));

type Place = { readonly role: string; readonly nodes: readonly string[] };

/**
 * Returns where a resource will actually run after the plan, which is not always its assigned node. An unmanaged
 * resource whose node is fenced, and a resource that is stopped for loss of quorum, are still assigned but will not
 * run.
 */
const nextPlace =
  (fenced: ReadonlySet<string | null>, stopped: ReadonlySet<string | null>) =>
  ({ resource, nextRole, nextNode }: ResourceAssignment): Place => {
    const isNowhere = nextNode === null || nextRole === 'Stopped' || fenced.has(nextNode) || stopped.has(resource);
    return { role: nextRole, nodes: isNowhere ? [] : [nextNode] };
  };

function placeWords(places: readonly Place[]): string {
  const nodesIn = (role: string): string =>
    listedInFull([...new Set(places.flatMap((each) => (each.role === role ? each.nodes : [])))].toSorted());
  const [promoted, unpromoted, started] = ['Promoted', 'Unpromoted', 'Started'].map(nodesIn);
  const parts = [
    promoted && t`Promoted on ${promoted}`,
    unpromoted && t`Unpromoted on ${unpromoted}`,
    started && t`on ${started}`,
  ];
  return parts.filter(Boolean).join(', ') || t`nowhere`;
}

/**
 * Summarizes where the members of a resource are: `on nyx-primary`, `Promoted on a, Unpromoted on b`,
 * `x on a, y nowhere`.
 */
function placesWords(members: readonly ResourceAssignment[], place: (member: ResourceAssignment) => Place): string {
  const bases = [...new Set(members.map(({ resource }) => stripInstance(resource)))];
  const words = bases.map((base) => {
    const own = members.filter(({ resource }) => stripInstance(resource) === base);
    return { base, where: placeWords(own.map(place)) };
  });
  const [first] = words;
  if (first === undefined) return placeWords([]);
  if (words.every(({ where }) => where === first.where)) return first.where;
  return words.map(({ base, where }) => `${base} ${where}`).join(', ');
}

function removedBy(plan: Schedule) {
  const fenced = new Set(
    plan.summary.flatMap(({ verb, node, fenceOperation }) =>
      verb === 'Fence' && fenceOperation !== 'on' ? [node] : [],
    ),
  );
  const stopped = new Set(plan.summary.flatMap(({ verb, resource }) => (verb === 'Stop' ? [resource] : [])));
  return { fenced, stopped };
}

/** True if each of the resources, or at least one instance of each clone, runs on some node after the plan. */
export function runsAfterPlan(plan: Schedule, ids: ReadonlySet<string>): boolean {
  const members = plan.assignment.resources.filter(({ resource }) => ids.has(resource));
  const { fenced, stopped } = removedBy(plan);
  const place = nextPlace(fenced, stopped);
  const running = new Set(
    members.filter((each) => place(each).nodes.length > 0).map(({ resource }) => stripInstance(resource)),
  );
  return members.length > 0 && members.every(({ resource }) => running.has(stripInstance(resource)));
}

/** Describes where the given primitives and instances will be after the plan is executed. */
export function nextWords(plan: Schedule, ids: ReadonlySet<string>): string {
  const members = plan.assignment.resources.filter(({ resource }) => ids.has(resource));
  const { fenced, stopped } = removedBy(plan);
  const places = placesWords(members, nextPlace(fenced, stopped));
  const isLeft = members.some(({ managed, nextNode }) => !managed && fenced.has(nextNode));
  return isLeft ? t`${places}, because unmanaged or blocked resources do not fail over` : places;
}

const fencingWords = (node: string | null, operation: string | null): string =>
  operation === 'on' ? t`unfence ${node ?? ''}` : t`fence ${node ?? ''} (${operation ?? ''})`;

export const isMove = ({ fromNode, toNode }: SummaryEntry): boolean =>
  fromNode !== null && toNode !== null && fromNode !== toNode;

/** Formats an entry of the plan summary as a sentence. */
export function changeWords(entry: SummaryEntry): string {
  const { verb, resource, node, fromNode, toNode, fromRole, toRole, blocked, fenceOperation } = entry;
  if (verb === 'Fence') return fencingWords(node, fenceOperation);
  const step = isMove(entry)
    ? t`${operationWords(verb.toLowerCase())} ${resource ?? ''} from ${fromNode} to ${toNode}`
    : stepWords(verb.toLowerCase(), resource, toNode ?? fromNode);
  const isPromotedToo = toRole === 'Promoted' && fromRole !== 'Promoted' && verb !== 'Promote';
  const change = isPromotedToo ? t`${step} and promote it` : step;
  return blocked ? t`${change} (blocked)` : change;
}

function stepWords(operation: string, resource: string | null, node: string | null): string {
  const name = operationWords(operation);
  if (node === null) return resource === null ? name : `${name} ${resource}`;
  return resource === null ? `${name} ${node}` : t`${name} ${resource} on ${node}`;
}

const PLAIN_REASONS: Readonly<Record<PlainReasonCode, () => string>> = {
  'no-node': () => t`no node can run the resource`,
  'parameters-changed': () => t`its parameters have changed`,
  'no-quorum': () => t`this partition has no quorum`,
  'quorum-freeze': () =>
    t`this partition has no quorum, so it keeps its running resources but starts no others (no-quorum-policy is freeze)`,
  'prerequisite-blocked': () => t`a prerequisite action is blocked`,
  'node-lost': () => t`the node left without a graceful shutdown`,
  unclean: () => t`node is unclean`,
  'fencing-requested': () => t`fencing was requested`,
  'failure-expired': () => t`the failure expired`,
  'changed-since-failure': () => t`its parameters have changed since the failure`,
  removed: () => t`it is no longer configured`,
  unmanaged: () => t`unmanaged`,
};

/** Converts a reason that the plan records into a clause for operators. */
export function reasonWords(reason: PlanReason): string {
  switch (reason.code) {
    case 'needs-unfencing':
      return t`${reason.resource} requires unfencing`;
    case 'required':
      return t`the ${operationWords(reason.task)} of ${reason.resource} requires this action`;
    case 'unrunnable':
      return t`this action depends on the ${operationWords(reason.task)} of ${reason.resource}, which is blocked`;
    case 'primary-blocked':
      return t`the resource is colocated with ${reason.resource}, which cannot be assigned to a node`;
    case 'unfenced':
      return t`${reason.node} must be fenced first, which is not possible`;
    case 'too-few':
      return t`too few of the resources that constraint ${reason.constraint} requires can run`;
    case 'active-there':
      return t`${reason.resource} is thought to be active there`;
    case 'failed-there':
      return t`${reason.resource} failed there`;
    case 'failure':
      return t`failure on ${reason.node}`;
    case 'operation-failed':
      return t`${operationWords(reason.task)} of ${reason.resource} failed on ${reason.node}`;
    case 'stopped-by-failure':
      return t`${reason.task} of ${reason.resource} failed, so it must stay stopped`;
    case 'move':
      return t`move of ${reason.resource}`;
    case 'ban':
      return t`ban of ${reason.resource}`;
    case 'launch-failure':
      return t`launch failure of ${reason.resource}`;
    case 'unfit':
      return t`${reason.node} is unfit`;
    case 'clients-reach':
      return t`clients reach ${reason.resource} on ${reason.node}`;
    case 'stated':
      return translated(reason.text);
    default:
      return PLAIN_REASONS[reason.code]();
  }
}

export const describeEntry = (entry: SummaryEntry): DescribedEntry => ({
  ...entry,
  reason: entry.reason && reasonWords(entry.reason),
});

/** Describes an action, such as `stop web on node1` or `fence node1 (off)`. */
export const actionWords = ({ kind, operation, resource, node }: GraphAction): string =>
  kind === 'fence' ? fencingWords(node, operation) : stepWords(operation ?? kind, resource, node);
