/** Checks that a test on real daemons follows each documented procedure for an operator. */
import { expect, test } from 'vitest';
import { pageAt } from '../documentation/command-lines.ts';
import { PROCEDURES, procedureOf } from '../documentation/procedures.ts';
import { SITUATIONS } from '../namespaces/operation/troubleshooting/situations.ts';

const DRBD_GUIDE = 'test/machines/drbd-guide/recovery-procedures.ts';

/** The procedures that need more than two hosts with nginx, each with the file and the name of its test. */
const ELSEWHERE = [
  ['a node that may have newer data', DRBD_GUIDE, 'last-survivor-lost'],
  ['The absent host may have newer DRBD data', DRBD_GUIDE, 'last-survivor-lost'],
  ['Split brain', DRBD_GUIDE, 'split-brain'],
  ['The remaining host cannot win', 'test/namespaces/witness/witness.test.ts', 'recover overrides the record'],
  ['The last primary of a database', 'test/namespaces/recipes/databases/faults.ts', 'abandoned-primary'],
  ['A database replica', 'test/namespaces/recipes/databases/faults.ts', 'discarded-log'],
] as const;

test.each(ELSEWHERE)('the test of "%s" is in %s', (_title, path, name) => {
  expect(pageAt(path)).toContain(`'${name}`);
});

test('every section and row of Troubleshooting, and every case that needs an operator, has a test', () => {
  const titles = [...SITUATIONS.flatMap(({ follows }) => follows), ...ELSEWHERE.map(([title]) => title)];
  const tested = titles.map(procedureOf);
  const untested = PROCEDURES.filter((each) => !tested.includes(each)).map(({ title }) => title);
  expect(untested, 'add a situation in test/namespaces/operation/troubleshooting').toEqual([]);
});
