/** Tests two nodes that are partitioned, or that reject each other's connections. */
import { fencingOperations } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { codedProblems, Scene } from './scene.ts';

describe('a partition between two nodes', () => {
  it('keeps the service in place and fences the other node, whichever node runs the service', () => {
    for (const holder of ['node-1', 'node-2']) {
      const cluster = Scene.started();
      if (holder === 'node-2') {
        cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
        cluster.settle();
      }
      const other = holder === 'node-1' ? 'node-2' : 'node-1';
      cluster.cut('node-1');
      cluster.runUntil(() => !cluster.host(other).isPowered, 20_000, `${other} fenced`);
      cluster.runFor(5000);
      cluster.expectService(holder);
      expect(cluster.fenced).toEqual([`fenced ${other} by ${holder}`]);
    }
  });

  it('lets the healthy peer take over from a service node whose own network is down', () => {
    const cluster = Scene.started();
    cluster.impair('node-1', 'no carrier');
    cluster.cut('node-1');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 20_000, 'the service on node-2');
    expect(cluster.fenced).toEqual(['fenced node-1 by node-2']);
  });

  it('keeps the service on a node whose network is down if the peer is dead or has the same problem', () => {
    for (const peerImpaired of [null, 'no carrier']) {
      const cluster = Scene.started();
      cluster.impair('node-1', 'no carrier');
      cluster.impair('node-2', peerImpaired);
      if (peerImpaired === null) cluster.kill('node-2');
      else cluster.cut('node-1');
      cluster.runUntil(() => cluster.log.includes('fenced node-2 by node-1'), 20_000, 'node-2 fenced');
      cluster.runFor(5000);
      cluster.expectService('node-1');
    }
  });

  it("shows a node's network failure on every member for as long as it lasts", () => {
    const cluster = Scene.started();
    const warned = (): boolean[] =>
      ['node-1', 'node-2'].map((name) =>
        codedProblems(cluster.core(name).status()).some(
          ({ code, message }) => code === 'NYX_CLUSTER_NETWORK_BROKEN' && message.includes('node-1'),
        ),
      );
    cluster.impair('node-1', 'no carrier');
    cluster.runFor(1000);
    expect(warned()).toEqual([true, true]);
    cluster.impair('node-1', null);
    cluster.runFor(1000);
    expect(warned()).toEqual([false, false]);
  });

  it('delays fencing by the time that the peer needs to fence this node, and reports the reason', () => {
    const cluster = Scene.started({ deviceMs: 2000 });
    cluster.lose('node-2');
    cluster.boot('node-2');
    cluster.settle();
    cluster.lose('node-1');
    cluster.boot('node-1');
    cluster.settle();
    cluster.expectService('node-2');
    const { delay } = cluster.core('node-1').status().fencing;
    expect(delay.ms - cluster.core('node-2').status().fencing.delay.ms).toBeGreaterThanOrEqual(2000);
    expect(delay.origin).toContain('not yet measured for power-1');
    cluster.cut('node-1');
    cluster.runUntil(() => !cluster.host('node-1').isPowered, 20_000, 'node-1 fenced');
    cluster.runFor(5000);
    cluster.expectService('node-2');
  });

  it('fences no node if it heals as the grace period ends, even if the ring is slow to form', () => {
    const cluster = Scene.started();
    cluster.cut('node-1');
    cluster.runFor(1000);
    // Drop join messages, so that the nodes hear each other but cannot form a ring.
    cluster.cluster.ring.losesFrame = ({ type }) => type === 'join' || type === 'announcement';
    cluster.heal();
    cluster.runFor(1000);
    cluster.cluster.ring.losesFrame = null;
    cluster.settle();
    cluster.runFor(60_000);
    expect([cluster.fenced, cluster.alerts]).toEqual([[], []]);
    cluster.expectService('node-1');
  });

  it('fences no node if it heals before the fence agent has started', () => {
    const cluster = Scene.started({ deviceWorks: () => false });
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.settle();
    cluster.cut('node-1');
    cluster.runUntil(
      () => fencingOperations(cluster.core('node-1').state).some((entry) => entry.phase === 'delayed'),
      5000,
    );
    cluster.heal();
    cluster.settle();
    expect(fencingOperations(cluster.core('node-1').state)).toEqual([]);
    cluster.expectService('node-2');
  });
});

describe('a peer that the ring rejects', () => {
  it('causes a warning for as long as it is rejected', () => {
    const cluster = Scene.started();
    const reportRefusedPeers = (refusedPeers: readonly { peer: string; reason: string }[]): void => {
      const time = { nowMs: cluster.nowMs, epochMs: 1_700_000_000_000 + cluster.nowMs };
      cluster
        .core('node-1')
        .step({ type: 'links', links: [], refusedPeers, conflictingPeers: [], detectionSkewMs: 250, ...time });
    };
    reportRefusedPeers([{ peer: '10.1.0.9', reason: 'it has another key' }]);
    const [warning] = codedProblems(cluster.core('node-1').status());
    expect(warning?.code).toBe('NYX_CLUSTER_SETTINGS_DIFFER');
    expect(warning?.message).toContain('10.1.0.9 is not allowed to join: it has another key');
    reportRefusedPeers([]);
    expect(cluster.warnings('node-1')).toEqual([]);
  });
});
