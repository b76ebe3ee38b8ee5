/** Collects the order of the steps, and removes its cycles. */

import { isInFlight, type Step } from './step.ts';

/**
 * How much a wait matters, from the strongest to the weakest.
 *
 * - `safety`: without the wait, a slot could run twice, or two operations could act on it at once.
 * - `dependency`: a group or a mandatory order requires the wait.
 * - `precedence`: a clone or an order that restarts nothing requires it.
 * - `optional`: the wait is only preferred, or the opposite order serves as well.
 */
export const STRENGTHS = ['safety', 'dependency', 'precedence', 'optional'] as const;

export type Strength = (typeof STRENGTHS)[number];

/** `then` begins only when `first` has ended. */
export interface Wait<Item = Step> {
  readonly first: Item;
  readonly then: Item;
  readonly strength: Strength;
}

/** Longer lists of steps are replaced by a barrier, so that the number of waits stays linear. */
const JOINED_MAX = 8;

export class Waits {
  readonly all: Wait[] = [];

  /** Makes each of `thens` wait for each of `firsts`. A step in flight has begun, so it waits for nothing. */
  add(strength: Strength, firsts: readonly Step[], thens: readonly Step[]): void {
    if (firsts.length === 0) return;
    const waiting = thens.filter((step) => !isInFlight(step));
    const awaited = waiting.length > JOINED_MAX ? this.join(strength, firsts) : firsts;
    for (const then of waiting)
      for (const first of awaited) if (first !== then) this.all.push({ first, then, strength });
  }

  /** Returns a short list of steps that have ended when all of `steps` have. */
  join(strength: Strength, steps: readonly Step[]): readonly Step[] {
    if (steps.length <= JOINED_MAX) return steps;
    const barrier: Step = { kind: 'pseudo', slot: null, node: null, state: 'planned', reason: null };
    this.add(strength, steps, [barrier]);
    return [barrier];
  }
}

/**
 * Splits waits into those that are kept, which form no cycle, and those that are dropped. The waits are accepted by
 * strength and then in their given order. One is dropped only if the accepted waits already imply the opposite order.
 */
export function withoutCycles<Item>(waits: readonly Wait<Item>[]): Record<'kept' | 'dropped', readonly Wait<Item>[]> {
  const suspects = withoutEnds(withoutEnds(waits, 'first', 'then'), 'then', 'first');
  const successors = new Map<Item, Item[]>();
  const leadsTo = (from: Item, to: Item): boolean => {
    const reached = new Set([from]);
    for (const item of reached) for (const next of successors.get(item) ?? []) reached.add(next);
    return reached.has(to);
  };
  const dropped = new Set<Wait<Item>>();
  for (const wait of STRENGTHS.flatMap((strength) => suspects.filter((each) => each.strength === strength))) {
    if (leadsTo(wait.then, wait.first)) dropped.add(wait);
    else if (!successors.get(wait.first)?.push(wait.then)) successors.set(wait.first, [wait.then]);
  }
  return { kept: waits.filter((wait) => !dropped.has(wait)), dropped: [...dropped] };
}

type End = 'first' | 'then';

/** Repeatedly removes the waits whose end `from` is the end `to` of no other wait. They are on no cycle. */
function withoutEnds<Item>(waits: readonly Wait<Item>[], from: End, to: End): readonly Wait<Item>[] {
  const leaving = Map.groupBy(waits, (wait) => wait[from]);
  const entering = new Map<Item, number>();
  for (const wait of waits) entering.set(wait[to], (entering.get(wait[to]) ?? 0) + 1);
  const free = new Set([...leaving.keys()].filter((item) => !entering.has(item)));
  for (const item of free)
    for (const wait of leaving.get(item) ?? []) {
      const left = (entering.get(wait[to]) ?? 0) - 1;
      entering.set(wait[to], left);
      if (left === 0) free.add(wait[to]);
    }
  return waits.filter((wait) => !free.has(wait[from]));
}
