/** Describes in one sentence where a resource runs and what the plan will do with it. */

import { joinClauses, listed, listedInFull, t } from '@nyx/foundation';
import { stripInstance } from '../../model/names.ts';
import type { ResourceAssignment, SummaryEntry, SummaryVerb } from '../../plan/schedule.ts';
import type { PlanIndex } from './plan-index.ts';

/** The nodes on which a resource runs, and the nodes on which it is promoted. */
interface Places {
  readonly on: readonly string[];
  readonly promoted: readonly string[];
}

/** The resources that a sentence is about. */
interface Subject {
  readonly name: string;
  readonly isPlural: boolean;
  readonly isPromotable: boolean;
}

const sorted = (nodes: readonly string[]): readonly string[] => [...new Set(nodes)].toSorted();
const isSame = (left: Places, right: Places): boolean =>
  left.on.join() === right.on.join() && left.promoted.join() === right.promoted.join();

const placesNow = (members: readonly ResourceAssignment[]): Places => ({
  on: sorted(members.flatMap(({ currentNodes }) => currentNodes)),
  promoted: sorted(members.flatMap((each) => (each.currentRole === 'Promoted' ? each.currentNodes : []))),
});

function placesNext(members: readonly ResourceAssignment[]): Places {
  // The plan assigns only one node per resource, but an unmanaged resource may stay active on several.
  if (members.every(({ managed }) => !managed)) return placesNow(members);
  const active = members.filter(({ nextRole }) => nextRole !== 'Stopped');
  return {
    on: sorted(active.flatMap(({ nextNode }) => nextNode ?? [])),
    promoted: sorted(
      active.flatMap(({ nextRole, nextNode }) => (nextRole === 'Promoted' && nextNode ? [nextNode] : [])),
    ),
  };
}

/**
 * Describes where a resource is now, such as `runs on alpha`, including where it is promoted. Uses "may be" for
 * unreachable nodes.
 */
function restWords(lookup: PlanIndex, subject: Subject, { on, promoted }: Places): string {
  const isOffline = (node: string): boolean => lookup.verdict(node)?.online === false;
  const offline = { on: on.filter(isOffline), promoted: promoted.filter(isOffline) };
  const known = { on: on.filter((node) => !isOffline(node)), promoted: promoted.filter((node) => !isOffline(node)) };
  if (offline.on.length === 0) return knownWords(subject, known);
  const isMaybePromoted = subject.isPromotable && offline.promoted.length > 0;
  const [nodes, is] = [listed(offline.on), offline.on.length === 1 ? 'is' : 'are'];
  if (known.on.length === 0) {
    return isMaybePromoted
      ? t`${subject.name} may be ${roleWords(offline)}, which ${is} unreachable`
      : t`${subject.name} may be running on ${nodes}, which ${is} unreachable`;
  }
  const certain = knownWords({ ...subject, isPromotable: subject.isPromotable && !isMaybePromoted }, known);
  return isMaybePromoted
    ? t`${certain}, and may be ${roleWords(offline)}, which ${is} unreachable`
    : t`${certain}, and may be running on ${nodes}, which ${is} unreachable`;
}

function knownWords({ name, isPlural, isPromotable }: Subject, { on, promoted }: Places): string {
  if (on.length === 0) return isPlural ? t`${name} run nowhere` : t`${name} runs nowhere`;
  const is = isPlural ? 'are' : 'is';
  if (isPromotable && promoted.length > 0) {
    const others = on.filter((node) => !promoted.includes(node));
    return others.length === 0
      ? t`${name} ${is} promoted on ${listed(on)}`
      : t`${name} ${is} promoted on ${listed(promoted)} and unpromoted on ${listed(others)}`;
  }
  const runs = isPlural ? t`${name} run on ${listed(on)}` : t`${name} runs on ${listed(on)}`;
  return isPromotable ? t`${runs}, and ${is} not promoted on any node` : runs;
}

