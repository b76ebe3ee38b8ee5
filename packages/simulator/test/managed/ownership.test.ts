/**
 * Tests which resources a node starts while a peer is unreachable. These are the most important of the cases that
 * `pnpm sim --systematic` runs.
 */
import { describe, expect, it } from 'vitest';
import { carriesMessages } from '../../src/managed/systematic/boundaries.ts';
import { caseOfSeed, runCase, systematicCases } from '../../src/managed/systematic/run-case.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

/** A generous timeout for busy machines. The tests use only virtual time. */
const DEADLINE_MS = 600_000;

describe('a node that misses the messages of the DC and is then partitioned', () => {
  it.each(['replanned-switchover-2', 'replanned-restart-2'])(
    'starts no resource that the DC has already started: %s',
    (scenario) => {
      const cases = systematicCases(scenario).filter(
        ({ dc, fault }) => fault.type === 'message-loss' && fault.node !== dc,
      );
      expect(cases.length).toBeGreaterThan(10);
      expect(cases.flatMap((each) => runCase(each).violation?.message ?? [])).toEqual([]);
    },
    DEADLINE_MS,
  );
});

it('a peer that returns before it was recorded as lost is probed before its resource is started elsewhere', () => {
  let slowNode = '';
  const scene = Scene.started({
    document: document(
      '  backup: { agent: "ocf:heartbeat:Dummy" }\n  queue: { agent: "ocf:heartbeat:Dummy" }\ndefaults: { stickiness: 100 }\n',
    ),
    deviceMs: 3000,
    agent: ({ operation }, node) =>
      operation === 'start' && node === slowNode ? { durationMs: 3000, effectAt: 0.01 } : null,
  });
  const { cluster } = scene;
  const dc = scene.core('node-1').state.dc ?? '';
  const peer = dc === 'node-1' ? 'node-2' : 'node-1';
  scene.ask(peer, { type: 'move', resource: 'backup', node: peer });
  scene.settle();
  slowNode = dc;
  let phase: 'stopping' | 'replanning' | 'losing' | 'over' = 'stopping';
  cluster.ring.network.loses = (packet) => phase === 'losing' && carriesMessages(packet);
  cluster.addChecker({
    property: 'the dispatch of the start is lost, and then the peer stalls through a partition',
    evaluations: 0,
    onOperation({ name }, { operation }) {
      if (phase === 'stopping' && operation === 'stop') {
        phase = 'replanning';
        cluster.queue.after(5, () => scene.submit(dc, { type: 'cleanup', resource: 'backup', node: dc }));
      }
      if (phase !== 'losing' || operation !== 'start' || name !== dc) return;
      // Send extra commands through the peer, so that it has applied more messages than the DC and its state wins when
      // the two nodes merge.
      for (const afterMs of [1, 1, 1])
        cluster.queue.after(afterMs, () => scene.submit(peer, { type: 'cleanup', resource: 'queue', node: peer }));
      cluster.queue.after(40, () => {
        phase = 'over';
        scene.cut(peer);
        cluster.stall(scene.host(peer), 800, false);
        cluster.queue.after(799, () => scene.heal());
      });
    },
    onStep(_host, _input, { send }) {
      const isStart = send.some(
        (body) => body.type === 'dispatch' && body.operations.some(({ kind }) => kind === 'start'),
      );
      if (phase === 'replanning' && isStart) phase = 'losing';
    },
  });
  scene.submit(peer, { type: 'move', resource: 'backup', node: dc });
  scene.runUntil(() => phase === 'over');
  scene.runFor(8000);
  expect(cluster.hosts.filter(({ agents }) => agents?.active.has('backup'))).toHaveLength(1);
  expect(scene.fenced).toEqual([]);
});

it('consecutive seeds of the systematic mode cover every case once', () => {
  const cases = systematicCases('host-failover-2');
  expect(new Set(cases.map((_, index) => caseOfSeed('host-failover-2', 1000 + index))).size).toBe(cases.length);
});

describe('a resource that fails on an inquorate node, with `without-quorum: ignore`,', () => {
  const startsAfterFailure = (watchdog: string): readonly string[] => {
    const cluster = Scene.started({
      nodeCount: 3,
      document: document(`${watchdog}options: { without-quorum: ignore }\n`, 3),
      deviceWorks: () => false,
    });
    const holder = cluster.placeOf('web') ?? '';
    cluster.cut(holder);
    cluster.runFor(3000);
    const before = cluster.log.length;
    cluster.crash('web');
    cluster.runFor(15_000);
    return cluster.log.slice(before).filter((line) => line.startsWith('start '));
  };

  it('is restarted in place, since the majority must fence that node first', () => {
    expect(startsAfterFailure('')).toHaveLength(1);
  });

  it('stays stopped with self-fencing, since the majority only waits for the watchdog', () => {
    expect(startsAfterFailure('watchdog: { self-fencing: true }\n')).toEqual([]);
  });
});
