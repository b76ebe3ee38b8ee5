/** `pnpm compare plans`: compares the scheduler of the working tree with that of another commit. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import * as scheduler from '../../packages/scheduler/src/index.ts';
import { readCase } from '../../packages/scheduler/tools/conformance-cases.ts';
import { externalCases } from '../../packages/scheduler/tools/external-cases.ts';
import { ownedCopy } from '../../packages/scheduler/tools/fuzz/documents.ts';
import { write } from '../../packages/scheduler/tools/fuzz/element.ts';
import { GENERATED_NOW_MS, generateWithAnyTheme } from '../../packages/scheduler/tools/fuzz/generate.ts';
import { shrink } from '../../packages/scheduler/tools/fuzz/shrink.ts';
import { type Answer, answerOf, type Input } from '../../packages/scheduler/tools/outcomes/answer.ts';
import { compareBuilds } from '../../packages/scheduler/tools/outcomes/compare-builds.ts';
import {
  type Difference,
  describeDifference,
  describeKinds,
  fault,
  question,
} from '../../packages/scheduler/tools/outcomes/difference.ts';
import { OtherBuild } from '../../packages/scheduler/tools/outcomes/other-build.ts';
import { Relations } from '../../packages/scheduler/tools/outcomes/relations.ts';
import { describeSteps } from '../../packages/scheduler/tools/outcomes/step.ts';
import { outlineOf } from '../../packages/scheduler/tools/recorded/outline.ts';
import { checkOut, commitToCompare, exit, REPOSITORY } from './checkout.ts';

const HELP = `pnpm compare plans [OPTION...] [COMMIT]: compare the working tree's scheduler with that of COMMIT

Compares outcomes, waits and what agents get, on generated clusters and on the conformance cases in NYX_TEST_CASES.
Prints each kind of difference with its inputs. The default is the commit in test/other-build/pinned-commit.
Its answers are kept in .cache/plans.

  --checkout DIR   Use this checkout instead of COMMIT
  --seeds N        The number of generated clusters (default: 2000)
  --from SEED      The first seed (default: 1)
  --no-cases       Leave out the conformance cases
  --kind PATTERN   Print only the kinds of difference that match, with their details
  --names N        Name N inputs of each kind (default: 4)

Show one input, with both summaries, the differences and this build's first plan:

  --case NAME, --seed N, --cib FILE
  --shrink         First reduce the input, while it keeps its first kind of difference
  --write FILE     Write the CIB

Exit status: 0 no fault, 1 a fault such as other fenced nodes or a lost wait, 2 usage error, 3 the pinned commit is missing.
See docs/internals/scheduler/comparisons.md.`;

function readOptions() {
  const [flag, text] = [{ type: 'boolean' }, { type: 'string' }] as const;
  const many = { checkout: text, seeds: text, from: text, 'no-cases': flag, kind: text, names: text };
  const one = { case: text, seed: text, cib: text, shrink: flag, write: text };
  try {
    return parseArgs({ options: { help: flag, ...many, ...one }, allowPositionals: true });
  } catch (error) {
    return exit(2, `${error}\n\n${HELP}`);
  }
}

const { values, positionals } = readOptions();
if (values.help) exit(0, HELP);

function numberOf(option: 'seeds' | 'from' | 'names' | 'seed', byDefault = 0): number {
  const text = values[option] ?? String(byDefault);
  return /^\d+$/.test(text) ? Number(text) : exit(2, `--${option} ${text} is not a whole number.`);
}

const selected = new RegExp(values.kind ?? '');
const other = new OtherBuild(
  resolve(values.checkout ?? checkOut(commitToCompare(positionals[0]))),
  join(REPOSITORY, '.cache', 'plans'),
);

interface Comparison {
  readonly theirs: Answer;
  readonly ours: Answer;
  /** Faults come first. */
  readonly differences: readonly Difference[];
}

async function compare(input: Input): Promise<Comparison> {
  const pending = other.answer(input);
  const ours = answerOf(scheduler, input);
  const theirs = await pending;
  const differences = differencesOf(input, theirs, ours).filter(({ kind }) => selected.test(kind));
  return { theirs, ours, differences: differences.sort((one, next) => Number(next.isFault) - Number(one.isFault)) };
}

