/** Tests how cycles among the waits are broken, and that the number of waits stays linear. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { dummy, runningOn, twoNodes } from '../../test/models.ts';
import type { OrderConstraint } from '../model/constraint.ts';
import { schedule } from '../schedule.ts';
import { STRENGTHS, type Wait, withoutCycles } from './waits.ts';

const item = fc.nat({ max: 7 });
const anyWaits = fc.array(fc.record({ first: item, then: item, strength: fc.constantFrom(...STRENGTHS) }), {
  maxLength: 30,
});

function leadsTo(waits: readonly Wait<number>[], from: number, to: number): boolean {
  const reached = new Set([from]);
  for (const each of reached) for (const { first, then } of waits) if (first === each) reached.add(then);
  return reached.has(to);
}

it('keeps all waits that form no cycle', () => {
  fc.assert(
    fc.property(anyWaits, (waits) => {
      const forward = waits.filter(({ first, then }) => first < then);
      expect(withoutCycles(forward)).toEqual({ kept: forward, dropped: [] });
    }),
  );
});

it('leaves no cycle', () => {
  fc.assert(
    fc.property(anyWaits, (waits) => {
      const { kept } = withoutCycles(waits);
      expect(kept.filter(({ first, then }) => leadsTo(kept, then, first))).toEqual([]);
    }),
  );
});

it('drops a wait only if waits that are at least as strong imply the opposite order', () => {
  fc.assert(
    fc.property(anyWaits, (waits) => {
      const { kept, dropped } = withoutCycles(waits);
      for (const { first, then, strength } of dropped) {
        const stronger = kept.filter((each) => STRENGTHS.indexOf(each.strength) <= STRENGTHS.indexOf(strength));
        expect(leadsTo(stronger, then, first)).toBe(true);
      }
    }),
  );
});

const COUNT = 1000;
const order = (first: number, then: number): OrderConstraint => ({
  id: `${first} ${then}`,
  first: `r${first}`,
  firstAction: 'start',
  then: `r${then}`,
  thenAction: 'start',
  kind: 'mandatory',
});

it.each([
  ['a chain', COUNT - 1],
  ['a ring', COUNT],
])('plans %s of 1,000 orders with a linear number of edges, while probes are due', (_, length) => {
  const ids = Array.from({ length: COUNT }, (_each, index) => `r${index}`);
  // Each resource depends on the next one, and the last one is stopped.
  const { graph } = schedule(
    twoNodes({
      resources: ids.map((id) => dummy(id, { 'resource-stickiness': '1' })),
      history: ids.slice(0, -1).map((id) => runningOn('nyx-primary', id)),
      constraints: {
        locations: [],
        colocations: [],
        orders: Array.from({ length }, (_each, index) => order((index + 1) % COUNT, index)),
      },
    }),
  );
  expect(graph.actions.filter(({ kind }) => kind === 'start')).toHaveLength(COUNT);
  expect(graph.edges.length).toBeLessThan(40 * COUNT);
});
