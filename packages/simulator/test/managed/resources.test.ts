/** Tests resource placement and the order of starts and stops. */
import { instanceHistory, messageOf, operationsInFlight, reportingOf, type StoredEntry } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

describe('resources', () => {
  it('that fail are restarted in place, moved at the migration threshold, and reset by a cleanup', () => {
    const cluster = Scene.started({ document: document('defaults: { migration-threshold: 2 }\n') });
    cluster.crash('web');
    cluster.runUntil(
      () => cluster.core('node-1').status().resources[2]?.failCounts['node-1'] === 1,
      30_000,
      'a counted failure',
    );
    cluster.settle();
    cluster.expectService('node-1');
    cluster.crash('web');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 60_000, 'the service on node-2');
    cluster.settle();
    cluster.expectService('node-2');
    cluster.ask('node-2', { type: 'cleanup', resource: 'web', node: null });
    cluster.settle();
    expect(cluster.core('node-1').status().failures).toEqual([]);
    expect(cluster.core('node-1').status().resources[2]?.failCounts).toEqual({});
    cluster.expectService('node-2');
  });

  it.each([8, 191])(
    'that are not promotable count as running if their agent reports them as promoted: exit code %i',
    (exitCode) => {
      const cluster = Scene.started({
        agent: ({ intervalMs, resource }) => (intervalMs > 0 && resource === 'web' ? { exitCode } : null),
      });
      cluster.runFor(60_000);
      cluster.settle();
      expect(cluster.log.filter((line) => /^(demote|stop) web/.test(line))).toEqual([]);
      expect(cluster.core('node-1').status().failures).toEqual([]);
    },
  );

  it('are not reported as moved after a cleanup probes them again', () => {
    const cluster = Scene.started();
    const answer = cluster.ask('node-1', { type: 'cleanup', resource: null, node: null });
    cluster.settle();
    cluster.expectService('node-1');
    const seq = answer.acceptance?.seq ?? 0;
    expect(cluster.core('node-1').outcomeOf(seq)).toEqual({
      settled: true,
      moved: [],
      restarted: [],
      blocked: [],
      incidents: [],
      errors: [],
    });
  });

  it('that a probe finds on two nodes are stopped on both and started once', () => {
    const cluster = Scene.started();
    cluster.host('node-2').agents?.active.add('web');
    cluster.ask('node-1', { type: 'cleanup', resource: 'web', node: 'node-2' });
    cluster.settle();
    expect(cluster.cluster.hosts.filter(({ agents }) => agents?.active.has('web'))).toHaveLength(1);
    expect(cluster.log).toContain('stop web node-1');
    expect(cluster.log).toContain('stop web node-2');
  });

  it.each([60, 2000])('that are found on three nodes end up on one, even if the last probe takes %i ms', (ms) => {
    const cluster = Scene.started({
      nodeCount: 3,
      agent: ({ kind }, node) => (kind === 'probe' && node === 'node-3' ? { durationMs: ms } : null),
    });
    for (const { agents } of cluster.cluster.hosts) agents?.active.add('web');
    cluster.ask('node-1', { type: 'cleanup', resource: 'web', node: null });
    cluster.settle();
    expect(
      cluster.cluster.hosts.filter(({ agents }) => agents?.active.has('web')),
      cluster.trace(),
    ).toHaveLength(1);
  });

  it('that a probe finds on a second node are logged as multiple-active, not as a failover', () => {
    const cluster = Scene.started();
    cluster.host('node-2').agents?.active.add('web');
    cluster.ask('node-1', { type: 'cleanup', resource: 'web', node: 'node-2' });
    cluster.settle();
    cluster.expectService('node-1');
    const { journal } = reportingOf(cluster.core('node-1').state);
    expect(journal.filter(({ kind }) => kind === 'failover')).toEqual([]);
    const causeOf = (entry?: StoredEntry) => journal.find(({ seq }) => seq === entry?.cause);
    const [stop, start] = journal.filter(({ kind }) => kind === 'transition-started').slice(-2);
    const probe = causeOf(stop);
    expect(probe && messageOf(probe)).toBe('probe of web on node-2 completed; it is active there and also on node-1');
    expect(causeOf(causeOf(start))?.kind).toBe('multiple-active');
  });

  it('keep running while the manager of their node restarts', () => {
    const cluster = Scene.started();
    const before = cluster.log.length;
    cluster.restartManager('node-1', 3000);
    cluster.runFor(1000);
    expect(cluster.core('node-2').status().nodes[0]?.state).toBe('joining');
    cluster.settle();
    expect(cluster.log.slice(before)).toEqual([]);
    cluster.expectService('node-1');
  });

  it('move away from a node that shuts down gracefully, and the node is not fenced', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { type: 'leave', stopServices: true });
    cluster.runUntil(() => cluster.host('node-1').hasLeft, 10_000, 'node-1 gone');
    cluster.settle();
    cluster.expectService('node-2');
    expect(cluster.core('node-2').status().nodes[0]?.state).toBe('left');
    expect(cluster.fenced).toEqual([]);
  });
});

