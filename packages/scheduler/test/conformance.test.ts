/**
 * Runs the conformance cases, if they are available. `pnpm compare conformance NAME` prints the differences of one case.
 * Update the list with `-u` only if a documented rule explains each new line.
 */
import { expect, it } from 'vitest';
import { compareCases } from '../tools/conformance-cases.ts';
import { externalCases } from '../tools/external-cases.ts';
import { listResults } from '../tools/outcomes/pacemaker.ts';

const CASES = externalCases('scheduler-conformance/cases');

it.skipIf(CASES === null)(
  'ends each conformance case as Pacemaker does, with all needed waits, or differs as listed',
  async () => {
    await expect(listResults(compareCases(CASES ?? ''))).toMatchFileSnapshot('golden/conformance-differences.txt');
  },
  120_000,
);
