/** Runs the unmutated tests once, to check that they pass and to learn which tests can catch each mutant. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { digestOf, type Instrumented, type Mutant } from './mutants.ts';
import { type Observations, SEEN } from './switches.ts';
import type { TestProcess } from './test-process.ts';

export interface CoveredTest {
  readonly file: string;
  readonly id: string;
  readonly name: string;
  readonly cpuMs: number;
  /** The numbers of the mutants that would change something during this test. */
  readonly reaches: readonly number[];
}

export interface FileCoverage {
  /** Changes with the text of the test file. */
  readonly digest: string;
  readonly tests: readonly CoveredTest[];
  /** The numbers of the mutants in code that runs while its module is loaded. */
  readonly loadTime: readonly number[];
}

function reachedBy({ sites }: Instrumented, observations: Observations): readonly number[] {
  const numbers = observations.flatMap(([site, bits]) =>
    (sites[site]?.mutants ?? [])
      .filter(({ constant }) => constant === null || bits !== SEEN[`${constant}`])
      .map(({ number }) => number),
  );
  return [...new Set(numbers)];
}

/** Returns the coverage of a test file, from `directory` if the file has not changed. Throws if a test fails. */
export async function coverageOf(
  { root, directory, file }: { readonly root: string; readonly directory: string; readonly file: string },
  instrumented: Instrumented,
  tests: TestProcess,
): Promise<FileCoverage> {
  const digest = digestOf(file, readFileSync(join(root, file), 'utf8'));
  const saved = join(directory, `coverage-${digest.slice(0, 16)}.json`);
  if (existsSync(saved)) return JSON.parse(readFileSync(saved, 'utf8')) as FileCoverage;
  const result = await tests.run({ file, mutant: null });
  if (result.type !== 'passed') {
    const problem = result.type === 'failed' ? `${result.name}: ${result.error}` : file;
    throw new Error(`A test fails without a mutant, so it must be fixed first. ${problem}`);
  }
  const loaded = (result.tests.at(-1)?.loadTimeSites ?? []).map((site) => [site, SEEN.other] as const);
  const coverage: FileCoverage = {
    digest,
    tests: result.tests.map(({ id, name, cpuMs, observations }) => {
      return { file, id, name, cpuMs, reaches: reachedBy(instrumented, observations) };
    }),
    loadTime: reachedBy(instrumented, loaded),
  };
  writeFileSync(saved, JSON.stringify(coverage));
  return coverage;
}

/** The cost of selecting a test and loading its file. */
export const RUN_OVERHEAD_MS = 30;
/** A test that takes less CPU time simulates no cluster, and runs before all that do. */
const FAST_MS = 60;
/** Mutants within this many lines count as the same piece of code. */
const NEAR_LINES = 25;

export interface RelatedTests {
  /** The most promising test is first. */
  readonly tests: readonly CoveredTest[];
  readonly needsNewProcess: boolean;
  /** Changes if a file of these tests changes. */
  readonly digest: string;
}

/**
 * Returns the tests that can catch the mutant. A test comes early if it is fast, and if it reaches code near the mutant
 * that few other tests reach: such a test was probably written for this code.
 */
export function relatedTests(mutant: Mutant, all: readonly Mutant[], files: readonly FileCoverage[]): RelatedTests {
  const tests = files.flatMap((file) => file.tests);
  const inFile = all.filter(({ path }) => path === mutant.path);
  const direct = tests.filter(({ reaches }) => reaches.includes(mutant.number));
  const needsNewProcess = direct.length === 0 && files.some(({ loadTime }) => loadTime.includes(mutant.number));
  const numbers = new Set(inFile.map(({ number }) => number));
  const related = needsNewProcess ? tests.filter(({ reaches }) => reaches.some((each) => numbers.has(each))) : direct;
  const nearby = inFile.filter(({ line }) => needsNewProcess || Math.abs(line - mutant.line) <= NEAR_LINES);
  const counts = new Map(nearby.map(({ number }) => [number, 0]));
  const reached = related.map(({ reaches }) => reaches.filter((number) => counts.has(number)));
  for (const number of reached.flat()) counts.set(number, (counts.get(number) ?? 0) + 1);
  const ranked = related.map((test, index) => {
    const rarity = (reached[index] ?? []).reduce((sum, number) => sum + 1 / (counts.get(number) ?? 1), 0);
    return { test, isFast: Number(test.cpuMs < FAST_MS), promise: rarity / (test.cpuMs + RUN_OVERHEAD_MS) };
  });
  const paths = new Set(related.map(({ file }) => file));
  return {
    tests: ranked
      .toSorted((one, other) => other.isFast - one.isFast || other.promise - one.promise)
      .map(({ test }) => test),
    needsNewProcess,
    digest: digestOf(files.filter(({ tests: [first] }) => first && paths.has(first.file)).map(({ digest }) => digest)),
  };
}
