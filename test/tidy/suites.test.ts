/** Checks that the suites together cover every test file. The file lists come from Vitest itself. */
import { execFileSync } from 'node:child_process';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { SUITES } from '../suites.ts';
import { ROOT, repositoryFiles } from './repository.ts';

function filesIn(mode: string): readonly string[] {
  const words = [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'list', '--filesOnly', '--json', '--mode', mode];
  const listed: readonly { file: string }[] = JSON.parse(
    execFileSync(process.execPath, words, { cwd: ROOT, encoding: 'utf8' }),
  );
  return listed.map(({ file }) => relative(ROOT, file));
}

test('every test file of the repository is in exactly one suite', () => {
  const all = repositoryFiles().flatMap(({ path }) => (/\.test\.tsx?$/.test(path) ? [path] : []));
  const suites = new Map(SUITES.map((suite) => [suite, filesIn(suite)]));
  expect([...suites.values()].flat().toSorted()).toEqual(all);
  // The README promises simulated clusters and a real failover.
  expect(suites.get('quick')).toContain('packages/simulator/test/matrix.test.ts');
  expect(suites.get('quick')).toContain('test/namespaces/failover/failover.test.ts');
});