describe('constraints between resources', () => {
  const OTHERS = '  first: { agent: "ocf:heartbeat:Dummy" }\n  second: { agent: "ocf:heartbeat:Dummy" }\n';
  const between = (...constraints: readonly string[]): Scene =>
    Scene.started({
      document: document(`${OTHERS}constraints:\n${constraints.map((text) => `  - ${text}\n`).join('')}`),
    });
  const position = (cluster: Scene, line: string): number => cluster.log.lastIndexOf(line);

  it('keep resources together and apart, also after a failover', () => {
    const cluster = between('{ colocate: first, with: service }', '{ separate: second, from: service, score: 500 }');
    cluster.expectService('node-1');
    expect([cluster.placeOf('first'), cluster.placeOf('second')]).toEqual(['node-1', 'node-2']);
    cluster.lose('node-1');
    cluster.expectService('node-2');
    expect([cluster.placeOf('first'), cluster.placeOf('second')]).toEqual(['node-2', 'node-2']);
  });

  it('start in order and stop in reverse', () => {
    const cluster = between('{ order: [second, service, first] }', '{ colocate: first, with: service }');
    const at = (line: string): number => position(cluster, line);
    expect(at(`start second ${cluster.placeOf('second')}`)).toBeLessThan(at('start disk node-1'));
    expect(at('start web node-1')).toBeLessThan(at('start first node-1'));
    cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: false });
    cluster.settle();
    cluster.expectService('node-2');
    expect(at('stop first node-1')).toBeLessThan(at('stop web node-1'));
    expect(at('start web node-2')).toBeLessThan(at('start first node-2'));
  });
});

describe('a slow probe', () => {
  const slowly = (resource: string, node: string): SceneOptions => ({
    agent: (operation, where) =>
      operation.kind === 'probe' && operation.resource === resource && where === node ? { durationMs: 15_000 } : null,
  });

  it('delays the first start of every resource, not only of the probed one', () => {
    const cluster = new Scene({ document: document(), ...slowly('web', 'node-2') });
    cluster.boot('node-1');
    cluster.boot('node-2');
    cluster.settle();
    cluster.expectService('node-1');
    const journal = reportingOf(cluster.core('node-1').state).journal;
    const isOf = (entry: (typeof journal)[number], operation: string, kind: (typeof journal)[number]['kind']) =>
      entry.kind === kind && entry.data.operation === operation;
    const probes = journal.flatMap((entry, at) => (isOf(entry, 'monitor', 'operation-finished') ? [at] : []));
    const firstStart = journal.findIndex((entry) => isOf(entry, 'start', 'operation-started'));
    expect(probes.filter((at) => at < firstStart)).toHaveLength(2 * GROUP.length);
  });

  it('of an unrelated resource does not delay a recovery', () => {
    const withUnrelated = document('  unrelated: { agent: "ocf:heartbeat:Dummy" }\n');
    const cluster = Scene.started({ ...slowly('unrelated', 'node-2'), document: withUnrelated });
    cluster.kill('node-2');
    cluster.runUntil(() => cluster.log.includes('fenced node-2 by node-1'), 20_000, 'node-2 fenced');
    const isProbed = (node: string): boolean =>
      instanceHistory(cluster.core('node-1').state, 'unrelated', node).length > 0;
    cluster.boot('node-2');
    cluster.runUntil(
      () =>
        operationsInFlight(cluster.core('node-1').state).some(
          ({ kind, node }) => kind === 'probe' && node === 'node-2',
        ),
      20_000,
      'node-2 being probed',
    );
    cluster.crash('web');
    const starts = (): number => cluster.log.filter((line) => line === 'start web node-1').length;
    cluster.runUntil(() => starts() === 2 || isProbed('node-2'), 30_000, 'web started again');
    expect(starts()).toBe(2);
    expect(isProbed('node-2')).toBe(false);
  });
});

it('a resource that was left running on a node that shut down does not block the failover of other resources', () => {
  const extra = '  single: { agent: "ocf:heartbeat:Dummy" }\nconstraints:\n  - { locate: single, prefer: node-1 }\n';
  const cluster = Scene.started({ document: document(extra) });
  cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-1' });
  cluster.settle();
  cluster.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: ['single'] });
  cluster.ask('node-1', { type: 'leave', stopServices: false });
  cluster.ask('node-2', { type: 'stop', resource: 'service' });
  cluster.runUntil(() => cluster.core('node-2').status().nodes[0]?.state === 'left' && !cluster.placeOf('disk'));
  cluster.settle();
  cluster.ask('node-2', { type: 'start', resource: 'service' });
  cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
  expect(cluster.placeOf('single')).toBe('node-1');
});
