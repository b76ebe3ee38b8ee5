/** Tests the quorum rules against a reference that counts votes one by one, and tests invalid option combinations. */
import { type NodeId, nodeId, nodeName } from '@nyx/foundation';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ClusterNode, QuorumOptions } from '../ring/options.ts';
import { Quorum, quorumOptionsProblem } from './quorum.ts';

const makeNodes = (votes: readonly number[]): readonly ClusterNode[] =>
  votes.map((each, index) => ({ id: nodeId(index + 1), name: nodeName(`n${index + 1}`), votes: each }));

const MAJORITY: QuorumOptions = { twoNode: false, waitForAll: false, expectedVotes: null };

/** Reference implementation: counts each vote as present or absent and compares the totals. */
function oracle(nodes: readonly ClusterNode[], members: readonly NodeId[], options: QuorumOptions): boolean {
  let present = 0;
  let absent = 0;
  for (const node of nodes) {
    for (let ballot = 0; ballot < node.votes; ballot++) members.includes(node.id) ? present++ : absent++;
  }
  if (options.twoNode) return present > 0;
  if (options.expectedVotes !== null) absent = options.expectedVotes - present;
  return present > absent;
}

const scenario = fc
  .record({
    votes: fc.array(fc.integer({ min: 0, max: 4 }), { minLength: 1, maxLength: 7 }),
    present: fc.array(fc.boolean(), { minLength: 7, maxLength: 7 }),
    surplus: fc.option(fc.integer({ min: 0, max: 5 })),
    twoNode: fc.boolean(),
  })
  .map(({ votes, present, surplus, twoNode }) => {
    const nodes = makeNodes(twoNode ? [1, 1] : votes);
    const total = nodes.reduce((sum, node) => sum + node.votes, 0);
    const expectedVotes = surplus === null || twoNode ? null : total + surplus;
    const members = nodes.filter((_, index) => present[index]).map((node) => node.id);
    return { nodes, members, options: { twoNode, waitForAll: false, expectedVotes } };
  })
  .filter(({ nodes, options }) => quorumOptionsProblem(nodes, options) === null);

describe('quorum', () => {
  test('matches the reference implementation', () => {
    fc.assert(
      fc.property(scenario, ({ nodes, members, options }) => {
        const view = new Quorum(nodes, options, false).view(members);
        expect(view.quorate).toBe(oracle(nodes, members, options));
      }),
      { numRuns: 500 },
    );
  });

  test('never makes two disjoint partitions quorate, except with two-node', () => {
    fc.assert(
      fc.property(scenario, ({ nodes, members, options }) => {
        fc.pre(!options.twoNode);
        const quorum = new Quorum(nodes, options, false);
        const others = nodes.map((node) => node.id).filter((id) => !members.includes(id));
        expect(quorum.view(members).quorate && quorum.view(others).quorate).toBe(false);
      }),
    );
  });

  test('wait-for-all blocks quorum until all nodes are members at once, and names the missing nodes', () => {
    const nodes = makeNodes([1, 1, 1]);
    const [first, second, third] = nodes.map((node) => node.id) as [NodeId, NodeId, NodeId];
    const quorum = new Quorum(nodes, { ...MAJORITY, waitForAll: true }, false);
    expect(quorum.observe([first, second])).toBe(false);
    expect(quorum.view([first, second])).toMatchObject({ quorate: false, waitingFor: ['n3'], votes: 2 });
    expect(quorum.observe([first, third])).toBe(false);
    expect(quorum.observe([first, second, third])).toBe(true);
    expect(quorum.observe([first, second, third])).toBe(false);
    expect(quorum.view([first, second])).toMatchObject({ quorate: true, waitingFor: [] });
    expect(quorum.view([first])).toMatchObject({ quorate: false });
  });

  test('canceling wait-for-all reports a change only once, and only if the node was waiting', () => {
    const nodes = makeNodes([1, 1]);
    const [first] = nodes.map((node) => node.id) as [NodeId];
    const quorum = new Quorum(nodes, { twoNode: true, waitForAll: true, expectedVotes: null }, false);
    expect(quorum.view([first])).toMatchObject({ quorate: false, waitingFor: ['n2'] });
    expect(quorum.endWaitForAll()).toBe(true);
    expect(quorum.view([first])).toMatchObject({ quorate: true, waitingFor: [] });
    expect(quorum.endWaitForAll()).toBe(false);
    expect(new Quorum(nodes, MAJORITY, false).endWaitForAll()).toBe(false);
  });

  test('wait-for-all does not wait again once it has been satisfied since boot', () => {
    const nodes = makeNodes([1, 1]);
    const quorum = new Quorum(nodes, { twoNode: true, waitForAll: true, expectedVotes: null }, true);
    expect(quorum.view([nodeId(1)])).toMatchObject({
      quorate: true,
      reason: '1 of 2 expected votes is present, and two-node needs only 1.',
    });
  });

  const refused: readonly [string, readonly number[], QuorumOptions][] = [
    ['exactly two nodes', [1, 1, 1], { ...MAJORITY, twoNode: true }],
    ['exactly one vote', [1, 2], { ...MAJORITY, twoNode: true }],
    ['expected votes must be 2', [1, 1], { twoNode: true, waitForAll: true, expectedVotes: 3 }],
    ['two partitions could both be quorate', [1, 1, 1], { ...MAJORITY, expectedVotes: 2 }],
    ['must be a positive integer', [1, 1, 1], { ...MAJORITY, expectedVotes: 0.5 }],
    ['at least one node must have a vote', [0, 0], MAJORITY],
    ['votes must be non-negative integers', [1.5, 1], MAJORITY],
    ['at least one node', [], MAJORITY],
  ];
  test.each(refused)('rejects invalid options: %s', (words, votes, options) => {
    expect(quorumOptionsProblem(makeNodes(votes), options)).toContain(words);
  });
});
