/** Runs the scheduler on the conformance cases, and counts the plans that agree with Pacemaker's. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { errorMessage } from '@nyx/foundation';
import { compareCase, expectedResult } from './compare-case.ts';
import { caseClockMs, modelInScope, planForComparison } from './comparison-shape.ts';
import { externalCases } from './external-cases.ts';

const USAGE = `Usage: pnpm compare conformance [OPTION...]

Compare the scheduler's plans with the conformance cases in NYX_TEST_CASES.

  --cases DIR   Use the cases in DIR instead
  --only NAME   Run one case
  --out DIR     Write each plan to DIR/NAME.json
  --json        Print only the figures, without the differences`;

function main(): void {
  const { values } = parseArgs({
    options: {
      cases: { type: 'string' },
      out: { type: 'string' },
      only: { type: 'string' },
      json: { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) return console.log(USAGE);
  const cases = values.cases ?? externalCases('scheduler-conformance/cases');
  if (cases === null) throw new Error('Set NYX_TEST_CASES, or pass --cases DIR.');
  const names = (values.only ? [values.only] : readdirSync(cases)).filter((name) =>
    existsSync(join(cases, name, 'cib.xml')),
  );
  if (names.length === 0)
    throw new Error(`${cases} has no ${values.only ?? '*'}/cib.xml. Check the name and the path.`);
  if (values.out) mkdirSync(values.out, { recursive: true });

  const figures = { outOfScope: 0, agree: 0, agreeWithStatus: 0 };
  for (const name of names) {
    const folder = join(cases, name);
    try {
      const model = modelInScope(readFileSync(join(folder, 'cib.xml'), 'utf8'), caseClockMs(folder));
      if (!model) {
        figures.outOfScope += 1;
        continue;
      }
      const plan = planForComparison(model);
      if (values.out) writeFileSync(join(values.out, `${name}.json`), JSON.stringify(plan));
      const { agrees, hasSameStatus, lines } = compareCase(expectedResult(folder), plan);
      if (agrees) figures.agree += 1;
      if (agrees && hasSameStatus) figures.agreeWithStatus += 1;
      if (!values.json && lines.length > 0) console.log([name, ...lines].join('\n  '));
    } catch (error) {
      console.error(`${name}:`, error);
      process.exitCode = 1;
    }
  }
  console.log(JSON.stringify({ cases: names.length - figures.outOfScope, ...figures }));
}

try {
  main();
} catch (error) {
  console.error(errorMessage(error));
  process.exitCode = 2;
}
