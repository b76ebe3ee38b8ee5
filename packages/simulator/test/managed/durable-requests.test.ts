/** Tests when a request is acknowledged that one node has not received. See decision 0025. */
import type { ClusterCommand } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

it('one of two nodes does not acknowledge a request, because its peer may fence it', () => {
  const cluster = Scene.started({ document: document(), deviceWorks: (target) => target === 'node-1' });
  // Let the ring go idle. Its token then rests at node-1, so node-1 delivers its own message before any other node does.
  cluster.runFor(2000);
  cluster.cut('node-2');
  const request = cluster.submit('node-1', { type: 'restart', resource: 'service' });
  cluster.runUntil(() => cluster.fenced.length > 0);
  cluster.settle();
  expect(request.answer ?? {}).not.toHaveProperty('acceptance');
});

describe('a request that two of three nodes have acknowledged', () => {
  const MOVE: ClusterCommand = { type: 'move', resource: 'service', node: 'node-2' };
  const started = () => Scene.started({ nodeCount: 3, document: document('', 3), deviceWorks: () => false });
  const restartManagers = (cluster: Scene): void => {
    for (const name of ['node-1', 'node-2']) cluster.restartManager(name);
  };

  /** Sends the command while node-3 is partitioned, and lets `fault` happen at the moment of the reply. */
  function acknowledgeBefore(cluster: Scene, command: ClusterCommand, fault: (cluster: Scene) => void): void {
    let isAnswered = false;
    cluster.cluster.addChecker({
      property: 'no property: this checker only listens for replies',
      evaluations: 0,
      onStep(_host, _input, { replies }) {
        if (replies.length === 0) return;
        cluster.cluster.queue.after(0, () => {
          isAnswered = true;
          fault(cluster);
          cluster.heal();
        });
      },
    });
    cluster.cut('node-3');
    const request = cluster.submit('node-1', command);
    cluster.runUntil(() => isAnswered);
    expect(request.answer).toHaveProperty('acceptance');
    cluster.settle();
  }

  it('moves the service although their managers restart', () => {
    const cluster = started();
    cluster.expectService('node-1');
    acknowledgeBefore(cluster, MOVE, restartManagers);
    cluster.expectService('node-2');
  });

  it('restarts the service once although their managers restart', () => {
    const cluster = started();
    const before = cluster.log.length;
    acknowledgeBefore(cluster, { type: 'restart', resource: 'service' }, restartManagers);
    expect(cluster.log.slice(before).filter((line) => /^(start|stop) /.test(line))).toEqual([
      ...GROUP.toReversed().map((resource) => `stop ${resource} node-1`),
      ...GROUP.map((resource) => `start ${resource} node-1`),
    ]);
  });

  it.each(['node-2', 'node-3'])('ends a ban on %s although their managers restart', (node) => {
    const cluster = started();
    cluster.write(node, { scope: 'ban', owner: node, name: 'web', value: 'true', delayMs: null });
    cluster.runFor(2000);
    expect(cluster.warnings('node-3')).toContain('NYX_CLUSTER_RESOURCE_BANNED');
    acknowledgeBefore(cluster, { type: 'cleanup', resource: 'web', node }, restartManagers);
    expect(cluster.warnings('node-3')).not.toContain('NYX_CLUSTER_RESOURCE_BANNED');
  });

  it('does not decide the placement after all hosts have lost power', () => {
    const cluster = started();
    acknowledgeBefore(cluster, MOVE, () => {
      cluster.kill('node-1', 'node-2', 'node-3');
      cluster.boot();
    });
    cluster.expectService('node-1');
  });
});

it('a restart that has just ended is not repeated after a restart of all managers', () => {
  const cluster = Scene.started();
  cluster.runFor(2000);
  const before = cluster.log.length;
  cluster.ask('node-1', { type: 'restart', resource: 'web' });
  cluster.runUntil(() => cluster.log.includes('start web node-1', before) && cluster.placeOf('web') !== null);
  for (const name of ['node-1', 'node-2']) cluster.restartManager(name);
  cluster.settle();
  expect(cluster.log.slice(before)).toEqual(['stop web node-1', 'start web node-1']);
});

it.each<ClusterCommand>([
  { type: 'move', resource: 'service', node: 'node-2' },
  { type: 'restart', resource: 'service' },
])('maintenance mode ends an unfinished $type, and the service returns afterward', (command) => {
  const cluster = Scene.started({ agent: ({ kind }) => (kind === 'stop' ? { durationMs: 3000 } : null) });
  const before = cluster.log.length;
  cluster.ask('node-1', command);
  cluster.runUntil(() => cluster.log.includes('stop web node-1', before));
  for (const begins of [true, false]) {
    cluster.ask('node-1', { type: 'maintenance', begins, nodes: [], resources: [] });
    cluster.settle();
  }
  cluster.expectService('node-1');
  expect(cluster.log).not.toContain(`stop ${GROUP[0]} node-1`);
});
