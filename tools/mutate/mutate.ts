/** `pnpm mutate`: measures how many generated mutants of the safety code the tests catch. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { coverageOf, type FileCoverage, type RelatedTests, relatedTests } from './coverage.ts';
import { EQUIVALENT } from './equivalent.ts';
import { digestOf, type Instrumented, instrument, type Mutant, sampleOf } from './mutants.ts';
import { REPOSITORY, SUBJECTS, sourceFiles, testFiles } from './subjects.ts';
import { TestProcess } from './test-process.ts';
import { tryMutant, type Verdict } from './trial.ts';

const TARGET_PERCENT = 90;

const HELP = `pnpm mutate [SELECTION...]: run a random sample of generated mutants against their related tests

  SELECTION     Sample only from this subject, file, FILE:LINE or mutant ID. FILE is the end of a path.
                The subjects are ${Object.keys(SUBJECTS).join(', ')}.
  --count N     Size of the sample (default: 100)
  --seed TEXT   Selects the sample (default: the current commit)
  --limit N     CPU time of the tests for one mutant, in seconds (default: 60)

Run the command again to resume it. Delete .cache/mutants after a change to a test helper or to code that is not mutated.

Exit status: 0 the tests caught ${TARGET_PERCENT} % of the mutants that are not equivalent, 1 they caught fewer, 2 error.
`;

/** A line of the results file. */
interface Result {
  readonly id: string;
  /** The digest of the related tests. */
  readonly tests: string;
  readonly limitMs: number;
  readonly verdict: Verdict;
}

interface Options {
  readonly selections: readonly string[];
  readonly count: number;
  readonly seed: string;
  readonly limitMs: number;
}

function positiveNumber(name: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new Error(`--${name} must be a positive whole number, not "${text}".`);
  return Number(text);
}

/** A fixed seed would overstate the score, because the survivors of its sample get tests. */
const currentCommit = (): string =>
  execFileSync('git', ['rev-parse', '--short=12', 'HEAD'], { cwd: REPOSITORY, encoding: 'utf8' }).trim();

/** Returns the mutants of the current sources, and the directory for the results that are valid for those sources. */
async function prepare(): Promise<{ readonly directory: string; readonly instrumented: Instrumented }> {
  const files = sourceFiles().map((file) => ({ ...file, text: readFileSync(join(REPOSITORY, file.path), 'utf8') }));
  const directory = join(REPOSITORY, '.cache', 'mutants', digestOf(REPOSITORY, files).slice(0, 12));
  const saved = join(directory, 'mutants.json');
  mkdirSync(directory, { recursive: true });
  if (!existsSync(saved)) writeFileSync(saved, JSON.stringify(await instrument(files)));
  return { directory, instrumented: JSON.parse(readFileSync(saved, 'utf8')) as Instrumented };
}

function selected(mutants: readonly Mutant[], selections: readonly string[]): readonly Mutant[] {
  const matches = ({ subject, id, path, line }: Mutant, selection: string): boolean =>
    [subject, id].includes(selection) ||
    [`/${path}`, `/${path}:${line}`].some((each) => each.endsWith(`/${selection}`));
  const unknown = selections.find((selection) => !mutants.some((mutant) => matches(mutant, selection)));
  if (unknown !== undefined) throw new Error(`No mutant matches ${unknown}. See pnpm mutate --help.`);
  return mutants.filter((mutant) => selections.length === 0 || selections.some((each) => matches(mutant, each)));
}

function describe({ id, path, line, original, replacement }: Mutant, verdict: Verdict): string {
  if (verdict.type === 'killed') return `killed    ${id} by ${verdict.by}`;
  const why = {
    'not-reached': 'not reached by any test',
    'not-caught': `not caught by ${verdict.related} tests`,
    limit: `not caught within the limit, by ${verdict.passed} of ${verdict.related} tests`,
  }[verdict.type];
  return `SURVIVED  ${id} at ${path}:${line}, ${why}\n  - ${original.slice(0, 200)}\n  + ${replacement.slice(0, 200)}`;
}

