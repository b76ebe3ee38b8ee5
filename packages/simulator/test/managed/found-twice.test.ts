/**
 * Tests multiple-active handling: when an exclusive resource is found on several nodes, an alert is sent and the
 * configured policy applies.
 */
import { expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const CLEANUP = { type: 'cleanup', resource: null, node: null } as const;

/** Returns a three-node cluster in which `single` was started manually on every node. */
function everywhere(settings: string, agent: SceneOptions['agent'] = () => null): Scene {
  const text = document(`  single: { agent: "ocf:heartbeat:Dummy", ${settings} }\n`, 3);
  const cluster = Scene.started({ nodeCount: 3, document: text, agent, isUnjudged: true });
  for (const { agents } of cluster.cluster.hosts) agents?.startByHand('single');
  return cluster;
}

const isTold = (cluster: Scene, words: RegExp): boolean => cluster.told.some((text) => words.test(text));

it.each(['stop-start', 'block'])('people are told, with multiple-active %s', (policy) => {
  const cluster = everywhere(`multiple-active: ${policy}`);
  cluster.ask('node-1', CLEANUP);
  cluster.runUntil(() => isTold(cluster, /^single runs on node-1, node-2 and node-3 at once/), 5000, 'the alert');
});

it('people are told of what a monitor for the stopped role finds', () => {
  const cluster = everywhere('operations: { monitor: [{ interval: 10s }, { interval: 3s, role: Stopped }] }');
  cluster.runUntil(() => isTold(cluster, /^single runs on .* at once/), 10_000, 'the alert');
});

it('the copy that is probed last is stopped too, before one is started', () => {
  const cluster = everywhere('multiple-active: stop-start', ({ kind }, node) =>
    kind === 'probe' && node === 'node-3' ? { durationMs: 1000 } : null,
  );
  const before = cluster.log.length;
  cluster.ask('node-1', CLEANUP);
  cluster.settle();
  const done = cluster.log.slice(before).filter((line) => line.includes('single'));
  expect(done.slice(0, -1).toSorted()).toEqual(['stop single node-1', 'stop single node-2', 'stop single node-3']);
  expect(done.at(-1)).toMatch(/^start single/);
});

it('one copy goes on where multiple-active is stop-unexpected', () => {
  const cluster = everywhere('multiple-active: stop-unexpected');
  const before = cluster.log.length;
  cluster.ask('node-1', CLEANUP);
  cluster.settle();
  expect(cluster.log.slice(before)).toEqual([
    expect.stringMatching(/^stop single/),
    expect.stringMatching(/^stop single/),
  ]);
});

it('nobody is told of the instances of a clone that is taken out while they are probed', () => {
  const text = document('  cache: { clone: {}, primitive: { agent: "ocf:heartbeat:Dummy" } }\n', 3);
  const cluster = Scene.started({
    nodeCount: 3,
    document: text,
    agent: ({ kind }) => (kind === 'probe' ? { durationMs: 500 } : null),
  });
  cluster.ask('node-1', CLEANUP);
  cluster.ask('node-1', { type: 'configure', document: document('', 3), origin: 'nyx.yaml' });
  cluster.settle();
  expect([cluster.placeOf('cache'), isTold(cluster, /at once/)]).toEqual([null, false]);
});

it('people are told of what is not managed, where probes find it on several nodes', () => {
  const cluster = everywhere('multiple-active: stop-start');
  cluster.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: ['single'] });
  cluster.ask('node-1', CLEANUP);
  cluster.runUntil(() => isTold(cluster, /^single runs on .* at once/), 5000, 'the alert');
});

it.each(['single', 'its node'])('nobody is told of what was moved by hand, with %s in maintenance', (held) => {
  const text = document('  single: { agent: "ocf:heartbeat:Dummy" }\n', 3);
  const cluster = Scene.started({ nodeCount: 3, document: text, isUnjudged: true });
  const from = cluster.placeOf('single') ?? '';
  const to = from === 'node-1' ? 'node-2' : 'node-1';
  const [nodes, resources] = held === 'single' ? [[], [held]] : [[from], []];
  cluster.ask('node-1', { type: 'maintenance', begins: true, nodes, resources });
  cluster.settle();
  cluster.crash('single');
  cluster.host(to).agents?.startByHand('single');
  cluster.ask('node-1', { ...CLEANUP, node: to });
  cluster.settle();
  expect(cluster.core(to).state.journal.filter(({ kind }) => kind === 'multiply-active')).toEqual([]);
});
