/** Tests the selection of matrix cells, and runs one row of each matrix. `pnpm sim --matrix` runs them all. */
import { expect, test } from 'vitest';
import { selectCells } from '../src/command-line/matrix.ts';
import type { MatrixSelection } from '../src/command-line/options.ts';

/** A generous timeout for busy machines. The tests use only virtual time. */
const DEADLINE_MS = 600_000;

const namesOf = (selection: MatrixSelection): readonly string[] => selectCells(selection).map(({ name }) => name);

test.each(['failures', 'interruptions', 'sick-hosts', 'procedures', 'recoveries'] as const)(
  'the parts of the matrix of %s contain each cell once',
  (name) => {
    const all = namesOf({ name, part: 1, parts: 1, cell: null });
    const inParts = [1, 2, 3].flatMap((part) => namesOf({ name, part, parts: 3, cell: null }));
    expect(inParts.toSorted()).toEqual([...new Set(all)].toSorted());
  },
);

test.each([
  ...selectCells({ name: 'failures', part: 1, parts: 1, cell: 'promotable/*/always/ignore' }),
  ...selectCells({ name: 'failures', part: 1, parts: 1, cell: 'cloned-group-first/probe-and-stop/everywhere/*/*' }),
  ...selectCells({ name: 'interruptions', part: 1, parts: 1, cell: 'promotable/*/power-loss-1/2-nodes-dc-1' }),
  ...selectCells({ name: 'sick-hosts', part: 1, parts: 1, cell: 'system-disk/active/*/bmc/lasts' }),
  ...selectCells({ name: 'procedures', part: 1, parts: 1, cell: 'rename-volume/bmc/alone' }),
  ...selectCells({ name: 'recoveries', part: 1, parts: 1, cell: 'written-again/bmc/joins/discard' }),
])('$name passes', { timeout: DEADLINE_MS }, ({ run }) => expect(() => run()).not.toThrow());
