/** Tests the problem that lasts from the replacement or restore of a host until the cluster key is rotated. */
import { expect, it } from 'vitest';
import { replacementCommands } from '../../src/managed/scenario/replacements.ts';
import { Scene } from './scene.ts';

const isDue = (cluster: Scene): boolean =>
  cluster
    .core('node-1')
    .status()
    .verdict.problems.some(({ code }) => code === 'NYX_CLUSTER_KEY_ROTATION_DUE');

function report(cluster: Scene, node: string, keys: string[], retiredKeys: string[] = []): void {
  cluster.host(node).manager?.take({ type: 'keys', keys, retiredKeys });
  cluster.runFor(100);
}

it('a rotation is due from the admission of a new host, across a power loss, until no node has the old key', () => {
  const cluster = Scene.started();
  for (const node of ['node-1', 'node-2']) report(cluster, node, ['old']);
  cluster.runFor(10_000);
  cluster.lose('node-2');
  const [invite, join] = replacementCommands('0123abcd', 'node-2');
  cluster.ask('node-1', invite);
  expect(isDue(cluster)).toBe(false);
  expect(cluster.ask('node-1', join).refusal).toBeUndefined();
  cluster.kill('node-1');
  cluster.boot();
  cluster.settle();
  expect(isDue(cluster)).toBe(true);
  report(cluster, 'node-1', ['new']);
  report(cluster, 'node-2', ['new', 'old']);
  expect(isDue(cluster)).toBe(true);
  report(cluster, 'node-2', ['new']);
  expect(isDue(cluster)).toBe(false);
});

it('a rotation that a restored host reports causes an alert, and stays due without that host', () => {
  const cluster = Scene.started();
  report(cluster, 'node-1', ['old']);
  report(cluster, 'node-2', ['old'], ['old']);
  cluster.runUntil(() => cluster.alerts.some((text) => text.includes('nyxctl key rotate')), 600_000);
  cluster.lose('node-2');
  expect(isDue(cluster)).toBe(true);
});
