/**
 * Tests the failover test command: the node comes back automatically, and the test is refused if it would endanger a
 * service.
 */
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const failoverTest = { type: 'test-failover', node: 'node-1' } as const;

describe('a failover test', () => {
  it('fails over to the other node, powers the tested node back on, and is recorded', () => {
    const cluster = Scene.started();
    cluster.runFor(5000);
    expect(cluster.ask('node-2', failoverTest).acceptance?.summary).toContain('node-1 will be power-cycled');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 30_000, 'the takeover');
    expect(cluster.fenced).toEqual(['fenced node-1 by node-2']);
    cluster.runUntil(() => cluster.host('node-1').isPowered, 30_000, 'the node powered on again');
    cluster.settle();
    cluster.expectService('node-2');
    cluster.ask('node-2', {
      type: 'report-failover-test',
      node: 'node-1',
      downtimeMs: 1200,
      rejoined: true,
    });
    expect(cluster.core('node-1').status().lastFailoverTest).toMatchObject({
      node: 'node-1',
      downtimeMs: 1200,
      rejoined: true,
    });
  });

  it('does not re-enable the switch port of a fabric-fenced node that is still running', () => {
    const cluster = Scene.started({ document: document().replace('fence_lab', 'fence_brocade') });
    cluster.runFor(5000);
    cluster.ask('node-2', failoverTest);
    cluster.runUntil(() => cluster.fenced.length > 0);
    cluster.settle();
    const fenced = reportingOf(cluster.core('node-2').state).journal.find(({ kind }) => kind === 'fencing-succeeded');
    expect(fenced?.data.action).toBe('off');
  });

  it('is refused on the node under test, and if a service would have no node to run on', () => {
    const cluster = Scene.started();
    cluster.runFor(5000);
    expect(cluster.ask('node-1', failoverTest).refusal?.message).toContain('the node that runs the command');
    cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false });
    cluster.runFor(5000);
    expect(cluster.ask('node-2', failoverTest).refusal?.message).toContain('node-2 is in standby');
    cluster.runFor(5000);
    cluster.expectService('node-1');
    expect(cluster.fenced).toEqual([]);
  });

  it('is aborted once every device has failed: recovery resumes, and no node is powered off later', () => {
    let works = true;
    const levels = document().replace('alerts:', '  outlet: { agent: fence_lab, targets: [node-1] }\nalerts:');
    const cluster = Scene.started({ document: levels, deviceWorks: () => works });
    cluster.runFor(5000);
    works = false;
    cluster.ask('node-2', failoverTest);
    cluster.settle();
    const failed = reportingOf(cluster.core('node-2').state).journal.filter(({ kind }) => kind === 'fencing-failed');
    expect(failed.map(({ data }) => data.device)).toEqual(['power-1', 'outlet']);
    cluster.crash('web');
    cluster.runUntil(() => cluster.placeOf('web') !== null);
    works = true;
    cluster.runFor(120_000);
    expect(cluster.fenced).toEqual([]);
  });

  it('is refused immediately after the other node is put in standby', () => {
    const cluster = Scene.started();
    cluster.runFor(5000);
    cluster.ask('node-2', { type: 'standby', nodes: ['node-2'], stopServices: false });
    cluster.settle();
    expect(cluster.ask('node-2', failoverTest).refusal?.message).toContain('node-2 is in standby');
  });

  it('is refused for an idle node whose vote is needed for quorum', () => {
    const cluster = Scene.started({ nodeCount: 3 });
    cluster.lose('node-3');
    cluster.runFor(5000);
    expect(cluster.ask('node-1', { type: 'test-failover', node: 'node-2' }).refusal?.message).toContain(
      'would not have quorum',
    );
  });
});

describe('a fence device that passes its checks but cannot power a node off', () => {
  /** Reports a successful check of node-1's device and returns the device's resulting state. */
  function afterCheck(cluster: Scene): string | undefined {
    cluster
      .host('node-2')
      .manager?.take({ type: 'device-checked', device: 'power-1', working: true, reason: '', durationMs: 100 });
    cluster.runFor(100);
    return cluster.core('node-2').state.devices['power-1']?.state;
  }

  it('is marked as failing from a failover test until a cleanup, and the failed test is recorded', () => {
    let works = true;
    const cluster = Scene.started({ deviceWorks: () => works });
    cluster.runFor(5000);
    works = false;
    cluster.ask('node-2', failoverTest);
    cluster.settle();
    expect(afterCheck(cluster)).toBe('failing');
    expect(cluster.core('node-1').status().lastFailoverTest?.failure).toContain('could not be powered off');
    cluster.ask('node-2', { type: 'cleanup', resource: null, node: null });
    expect(afterCheck(cluster)).toBe('working');
  });

  it('is still tried on a lost node, and is marked as failing until it has fenced that node', () => {
    let works = false;
    const cluster = Scene.started({ deviceWorks: () => works, devicesReportPower: false });
    cluster.kill('node-1');
    cluster.runFor(30_000);
    afterCheck(cluster);
    cluster.runFor(70_000);
    expect(afterCheck(cluster)).toBe('failing');
    works = true;
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
    expect(afterCheck(cluster)).toBe('working');
  });
});
