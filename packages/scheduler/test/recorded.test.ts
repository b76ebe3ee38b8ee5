/**
 * Compares the scheduler's decisions with those that `crm_simulate` made for the small clusters in `recorded/`: the
 * transition summary, the actions and their order. Needs no Pacemaker.
 */

import { expect, it } from 'vitest';
import { differenceOf } from '../tools/fuzz/plan-facts.ts';
import { differenceDigest, differenceLines, RECORDED_DIFFERENCES } from '../tools/intended-differences.ts';
import { ownDecisions, readCases } from '../tools/recorded/case-files.ts';
import { expandOutline } from '../tools/recorded/outline.ts';

const cases = readCases();

it('has all recorded cases', () => {
  expect(cases.length).toBeGreaterThanOrEqual(136);
  expect(cases.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(RECORDED_DIFFERENCES)));
});

it.each(cases.map((each) => [each.name, each] as const))(
  'decides as Pacemaker does, or differs exactly as listed, in %s',
  (name, { outline, decisions }) => {
    const lines = differenceLines(differenceOf(decisions, ownDecisions(expandOutline(outline))));
    expect(differenceDigest(lines), [name, ...lines].join('\n')).toBe(RECORDED_DIFFERENCES[name]?.digest);
  },
);
