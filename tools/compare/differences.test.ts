import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HistoryEntry } from '@nyx/simulator/history';
import { describe, expect, it } from 'vitest';
import { differencesOf } from './differences.ts';
import { INTENDED_DIFFERENCES } from './intended-differences.ts';
import { A, B, type Shape } from './shape.ts';

const SHAPE: Shape = {
  resources: [{ id: 'db' }, { id: 'service', group: ['app', 'web'] }, { id: 'mail' }],
  constraints: [{ order: ['db', 'service'] }],
};

/** Builds a log of operations on A, one after the other. Operations joined by `+` overlap, and `off` is the loss of B. */
function logOf(text: string): readonly HistoryEntry[] {
  const entries = text.split(', ').flatMap((step): readonly object[] => {
    if (step === 'off') return [{ type: 'node-lost', node: B }];
    const runs = step.split(' + ').map((each) => each.split(' '));
    return (step.startsWith('monitor') ? ['end'] : ['begin', 'end']).flatMap((type) =>
      runs.map(([operation, resource, failed]) => ({ type, node: A, resource, operation, exitCode: failed ? 1 : 0 })),
    );
  });
  return [{ type: 'settled' }, ...entries].map((entry, atMs) => ({ ...entry, atMs }) as HistoryEntry);
}

describe('the comparison of two logs', () => {
  it.each([
    ['accepts any order of unrelated operations', 'start db, start mail', 'start mail, start db', []],
    ['accepts a monitor that repeats its failure', 'monitor db fails', 'monitor db fails, monitor db fails', []],
    [
      'reports a monitor that fails again after a recovery',
      'monitor db fails, start db',
      'monitor db fails, start db, monitor db fails',
      ['db on A: Nyx failed monitor, start; Pacemaker failed monitor, start, failed monitor'],
    ],
    [
      'reports a missed restart',
      'start app',
      'start app, stop app, start app',
      ['app on A: Nyx start; Pacemaker start, stop, start'],
    ],
    [
      'reports another final state',
      'start db fails',
      'start db',
      ['final state: Nyx nothing; Pacemaker db on A', 'db on A: Nyx failed start; Pacemaker start'],
    ],
    [
      'reports another order of indirectly ordered resources',
      'start web, start db',
      'start db, start web',
      ['start db on A, start web on A: Nyx in reverse order; Pacemaker in this order'],
    ],
    [
      'reports an overlap',
      'stop app + stop db',
      'stop app, stop db',
      ['stop app on A, stop db on A: Nyx at the same time; Pacemaker in this order'],
    ],
    [
      'reports a start before fencing',
      'start db, off',
      'off, start db',
      ['start db on A, off power on B: Nyx in this order; Pacemaker in reverse order'],
    ],
  ])('%s', (_, nyx, pacemaker, differences) => {
    expect(differencesOf(SHAPE, logOf(nyx), logOf(pacemaker))).toEqual(differences);
  });
});

it('explains every intended difference in the migration guide', () => {
  const guide = readFileSync(join(import.meta.dirname, '../../docs/guides/migrating-from-pacemaker.md'), 'utf8');
  const titles = Object.values(INTENDED_DIFFERENCES).map((each) => each.guide);
  expect(titles.filter((title) => !guide.includes(`**${title}.**`))).toEqual([]);
});