function differencesOf({ cib, nowMs }: Input, theirs: Answer, ours: Answer): readonly Difference[] {
  if (theirs.kind !== 'planned')
    return theirs.kind === ours.kind ? [] : [question(`the other build ${theirs.kind}`, theirs.message)];
  if (ours.kind === 'planned') return compareBuilds(theirs, ours, new Relations(scheduler.readCib(cib, { nowMs })));
  if (ours.kind === 'failed') return [fault('throws', ours.message)];
  return [question(`refuses (${ours.message.replace(/^line .*?: /, '').replaceAll(/"[^"]*"/g, 'X')})`, ours.message)];
}

function* allInputs(): Generator<readonly [string, Input]> {
  const cases = values['no-cases'] ? null : externalCases('scheduler-conformance/cases');
  if (cases !== null) for (const name of readdirSync(cases)) yield [name, readCase(join(cases, name))];
  const from = numberOf('from', 1);
  for (let seed = from; seed < from + numberOf('seeds', 2000); seed += 1)
    yield [`seed ${seed}`, generateWithAnyTheme(seed)];
}

async function compareAll(): Promise<boolean> {
  const counts = {
    compared: 0,
    sameOutcome: 0,
    withoutDifference: 0,
    withFault: 0,
    refusedHere: 0,
    plannedByNeither: 0,
  };
  const found: { name: string; size: number; differences: readonly Difference[] }[] = [];
  for (const [name, input] of allInputs()) {
    const { theirs, ours, differences } = await compare(input);
    if (differences.length > 0) found.push({ name, size: input.cib.length, differences });
    if (differences.some(({ isFault }) => isFault)) counts.withFault += 1;
    if (theirs.kind === 'planned' && ours.kind === 'refused') counts.refusedHere += 1;
    if (theirs.kind !== 'planned' && ours.kind !== 'planned') counts.plannedByNeither += 1;
    if (theirs.kind !== 'planned' || ours.kind !== 'planned') continue;
    counts.compared += 1;
    if (!differences.some(({ kind }) => kind.startsWith('outcome'))) counts.sameOutcome += 1;
    if (differences.length === 0) counts.withoutDifference += 1;
  }
  // The smallest inputs are the best examples.
  found.sort((one, next) => one.size - next.size);
  if (values.kind !== undefined) {
    for (const { name, differences } of found.slice(0, numberOf('names', 20)))
      printSection(name, differences.slice(0, 4).map(describeDifference));
  }
  const byName = new Map(found.map(({ name, differences }) => [name, differences]));
  console.log(describeKinds(byName, numberOf('names', 4)).join('\n'));
  if (values.kind === undefined) console.log(JSON.stringify(counts));
  return counts.withFault === 0 && counts.compared > 0;
}

function printSection(title: string, lines: readonly string[]): void {
  console.log([`${title}:`, ...lines].join('\n  '));
}

async function shrunk({ cib, nowMs }: Input): Promise<Input> {
  const wanted = (await compare({ cib, nowMs })).differences[0]?.kind;
  if (wanted === undefined) return { cib, nowMs };
  const root = await shrink(ownedCopy(scheduler.parseXml(cib)), async (_, smaller) =>
    (await compare({ cib: smaller, nowMs })).differences.some(({ kind }) => kind === wanted),
  );
  printSection('Reduced input', outlineOf(root));
  return { cib: write(root), nowMs };
}

async function compareOne(whole: Input): Promise<boolean> {
  const input = values.shrink ? await shrunk(whole) : whole;
  if (values.write !== undefined) writeFileSync(values.write, input.cib);
  const { theirs, ours, differences } = await compare(input);
  const summaryOf = (answer: Answer) => (answer.kind === 'planned' ? answer.summary : [answer.message]);
  printSection('Summary of the other build', summaryOf(theirs));
  printSection('Summary of this build', summaryOf(ours));
  if (ours.kind === 'planned') printSection('First plan of this build', describeSteps(ours.firstPlan));
  printSection('Differences', differences.map(describeDifference));
  return !differences.some(({ isFault }) => isFault);
}

function namedInput(): Input | null {
  if (values.seed !== undefined) return generateWithAnyTheme(numberOf('seed'));
  if (values.cib !== undefined) {
    const cib = readFileSync(values.cib, 'utf8');
    const savedAt = scheduler.parseXml(cib).attributes['execution-date'];
    return { cib, nowMs: savedAt === undefined ? GENERATED_NOW_MS : Number(savedAt) * 1000 };
  }
  if (values.case === undefined) return null;
  return readCase(
    join(externalCases('scheduler-conformance/cases') ?? exit(2, '--case needs NYX_TEST_CASES.'), values.case),
  );
}

try {
  const input = namedInput();
  process.exitCode = (await (input ? compareOne(input) : compareAll())) ? 0 : 1;
} finally {
  other.close();
}
