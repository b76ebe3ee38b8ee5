/** A configuration that a client sends is compared with the right version, and its version comment guards it. */
import { withVersion } from '@nyx/config';
import { expect, test } from 'vitest';
import { previousDocument, withBase } from '../../src/io/proposed-change.ts';
import type { KeptDocument } from '../../src/replicated/state/document-revisions.ts';

const exported = (document: string, version: number): string => withVersion({ document, version });
const historyOf = (...documents: string[]) => documents.map((document) => ({ document }) as KeptDocument);

test('a rollback is compared with the version that it returns to, and any other change with the current one', () => {
  const history = historyOf('a: 2\n', 'a: 1\n');
  expect(['a: 1', 'a: 3\n'].map((text) => previousDocument(history, text))).toEqual(['a: 1\n', 'a: 2\n']);
});

test.each([
  [{}, 4],
  [{ base: 6 }, 4],
  [{ base: 3 }, 3],
])('the version comment and %j give the base %d, and the comment is not stored', (given, base) => {
  const change = { document: `---\n${exported('a: 2\n', 4)}`, origin: '', ...given };
  expect(withBase(historyOf('a: 1\n'), change)).toEqual({ document: '---\na: 2\n', origin: '', base });
});

test('a version comment that the cluster has stored blocks neither an edit nor a rollback', () => {
  const stored = exported('a: 1\n', 2);
  expect(withBase(historyOf(stored), { document: `${stored}b: 1\n`, origin: '', base: 5 }).base).toBe(5);
  expect(withBase(historyOf('a: 2\n', stored), { document: stored, origin: '' })).not.toHaveProperty('base');
});
