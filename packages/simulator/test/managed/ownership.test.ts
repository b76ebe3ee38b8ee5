/** Which resources a node starts while a peer is unreachable. `pnpm sim --systematic` runs all cases; these are the most telling ones. */
import { describe, expect, it } from 'vitest';
import { caseOfSeed, runCase, systematicCases } from '../../src/managed/systematic/run-case.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

/** For a busy machine: nothing here waits for real time. */
const DEADLINE_MS = 600_000;

describe('a node that misses the messages of the DC and is then partitioned', () => {
  it.each(['replanned-switchover-2', 'replanned-restart-2'])(
    'starts nothing that the DC has started: %s',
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

it('consecutive seeds of the systematic mode cover every case once', () => {
  const cases = systematicCases('host-failover-2');
  expect(new Set(cases.map((_, index) => caseOfSeed('host-failover-2', 1000 + index))).size).toBe(cases.length);
});

describe('a resource that fails on an inquorate node, with `without-quorum: ignore`,', () => {
  const startsAfterFailure = (watchdog: string): readonly string[] => {
    const cluster = Scene.started({
      nodeCount: 3,
      document: document(`${watchdog}defaults: { without-quorum: ignore }\n`, 3),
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
