/** The functions that instrumented files call in the test process: they select a mutant, and record coverage. */

/** The bits of a site's record: the values that its original code has had. */
export const SEEN = { true: 1, false: 2, other: 4 } as const;

/** The values that each site has had, as pairs of its index and its bits. */
export type Observations = readonly (readonly [number, number])[];

const SITES_MAX = 1 << 16;
const seen = new Uint8Array(SITES_MAX);

/** The number of the mutant that is switched on, or -1. */
export let activeMutant = -1;

/** The sites that ran while their module was loaded. Their mutants take effect only in a new process. */
export const loadTimeSites: number[] = [];

export function activate(number: number): void {
  activeMutant = number;
}

/** @public Called by instrumented files with the value of the original expression, which it returns. */
export function observeSite<Value>(site: number, value: Value): Value {
  seen[site] = (seen[site] ?? 0) | (value === true ? SEEN.true : value === false ? SEEN.false : SEEN.other);
  return value;
}

/** @public Called at the end of each instrumented file with the range of its sites. */
export function markLoaded(first: number, end: number): void {
  for (let site = first; site < end; site++) if (seen[site] !== 0) loadTimeSites.push(site);
  seen.fill(0, first, end);
}

/** Returns the observations since the last call. */
export function takeObservations(): Observations {
  const observations: [number, number][] = [];
  for (let site = 0; site < SITES_MAX; site++) if (seen[site] !== 0) observations.push([site, seen[site] ?? 0]);
  seen.fill(0);
  return observations;
}
