/**
 * Runs the same tests over real UDP and over the simulated network. Simulation results are meaningful only if the
 * cluster behaves the same on both.
 */
import { afterEach, describe, expect, test } from 'vitest';
import type { NetworkedCluster } from './networked-cluster.ts';
import { realCluster } from './real-cluster.ts';
import { simulatedCluster } from './simulated-cluster.ts';

const NODES = [0, 1, 2];
const DEADLINE_MS = 300_000;

const open: NetworkedCluster[] = [];
afterEach(async () => {
  for (const cluster of open.splice(0)) await cluster.close();
});

describe.each([
  ['real UDP', realCluster, false],
  ['real UDP with multicast', realCluster, true],
  ['the simulated network', simulatedCluster, false],
  ['the simulated network with multicast', simulatedCluster, true],
] as const)('over %s', (_, make, isMulticast) => {
  async function startedCluster(): Promise<NetworkedCluster> {
    const cluster = make(NODES.length, isMulticast);
    open.push(cluster);
    for (const node of NODES) await cluster.start(node);
    await formed(cluster, NODES);
    await cluster.until('both links to both peers use the configured transport', () =>
      NODES.every((node) => cluster.multicastLinks(node) === (isMulticast ? 4 : 0)),
    );
    return cluster;
  }

  const formed = (cluster: NetworkedCluster, nodes: readonly number[]): Promise<void> =>
    cluster.until(`nodes ${nodes.join()} are one ring`, () =>
      nodes.every((node) => cluster.members(node).join() === nodes.join()),
    );

  const allGiven = (cluster: NetworkedCluster, count: number): Promise<void> =>
    cluster.until(`all nodes deliver ${count} messages`, () =>
      NODES.every((node) => cluster.delivered(node).length === count),
    );

  test(
    'short, fragmented, agreed and safe messages from all nodes are delivered in one order',
    async () => {
      const cluster = await startedCluster();
      const lengths = [20, 1400, 30_000];
      for (let turn = 0; turn < 12; turn++) {
        const guarantee = turn % 4 === 3 ? 'safe' : 'agreed';
        for (const node of NODES) await cluster.send(node, lengths[turn % lengths.length] ?? 20, guarantee);
      }
      await allGiven(cluster, 36);
      for (const node of NODES) expect(cluster.delivered(node)).toEqual(cluster.delivered(0));
      expect(cluster.delivered(0).filter((name) => name.startsWith('2.'))).toEqual(
        Array.from({ length: 12 }, (_unused, turn) => `2.${turn + 1}`),
      );
    },
    DEADLINE_MS,
  );

  test(
    'a crashed member is reported as lost and can rejoin, and a member that shuts down is reported as left',
    async () => {
      const cluster = await startedCluster();
      await cluster.kill(2);
      await formed(cluster, [0, 1]);
      expect(cluster.absent(0, 2)).toBe('lost');
      await cluster.start(2);
      await formed(cluster, NODES);
      await cluster.leave(1);
      await formed(cluster, [0, 2]);
      expect(cluster.absent(2, 1)).toBe('left');
    },
    DEADLINE_MS,
  );

  test(
    'wait-for-all applies again after a shutdown but not a crash, until it is ended locally or by a peer',
    async () => {
      const cluster = await startedCluster();
      const quorate = (): readonly boolean[] => [0, 1].map((node) => cluster.isQuorate(node));
      await cluster.kill(2);
      await formed(cluster, [0, 1]);
      await cluster.kill(0);
      await cluster.start(0);
      await formed(cluster, [0, 1]);
      expect(quorate()).toEqual([true, true]);
      const bothAreQuorate = (): Promise<void> =>
        cluster.until('both are quorate', () => quorate().every((isQuorate) => isQuorate));
      await cluster.leave(0);
      await formed(cluster, [1]);
      await cluster.start(0);
      await bothAreQuorate();
      for (const node of [0, 1]) await cluster.leave(node);
      for (const node of [0, 1]) await cluster.start(node);
      await formed(cluster, [0, 1]);
      expect(quorate()).toEqual([false, false]);
      await cluster.endWaitForAll(0);
      expect(quorate()).toEqual([true, false]);
      await cluster.kill(1);
      await formed(cluster, [0]);
      await cluster.start(1);
      await bothAreQuorate();
    },
    DEADLINE_MS,
  );

  test(
    'the ring keeps working when one of two links fails',
    async () => {
      const cluster = await startedCluster();
      for (const from of NODES) for (const to of NODES) if (from !== to) cluster.cut(from, to, 0);
      for (const node of NODES) await cluster.send(node, 100, 'safe');
      await allGiven(cluster, 3);
      for (const node of NODES) expect(cluster.members(node)).toEqual(NODES);
    },
    DEADLINE_MS,
  );

  test(
    'a one-way cut splits the ring, and the nodes merge when it heals',
    async () => {
      const cluster = await startedCluster();
      for (const to of [0, 1]) for (const link of [0, 1]) cluster.cut(2, to, link);
      await formed(cluster, [0, 1]);
      await formed(cluster, [2]);
      for (const to of [0, 1]) for (const link of [0, 1]) cluster.heal(2, to, link);
      await formed(cluster, NODES);
    },
    DEADLINE_MS,
  );
});