/** Lists the roles of a clone that is promoted on some node. */
function roleWords({ on, promoted }: Places): string {
  const others = on.filter((node) => !promoted.includes(node));
  return others.length === 0
    ? t`promoted on ${listed(on)}`
    : t`promoted on ${listed(promoted)} and unpromoted on ${listed(others)}`;
}

const TREATMENTS: Readonly<Record<Exclude<SummaryVerb, 'Fence' | 'Migrate'>, (nodes: string) => string>> = {
  Start: (nodes) => t`started on ${nodes}`,
  Stop: (nodes) => t`stopped on ${nodes}`,
  Move: (nodes) => t`moved to ${nodes}`,
  Restart: (nodes) => t`restarted on ${nodes}`,
  Recover: (nodes) => t`recovered on ${nodes}`,
  Promote: (nodes) => t`promoted on ${nodes}`,
  Demote: (nodes) => t`demoted on ${nodes}`,
  'Re-promote': (nodes) => t`demoted and promoted again on ${nodes}`,
};

/** Describes actions that leave the resource on the same nodes, such as `restarted on alpha and beta`. */
function treatmentWords(entries: readonly SummaryEntry[]): string {
  const nodes = new Map<keyof typeof TREATMENTS, string[]>();
  for (const { verb, toNode, fromNode } of entries) {
    const kind = verb === 'Migrate' ? 'Move' : verb;
    if (kind !== 'Fence') nodes.set(kind, [...(nodes.get(kind) ?? []), toNode ?? fromNode ?? '']);
  }
  return listedInFull([...nodes].map(([kind, where]) => TREATMENTS[kind](listed(sorted(where)))));
}

function changeOfPlaces(lookup: PlanIndex, subject: Subject, now: Places, next: Places): string {
  const { name, isPromotable } = subject;
  const current = restWords(lookup, subject, now);
  if (now.on.length === 0)
    return isPromotable && next.promoted.length > 0
      ? t`${name} will start ${roleWords(next)}`
      : t`${name} will start on ${listed(next.on)}`;
  if (next.on.length === 0) return t`${current}, and will be stopped`;
  if (now.promoted.join() !== next.promoted.join()) {
    if (next.promoted.length === 0) return t`${name} will be demoted on ${listed(now.promoted)}`;
    const former = now.promoted.filter((node) => !next.promoted.includes(node));

    return former.length === 0
      ? t`${name} will be promoted on ${listed(next.promoted)}`
      : t`${name} will be promoted on ${listed(next.promoted)} instead of ${listed(former)}`;
  }
  if (now.on.length === 1 && next.on.length === 1)
    return t`${name} will move from ${listed(now.on)} to ${listed(next.on)}`;
  const more = next.on.filter((node) => !now.on.includes(node));
  const fewer = now.on.filter((node) => !next.on.includes(node));
  if (fewer.length === 0) return t`${current}, and will start on ${listed(more)}`;
  if (more.length === 0) return t`${current}, and will be stopped on ${listed(fewer)}`;
  return t`${current}, and will start on ${listed(more)} and be stopped on ${listed(fewer)}`;
}

const IN_PROGRESS: Readonly<Record<string, (name: string, nodes: string) => string>> = {
  start: (name, nodes) => t`the start of ${name} on ${nodes} is in progress`,
  stop: (name, nodes) => t`the stop of ${name} on ${nodes} is in progress`,
  promote: (name, nodes) => t`the promotion of ${name} on ${nodes} is in progress`,
  demote: (name, nodes) => t`the demotion of ${name} on ${nodes} is in progress`,
};

/** The plan counts an operation in flight as if it had taken effect, but it can still take minutes, or fail. */
export function operationInProgress(
  { model }: PlanIndex,
  members: readonly ResourceAssignment[],
  name: string,
): string | null {
  const ids = new Set(members.map(({ resource }) => stripInstance(resource)));
  const own = model.inFlight.filter(({ resource, hasEnded }) => !hasEnded && ids.has(stripInstance(resource ?? '')));
  for (const [kind, words] of Object.entries(IN_PROGRESS)) {
    const nodes = own.filter((each) => each.kind === kind).map(({ node }) => node);
    if (nodes.length > 0) return words(name, listed(sorted(nodes)));
  }
  return null;
}

