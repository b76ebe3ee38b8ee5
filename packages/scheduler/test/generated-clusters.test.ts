/** Tests the fuzzer: cluster generation depends only on the seed, and every generated cluster can be scheduled. */
import { describe, expect, it } from 'vitest';
import { readCib, schedule } from '../src/index.ts';
import { element, write } from '../tools/fuzz/element.ts';
import { generateCluster } from '../tools/fuzz/generate.ts';
import { anonymousNames, comparePlans, impliedOrders } from '../tools/fuzz/plan-facts.ts';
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

describe('comparing plans', () => {
  it('drops the numbers of anonymous instances and keeps those of unique ones', () => {
    const unique = element('nvpair', { name: 'globally-unique', value: 'true' });
    const root = element('resources', {}, [
      element('clone', { id: 'a' }, [element('primitive', { id: 'plain' })]),
      element('clone', { id: 'b' }, [
        element('meta_attributes', {}, [unique]),
        element('primitive', { id: 'numbered' }),
      ]),
    ]);
    const name = anonymousNames(root);
    expect([name('plain:1'), name('numbered:1'), name('other')]).toEqual(['plain', 'numbered:1', 'other']);
  });

  it('follows orderings through pseudo-actions and omits the pseudo-actions', () => {
    const edges = [
      [0, 1],
      [1, 2],
    ] as const;
    expect(impliedOrders(['rsc a start @n', 'pseudo x', 'rsc b start @n'], edges)).toEqual({
      orders: ['rsc a start @n < rsc b start @n'],
      looped: false,
    });
  });

  it('ignores orderings if the expected plan has a cycle', () => {
    const { orders, looped } = impliedOrders(
      ['rsc a start @n', 'rsc b start @n'],
      [
        [0, 1],
        [1, 0],
      ],
    );
    const wanted = { summary: [], actions: [], orders, looped };
    expect(comparePlans(wanted, { ...wanted, orders: [], looped: false }).orders).toEqual({ missing: [], extra: [] });
  });

  it('counts duplicate actions', () => {
    const wanted = { summary: [], actions: ['a', 'a', 'b'], orders: [], looped: false };
    const found = { summary: [], actions: ['a', 'c'], orders: [], looped: false };
    expect(comparePlans(wanted, found).actions).toEqual({ missing: ['a', 'b'], extra: ['c'] });
  });
});

describe('shrinking', () => {
  it('removes every element that is not needed to reproduce the failure', async () => {
    const small = await shrink(generateCluster(3).root, async (_, cib) => cib.includes('uname="n1"'));
    expect(write(small).match(/<(?!\/)/g)).toHaveLength(8);
  });
});
