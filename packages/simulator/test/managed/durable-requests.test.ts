/** Tests when a request is acknowledged that one node has not received. See decision 0025. */
import { expect, it } from 'vitest';
import { document } from './documents.ts';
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

it('a request that two of three nodes have acknowledged survives the restart of their managers', () => {
  const cluster = Scene.started({ nodeCount: 3, document: document('', 3), deviceWorks: () => false });
  cluster.write('node-2', { scope: 'ban', owner: 'node-2', name: 'web', value: 'true', delayMs: null });
  cluster.runFor(2000);
  expect(cluster.warnings('node-3')).toContain('NYX_CLUSTER_RESOURCE_BANNED');
  let isAnswered = false;
  cluster.cluster.addChecker({
    property: 'no property: this checker only listens for replies',
    evaluations: 0,
    onStep(_host, _input, { replies }) {
      if (replies.length === 0) return;
      cluster.cluster.queue.after(0, () => {
        isAnswered = true;
        for (const name of ['node-1', 'node-2']) cluster.restartManager(name);
        cluster.heal();
      });
    },
  });
  cluster.cut('node-3');
  const request = cluster.submit('node-1', { type: 'cleanup', resource: 'web', node: 'node-2' });
  cluster.runUntil(() => isAnswered);
  expect(request.answer).toHaveProperty('acceptance');
  cluster.settle();
  const events = cluster.host('node-3').manager?.reporting.journal;
  expect(events).toContainEqual(expect.objectContaining({ code: 'failures-cleared' }));
  expect(cluster.warnings('node-3')).not.toContain('NYX_CLUSTER_RESOURCE_BANNED');
});
