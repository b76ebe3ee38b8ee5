/**
 * Breaks cycles in the transition graph by dropping orderings. Orderings marked `yields`, such as waiting for free
 * capacity, are dropped first, because resources that swap nodes cannot all wait. For any other cycle, such as "A
 * before B" plus "B before A", the ordering that closes the cycle is dropped, or another one if that ordering is
 * safety-critical (`vital`).
 */

import { dropNonVitalEdges } from './forced-sort.ts';
import type { Pair } from './pair.ts';

/** Returns the orderings among `count` actions, without those that must be dropped to break cycles. */
export function breakLoops(count: number, pairs: readonly Pair[]): readonly Pair[] {
  if (isAcyclic(count, pairs)) return pairs;
  const leftOut = new Set<Pair>();
  for (const pair of pairs.filter((each) => each.yields).reverse()) {
    const others = pairs.filter((each) => each !== pair && !leftOut.has(each));
    if (reaches(count, others, pair.then, pair.first)) leftOut.add(pair);
  }
  const rest = pairs.filter((pair) => !leftOut.has(pair));
  const closing = closingPairs(count, rest);
  if ([...closing].some(({ vital }) => vital)) return dropNonVitalEdges(count, rest);
  return rest.filter((pair) => !closing.has(pair));
}

function successors(count: number, pairs: readonly Pair[]): readonly (readonly Pair[])[] {
  const after: Pair[][] = Array.from({ length: count }, () => []);
  for (const pair of pairs) after[pair.first]?.push(pair);
  return after;
}

function isAcyclic(count: number, pairs: readonly Pair[]): boolean {
  const waiting = new Array<number>(count).fill(0);
  const after = successors(count, pairs);
  for (const { then } of pairs) waiting[then] = (waiting[then] as number) + 1;
  const ready: number[] = [];
  for (let item = 0; item < count; item += 1) if (waiting[item] === 0) ready.push(item);
  // The array grows during the iteration: an item is appended once all its predecessors have been visited.
  for (const item of ready) {
    for (const { then } of after[item] ?? []) {
      const left = (waiting[then] as number) - 1;
      waiting[then] = left;
      if (left === 0) ready.push(then);
    }
  }
  return ready.length === count;
}

function reaches(count: number, pairs: readonly Pair[], from: number, to: number): boolean {
  const after = successors(count, pairs);
  const seen = new Set([from]);
  for (const item of seen) for (const { then } of after[item] ?? []) seen.add(then);
  return seen.has(to);
}

/** Returns the back edges of a depth-first search. Removing them makes the graph acyclic. */
function closingPairs(count: number, pairs: readonly Pair[]): ReadonlySet<Pair> {
  const after = successors(count, pairs);
  const closing = new Set<Pair>();
  const done = new Set<number>();
  const onWay = new Set<number>();
  for (let start = 0; start < count; start += 1) {
    const way = done.has(start) ? [] : [{ item: start, next: 0 }];
    if (way.length > 0) onWay.add(start);
    for (let step = way.at(-1); step; step = way.at(-1)) {
      const pair = after[step.item]?.[step.next];
      step.next += 1;
      if (!pair) {
        onWay.delete(step.item);
        done.add(step.item);
        way.pop();
      } else if (onWay.has(pair.then)) closing.add(pair);
      else if (!done.has(pair.then)) {
        onWay.add(pair.then);
        way.push({ item: pair.then, next: 0 });
      }
    }
  }
  return closing;
}
