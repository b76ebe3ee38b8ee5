/**
 * Checks that names and configuration order do not affect scheduling, except as listed in
 * `docs/reference/scheduling.md`.
 *
 * Uses generated clusters and, if available, a sample of the conformance cases. Set NYX_REASONS=all to use every case.
 */

import { describe, expect, it } from 'vitest';
import { type ClusterModel, readCib, type Schedule, schedule } from '../src/index.ts';
import { generateCluster } from '../tools/fuzz/generate.ts';
import { publishedCases } from './published-cases.ts';
import { withOtherConstraintIds, withOtherNames, withoutMarks } from './renamed-model.ts';
import { withSharedNames } from './shared-names.ts';

const all = process.env.NYX_REASONS === 'all';

interface Document {
  readonly name: string;
  readonly cib: string;
  readonly nowMs: number;
}

const generated = (): readonly Document[] =>
  Array.from({ length: all ? 1000 : 60 }, (_, index) => {
    const { cib, nowMs } = generateCluster(index + 1);
    return { name: `seed ${index + 1}`, cib, nowMs };
  });

const documents = [...generated(), ...publishedCases(all ? 1 : 6)];
const models = documents.map(({ name, cib, nowMs }) => ({ name, model: readCib(cib, { nowMs }) }));

/**
 * Serializes a plan's actions, edges, summary and placement in sorted order, so that plans compare equal regardless of
 * output order.
 */
const decisions = ({ graph, summary, assignment }: Schedule): string =>
  JSON.stringify({
    actions: graph.actions.map((action) => JSON.stringify(action)).toSorted(),
    edges: graph.edges.map(({ first, then }) => `${first} ${then}`).toSorted(),
    summary: summary.map((entry) => JSON.stringify(entry)).toSorted(),
    places: assignment.resources
      .map(({ resource, nextNode, nextRole }) => `${resource} ${nextNode} ${nextRole}`)
      .toSorted(),
  });

const different = (
  change: (model: ClusterModel) => ClusterModel,
  view: (plan: Schedule) => string,
): readonly string[] =>
  models.filter(({ model }) => view(schedule(change(model))) !== view(schedule(model))).map(({ name }) => name);

describe('renaming', () => {
  it('constraints does not affect the plan', () => {
    expect(different(withOtherConstraintIds, withoutMarks)).toEqual([]);
  }, 600_000);

  it('resources and nodes does not affect the plan if their sort order is kept', () => {
    const changed = models
      .filter(({ model }) => withoutMarks(schedule(withOtherNames(model))) !== withoutMarks(schedule(model)))
      .map(({ name }) => name);
    expect(changed).toEqual([]);
  }, 600_000);

  it('a clone to the name of its child does not affect the plan', () => {
    const done = ({ graph, summary, assignment }: Schedule): string =>
      JSON.stringify({
        // Drop the reason, which may contain the clone's name.
        summary: summary.map(({ reason: _, ...entry }) => entry),
        actions: graph.actions.filter(({ kind }) => kind !== 'pseudo').map(({ id }) => id),
        places: assignment.resources.map(({ resource, nextNode, nextRole }) => [resource, nextNode, nextRole]),
      });
    expect(models.filter(({ model }) => model.resources.some(({ kind }) => kind === 'clone')).length).toBeGreaterThan(
      9,
    );
    expect(different(withSharedNames, done)).toEqual([]);
  }, 600_000);
});

describe('whitespace between XML elements and attributes', () => {
  it('does not affect the model', () => {
    const spacious = (cib: string): string =>
      cib.replace(/>\s*</g, '>\n\n  <').replace(/"\s+(?=[\w$-]+=")/g, '"\n    ');
    const changed = documents
      .filter(
        ({ cib, nowMs }) =>
          JSON.stringify(readCib(spacious(cib), { nowMs })) !== JSON.stringify(readCib(cib, { nowMs })),
      )
      .map(({ name }) => name);
    expect(changed).toEqual([]);
  }, 600_000);
});

describe('the plan does not depend on the order of', () => {
  const reversed = <Element>(list: readonly Element[]): readonly Element[] => list.toReversed();

  it('nodes', () => {
    expect(different((model) => ({ ...model, nodes: reversed(model.nodes) }), decisions)).toEqual([]);
  }, 600_000);

  it.each(['locations', 'colocations'] as const)(
    'constraints: %s',
    (section) => {
      const change = (model: ClusterModel): ClusterModel => ({
        ...model,
        constraints: { ...model.constraints, [section]: reversed<unknown>(model.constraints[section]) },
      });
      expect(different(change, decisions)).toEqual([]);
    },
    600_000,
  );

  it('ordering constraints, unless two name the same pair or they form a cycle', () => {
    const change = (model: ClusterModel): ClusterModel => {
      if (haveTies(model)) return model;
      return { ...model, constraints: { ...model.constraints, orders: reversed(model.constraints.orders) } };
    };
    expect(models.filter(({ model }) => !haveTies(model)).length).toBeGreaterThan(models.length / 2);
    // A start with several blocked prerequisites may name any of them.
    const view = (plan: Schedule): string =>
      decisions({
        ...plan,
        summary: plan.summary.map((entry) => (entry.blocked ? { ...entry, reason: null } : entry)),
      });
    expect(different(change, view)).toEqual([]);
  }, 600_000);

  it('fail counts or history records', () => {
    const change = (model: ClusterModel): ClusterModel => ({
      ...model,
      failCounts: reversed(model.failCounts),
      history: model.history.map((entry) => ({ ...entry, operations: reversed(entry.operations) })),
    });
    expect(different(change, decisions)).toEqual([]);
  }, 600_000);
});

/** True if two ordering constraints name the same pair of resources, or the ordering constraints form a cycle. */
function haveTies({ constraints }: ClusterModel): boolean {
  const pairs = constraints.orders.flatMap((order): readonly (readonly [string, string])[] => {
    if (!('sets' in order)) return [[order.first, order.then]];
    const all = order.sets.flatMap((set) => set.resources);
    return all.slice(1).map((then, place) => [all[place] as string, then]);
  });
  const keys = pairs.map((pair) => pair.toSorted().join(' '));
  if (new Set(keys).size < keys.length) return true;
  const leadsTo = (from: string, to: string, seen: Set<string>): boolean =>
    pairs.some(([first, then]) => {
      if (first !== from || seen.has(then)) return false;
      seen.add(then);
      return then === to || leadsTo(then, to, seen);
    });
  return pairs.some(([first]) => leadsTo(first, first, new Set()));
}
