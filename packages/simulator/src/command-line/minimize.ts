/**
 * Minimizes the fault list of a failing seed. Removes ever smaller chunks of the list for as long as the same property
 * is still violated.
 */
import type { StruckFault, WorldKind, WorldResult } from './worlds.ts';

/** The maximum number of simulation runs for one minimization. */
const RUNS_MAX = 60;

export interface Minimized {
  readonly result: WorldResult;
  readonly faults: readonly StruckFault[];
  readonly skipped: ReadonlySet<number>;
}

export function minimize(kind: WorldKind, failing: WorldResult, scenario: string | null): Minimized {
  let best: Minimized = { result: failing, faults: failing.faults, skipped: new Set() };
  let runs = 0;
  for (let size = Math.ceil(best.faults.length / 2); size >= 1 && runs < RUNS_MAX;) {
    const shorter = shortenOnce(kind, best, size, failing, scenario, () => ++runs <= RUNS_MAX);
    if (shorter !== null) best = shorter;
    else if (size === 1) break;
    else size = Math.ceil(size / 2);
  }
  return best;
}

function shortenOnce(
  kind: WorldKind,
  best: Minimized,
  size: number,
  failing: WorldResult,
  scenario: string | null,
  mayRun: () => boolean,
): Minimized | null {
  for (let start = best.faults.length - size; start > -size; start -= size) {
    const left = best.faults.slice(Math.max(0, start), start + size);
    if (left.length === 0 || !mayRun()) return null;
    const skipped = new Set([...best.skipped, ...left.map((fault) => fault.index)]);
    const result = kind.run({ seed: failing.seed, scenario, skippedFaults: skipped });
    if (result.violation?.property === failing.violation?.property) return { result, faults: result.faults, skipped };
  }
  return null;
}
