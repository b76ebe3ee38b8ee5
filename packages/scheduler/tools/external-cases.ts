/** Finds the test cases that are not in the repository. See `docs/internals/external-cases.md`. */
import { readdirSync, statSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';

const GUIDE = 'See docs/internals/external-cases.md.';

/**
 * Returns the directory of a set of cases. Prints a notice and returns `null` if `NYX_TEST_CASES` is not set. Throws if
 * the set is missing or empty, so that a mistyped path cannot turn the tests off.
 */
export function externalCases(set: 'scheduler-conformance/cases' | 'cases/why', env = process.env): string | null {
  const root = env.NYX_TEST_CASES;
  if (!root) {
    console.log(`NYX_TEST_CASES is not set, so the checks that need ${set} are skipped. ${GUIDE}`);
    return null;
  }
  if (!isAbsolute(root)) throw new Error(`NYX_TEST_CASES is ${root}. Set it to an absolute path.`);
  const directory = join(root, set);
  if (!statSync(directory, { throwIfNoEntry: false })?.isDirectory() || readdirSync(directory).length === 0)
    throw new Error(`There are no cases in ${directory}. Correct or unset NYX_TEST_CASES. ${GUIDE}`);
  return directory;
}
