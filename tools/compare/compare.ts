/** `pnpm compare pacemaker`: runs the same scenarios on Nyx and on Pacemaker, and reports where they differ. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { checkHistory, describeEntry } from '@nyx/simulator/history';
import { layOutInstalled } from '../lab/installed-form.ts';
import { LabDirectory } from '../lab/lab-directory.ts';
import { findProgram } from '../lab/packages.ts';
import { differencesOf } from './differences.ts';
import { INTENDED_DIFFERENCES } from './intended-differences.ts';
import { nyxFrom } from './nyx.ts';
import { PACEMAKER } from './pacemaker.ts';
import type { Product } from './product.ts';
import { SCENARIOS, type Scenario } from './scenarios.ts';
import { type Outcome, Testbed } from './testbed.ts';

const HELP = `pnpm compare pacemaker [OPTION...] [SCENARIO...]: run scenarios on Nyx and Pacemaker, and compare them

  --reuse PRODUCT   Use the saved results of nyx or pacemaker instead of running it; can be given twice
  --log             Print the agents' log of each scenario

A scenario passes if the history checker accepts Nyx's log, and the final state and the order of operations differ
from Pacemaker's exactly as tools/compare/intended-differences.ts says. Results are saved in .cache/compare.

Scenarios: ${Object.keys(SCENARIOS).join(' ')}

Exit status: 0 all scenarios passed, 1 failure, 2 usage error, 3 not root or Pacemaker is missing.
`;

type Named = readonly [name: string, scenario: Scenario];

const fileOf = (product: Product['name'], name: string): string =>
  join(import.meta.dirname, '..', '..', '.cache', 'compare', product.toLowerCase(), `${name}.json`);

function exit(status: number, message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(status);
}

async function runAll(product: Product, scenarios: readonly Named[]): Promise<void> {
  const parent = mkdtempSync(join(tmpdir(), 'nyx-compare-'));
  const testbed = new Testbed(new LabDirectory(join(parent, 'lab')), product);
  try {
    for (const [name, scenario] of scenarios) {
      const startedMs = performance.now();
      const outcome = await testbed.run(scenario);
      const file = fileOf(product.name, name);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, JSON.stringify(outcome));
      const seconds = Math.round((performance.now() - startedMs) / 1000);
      process.stderr.write(`${product.name} ran ${name} in ${seconds} s${outcome.error ? `: ${outcome.error}` : ''}\n`);
    }
  } finally {
    await testbed.end();
    rmSync(parent, { recursive: true, force: true });
  }
}

function savedOutcome(product: Product['name'], name: string): Outcome {
  if (!existsSync(fileOf(product, name))) return { entries: [], error: 'no saved result' };
  return JSON.parse(readFileSync(fileOf(product, name), 'utf8')) as Outcome;
}

function problemsOf([name, { shape }]: Named, nyx: Outcome, pacemaker: Outcome): readonly string[] {
  if (nyx.error !== null) return [`Nyx did not finish: ${nyx.error}`];
  if (pacemaker.error !== null) return [`Pacemaker did not finish: ${pacemaker.error}`];
  const [actual, expected] = [
    differencesOf(shape, nyx.entries, pacemaker.entries),
    INTENDED_DIFFERENCES[name]?.lines ?? [],
  ];
  return [
    ...checkHistory(nyx.entries).map(({ rule, message }) => `Nyx violates ${rule}: ${message}`),
    ...actual.filter((line) => !expected.includes(line)),
    ...expected.filter((line) => !actual.includes(line)).map((line) => `expected, but not seen: ${line}`),
  ];
}

/** Prints the verdict on a scenario, and returns whether it passed. */
function report([name, scenario]: Named, printsLog: boolean): boolean {
  const [nyx, pacemaker] = [savedOutcome('Nyx', name), savedOutcome('Pacemaker', name)];
  const problems = problemsOf([name, scenario], nyx, pacemaker);
  const logOf = (product: string, { entries }: Outcome) =>
    entries.map((entry) => `${product}: ${describeEntry(entry)}`);
  const details = [
    ...problems,
    ...checkHistory(pacemaker.entries).map(({ rule, message }) => `note: Pacemaker violates ${rule}: ${message}`),
    ...(printsLog ? [...logOf('Nyx', nyx), ...logOf('Pacemaker', pacemaker)] : []),
  ];
  const intended = INTENDED_DIFFERENCES[name];
  const reason = intended ? ` (intended difference: ${intended.guide})` : '';
  console.log([`${problems.length === 0 ? 'ok  ' : 'FAIL'}  ${name}${reason}`, ...details].join('\n        '));
  return problems.length === 0;
}

function parseCommandLine() {
  const options = {
    reuse: { type: 'string', multiple: true },
    log: { type: 'boolean' },
    help: { type: 'boolean' },
  } as const;
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return exit(2, String(error));
  }
}

const {
  values: { reuse = [], log = false, help },
  positionals,
} = parseCommandLine();
if (help) {
  process.stdout.write(HELP);
  process.exit(0);
}
for (const name of reuse) if (name !== 'nyx' && name !== 'pacemaker') exit(2, `Unknown product ${name}. See --help.`);
for (const name of positionals) if (!Object.hasOwn(SCENARIOS, name)) exit(2, `Unknown scenario ${name}. See --help.`);
if (!reuse.includes('pacemaker') && (process.getuid?.() !== 0 || findProgram('pacemakerd') === null)) {
  exit(3, 'Pacemaker cannot run. As root, run: pnpm lab packages --install --software');
}
const chosen = Object.entries(SCENARIOS).filter(([name]) => positionals.length === 0 || positionals.includes(name));
const products = [
  ...(reuse.includes('nyx') ? [] : [nyxFrom(await layOutInstalled())]),
  ...(reuse.includes('pacemaker') ? [] : [PACEMAKER]),
];
// The clusters mostly wait, so they run at the same time, each in its own lab.
await Promise.all(products.map((product) => runAll(product, chosen)));
const failed = chosen.filter((each) => !report(each, log)).length;
console.log(`${chosen.length - failed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
