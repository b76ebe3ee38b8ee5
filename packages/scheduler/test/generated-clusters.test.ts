/** Tests the fuzzer: cluster generation depends only on the seed, and every generated cluster can be scheduled. */
import { describe, expect, it } from 'vitest';
import { readCib, schedule } from '../src/index.ts';
import { write } from '../tools/fuzz/element.ts';
import { generateCluster } from '../tools/fuzz/generate.ts';
import { shrink } from '../tools/fuzz/shrink.ts';

const SEEDS = Array.from({ length: 100 }, (_, index) => index + 1);

describe('generated clusters', () => {
  it('are the same for the same seed and differ between seeds', () => {
    expect(generateCluster(7).cib).toBe(generateCluster(7).cib);
    expect(new Set(SEEDS.map((seed) => generateCluster(seed).cib)).size).toBe(SEEDS.length);
  });

  it('can all be scheduled, with a deterministic result', () => {
    for (const seed of SEEDS) {
      const { cib, nowMs } = generateCluster(seed);
      const plan = schedule(readCib(cib, { nowMs }));
      expect(schedule(readCib(cib, { nowMs })), `seed ${seed}`).toEqual(plan);
    }
  });
});

describe('shrinking', () => {
  it('removes every element that is not needed to reproduce the failure', async () => {
    const small = await shrink(generateCluster(3).root, async (_, cib) => cib.includes('uname="n1"'));
    expect(write(small).match(/<(?!\/)/g)).toHaveLength(8);
  });
});
