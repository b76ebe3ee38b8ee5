/**
 * Chooses which orderings to drop to break a cycle in the transition graph. It drops few orderings, and drops a
 * safety-critical (`vital`) one only if the cycle has no other kind.
 */
import type { Pair } from './pair.ts';

/**
 * Returns the orderings that remain after cycles are broken. Safety-critical (`vital`) orderings are kept wherever
 * possible.
 */
export function dropNonVitalEdges(count: number, pairs: readonly Pair[]): readonly Pair[] {
  const turns = new ForcedTopologicalSort(count, pairs);
  turns.takeReady();
  for (let item = turns.nextCycleBreak(); item !== null; item = turns.nextCycleBreak()) {
    turns.take(item);
    turns.takeReady();
  }
  return pairs.filter(({ first, then }) => turns.isBefore(first, then));
}

/**
 * A topological sort that tolerates cycles: an item is normally output after all its predecessors, but can be forced
 * out earlier to break a cycle.
 */
class ForcedTopologicalSort {
  taken = 0;
  private readonly turn: number[];
  private readonly waiting: number[];
  private readonly waitingVitally: number[];
  private readonly after: ReadonlyMap<number, readonly Pair[]>;
  private readonly ready: number[] = [];
  private readonly count: number;
  private read = 0;

  constructor(count: number, pairs: readonly Pair[]) {
    this.count = count;
    this.after = Map.groupBy(pairs, ({ first }) => first);
    this.turn = new Array<number>(count).fill(-1);
    this.waiting = new Array<number>(count).fill(0);
    this.waitingVitally = new Array<number>(count).fill(0);
    for (const pair of pairs) {
      this.waiting[pair.then] = (this.waiting[pair.then] as number) + 1;
      if (pair.vital) this.waitingVitally[pair.then] = (this.waitingVitally[pair.then] as number) + 1;
    }
    for (let item = 0; item < count; item += 1) if (this.waiting[item] === 0) this.ready.push(item);
  }

  takeReady(): void {
    // The array grows during the iteration: an item is appended once all its predecessors have been taken.
    for (; this.read < this.ready.length; this.read += 1) this.take(this.ready[this.read] as number);
  }

  take(item: number): void {
    if (this.turn[item] !== -1) return;
    this.turn[item] = this.taken;
    this.taken += 1;
    for (const { then, vital } of this.after.get(item) ?? []) {
      this.waiting[then] = (this.waiting[then] as number) - 1;
      if (vital) this.waitingVitally[then] = (this.waitingVitally[then] as number) - 1;
      if (this.waiting[then] === 0) this.ready.push(then);
    }
  }

  /**
   * Returns the item at which to break a cycle: the first one that waits for no safety-critical (`vital`) ordering,
   * otherwise the first one on any cycle. Returns `null` if no cycle is left.
   */
  nextCycleBreak(): number | null {
    let first: number | null = null;
    for (let item = 0; item < this.count; item += 1) {
      if (this.turn[item] !== -1 || !this.isOnLoop(item)) continue;
      if (this.waitingVitally[item] === 0) return item;
      first ??= item;
    }
    return first;
  }

  private isOnLoop(start: number): boolean {
    const seen = new Set<number>();
    const open = [start];
    for (let item = open.pop(); item !== undefined; item = open.pop()) {
      for (const { then } of this.after.get(item) ?? []) {
        if (then === start) return true;
        if (this.turn[then] !== -1 || seen.has(then)) continue;
        seen.add(then);
        open.push(then);
      }
    }
    return false;
  }

  isBefore(first: number, then: number): boolean {
    return (this.turn[first] as number) < (this.turn[then] as number);
  }
}
