import type { GraphAction, Schedule } from '@nyx/scheduler';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readyActions } from './next-steps.ts';

const action = (id: number, kind: GraphAction['kind']): GraphAction =>
  ({ id: String(id), kind, inFlight: false }) as GraphAction;

/** Generates acyclic graphs of real actions and pseudo-actions. Edges lead from lower to higher IDs. */
const graphs = fc
  .tuple(
    fc.array(fc.constantFrom<GraphAction['kind'][]>('start', 'pseudo'), { minLength: 1, maxLength: 8 }),
    fc.array(fc.tuple(fc.nat({ max: 7 }), fc.nat({ max: 7 })), { maxLength: 14 }),
  )
  .map(([parts, pairs]) => {
    const forward = pairs.filter(([first, then]) => first < then && then < parts.length);
    const edges = forward.map(([first, then]) => ({ first: String(first), then: String(then) }));
    const plan = { graph: { actions: parts.map((kind, id) => action(id, kind)), edges } } as unknown as Schedule;
    return { parts, forward, plan };
  });

test('an action is ready exactly if no real action precedes it on any path', () => {
  fc.assert(
    fc.property(graphs, ({ parts, forward, plan }) => {
      const isPreceded = (id: number): boolean =>
        forward.some(([first, then]) => then === id && (parts[first] !== 'pseudo' || isPreceded(first)));
      const expected = parts.flatMap((kind, id) => (kind !== 'pseudo' && !isPreceded(id) ? [String(id)] : []));
      expect(readyActions(plan).map(({ id }) => id)).toEqual(expected);
    }),
  );
});
