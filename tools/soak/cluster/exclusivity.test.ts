import type { HistoryEntry } from '@nyx/simulator/history';
import { describe, expect, it } from 'vitest';
import { findDuplicates } from './exclusivity.ts';

function ran(operation: string, resource: string, node: string, exitCode = 0): readonly HistoryEntry[] {
  const place = { atMs: 0, operation, resource, node };
  return [
    { ...place, type: 'begin' },
    { ...place, type: 'end', exitCode },
  ];
}

const duplicatesIn = (...log: readonly (readonly HistoryEntry[])[]) =>
  findDuplicates(log.flat(), 'data').map(({ message }) => message);

describe('resources that run twice', () => {
  it('accepts a start after a stop or a power loss on the other node', () => {
    const lost = [{ atMs: 0, type: 'node-lost', node: 'b' }] as const;
    expect(
      duplicatesIn(
        ran('start', 'web', 'a'),
        ran('stop', 'web', 'a'),
        ran('start', 'web', 'b'),
        lost,
        ran('start', 'web', 'a'),
      ),
    ).toEqual([]);
  });

  it('counts a resource as running after a failed start and a failed stop', () => {
    expect(duplicatesIn(ran('start', 'web', 'a', 1), ran('stop', 'web', 'a', 1), ran('start', 'web', 'b'))).toEqual([
      'the start of web on b began while a had it',
    ]);
  });

  it('lets a promotable resource start on both nodes, but be promoted on only one', () => {
    const promoted = [ran('start', 'data', 'a'), ran('start', 'data', 'b'), ran('promote', 'data', 'a')];
    expect(duplicatesIn(...promoted, ran('demote', 'data', 'a'), ran('promote', 'data', 'b'))).toEqual([]);
    expect(duplicatesIn(...promoted, ran('promote', 'data', 'b'))).toEqual([
      'the promote of data on b began while a had it',
    ]);
  });
});