/** Prints the score of each subject and the total, and returns whether the total meets the target. */
function reportScore(sample: readonly Mutant[], killed: ReadonlySet<Mutant>): boolean {
  const scoreOf = (mutants: readonly Mutant[]) => {
    const equivalent = mutants.filter(({ id }) => id in EQUIVALENT).length;
    const caught = mutants.filter((mutant) => killed.has(mutant)).length;
    const survived = mutants.length - equivalent - caught;
    const percent = survived === 0 ? 100 : Math.floor((100 * caught) / (caught + survived));
    return { mutants: mutants.length, equivalent, killed: caught, survived, percent };
  };
  const subjects = [...Map.groupBy(sample, ({ subject }) => subject)].toSorted(([a], [b]) => a.localeCompare(b));
  const total = scoreOf(sample);
  console.table({ ...Object.fromEntries(subjects.map(([subject, mutants]) => [subject, scoreOf(mutants)])), total });
  return total.percent >= TARGET_PERCENT;
}

/** Whether a saved result is still valid: its killing test exists, or no related test has changed and the limit is no higher. */
function stillHolds({ verdict, ...saved }: Result, { tests, digest }: RelatedTests, limitMs: number): boolean {
  if (saved.tests === digest) return verdict.type !== 'limit' || saved.limitMs >= limitMs;
  return verdict.type === 'killed' && tests.some(({ file, name }) => verdict.by.endsWith(`${file} > ${name}`));
}

async function mutate({ selections, count, seed, limitMs }: Options): Promise<boolean> {
  const { directory, instrumented } = await prepare();
  const { mutants } = instrumented;
  const gone = Object.keys(EQUIVALENT).filter((id) => !mutants.some((mutant) => mutant.id === id));
  if (gone.length > 0) console.log(`These mutants no longer exist. Remove them from equivalent.ts: ${gone.join(', ')}`);
  const sample = sampleOf(selected(mutants, selections), seed, count);
  console.log(
    `Trying ${sample.length} of ${mutants.length} mutants with the seed ${seed}. The results are in ${directory}.`,
  );
  const resultsFile = join(directory, 'results.jsonl');
  const lines = existsSync(resultsFile) ? readFileSync(resultsFile, 'utf8').split('\n').slice(0, -1) : [];
  const results = lines.map((line) => JSON.parse(line) as Result);
  const worker = new TestProcess(REPOSITORY, directory, instrumented.texts);
  const killed = new Set<Mutant>();
  try {
    const coverage: FileCoverage[] = [];
    for (const file of testFiles())
      coverage.push(await coverageOf({ root: REPOSITORY, directory, file }, instrumented, worker));
    for (const mutant of sample.filter(({ id }) => !(id in EQUIVALENT))) {
      const related = relatedTests(mutant, mutants, coverage);
      let verdict = results.findLast(
        (result) => result.id === mutant.id && stillHolds(result, related, limitMs),
      )?.verdict;
      if (verdict === undefined) {
        verdict = await tryMutant(mutant.number, related, limitMs, worker);
        const result: Result = { id: mutant.id, tests: related.digest, limitMs, verdict };
        appendFileSync(resultsFile, `${JSON.stringify(result)}\n`);
      }
      if (verdict.type === 'killed') killed.add(mutant);
      console.log(describe(mutant, verdict));
    }
  } finally {
    await worker.close();
  }
  return reportScore(sample, killed);
}

try {
  const { values, positionals: selections } = parseArgs({
    allowPositionals: true,
    options: {
      count: { type: 'string', default: '100' },
      seed: { type: 'string' },
      limit: { type: 'string', default: '60' },
      help: { type: 'boolean', default: false },
    },
  });
  const [count, limitMs] = [positiveNumber('count', values.count), 1000 * positiveNumber('limit', values.limit)];
  if (values.help) console.log(HELP);
  else process.exitCode = (await mutate({ selections, count, seed: values.seed ?? currentCommit(), limitMs })) ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}
