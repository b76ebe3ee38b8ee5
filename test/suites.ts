/**
 * Divides the test files into three suites. `pnpm test` runs the quick suite, and `pnpm test all` runs all three.
 * For each commit, CI runs the quick suite, at least half of the simulated suite, and a part of the slow suite.
 */
import { globSync } from 'node:fs';
import { join, matchesGlob } from 'node:path';

const REPOSITORY = join(import.meta.dirname, '..');

/** Each suite is also a value of Vitest's `--mode`. */
export const SUITES = ['quick', 'simulated', 'slow'] as const;
type Suite = (typeof SUITES)[number];

/** Tests that run hundreds of simulated clusters. They need no software, but take about as long as the quick suite. */
const SIMULATED: readonly string[] = [
  'packages/simulator/test/managed/*.test.ts',
  'packages/simulator/test/{cluster-scripts,japanese,mutants}.test.ts',
];

/** Glob patterns for the test files of the slow suite, relative to the repository root. */
const SLOW: readonly string[] = [
  // Tests that start real cluster nodes are slow. Only `failover.test.ts` stays in the quick suite.
  'test/namespaces/*/!(failover).test.ts',
  // Slow tests that compare Nyx with the OCF agent scripts and with Pacemaker.
  'packages/agents/test/builtin-parity.test.ts',
  'packages/import/test/conformance.test.ts',
  'packages/import/test/operations.test.ts',
  // Runs real database servers.
  'packages/agents/test/{mariadb,postgresql,redis}-driver.test.ts',
  // Slow because it first builds an installation.
  'packages/crm/test/query-worker/installed-worker.test.ts',
  // Every routine procedure runs in dozens of simulated clusters.
  'packages/simulator/test/managed/no-disturbance.test.ts',
  // Counts the work of a large simulated cluster.
  'packages/simulator/test/managed/many-resources.test.ts',
  // The model checker needs a C compiler.
  'test/model/*.test.ts',
  // Slow tests that fuzz the membership protocol or run the simulator's command line.
  'packages/membership/test/fuzz.test.ts',
  'packages/simulator/test/{command,seeds}.test.ts',
];

function suiteOf(file: string): Suite {
  if (SLOW.some((glob) => matchesGlob(file, glob))) return 'slow';
  return SIMULATED.some((glob) => matchesGlob(file, glob)) ? 'simulated' : 'quick';
}

const testFiles = (): readonly string[] =>
  globSync('{packages,test,tools}/**/*.test.ts', { cwd: REPOSITORY, exclude: ['**/node_modules'] }).toSorted();

/** Returns the test files of a suite, sorted and relative to the repository. */
export const filesOf = (suite: Suite): readonly string[] => testFiles().filter((file) => suiteOf(file) === suite);

/** Returns the test files that Vitest omits in `mode`, like {@link filesOf}. A mode that is not a suite omits none. */
export const omittedIn = (mode: string): readonly string[] =>
  SUITES.some((suite) => suite === mode) ? testFiles().filter((file) => suiteOf(file) !== mode) : [];