/**
 * Describes the state and planned changes of one primitive and all its instances. The text follows the resource name.
 */
function sentenceAbout(lookup: PlanIndex, members: readonly ResourceAssignment[], names: readonly string[]): string {
  const ids = new Set(members.map(({ resource }) => resource));
  const entries = lookup.plan.summary.filter(({ resource }) => resource !== null && ids.has(resource));
  const isPromotable = members.some(({ resource }) => lookup.isPromotable(resource));
  const subject = { name: listed(names), isPlural: names.length > 1, isPromotable };
  const inProgress = operationInProgress(lookup, members, subject.name);
  if (inProgress !== null) return inProgress;
  const now = placesNow(members);
  // A resource that cannot start on its assigned node only stops, so it does not move there.
  const staysDown = ({ resource, nextNode }: ResourceAssignment): boolean =>
    entries.some((entry) => entry.resource === resource && entry.verb === 'Stop' && entry.fromNode !== nextNode);
  const next = placesNext(members.filter((member) => !staysDown(member)));
  if (entries.some(({ verb, blocked }) => verb === 'Stop' && blocked)) {
    // While a node's cluster manager is down, the plan shows a blocked stop there. The resource will in fact stay once
    // the manager is back, so do not report a stop.
    const isAway = (node: string): boolean =>
      lookup.model.nodes.some(({ name, presence }) => name === node && presence === 'joining');
    if (now.on.every(isAway))
      return t`${subject.name} may be running on ${listed(now.on)}, where the cluster manager is not responding`;
    return t`${subject.name} must be stopped on ${listed(now.on)}, but the stop is blocked`;
  }
  if (entries.length > 0 && entries.every(({ blocked }) => blocked)) {
    return t`${restWords(lookup, subject, now)}, and cannot be ${treatmentWords(entries)} yet`;
  }
  if (!isSame(now, next)) return changeOfPlaces(lookup, subject, now, next);
  return entries.length > 0 ? t`${subject.name} will be ${treatmentWords(entries)}` : restWords(lookup, subject, now);
}

/**
 * Returns a sentence such as `web runs on alpha`. Group members that differ are listed as exceptions. A group with a
 * member that runs nowhere is not said to run.
 */
export function describeOutcome(lookup: PlanIndex, resource: string, name = resource): string {
  const primitives = Map.groupBy(lookup.members(resource), (each) => stripInstance(each.resource));
  const alike = Map.groupBy(primitives, ([, members]) => sentenceAbout(lookup, members, []));
  const outcomes = [...alike.values()].map((all) => {
    const members = all[0]?.[1] ?? [];
    const isNowhere = placesNow(members).on.length + placesNext(members).on.length === 0;
    return { members, names: all.map(([id]) => id), weight: isNowhere ? 0 : all.length };
  });
  const [first, ...others] = outcomes.toSorted((left, right) => right.weight - left.weight);
  if (first === undefined) return t`the state of ${resource} is unknown`;
  const isBusy =
    others.length > 0 && outcomes.some(({ members }) => operationInProgress(lookup, members, name) !== null);
  if (isBusy || (first.weight > 0 && others.some(({ weight }) => weight === 0))) {
    const parts = [first, ...others].map(({ members, names }) => sentenceAbout(lookup, members, names));
    return t`${name} is not fully running: ${joinClauses(parts)}`;
  }
  const main = sentenceAbout(lookup, first.members, [name]);
  if (others.length === 0) return main;
  const exceptions = others.map(({ members, names }) => sentenceAbout(lookup, members, names));
  return t`${main}, but ${joinClauses(exceptions)}`;
}
