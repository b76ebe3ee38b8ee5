/**
 * Checks that explanations are correct and complete: score preferences add up to the score, and a resource
 * that cannot run has a reason for every node.
 *
 * Uses generated clusters and, if available, a sample of the conformance cases. Set NYX_REASONS=all to use every case.
 */

import { expect, it } from 'vitest';
import { allNodes, whyBanned, whyNowhere } from '../src/explain/diagnosis/places.ts';
import { PlanIndex } from '../src/explain/diagnosis/plan-index.ts';
import { plannedNodes } from '../src/explain/diagnosis/root-causes.ts';
import { addScores, type ClusterModel, readCib, schedule } from '../src/index.ts';
import { stripInstance } from '../src/model/names.ts';
import { generateCluster } from '../tools/fuzz/generate.ts';
import { hasCases, publishedCases } from './published-cases.ts';

const all = process.env.NYX_REASONS === 'all';
const SCORES_OF_EVERY = all ? 1 : 8;

it.skipIf(!hasCases)(
  'every score in the conformance cases is the sum of its preferences',
  () => {
    const wrong = publishedCases(SCORES_OF_EVERY).flatMap(({ name, model }) =>
      schedule(model).assignment.resources.flatMap(({ resource, candidates }) =>
        candidates
          .filter(
            ({ score, preferences }) => preferences.reduce((sum, part) => addScores(sum, part.score), 0) !== score,
          )
          .map(({ node, score, preferences }) => ({ name, resource, node, score, preferences })),
      ),
    );
    expect(wrong).toEqual([]);
  },
  120_000,
);

/** Returns the resource and node pairs for which an unplaced resource has no explanation. */
function unexplainedNodes(name: string, model: ClusterModel): readonly string[] {
  const plan = schedule(model);
  return plan.assignment.resources.flatMap((member) => {
    const lookup = new PlanIndex(model, plan);
    const lineage = lookup.lineage(member.resource);
    const isConfigured = lineage.length > 0;
    if (!isConfigured || !member.managed || plannedNodes(lookup, stripInstance(member.resource)).length > 0) return [];
    if (member.nextNode !== null || whyNowhere(lookup, member.resource).some((each) => each.isEverywhere)) return [];
    return allNodes(lookup)
      .filter((node) => whyBanned(lookup, member, node).length === 0)
      .map((node) => `${name}: ${member.resource} on ${node}`);
  });
}

it('explains for every node why an unplaced resource cannot run there', () => {
  const generated = Array.from({ length: all ? 3000 : 250 }, (_, index) => {
    const { cib, nowMs } = generateCluster(index + 1);
    return unexplainedNodes(`seed ${index + 1}`, readCib(cib, { nowMs }));
  });
  const published = publishedCases(SCORES_OF_EVERY).map(({ name, model }) => unexplainedNodes(name, model));
  expect([...generated, ...published].flat()).toEqual([]);
}, 300_000);
