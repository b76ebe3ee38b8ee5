/**
 * Decides how much of a group a colocated resource needs. Normally that is all of it. But if a member waits for that resource, the
 * loss of a later member would come back through the resource, and stop the earlier ones.
 */

import { INFINITY } from '../model/score.ts';
import type { Named } from './names.ts';
import { type ColocatedPair, isActivation, type OrderedPair } from './pairs.ts';

/** For each stage, the stages that one of its members cannot run without. */
export type Waits = ReadonlyMap<string, readonly { readonly member: number; readonly awaited: string }[]>;

/** Names the start or the promotion of a top-level resource. */
export const stageOf = ({ top }: Named, isPromotion: boolean): string => (isPromotion ? `promote ${top}` : top);

/** Reads the mandatory orders and colocations. An order with alternatives waits for no particular one. */
export function waitsOf(colocations: readonly ColocatedPair[], orders: readonly OrderedPair[]): Waits {
  const wait = (waiting: Named, isPromoting: boolean, awaited: Named, isPromoted: boolean) => {
    const stage = stageOf(awaited, isPromoted);
    return [
      { stage: stageOf(waiting, isPromoting), member: waiting.first, awaited: stage },
      // A promotion waits for its own start.
      ...(isPromoted ? [{ stage, member: 0, awaited: stageOf(awaited, false) }] : []),
    ];
  };
  const all = [
    ...colocations.flatMap(({ constraint: { score, dependentRole, primaryRole }, dependent, primary }) =>
      score >= INFINITY ? wait(dependent, dependentRole === 'Promoted', primary, primaryRole === 'Promoted') : [],
    ),
    ...orders.flatMap(({ order, firsts: [prerequisite, ...others], first, dependent, then }) =>
      order.kind === 'mandatory' && prerequisite && others.length === 0 && isActivation(first) && isActivation(then)
        ? wait(dependent, then === 'promote', prerequisite, first === 'promote')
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
