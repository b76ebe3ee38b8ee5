/**
 * Tests multiple-active handling: when an exclusive resource is found on several nodes, an alert is sent and the
 * configured policy applies.
 */
import { clusterHistory, reportingOf } from '@nyx/crm/core';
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

const hasAlert = (cluster: Scene, words: RegExp): boolean => cluster.alerts.some((text) => words.test(text));

it.each(['stop-start', 'block'])('sends an alert with multiple-active %s', (policy) => {
  const cluster = everywhere(`multiple-active: ${policy}`);
  cluster.ask('node-1', CLEANUP);
  cluster.runUntil(
    () => hasAlert(cluster, /^single is active on node-1, node-2 and node-3 at the same time/),
    5000,
    'the alert',
  );
});

it('is the cause of its outage when a host starts the resource at boot, and the alert leads to the unit', () => {
  const cluster = Scene.started({
    isUnjudged: true,
    agent: ({ kind }) => (kind === 'start' ? { durationMs: 2000 } : null),
  });
  cluster.lose('node-2');
  cluster.boot('node-2');
  cluster.host('node-2').agents?.startByHand('web');
  cluster.runUntil(
    () => hasAlert(cluster, /at the same time.*enabled at boot, run: nyxctl doctor/),
    60_000,
    'the alert',
  );
  cluster.runFor(60_000);
  expect(clusterHistory(cluster.core('node-1'), []).incidents({ only: 'outages' })).toMatchObject([
    { cause: { message: expect.stringMatching(/^web is active on node-1 and node-2/) } },
  ]);
});

it('sends an alert when a monitor for the stopped role finds the extra instances', () => {
  const cluster = everywhere('operations: { monitor: [{ interval: 10s }, { interval: 3s, role: Stopped }] }');
  cluster.runUntil(() => hasAlert(cluster, /^single is active on .* at the same time/), 10_000, 'the alert');
});

it('also stops the instance that is probed last before starting the resource again', () => {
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

it('keeps one instance running with multiple-active stop-unexpected', () => {
  const cluster = everywhere('multiple-active: stop-unexpected');
  const before = cluster.log.length;
  cluster.ask('node-1', CLEANUP);
  cluster.settle();
  expect(cluster.log.slice(before)).toEqual([
    expect.stringMatching(/^stop single/),
    expect.stringMatching(/^stop single/),
  ]);
});

it.each([
  ['has crashed', true, false],
  ['still runs', false, true],
])('if a copy whose stop has failed %s, the alert tells the truth', (_, crashes, alerts) => {
  const cluster = Scene.started({
    document: document('', 2, { fencing: 'unfenced' }),
    isUnjudged: true,
    agent: ({ kind }, node) => (kind === 'stop' && node === 'node-1' ? { exitCode: 1, takesEffect: false } : null),
  });
  if (crashes) cluster.crash('web');
  else cluster.ask('node-1', { type: 'restart', resource: 'web' });
  cluster.runUntil(() => cluster.log.includes('stop web node-1'));
  cluster.settle();
  cluster.host('node-2').agents?.startByHand('web');
  cluster.ask('node-1', { type: 'cleanup', resource: 'web', node: 'node-2' });
  cluster.runFor(5000);
  expect(hasAlert(cluster, /^web is active on .* at the same time/)).toBe(alerts);
});

it('sends no alert for the instances of a clone that is removed while they are being probed', () => {
  const text = document('  cache: { clone: {}, primitive: { agent: "ocf:heartbeat:Dummy" } }\n', 3);
  const cluster = Scene.started({
    nodeCount: 3,
    document: text,
    agent: ({ kind }) => (kind === 'probe' ? { durationMs: 500 } : null),
  });
  cluster.ask('node-1', CLEANUP);
  cluster.ask('node-1', { type: 'configure', document: document('', 3), origin: 'nyx.yaml' });
  cluster.settle();
  expect([cluster.placeOf('cache'), hasAlert(cluster, /at the same time/)]).toEqual([null, false]);
});

it('sends an alert when probes find a resource in maintenance mode on several nodes', () => {
  const cluster = everywhere('multiple-active: stop-start');
  cluster.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: ['single'] });
  cluster.ask('node-1', CLEANUP);
  cluster.runUntil(() => hasAlert(cluster, /^single is active on .* at the same time/), 5000, 'the alert');
});

it.each(['single', 'its node'])(
  'does not report a manually moved resource as multiple-active, with %s in maintenance mode',
  (held) => {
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
    expect(reportingOf(cluster.core(to).state).journal.filter(({ kind }) => kind === 'multiple-active')).toEqual([]);
  },
);

it('blocks by a time-based policy in the configured time zone, both in plans and in commands', () => {
  // The simulated time starts at midnight UTC.
  const single = '  single: { agent: "ocf:heartbeat:Dummy", when: { hours 8-9: { multiple-active: block } } }\n';
  const text = `time-zone: Asia/Tokyo\n${document(single, 3)}`;
  const cluster = Scene.started({ nodeCount: 3, document: text, isUnjudged: true });
  for (const { agents } of cluster.cluster.hosts.slice(0, 2)) agents?.startByHand('single');
  const before = cluster.log.length;
  cluster.ask('node-1', CLEANUP);
  cluster.settle();
  expect(cluster.log.slice(before).filter((line) => line.startsWith('stop single'))).toEqual([]);
  const { refusal } = cluster.ask('node-2', { type: 'move', resource: 'single', node: 'node-3' });
  expect(refusal?.message).toContain('unmanaged');
});
