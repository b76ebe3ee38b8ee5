/** Compares the placement of small clusters with an exhaustive search. */
import { describe, expect, it } from 'vitest';
import { schedule } from '../../src/index.ts';
import { breaches, objections } from './exhaustive-search.ts';
import { modelOf, placed, type Sketch } from './sketch.ts';
import { layoutOf, sketchOf, smallCluster } from './small-clusters.ts';

const CLUSTERS = Number(process.env.NYX_TEST_CLUSTERS ?? 500);

/** A cluster takes about 5 ms on a busy machine. */
const CLUSTER_TIMEOUT_MS = 100;

/** Each plan sees where the one before has put the resources, and may improve on it. */
const PLANS_MAX = 4;

/** Plans until nothing changes. Returns the objections to the first plan and to the last. */
function judge(seed: number, misread = (sketch: Sketch): Sketch => sketch): readonly string[] {
  let cluster = smallCluster(seed);
  const found: string[] = [];
  for (let plan = 0; plan < PLANS_MAX; plan += 1) {
    const sketch = misread(sketchOf(cluster));
    const now = layoutOf(cluster, placed(sketch));
    const isSettled = JSON.stringify([...now]) === JSON.stringify([...cluster.now]);
    // Only the next plan can use the capacity that this one frees, or make a move that waits for its starts.
    const isFinal = !cluster.countsCapacity && schedule(modelOf(sketch)).postponed.length === 0;
    found.push(...(isSettled || isFinal ? objections : breaches)(cluster, now));
    if (isSettled) return found.map((objection) => `seed ${seed}: ${objection}`);
    cluster = { ...cluster, now };
  }
  return [`seed ${seed}: the plans do not settle`];
}

const seeds = (count: number): readonly number[] => Array.from({ length: count }, (_, seed) => seed);

it(
  `the placement of ${CLUSTERS} small clusters is legal and complete, and settles`,
  () => {
    expect(seeds(CLUSTERS).flatMap((seed) => judge(seed))).toEqual([]);
  },
  CLUSTERS * CLUSTER_TIMEOUT_MS,
);

describe('the search objects to a scheduler that', () => {
  const withEach =
    (change: (constraint: NonNullable<Sketch['constraints']>[number]) => object) =>
    (sketch: Sketch): Sketch => ({
      ...sketch,
      constraints: (sketch.constraints ?? []).map((each) => ({ ...each, ...change(each) })),
    });

  it.each([
    ['ignores capacities', (sketch: Sketch) => ({ ...sketch, options: {} }), 'overloaded'],
    ['ignores by', withEach(() => ({ nodeAttribute: '#uname' })), 'is not'],
    ['never moves a primary for its dependent', withEach(() => ({ influence: false })), 'more of a service'],
    ['overrates stickiness', (sketch: Sketch) => ({ ...sketch, stickiness: 1000 }), 'a better node'],
  ])('%s', (_, misread, objection) => {
    expect(seeds(300).some((seed) => judge(seed, misread).some((each) => each.includes(objection)))).toBe(true);
  });
});
