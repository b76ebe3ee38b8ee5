/**
 * Divides the test files between `pnpm test` (the quick suite) and the slow suite, which `pnpm test:all` adds.
 *
 * Only the slow suite is listed. The quick suite is every other test file, so each file is in exactly one of the two.
 */
import { globSync } from 'node:fs';
import { join, matchesGlob } from 'node:path';

const REPOSITORY = join(import.meta.dirname, '..');

/** Glob patterns for the test files of the slow suite, relative to the repository root. */
const SLOW: readonly string[] = [
  // Tests that start real cluster nodes are slow. Only `failover.test.ts` stays in the quick suite.
  'test/namespaces/!(failover).test.ts',
  // Slow tests that compare Nyx with the OCF agent scripts and with Pacemaker.
  'packages/agents/test/builtin-parity.test.ts',
  'packages/import/test/conformance.test.ts',
  // Tests that are slow because they first build an installation or a library.
  'packages/crm/test/query-worker/installed-worker.test.ts',
  'packages/membership/test/packed-client.test.ts',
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

const isSlow = (file: string): boolean => SLOW.some((glob) => matchesGlob(file, glob));

/**
 * Returns the test files that Vitest's `--mode quick` or `--mode slow` omits, sorted and relative to the repository.
 * Other modes omit none.
 */
export function omittedIn(mode: string): readonly string[] {
  if (mode !== 'quick' && mode !== 'slow') return [];
  return globSync('{packages,test,tools}/**/*.test.ts', { cwd: REPOSITORY, exclude: ['**/node_modules'] })
    .filter((file) => isSlow(file) === (mode === 'quick'))
    .toSorted();
}
