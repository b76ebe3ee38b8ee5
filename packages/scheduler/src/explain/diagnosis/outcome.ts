/** Describes in one sentence where a resource runs and what the plan will do with it. */
import { listed } from '@nyx/foundation';
import type { ResourceAssignment, SummaryEntry, SummaryVerb } from '../../plan/schedule.ts';
import { stripInstance } from '../../state/names.ts';
import type { PlanIndex } from './plan-index.ts';

/** The nodes on which a resource runs, and the nodes on which it is promoted. */
interface Places {
  readonly on: readonly string[];
  readonly promoted: readonly string[];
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
function restWords(lookup: PlanIndex, { on, promoted }: Places, isPromotable: boolean): string {
  const isOffline = (node: string): boolean => lookup.verdict(node)?.online === false;
  const offline = { on: on.filter(isOffline), promoted: promoted.filter(isOffline) };
  const known = { on: on.filter((node) => !isOffline(node)), promoted: promoted.filter((node) => !isOffline(node)) };
  if (offline.on.length === 0) return knownWords(known, isPromotable);
  const isMaybePromoted = isPromotable && offline.promoted.length > 0;
  const unreachable = `which ${offline.on.length === 1 ? 'is' : 'are'} unreachable`;
  const uncertain = `may be ${isMaybePromoted ? '' : 'running '}${whereWords(offline, isPromotable)}, ${unreachable}`;
  return known.on.length === 0 ? uncertain : `${knownWords(known, isPromotable && !isMaybePromoted)}, and ${uncertain}`;
}

function knownWords(places: Places, isPromotable: boolean): string {
  const { on, promoted } = places;
  if (isPromotable && promoted.length > 0) return `is ${whereWords(places, true)}`;
  return `runs ${whereWords(places, false)}${isPromotable && on.length > 0 ? ', and is not promoted on any node' : ''}`;
}

/** Returns a phrase such as `on alpha`, or `promoted on alpha` for a promotable clone. */
function whereWords({ on, promoted }: Places, isPromotable: boolean): string {
  if (on.length === 0) return 'nowhere';
  if (!isPromotable || promoted.length === 0) return `on ${listed(on)}`;
  const others = on.filter((node) => !promoted.includes(node));
  return others.length === 0
    ? `promoted on ${listed(on)}`
    : `promoted on ${listed(promoted)} and unpromoted on ${listed(others)}`;
}

const TREATMENTS: Readonly<Record<Exclude<SummaryVerb, 'Fence'>, string>> = {
  Start: 'started',
  Stop: 'stopped',
  Move: 'moved',
  Migrate: 'moved',
  Restart: 'restarted',
  Recover: 'recovered',
  Reload: 'reloaded',
  Promote: 'promoted',
  Demote: 'demoted',
  'Re-promote': 'demoted and promoted again',
};

/** Describes actions that leave the resource on the same nodes, such as `restarted on alpha and beta`. */
function treatmentWords(entries: readonly SummaryEntry[]): string {
  const nodes = new Map<string, string[]>();
  for (const { verb, toNode, fromNode } of entries) {
    const words = verb === 'Fence' ? 'fenced' : TREATMENTS[verb];
    nodes.set(words, [...(nodes.get(words) ?? []), toNode ?? fromNode ?? '']);
  }
  return [...nodes].map(([words, where]) => `${words} on ${listed(sorted(where))}`).join(' and ');
}

function changeOfPlaces(lookup: PlanIndex, now: Places, next: Places, isPromotable: boolean): string {
  if (now.on.length === 0) return `will start ${whereWords(next, isPromotable)}`;
  if (next.on.length === 0) return `${restWords(lookup, now, isPromotable)}, and will be stopped`;
  if (now.promoted.join() !== next.promoted.join()) {
    if (next.promoted.length === 0) return `will be demoted on ${listed(now.promoted)}`;
    const former = now.promoted.filter((node) => !next.promoted.includes(node));
    const instead = former.length === 0 ? '' : ` instead of ${listed(former)}`;
    return `will be promoted on ${listed(next.promoted)}${instead}`;
  }
  if (now.on.length === 1 && next.on.length === 1) return `will move from ${now.on[0]} to ${next.on[0]}`;
  const more = next.on.filter((node) => !now.on.includes(node));
  const fewer = now.on.filter((node) => !next.on.includes(node));
  const starts = more.length === 0 ? [] : [`start on ${listed(more)}`];
  const stops = fewer.length === 0 ? [] : [`be stopped on ${listed(fewer)}`];
  return `${restWords(lookup, now, isPromotable)}, and will ${listed([...starts, ...stops])}`;
}

/**
 * Describes the state and planned changes of one primitive and all its instances. The text follows the resource name.
 */
function predicate(lookup: PlanIndex, members: readonly ResourceAssignment[]): string {
  const ids = new Set(members.map(({ resource }) => resource));
  const entries = lookup.plan.summary.filter(({ resource }) => resource !== null && ids.has(resource));
  const isPromotable = members.some(({ resource }) => lookup.isPromotable(resource));
  const now = placesNow(members);
  const next = placesNext(members);
  if (entries.some(({ verb, blocked }) => verb === 'Stop' && blocked)) {
    // While a node's cluster manager is down, the plan shows a blocked stop there. The resource will in fact stay once
    // the manager is back, so do not report a stop.
    const isAway = (node: string): boolean =>
      lookup.model.nodes.some(({ name, presence }) => name === node && presence === 'joining');
    if (now.on.every(isAway)) return `may be running on ${listed(now.on)}, where the cluster manager is not responding`;
    return `must be stopped on ${listed(now.on)}, but the stop is blocked`;
  }
  if (entries.length > 0 && entries.every(({ blocked }) => blocked)) {
    return `${restWords(lookup, now, isPromotable)}, and cannot be ${treatmentWords(entries)} yet`;
  }
  if (!isSame(now, next)) return changeOfPlaces(lookup, now, next, isPromotable);
  return entries.length > 0 ? `will be ${treatmentWords(entries)}` : restWords(lookup, now, isPromotable);
}

/**
 * Returns a sentence such as `web runs on alpha`. Group members that differ are listed as exceptions:
 * `site runs on alpha, but web runs nowhere`.
 */
export function describeOutcome(lookup: PlanIndex, resource: string): string {
  const members = lookup.members(resource);
  const bases = [...new Set(members.map((each) => stripInstance(each.resource)))];
  const byWords = new Map<string, string[]>();
  for (const base of bases) {
    const words = predicate(
      lookup,
      members.filter((each) => stripInstance(each.resource) === base),
    );
    byWords.set(words, [...(byWords.get(words) ?? []), base]);
  }
  // Describe the group by the state that most of its running members share. Stopped members are listed as exceptions.
  const weight = ([words, names]: [string, string[]]): number => (words === 'runs nowhere' ? 0 : names.length);
  const [first, ...others] = [...byWords].toSorted((left, right) => weight(right) - weight(left));
  if (first === undefined) return `the state of ${resource} is unknown`;
  const exceptions = others.map(([words, names]) =>
    names.length === 1 ? `${names[0]} ${words}` : `${listed(names)} ${inPlural(words)}`,
  );
  return `${resource} ${first[0]}${exceptions.length === 0 ? '' : `, but ${listed(exceptions)}`}`;
}

const inPlural = (words: string): string => words.replace(/^runs /, 'run ').replace(/^is /, 'are ');
