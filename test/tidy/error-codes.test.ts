/** Checks that the error catalog has no unused codes, because operators expect that every documented code can occur. */
import { ERROR_CATALOGUE } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { repositoryFiles } from './repository.ts';

test('every error code in the catalog is used in the source', () => {
  const sources = repositoryFiles().filter(
    ({ path }) =>
      path.endsWith('.ts') && !path.endsWith('.test.ts') && !path.startsWith('packages/foundation/src/errors/'),
  );
  const given = new Set(sources.flatMap(({ text }) => text.match(/NYX_[A-Z]+_[A-Z0-9_]+/g) ?? []));
  expect(Object.keys(ERROR_CATALOGUE).filter((code) => !given.has(code))).toEqual([]);
});
