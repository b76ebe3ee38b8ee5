import { describe, expect, it } from 'vitest';
import type { StepResult } from './record.ts';
import { summaryOf } from './summary.ts';
import { DAEMON_KINDS, type Sample } from './usage.ts';

/** Each function takes the minute of the run. All but `files` describe the manager. */
interface Behavior {
  readonly memoryMiB?: (minute: number) => number;
  readonly descriptors?: (minute: number) => number;
  readonly pid?: (minute: number) => number;
  readonly files?: (minute: number) => Record<string, number>;
}

const MIB = 1_048_576;
const garbage = (minute: number): number => 5 * (minute % 7);

function samplesOf({ memoryMiB, descriptors, pid, files }: Behavior, minutes = 120): readonly Sample[] {
  return Array.from({ length: minutes + 1 }, (_, minute) => ({
    atMs: minute * 60_000,
    daemons: DAEMON_KINDS.map((kind) => ({
      ...{ machine: 'a', kind, pid: 1, startTime: 1, memoryKiB: 30_000, descriptors: 20 },
      ...(kind === 'manager' && {
        pid: pid?.(minute) ?? 1,
        memoryKiB: 1024 * (memoryMiB?.(minute) ?? 70),
        descriptors: descriptors?.(minute) ?? 20,
      }),
    })),
    files: { a: { '/etc/nyx/nyx.yaml': 2_000, ...files?.(minute) } },
  }));
}

function failuresOf(samples: readonly Sample[], results: readonly StepResult[] = []): readonly string[] {
  const { lines, hasPassed } = summaryOf(results, samples);
  const failures = lines.filter((line) => line.startsWith('VIOLATION ')).map((line) => line.replace('VIOLATION ', ''));
  expect(hasPassed).toBe(failures.length === 0);
  return failures;
}

describe('the verdict of a long run', () => {
  it.each<[string, Behavior]>([
    ['garbage that is collected', { memoryMiB: (minute) => 70 + garbage(minute) }],
    ['a cache that is full after an hour', { memoryMiB: (minute) => 70 + Math.min(minute, 60) }],
    ['connections that are briefly open', { descriptors: (minute) => 20 + (minute % 5 === 0 ? minute : 0) }],
    ['a log below its limit', { files: (minute) => ({ '/var/lib/nyx/log/nyxd.log': minute * 10_000 }) }],
    ['a log that is compacted', { files: (minute) => ({ '/var/lib/nyx/manager/state.log': (minute % 9) * MIB }) }],
  ])('accepts %s', (_, behavior) => {
    expect(failuresOf(samplesOf(behavior))).toEqual([]);
  });

  it.each<[string, Behavior, string]>([
    [
      '10 MiB an hour beneath garbage',
      { memoryMiB: (minute) => 70 + minute / 6 + garbage(minute) },
      'a manager: memory in KiB',
    ],
    [
      'a leak in an incarnation that ended before the run',
      { pid: (minute) => (minute < 70 ? 1 : minute), memoryMiB: (minute) => 70 + (minute < 70 ? minute : 0) },
      'a manager: memory in KiB',
    ],
    [
      'a descriptor every 15 minutes',
      { descriptors: (minute) => 20 + Math.floor(minute / 15) },
      'a manager: file descriptors',
    ],
    [
      'a log that is not compacted',
      { files: (minute) => ({ '/var/lib/nyx/manager/state.log': (minute * MIB) / 5 }) },
      'a: largest state log in KiB',
    ],
    ['a file that grows', { files: (minute) => ({ '/var/lib/nyx/new': minute * 2_000 }) }, 'a: other files in KiB'],
    [
      'empty files that accumulate',
      { files: (minute) => Object.fromEntries(Array.from({ length: minute }, (_, index) => [`/run/nyx/${index}`, 0])) },
      'a: other files',
    ],
  ])('catches %s', (_, behavior, quantity) => {
    expect(failuresOf(samplesOf(behavior))).toEqual([`${quantity} does not level off`]);
  });

  it('fails a long run whose restarts would have hidden a leak, but not a short run', () => {
    const restarting = { pid: (minute: number) => Math.floor(minute / 20) };
    expect(failuresOf(samplesOf(restarting))).toEqual(['no manager lived long enough to show a leak']);
    expect(failuresOf(samplesOf(restarting, 10))).toEqual([]);
  });

  it('fails after a violation or an early end, but not after a fencing under overload', () => {
    const step = { serial: 3, name: 'move', seconds: 9, violations: ['twice'], starved: ['fenced'] };
    expect(failuresOf([], [step])).toEqual(['step 3 (move): twice']);
    expect(summaryOf([], [], true).hasPassed).toBe(false);
  });
});
