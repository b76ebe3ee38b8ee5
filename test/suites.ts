/**
 * Divides the test files between `pnpm test` (the quick suite) and the slow suite, which `pnpm test:all` adds.
 *
 * Only the slow suite is listed. The quick suite is every other test file, so each file is in exactly one of the two.
 */
import { globSync } from 'node:fs';
import { join, matchesGlob } from 'node:path';

const REPOSITORY = join(import.meta.dirname, '..');

/** Globs relative to the repository. */
const SLOW: readonly string[] = [
  // Tests with real nodes. One of these files stays in the quick suite.
  'test/namespaces/!(failover).test.ts',
  // Comparisons with the OCF scripts and with Pacemaker.
  'packages/agents/test/builtin-parity.test.ts',
  'packages/crm/test/import/conformance.test.ts',
  // Tests that build an installation or a library first.
  'packages/crm/test/query-worker/installed-worker.test.ts',
  'packages/membership/test/packed-client.test.ts',
  // Random input to the ring, and the simulator's command line.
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
