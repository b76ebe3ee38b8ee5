/**
 * Decides how much of a group a colocated resource needs. Normally that is all of it. But if a member waits for that resource, the
 * loss of a later member would come back through the resource, and stop the earlier ones.
 */

import { INFINITY } from '../model/score.ts';
import type { Named } from './names.ts';
import { type ColocatedPair, isActivation, type OrderedPair } from './pairs.ts';

interface Wait {
  /** The position of the member that waits. */
  readonly member: number;
  readonly awaited: string;
  /** The top-level resources of both stages, and the position of a member that the prerequisite must run. */
  readonly dependent: string;
  readonly prerequisite: string;
  readonly needed: number;
}

/** For each stage, the stages that one of its members cannot run without. */
export type Waits = ReadonlyMap<string, readonly Wait[]>;

/** Names the start or the promotion of a top-level resource. */
export const stageOf = ({ top }: Named, isPromotion: boolean): string => (isPromotion ? `promote ${top}` : top);

/** Reads the mandatory orders and colocations. An order with alternatives waits for no particular one. */
export function waitsOf(colocations: readonly ColocatedPair[], orders: readonly OrderedPair[]): Waits {
  const wait = (waiting: Named, isPromoting: boolean, awaited: Named, isPromoted: boolean, needed: number) => {
    const stage = stageOf(awaited, isPromoted);
    const ends = { dependent: waiting.top, prerequisite: awaited.top, needed };
    return [
      { stage: stageOf(waiting, isPromoting), member: waiting.first, awaited: stage, ...ends },
      // A promotion waits for its own start.
      ...(isPromoted ? [{ stage, member: 0, awaited: stageOf(awaited, false), ...ends }] : []),
    ];
  };
  const all = [
    ...colocations.flatMap(({ constraint: { score, dependentRole, primaryRole }, dependent, primary }) =>
      score >= INFINITY
        ? wait(dependent, dependentRole === 'Promoted', primary, primaryRole === 'Promoted', primary.first)
        : [],
    ),
    ...orders.flatMap(({ order, firsts: [prerequisite, ...others], first, dependent, then }) =>
      order.kind === 'mandatory' && prerequisite && others.length === 0 && isActivation(first) && isActivation(then)
        ? wait(dependent, then === 'promote', prerequisite, first === 'promote', prerequisite.last)
        : [],
    ),
  ];
  return Map.groupBy(all, ({ stage }) => stage);
}

/** Returns the position of the last member of `primary` that the stage `dependent` needs: the first one that waits for it, if any. */
export function lastNeeded(waits: Waits, primary: Named, dependent: string): number {
  const group = stageOf(primary, false);
  const earlier = (waits.get(group) ?? []).filter(({ member }) => member < primary.last);
  const seen = new Set([group]);
  for (const { member, awaited } of earlier.toSorted((left, right) => left.member - right.member)) {
    const open = [awaited];
    for (const stage of open) {
      if (stage === dependent) return member;
      if (!seen.has(stage)) for (const next of waits.get(stage) ?? []) open.push(next.awaited);
      seen.add(stage);
    }
  }
  return primary.last;
}

/**
 * Returns each of the top-level `resources` that has a node in vain, with a prerequisite that lacks the member for which it waits,
 * directly or not. `runningOf` tells how many leading members of a resource have a node.
 */
export function strandedAmong<Resource extends { readonly id: string }>(
  resources: readonly Resource[],
  waits: Waits,
  runningOf: (resource: Resource) => number,
): readonly (readonly [dependent: Resource, prerequisite: Resource])[] {
  const waitsFor = Map.groupBy([...waits.values()].flat(), ({ prerequisite }) => prerequisite);
  const placed = new Map(resources.filter((each) => runningOf(each) > 0).map((each) => [each.id, each]));
  return resources.flatMap((resource) => {
    const running = runningOf(resource);
    const direct = (waitsFor.get(resource.id) ?? []).filter(({ needed }) => needed >= running);
    const found = new Set(direct.map(({ dependent }) => dependent));
    for (const id of found) for (const { dependent } of waitsFor.get(id) ?? []) found.add(dependent);
    found.delete(resource.id);
    return [...found].flatMap((id) => placed.get(id) ?? []).map((dependent) => [dependent, resource] as const);
  });
}
