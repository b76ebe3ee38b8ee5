/** Tests the guarantees for node attributes written by agents, under node and manager failures. */

import type { AttributeChange } from '@nyx/crm/core';
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { Scene } from './scene.ts';

const attribute = (
  scope: AttributeChange['scope'],
  name: string,
  value: string | null,
  owner = 'node-1',
  delayMs: number | null = null,
): AttributeChange => ({ scope, owner, name, value, delayMs });

describe('attributes written by agents', () => {
  it('are readable locally once the write is acknowledged, and on other nodes soon after', () => {
    const cluster = Scene.started();
    const score = attribute('transient', 'master-db', '10');
    cluster.write('node-2', score);
    expect(cluster.read('node-2', score)).toBe('10');
    cluster.runUntil(() => cluster.read('node-1', score) === '10', 1000, 'the score on the other node');
    cluster.write('node-2', { ...score, value: null });
    expect(cluster.read('node-2', score)).toBeNull();
  });

  it('survive a manager restart, but only permanent ones survive a node restart', () => {
    const cluster = Scene.started();
    const passing = attribute('transient', 'master-db', '10');
    const hidden = attribute('private', 'gtid', '0-1-100');
    const lasting = attribute('permanent', 'db-data-status', 'LATEST');
    cluster.write('node-1', passing, hidden, lasting);
    cluster.restartManager('node-1');
    cluster.settle();
    const seen = (name: string) => [passing, hidden, lasting].map((each) => cluster.read(name, each));
    expect(seen('node-1')).toEqual(['10', '0-1-100', 'LATEST']);
    cluster.lose('node-1');
    expect(seen('node-2')).toEqual([null, null, 'LATEST']);
    cluster.runFor(1000);
    cluster.kill('node-2');
    cluster.boot();
    cluster.settle();
    expect(seen('node-1')).toEqual([null, null, 'LATEST']);
  });

  /** Returns a three-node cluster whose last node is partitioned and cannot be fenced. */
  const withNodeApart = (...written: readonly AttributeChange[]): Scene => {
    const cluster = Scene.started({ nodeCount: 3 });
    cluster.write('node-3', ...written);
    cluster.settle();
    cluster.cluster.behavior.device = () => ({ cutMs: null, answerMs: 100, succeeds: false });
    cluster.cut('node-3');
    cluster.runUntil(() => cluster.core('node-1').status().nodes[2]?.state === 'lost', 10_000, 'node-3 lost');
    cluster.runFor(2000);
    return cluster;
  };

  it('keep the values written during a partition when the node rejoins', () => {
    const kept = attribute('transient', 'master-db', '10', 'node-3');
    const ended = attribute('transient', 'pingd', '100', 'node-3');
    const cluster = withNodeApart(kept, ended);
    cluster.write('node-3', { ...kept, value: '5' }, { ...ended, value: null });
    cluster.heal();
    cluster.settle();
    expect([kept, ended].map((each) => cluster.read('node-1', each))).toEqual(['5', null]);
  });

  it('keep a permanent value that the partitioned node wrote, and one that the others wrote for it', () => {
    const own = attribute('permanent', 'db-version', '1', 'node-3');
    const judged = attribute('permanent', 'db-data-status', 'STREAMING', 'node-3');
    const added = attribute('permanent', 'db-lag', 'unknown', 'node-3');
    const cluster = withNodeApart(own, judged);
    cluster.write('node-3', { ...own, value: '2' });
    cluster.write('node-1', { ...judged, value: 'DISCONNECT' }, added);
    cluster.heal();
    cluster.settle();
    expect([own, judged, added].map((each) => cluster.read('node-3', each))).toEqual(['2', 'DISCONNECT', 'unknown']);
  });

  it('keep a permanent value that a stalled node wrote before it noticed the partition', () => {
    const own = attribute('permanent', 'db-version', '2', 'node-3');
    const cluster = Scene.started({ nodeCount: 3 });
    cluster.cluster.behavior.device = () => ({ cutMs: null, answerMs: 100, succeeds: false });
    // The token waits in the node's socket, so the node sends the write in a ring that the others have left.
    cluster.host('node-3').ring.stall(3000);
    cluster.write('node-3', own);
    cluster.runUntil(() => cluster.core('node-1').status().nodes[2]?.state === 'online', 60_000, 'node-3 online');
    cluster.settle();
    expect(['node-1', 'node-3'].map((node) => cluster.read(node, own))).toEqual(['2', '2']);
  });

  it('are not rolled back when written while the node is rejoining', () => {
    const score = attribute('transient', 'master-db', '0', 'node-3');
    const cluster = withNodeApart(score);
    cluster.heal();
    for (let value = 1; cluster.core('node-1').status().nodes[2]?.state !== 'online'; value++) {
      cluster.write('node-3', { ...score, value: String(value) });
      cluster.runUntil(() => cluster.read('node-3', score) === String(value), 1000, `a score of ${value}`);
      cluster.runFor(5);
    }
  });

  it('can be written by an orphaned agent that a new manager is waiting for', () => {
    const cluster = Scene.started({
      agent: ({ kind }) => (kind === 'stop' ? { durationMs: 15_000 } : null),
    });
    cluster.submit('node-1', { type: 'standby', nodes: ['node-1'], stopServices: true });
    cluster.runUntil(() => cluster.log.includes('stop web node-1'), 5000, 'a stop that takes long');
    cluster.restartManager('node-1');
    cluster.runUntil(() => cluster.host('node-1').manager !== null, 5000, 'a new manager');
    cluster.runFor(2000);
    expect(cluster.host('node-1').agents?.isBusy).toBe(true);
    const score = attribute('transient', 'master-db', '1');
    cluster.write('node-1', score);
    expect(cluster.host('node-1').agents?.isBusy).toBe(true);
    expect(cluster.read('node-1', score)).toBe('1');
  });

  it('change no state if the value is the same, and trigger no plan if they are private', () => {
    const cluster = Scene.started();
    const score = attribute('transient', 'master-db', '10');
    const hidden = attribute('private', 'gtid', '1');
    cluster.write('node-1', score, hidden);
    cluster.settle();
    // Wait for the device checks and state writes that follow startup.
    cluster.runFor(10_000);
    const { revision } = cluster.core('node-1').state;
    const { lastSeq } = reportingOf(cluster.core('node-1').state);
    const { plans } = cluster;
    for (let run = 0; run < 20; run++) cluster.write('node-1', score);
    expect(cluster.core('node-1').state.revision).toBe(revision);
    for (let run = 0; run < 20; run++) cluster.write('node-1', { ...hidden, value: `1-${run}` });
    cluster.runFor(1000);
    expect(cluster.plans).toBe(plans);
    cluster.write('node-1', { ...score, value: '11' });
    cluster.runFor(1000);
    expect(cluster.plans).toBeGreaterThan(plans);
    expect(cluster.core('node-1').state).toMatchObject({ settled: true, reporting: { lastSeq } });
  });

  it('do not cause a disk write for every change if they are transient', () => {
    const cluster = Scene.started();
    cluster.runFor(120_000);
    const before = cluster.stateWrites('node-1');
    for (let run = 0; run < 60; run++) {
      cluster.write('node-1', attribute('transient', 'load', String(run)));
      cluster.runFor(1000);
    }
    expect(cluster.stateWrites('node-1') - before).toBeLessThanOrEqual(2);
    cluster.write('node-1', attribute('permanent', 'status', 'LATEST'));
    cluster.runFor(1000);
    expect(cluster.onDisk('node-1')?.agentAttributes).toHaveLength(2);
  });

  it('are applied together after their dampening delay, so that all nodes have time to report', () => {
    const cluster = Scene.started();
    const pings = ['node-1', 'node-2'].map((owner) => attribute('transient', 'pingd', '100', owner, 5000));
    cluster.write('node-1', ...pings);
    const planned = (): readonly unknown[] =>
      cluster
        .core('node-1')
        .schedulerModel()
        ?.nodes.map(({ transientAttributes }) => transientAttributes.pingd) ?? [];
    cluster.runUntil(() => planned().includes('100'), 10_000, 'a first value');
    expect(planned()).toEqual(['100', '100']);
    for (const ping of pings) {
      cluster.write(ping.owner, { ...ping, value: '0' });
      expect(cluster.read(ping.owner, ping)).toBe('0');
      expect(planned()).toEqual(['100', '100']);
      cluster.runFor(1000);
    }
    cluster.runUntil(() => planned().includes('0'), 10_000, 'the new values');
    expect(planned()).toEqual(['0', '0']);
  });
});
