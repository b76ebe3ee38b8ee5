/**
 * Compares the scheduler's decisions with those that `crm_simulate` made for the small clusters in `recorded/`: the
 * transition summary, the actions and their order. Needs no Pacemaker.
 */
import { expect, it } from 'vitest';
import { ownDecisions, readCases } from '../tools/recorded/case-files.ts';
import { expandOutline } from '../tools/recorded/outline.ts';

const cases = readCases();

it('has all recorded cases', () => {
  expect(cases.length).toBeGreaterThanOrEqual(150);
});

it.each(cases.map((each) => [each.name, each] as const))(
  'decides as Pacemaker does in %s',
  (_name, { outline, decisions }) => {
    expect(ownDecisions(expandOutline(outline))).toEqual(decisions);
  },
);
