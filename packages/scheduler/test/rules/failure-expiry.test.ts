/** Tests failure expiry: which failures count at a given time, and when the scheduler must run again to expire them. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type ClusterModel, type OperationRecord, type Schedule, schedule } from '../../src/index.ts';
import { dummy, member, twoNodes } from '../models.ts';

const NOW_MS = 1_800_000_000_000;
const NODES = ['n1', 'n2'] as const;
const OPERATIONS = [
  { operation: 'start', intervalMs: 0 },
  { operation: 'monitor', intervalMs: 10_000 },
  { operation: 'monitor', intervalMs: 30_000 },
] as const;

interface Failure {
  readonly node: (typeof NODES)[number];
  readonly of: (typeof OPERATIONS)[number];
  readonly count: number;
  readonly agoMs: number;
}

interface FailedResource {
  readonly timeoutMs: number;
  readonly threshold: number;
  /** At most one failure per operation and node, in the order in which the model lists the fail counts. */
  readonly failures: readonly Failure[];
}

const failure: fc.Arbitrary<Failure> = fc.record({
  node: fc.constantFrom(...NODES),
  of: fc.constantFrom(...OPERATIONS),
  count: fc.integer({ min: 1, max: 2 }),
  agoMs: fc.integer({ min: 1, max: 60 }).map((seconds) => seconds * 1000),
});
const failedResource: fc.Arbitrary<FailedResource> = fc.record({
  timeoutMs: fc.constantFrom(5_000, 20_000, 50_000),
  threshold: fc.integer({ min: 1, max: 3 }),
  failures: fc.uniqueArray(failure, { maxLength: 5, selector: ({ node, of }) => `${node} ${JSON.stringify(of)}` }),
});

const name = (index: number): string => `r${index}`;

/** Returns the history of a resource on one node: a probe, the failures, and a stop after the last failure. */
function recordsOf(failures: readonly Failure[]): readonly OperationRecord[] {
  const done = { status: 'done', exitCode: 0, expectedExitCode: 0, intervalMs: 0 } as const;
  const inTime = failures.toSorted((left, right) => right.agoMs - left.agoMs);
  return [
    { ...done, id: 'probe', operation: 'monitor', callId: 1, exitCode: 7, expectedExitCode: 7 },
    ...inTime.map(({ of, agoMs }, index) => ({
      ...done,
      ...of,
      id: `failed-${index}`,
      callId: index + 2,
      exitCode: 1,
      lastChangeMs: NOW_MS - agoMs,
    })),
    ...(failures.length > 0 ? [{ ...done, id: 'stop', operation: 'stop', callId: 100, lastChangeMs: NOW_MS }] : []),
  ];
}

const modelOf = (resources: readonly FailedResource[], nowMs: number): ClusterModel =>
  twoNodes({
    nowMs,
    nodes: NODES.map((node, index) => member(node, String(index + 1))),
    dc: 'n1',
    resources: resources.map(({ timeoutMs, threshold }, index) =>
      dummy(name(index), { 'failure-timeout': `${timeoutMs}ms`, 'migration-threshold': String(threshold) }),
    ),
    history: resources.flatMap(({ failures }, index) =>
      NODES.map((node) => ({
        node,
        resource: name(index),
        operations: recordsOf(failures.filter((each) => each.node === node)),
      })),
    ),
    failCounts: resources.flatMap(({ failures }, index) =>
      failures.map(({ node, of, count, agoMs }) => ({
        node,
        resource: name(index),
        ...of,
        count,
        lastFailureMs: NOW_MS - agoMs,
      })),
    ),
  });

const bans = ({ assignment }: Schedule): readonly string[] =>
  assignment.resources.flatMap(({ resource, candidates }) =>
    candidates
      .filter((each) => each.bans.some(({ kind }) => kind === 'failures'))
      .map(({ node }) => `${resource} not on ${node}`),
  );

/**
 * An independent implementation of the rule: all failures on a node count until the latest one is older than the
 * failure timeout.
 */
const expectedBans = (resources: readonly FailedResource[], nowMs: number): readonly string[] =>
  resources.flatMap(({ failures, threshold, timeoutMs }, index) =>
    NODES.filter((node) => {
      const here = failures.filter((each) => each.node === node);
      const latestMs = Math.max(...here.map(({ agoMs }) => NOW_MS - agoMs));
      return nowMs <= latestMs + timeoutMs && here.reduce((sum, { count }) => sum + count, 0) >= threshold;
    }).map((node) => `${name(index)} not on ${node}`),
  );

/** Returns the times around every possible failure expiry, in ascending order. */
const momentsOf = (resources: readonly FailedResource[]): readonly number[] =>
  resources
    .flatMap(({ failures, timeoutMs }) => failures.map(({ agoMs }) => NOW_MS - agoMs + timeoutMs))
    .flatMap((moment) => [moment - 1, moment, moment + 1])
    .filter((moment) => moment > NOW_MS)
    .sort((left, right) => left - right);

it('counts all failures on a node until the latest one reaches failure-timeout, in any listing order', () => {
  fc.assert(
    fc.property(fc.array(failedResource, { minLength: 1, maxLength: 3 }), (resources) => {
      expect(bans(schedule(modelOf(resources, NOW_MS)))).toEqual(expectedBans(resources, NOW_MS));
    }),
    { seed: 1, numRuns: 300 },
  );
});

it('rescheduling only at recheckAtMs misses no failure expiry', () => {
  fc.assert(
    fc.property(fc.array(failedResource, { minLength: 1, maxLength: 3 }), (resources) => {
      let last = schedule(modelOf(resources, NOW_MS));
      for (const moment of momentsOf(resources)) {
        const now = schedule(modelOf(resources, moment));
        while (last.recheckAtMs !== null && last.recheckAtMs <= moment)
          last = schedule(modelOf(resources, last.recheckAtMs));
        expect(bans(last), `after ${moment - NOW_MS} ms`).toEqual(bans(now));
      }
    }),
    { seed: 1, numRuns: 300 },
  );
});
