/** Tests that no action waits for a probe that resource discovery has disabled. */
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const constrained = (constraint: string, resources = ''): Scene =>
  Scene.started({ nodeCount: 3, document: document(`${resources}constraints:\n  - { ${constraint} }\n`, 3) });

describe.each([
  'locate: service, avoid: node-3, score: must, discovery: never',
  'locate: service, avoid: node = node-3 or defined arbiter, score: must, discovery: never',
  'locate: service, avoid: node = node-3 and from 2000-01-01, score: must, discovery: never',
  'locate: service, prefer: node != node-3, discovery: exclusive',
])('with { %s }', (constraint) => {
  it('the service starts and fails over without being probed on the third node', () => {
    const cluster = constrained(constraint);
    cluster.expectService('node-1');
    cluster.lose('node-1');
    cluster.expectService('node-2');
    expect(cluster.core('node-2').state.instances.filter(({ node }) => node === 'node-3')).toEqual([]);
  });

  it('a monitor for the stopped role does not run on the third node', () => {
    const cluster = constrained(
      `${constraint} }\n  - { ${constraint.replace('service', 'watched')}`,
      '  watched: { agent: "ocf:heartbeat:Dummy", operations: { monitor: { interval: 7s, role: Stopped } } }\n',
    );
    const { instances, settled } = cluster.core('node-1').state;
    const watching = instances.filter(({ history }) => history.some(({ intervalMs }) => intervalMs === 7000));
    expect([settled, watching.length]).toEqual([true, 1]);
    expect(instances.filter(({ node }) => node === 'node-3')).toEqual([]);
  });

  it('the third node can shut down gracefully', () => {
    const cluster = constrained(constraint);
    cluster.ask('node-3', { type: 'leave', stopServices: true });
    cluster.runUntil(() => cluster.host('node-3').hasLeft, 10_000, 'node-3 gone');
    expect(cluster.fenced).toEqual([]);
  });

  it('a service that ran on the third node before the constraint was added is found and moved', () => {
    const cluster = constrained('locate: service, prefer: node-3, score: must');
    cluster.runFor(2000);
    cluster.expectService('node-3');
    cluster.restartManager('node-3', 3000);
    cluster.runFor(1000);
    const changed = document(`constraints:\n  - { ${constraint} }\n`, 3);
    cluster.ask('node-1', { type: 'configure', document: changed, origin: 'nyx.yaml' });
    cluster.runFor(10_000);
    cluster.expectService('node-1');
  });
});

describe('a promotable resource with discovery disabled on one node', () => {
  it('is promoted on another node after a failure', () => {
    const cluster = constrained(
      [
        'locate: data, avoid: node-3, score: must, discovery: never',
        'locate: promoted data, prefer: node-1',
        'locate: promoted data, prefer: node-2, score: 100',
      ].join(' }\n  - { '),
      '  data: { promotable: {}, primitive: { agent: "ocf:pacemaker:Stateful" } }\n',
    );
    expect(cluster.log).toContain('promote data node-2');
    cluster.lose('node-2');
    expect(cluster.log).toContain('promote data node-1');
  });
});
