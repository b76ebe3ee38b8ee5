/**
 * Checks that the quick and slow suites, which CI runs, together cover every test file. The file lists come from Vitest
 * itself.
 */
import { execFileSync } from 'node:child_process';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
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
  const quick = filesIn('quick');
  expect([...quick, ...filesIn('slow')].toSorted()).toEqual(all);
  expect(quick).toContain('test/namespaces/failover.test.ts');
});
