/** Tests operations that are in flight while their node loses its manager. */
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import type { AgentRun } from '../../src/managed/world/host-agents.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const RESOURCES = `  stack:
    group:
      base: { agent: ocf:heartbeat:Dummy }
      db: { agent: ocf:heartbeat:Dummy, operations: { start: { timeout: 200s }, stop: { timeout: 200s } } }
      app: { agent: ocf:heartbeat:Dummy }
constraints: [{ locate: stack, prefer: node-1 }, { locate: service, prefer: node-1 }]
`;
/** Longer than a node may take to join. */
const SLOW_MS = 150_000;

/** Returns a cluster in which an operation of db has just begun on node-1. A probe would already find its effect. */
function during(type: 'start' | 'stop', run: Partial<AgentRun>) {
  let isSlow = false;
  const cluster = Scene.started({
    document: document(RESOURCES),
    agent: ({ kind, resource }, node) =>
      isSlow && kind === type && resource === 'db' && node === 'node-1' ? { effectAt: 0, ...run } : null,
  });
  if (type === 'start') cluster.ask('node-1', { type: 'stop', resource: 'stack' });
  cluster.settle();
  isSlow = true;
  cluster.ask('node-1', { type, resource: 'stack' });
  cluster.runUntil(() => cluster.log.at(-1) === `${type} db node-1`);
  cluster.runFor(100);
  const from = cluster.log.length;
  const later = () => cluster.log.slice(from);
  const failures = () =>
    reportingOf(cluster.core('node-2').state).journal.filter(({ code }) => code === 'resource-failed');
  return { cluster, later, failures };
}

const INTERRUPTIONS: Readonly<Record<string, (cluster: Scene) => void>> = {
  'two manager crashes': (cluster) => {
    cluster.restartManager('node-1', 3000);
    cluster.runFor(10_000);
    cluster.restartManager('node-1');
  },
  'a restart of nyxd on both nodes': (cluster) => {
    for (const node of ['node-1', 'node-2']) cluster.restartRing(node, 3000);
  },
};

describe.each(Object.entries(INTERRUPTIONS))('after %s', (_, interrupt) => {
  it.each([
    ['start', 'start app node-1'],
    ['stop', 'stop base node-1'],
  ] as const)('a slow %s continues, and the next operation waits for it', (type, next) => {
    const { cluster, later, failures } = during(type, { durationMs: SLOW_MS });
    interrupt(cluster);
    cluster.runFor(SLOW_MS - 20_000);
    expect(later()).toEqual([]);
    cluster.settle();
    expect(later()).toEqual([next]);
    expect(failures()).toEqual([]);
    expect([...cluster.host('node-1').runFiles.keys()].filter((name) => name.startsWith('operation'))).toEqual([]);
  });

  it.each([
    ['times out', { durationMs: 999_000 }],
    ['has failed without a manager', { durationMs: 1000, exitCode: 1 }],
  ])('a start that %s is recovered on the other node', (_name, run) => {
    const { cluster, later, failures } = during('start', run);
    interrupt(cluster);
    cluster.runUntil(() => cluster.placeOf('app') !== null, 210_000);
    expect(cluster.placeOf('app')).toBe('node-2');
    expect(later()[0]).toBe('stop db node-1');
    expect(failures()).toMatchObject([{ resource: 'db' }]);
    expect(cluster.fenced).toEqual([]);
  });

  it('a failed stop gets the node fenced', () => {
    const { cluster } = during('stop', { durationMs: 20_000, exitCode: 1 });
    cluster.ask('node-1', { type: 'start', resource: 'stack' });
    interrupt(cluster);
    cluster.runUntil(() => cluster.placeOf('app') !== null);
    expect(cluster.fenced).toEqual(['fenced node-1 by node-2']);
  });
});

it('a node recovers other resources and fences its peer while it follows a slow start', () => {
  const { cluster, later } = during('start', { durationMs: SLOW_MS });
  cluster.restartManager('node-1');
  cluster.runFor(10_000);
  cluster.crash('web');
  cluster.runUntil(() => cluster.placeOf('web') !== null, 60_000);
  cluster.kill('node-2');
  cluster.runUntil(() => cluster.fenced.length > 0, 30_000);
  cluster.runUntil(() => cluster.placeOf('app') !== null, SLOW_MS);
  expect(later()).toEqual(['stop web node-1', 'start web node-1', 'fenced node-2 by node-1', 'start app node-1']);
});

it('a stop that the exit of its manager has cut off is repeated', () => {
  const { cluster, later, failures } = during('stop', { durationMs: 5000, effectAt: 0.9 });
  const [operationId = ''] = cluster.core('node-1').inheritedOperations;
  cluster.restartManager('node-1');
  cluster.host('node-1').agents?.cancel(operationId);
  cluster.runUntil(() => cluster.placeOf('base') === null);
  expect(later()).toEqual(['stop db node-1', 'stop base node-1']);
  expect(failures()).toEqual([]);
});

it('a start that the exit of its manager has cut off is undone and repeated on its node', () => {
  const { cluster, later } = during('start', { durationMs: 5000 });
  const [operationId = ''] = cluster.core('node-1').inheritedOperations;
  cluster.restartManager('node-1');
  cluster.host('node-1').agents?.cancel(operationId);
  cluster.runUntil(() => cluster.placeOf('app') !== null);
  expect(later()).toEqual(['stop db node-1', 'start db node-1', 'start app node-1']);
});
