/** Prints how the outcomes of the conformance cases differ from those under Pacemaker. */
import { parseArgs } from 'node:util';
import { errorMessage } from '@nyx/foundation';
import { compareCases } from './conformance-cases.ts';
import { externalCases } from './external-cases.ts';
import { describeDifference } from './outcomes/difference.ts';
import { describeResults } from './outcomes/pacemaker.ts';

const USAGE = `Usage: pnpm compare conformance [--cases DIR] [NAME...]

Compare the scheduler's outcomes and waits with Pacemaker's, in the conformance cases in NYX_TEST_CASES or in DIR.
Prints the differences of each case, then their kinds and the figures. "There" is Pacemaker, and "here" is Nyx.`;

function main(): void {
  const options = { cases: { type: 'string' }, help: { type: 'boolean' } } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  if (values.help) return console.log(USAGE);
  const cases = values.cases ?? externalCases('scheduler-conformance/cases');
  if (cases === null) throw new Error('Set NYX_TEST_CASES, or pass --cases DIR.');
  const results = compareCases(cases, positionals.length > 0 ? positionals : undefined);
  for (const [name, differences] of results) {
    if (differences?.length) console.log([name, ...differences.map(describeDifference)].join('\n  '));
  }
  console.log(describeResults(results));
}

try {
  main();
} catch (error) {
  console.error(errorMessage(error));
  process.exitCode = 2;
}
