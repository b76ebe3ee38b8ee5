/** Tests that a lost node is always fenced before its resources start elsewhere. */
import { fencingOperations, reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { codedProblems, Scene } from './scene.ts';

describe('fencing', () => {
  it('is retried after a failure and never treated as successful', () => {
    let works = false;
    const cluster = Scene.started({ deviceWorks: () => works });
    cluster.kill('node-1');
    const attempts = () => fencingOperations(cluster.core('node-2').state)[0]?.attempt ?? 0;
    cluster.runUntil(() => attempts() > 3, 60_000, 'three failed attempts');
    expect(cluster.placeOf('disk')).toBeNull();
    const status = cluster.core('node-2').status();
    expect(status.fencing.pending[0]?.lastError ?? '').toContain('the device does not answer');
    expect(status.resources[0]?.state).toBe('unknown');
    expect(status.resources[0]?.why).toContain('node-1');
    works = true;
    cluster.runUntil(() => cluster.fenced.length > 0, 60_000, 'the fencing that succeeds');
    cluster.settle();
    cluster.expectService('node-2');
  });

  it('shows a device as failing while a node checks it, and as unknown once no node does', () => {
    let works = true;
    const cluster = Scene.started({ deviceWorks: () => works });
    const stateOf = (id: string) =>
      cluster
        .core('node-2')
        .status()
        .fencing.devices.find((device) => device.id === id)?.state;
    works = false;
    cluster.runUntil(() => stateOf('power-1') === 'failing' && stateOf('power-2') === 'failing', 200_000, 'two checks');
    cluster.ask('node-1', { type: 'leave', stopServices: false });
    cluster.runUntil(() => cluster.host('node-1').hasLeft, 30_000, 'node-1 gone');
    cluster.settle();
    expect([stateOf('power-1'), stateOf('power-2')]).toEqual(['failing', 'unknown']);
    expect(cluster.warnings('node-2').filter((code) => code === 'NYX_CLUSTER_FENCING_FAILS')).toHaveLength(1);
  });

  it('without a device blocks failover, and the status says why', () => {
    const bare = document().replace(/ {2}power-1: .*\n/, '');
    const cluster = Scene.started({ document: bare });
    cluster.expectService('node-1');
    cluster.kill('node-1');
    cluster.runFor(60_000);
    expect(cluster.placeOf('disk')).toBeNull();
    const status = cluster.core('node-2').status();
    expect(status.fencing.pending[0]?.state).toBe('no-device');
    expect(status.nodes[0]?.pending).toContain('no fence device');
    expect(cluster.warnings('node-2')).toContain('NYX_CLUSTER_NO_FENCE_DEVICE');
  });

  it('warns in advance about a node without a device, even if the node runs no resources', () => {
    const cluster = Scene.started({ document: document().replace(/ {2}power-2: .*\n/, '') });
    cluster.expectService('node-1');
    expect(codedProblems(cluster.core('node-1').status())).toMatchObject([
      { code: 'NYX_CLUSTER_NO_FENCE_DEVICE', message: expect.stringContaining('node-2 has no fence device') },
    ]);
  });

  it('waits for the configured delay of the device', () => {
    const delayed = document().replaceAll('action: off }', 'action: off, delay: 10s }');
    const cluster = Scene.started({ document: delayed, devicesReportPower: false });
    cluster.kill('node-1');
    cluster.runFor(9000);
    expect(cluster.fenced).toEqual([]);
    cluster.runUntil(() => cluster.fenced.length > 0, 30_000, 'a fenced node');
    cluster.settle();
    cluster.expectService('node-2');
  });

  it('powers off only one side of a partition if both devices have a delay', () => {
    const delayed = document().replaceAll('action: off }', 'action: off, delay: 3s }');
    const cluster = Scene.started({ document: delayed });
    cluster.cut('node-1');
    cluster.runFor(60_000);
    expect(cluster.fenced).toEqual(['fenced node-2 by node-1']);
    cluster.expectService('node-1');
  });

  it('continues if the DC crashes while it is in progress', () => {
    const cluster = Scene.started({ nodeCount: 3, deviceMs: 1000, devicesReportPower: false });
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-3' });
    cluster.settle();
    cluster.kill('node-3');
    cluster.runUntil(
      () => fencingOperations(cluster.core('node-1').state).some((entry) => entry.phase === 'running'),
      10_000,
    );
    cluster.restartManager('node-1', 3000);
    cluster.settle();
    expect(cluster.log.filter((line) => line === 'fenced node-3 by node-2')).toHaveLength(1);
    expect(cluster.placeOf('web')).not.toBeNull();
  });

  it('waits for the watchdog of a node that has no fence device to reset it', () => {
    const cluster = Scene.started({
      nodeCount: 3,
      watchdogTimeoutMs: 5000,
      document: document('', 3)
        .replace('fencing:', 'watchdog: { self-fencing: true }\nfencing: {}')
        .replaceAll(/\n {2}power-.*/g, ''),
    });
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-3' });
    cluster.settle();
    expect(cluster.core('node-3').mayRunSomething()).toBe(true);
    expect(cluster.core('node-1').mayRunSomething()).toBe(false);
    cluster.kill('node-3');
    const pending = (): string => cluster.core('node-1').status().nodes[2]?.pending ?? '';
    cluster.runUntil(() => pending().includes('once its watchdog has reset it'), 5000, 'the pending watchdog reset');
    expect(cluster.placeOf('web')).toBeNull();
    // The ring waits for three countdowns of 10 s, its detection time and a margin.
    cluster.runUntil(() => cluster.placeOf('web') !== null, 33_000, 'the service on another node');
    expect(fencingOperations(cluster.core('node-1').state)).toEqual([]);
  });

  it('is triggered by a failed stop and by an operator command', () => {
    const cluster = Scene.started({
      agent: (operation, node) =>
        operation.operation === 'stop' && operation.resource === 'web' && node === 'node-1'
          ? { exitCode: 1, takesEffect: false }
          : null,
    });
    cluster.ask('node-2', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 30_000, 'the service on node-2');
    cluster.settle();
    cluster.expectService('node-2');
    expect(cluster.log).toContain('fenced node-1 by node-2');
    cluster.boot('node-1');
    cluster.settle();
    const { refusal } = cluster.ask('node-1', { type: 'fence', node: 'node-2', confirm: 'node-1' });
    expect(refusal?.code).toBe('NYX_CLUSTER_CONFIRMATION');
    cluster.ask('node-2', { type: 'fence', node: 'node-1', confirm: 'node-1' });
    cluster.runUntil(() => !cluster.host('node-1').isPowered, 10_000, 'node-1 without power');
    cluster.settle();
    expect(cluster.core('node-2').status().nodes[0]?.state).toBe('fenced');
  });
});

describe('a node dies', () => {
  it.each([
    ['is found to be off already and is not powered off again', true, []],
    ['is powered off, if its device cannot report the power state,', false, ['fencing-started']],
  ])('%s before its resources start elsewhere', (_, devicesReportPower, orders) => {
    const cluster = Scene.started({ devicesReportPower });
    cluster.kill('node-1');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 20_000, 'the service on node-2');
    cluster.settle();
    cluster.expectService('node-2');
    expect(cluster.fenced).toEqual(['fenced node-1 by node-2']);
    expect(cluster.log.indexOf('fenced node-1 by node-2')).toBeLessThan(cluster.log.indexOf('start disk node-2'));
    const kinds = reportingOf(cluster.core('node-2').state).journal.map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind === 'fencing-started')).toEqual(orders);
  });

  it('rejoins without taking the service back', () => {
    const cluster = Scene.started();
    cluster.kill('node-1');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
    cluster.boot('node-1');
    cluster.settle();
    cluster.expectService('node-2');
    expect(
      cluster
        .core('node-1')
        .status()
        .nodes.map((node) => node.state),
    ).toEqual(['online', 'online']);
  });
});

describe('a node that dies right after its manager', () => {
  it('is fenced and failed over, although the group only reported the exit of its manager', () => {
    const cluster = Scene.started();
    cluster.restartManager('node-1');
    cluster.runFor(1);
    cluster.kill('node-1');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 30_000, 'the service on node-2');
    cluster.settle();
    cluster.expectService('node-2');
    expect(cluster.log).toContain('fenced node-1 by node-2');
  });
});
