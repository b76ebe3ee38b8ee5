/** Applies the repository rules, which the compiler cannot check, to every file. */
import { describe, expect, test } from 'vitest';
import { repositoryFiles } from './repository.ts';
import { COMMON_RULES, RULES } from './rules/index.ts';
import { showViolation } from './violation.ts';

const files = repositoryFiles();

describe('repository rules', () => {
  test.each(Object.entries(RULES))('%s', (_, rule) => {
    expect(files.flatMap(rule).map(showViolation)).toEqual([]);
  });

  test.each(Object.entries(COMMON_RULES))('%s', (_, rule) => {
    expect(rule(files).map(showViolation)).toEqual([]);
  });

  test('cover the sources of every package', () => {
    const seen = new Set(files.filter(({ source }) => source).map(({ path }) => path.split('/').slice(0, 2).join('/')));
    const packages = files.filter(({ path }) => /^packages\/[^/]+\/package\.json$/.test(path));
    expect(packages.map(({ path }) => path.split('/').slice(0, 2).join('/')).filter((path) => !seen.has(path))).toEqual(
      [],
    );
  });
});
