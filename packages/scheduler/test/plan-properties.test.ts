/**
 * Checks plan invariants on generated clusters and, if available, the conformance cases: repeated scheduling converges,
 * no resource becomes multiple-active, no resource is recovered before its node is fenced, and no resource moves
 * needlessly.
 *
 * Set NYX_PLANS=N to use N generated clusters and every conformance case instead of a sample.
 */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type ClusterModel, inject, readCib, schedule } from '../src/index.ts';
import { settingsIn } from '../src/settings/meta-attributes.ts';
import { generateCluster } from '../tools/fuzz/generate.ts';
import { serviceOn, twoNodes } from './models.ts';
import {
  constraintsContradict,
  convergenceViolations,
  interrupted,
  multipleActiveViolations,
  needlessMoves,
  recoveredTooEarly,
  startsDuringInFlight,
  stickyAndSettled,
  unsafeOmissions,
} from './plan-properties.ts';
import { hasCases, publishedCases } from './published-cases.ts';

const asked = Number(process.env.NYX_PLANS ?? 0);
const RUNS = asked || 120;
const LIMIT_MS = asked ? 3_600_000 : 120_000;

const modelOfSeed = (seed: number): ClusterModel => {
  const { cib, nowMs } = generateCluster(seed);
  return readCib(cib, { nowMs });
};

/** Checks the property on a fixed sequence of generated clusters. */
function inGeneratedClusters(violations: (model: ClusterModel) => readonly string[]): void {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 1_000_000 }), (seed) => {
      expect(violations(modelOfSeed(seed)), `generated cluster ${seed}`).toEqual([]);
    }),
    { numRuns: RUNS, seed: 42, endOnFailure: true },
  );
}

const EVERY = asked ? 1 : 6;

/**
 * Checks the property on all or a sample of the conformance cases. Returns the violations, prefixed with the case name.
 */
function inCases(violations: (model: ClusterModel) => readonly string[]): readonly string[] {
  return publishedCases(EVERY).flatMap(({ name, model }) =>
    violations(model).map((violation) => `${name}: ${violation}`),
  );
}

const moves = (model: ClusterModel): readonly string[] => {
  const settled = stickyAndSettled(model);
  return settled ? needlessMoves(settled) : [];
};

const PROPERTIES: readonly [string, (model: ClusterModel) => readonly string[]][] = [
  ['no resource starts while it is active on another node', (model) => multipleActiveViolations(schedule(model))],
  [
    'no resource starts while it has operations in flight or is active on another node',
    (model) =>
      interrupted(model)
        .map((each) => schedule(each))
        .flatMap((plan) => [...multipleActiveViolations(plan), ...startsDuringInFlight(plan)]),
  ],
  ['no resource is recovered before its node is fenced', (model) => recoveredTooEarly(model, schedule(model))],
  ['no cycle is broken at a wait that safety needs', (model) => unsafeOmissions(schedule(model))],
  ['a resource with infinite stickiness moves only when forced to', moves],
];

describe('in generated clusters', () => {
  it.each(PROPERTIES)('%s', (_words, violations) => inGeneratedClusters(violations), LIMIT_MS);

  it(
    'repeated scheduling converges unless the constraints contradict each other',
    () => inGeneratedClusters((model) => (constraintsContradict(model) ? [] : convergenceViolations(model))),
    LIMIT_MS,
  );
});

describe.skipIf(!hasCases)('in the conformance cases', () => {
  it.each(PROPERTIES)('%s', (_words, violations) => expect(inCases(violations)).toEqual([]), LIMIT_MS);

  it(
    'repeated scheduling converges',
    () => {
      expect(inCases(convergenceViolations)).toEqual([]);
    },
    LIMIT_MS,
  );
});

describe('starting resources after a node is lost', () => {
  const lost = (overrides: Partial<ClusterModel>): ClusterModel =>
    inject(twoNodes({ history: serviceOn('nyx-primary'), ...overrides }), [
      { kind: 'node', node: 'nyx-primary', state: 'unclean' },
    ]);
  const startsBeforeFencing = (model: ClusterModel): boolean => {
    const { graph } = schedule(model);
    const start = graph.actions.find(({ id }) => id === 'res_filesystem_start_0@nyx-secondary');
    if (!start) return false;
    const before = new Set<string>([start.id]);
    for (let size = 0; size < before.size;) {
      size = before.size;
      for (const { first, then } of graph.edges) if (before.has(then)) before.add(first);
    }
    return !before.has('fence_off@nyx-primary');
  };

  it('waits for fencing by default', () => {
    expect(startsBeforeFencing(lost({}))).toBe(false);
    expect(recoveredTooEarly(lost({}), schedule(lost({})))).toEqual([]);
  });

  it('does not wait if fencing is disabled', () => {
    const { options } = twoNodes();
    const model = lost({ options: { ...options, fencingEnabled: false } });
    expect(schedule(model).graph.actions.filter(({ kind }) => kind === 'fence')).toEqual([]);
    expect(startsBeforeFencing(model)).toBe(true);
  });

  it.each(['quorum', 'nothing'] as const)(
    'does not wait with requires=%s for a resource that was stopped',
    (requires) => {
      const model = lost({ history: [], resourceDefaults: { requires } });
      expect(startsBeforeFencing(model)).toBe(true);
    },
  );
});

describe('a multiple-active resource', () => {
  const twice = (policy: string): ClusterModel =>
    twoNodes({
      resourceDefaults: settingsIn({ 'multiple-active': policy }),
      history: [...serviceOn('nyx-primary').filter(({ node }) => node === 'nyx-primary')].flatMap((entry) => [
        entry,
        { ...entry, node: 'nyx-secondary' },
      ]),
    });
  const kinds = (policy: string): readonly string[] => {
    const plan = schedule(twice(policy));
    expect(multipleActiveViolations(plan)).toEqual([]);
    return [
      ...new Set(plan.graph.actions.filter(({ kind }) => kind === 'start' || kind === 'stop').map((a) => a.kind)),
    ];
  };

  it('is stopped on all nodes and started on one by default', () =>
    expect([...kinds('stop_start')].sort()).toEqual(['start', 'stop']));
  it('is only stopped with stop_only', () => expect(kinds('stop_only')).toEqual(['stop']));
  it('is neither stopped nor started with block', () => expect(kinds('block')).toEqual([]));
  it('is stopped only on the unexpected node with stop_unexpected', () => {
    const plan = schedule(twice('stop_unexpected'));
    const stopped = plan.graph.actions.filter(({ id }) => id.startsWith('res_filesystem_stop'));
    expect(stopped.map(({ node }) => node)).toHaveLength(1);
  });
});
