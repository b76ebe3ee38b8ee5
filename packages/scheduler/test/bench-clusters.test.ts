/**
 * Checks the benchmark's input clusters: a stable cluster needs no actions, and the resources of a lost node are
 * recovered.
 */
import { expect, test } from 'vitest';
import { readCib, type Schedule, schedule } from '../src/index.ts';
import { referenceCib } from '../tools/bench/reference-cluster.ts';
import { type Mixture, type Situation, syntheticCib } from '../tools/bench/synthetic-cluster.ts';

const plan = (cib: string): Schedule => schedule(readCib(cib, { nowMs: Date.UTC(2026, 0, 1) }));
const synthetic = (mixture: Mixture, situation: Situation): Schedule =>
  plan(syntheticCib({ nodes: 4, primitives: 60, mixture, situation }));

test.each(['plain', 'mixed'] as const)('a stable %s cluster needs no actions', (mixture) => {
  expect(synthetic(mixture, 'running').graph.actions).toEqual([]);
});

test.each(['plain', 'mixed'] as const)('a %s cluster assigns a node to every resource of the lost node', (mixture) => {
  const { assignment, summary } = synthetic(mixture, 'node-lost');
  const unassigned = assignment.resources.filter(
    ({ resource, nextNode }) => resource.startsWith('service-') && nextNode === null,
  );
  expect(unassigned).toEqual([]);
  expect(summary.some(({ verb }) => verb === 'Start')).toBe(true);
});

test('the stable reference deployment needs no actions', () => {
  expect(plan(referenceCib('running')).graph.actions).toEqual([]);
});

test('the reference deployment fences the lost active node and starts the service on the other node', () => {
  const { summary } = plan(referenceCib('node-lost'));
  expect(summary.filter(({ verb }) => verb === 'Fence').map(({ node }) => node)).toEqual(['nyx-primary']);
  const moved = summary.filter(({ resource }) => resource === 'res_mattermost').map(({ toNode }) => toNode);
  expect(moved).toEqual(['nyx-secondary']);
});
