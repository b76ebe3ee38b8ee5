import type { DatabaseCopyStatus } from '@nyx/contract';
import { expect, test } from 'vitest';
import { copyWords } from './database-lines.ts';

const COPY = {
  node: 'beta',
  dataPresent: true,
  empty: false,
  description: null,
  lagMs: 0,
  error: null,
  rebuild: null,
};
const rebuild = { running: true, copiedBytes: 5 << 20, totalBytes: 9 << 20, error: null, formerDirectory: null };

test.each<[string, Pick<DatabaseCopyStatus, 'state'> & Partial<DatabaseCopyStatus>]>([
  ['current', { state: 'current' }],
  ['catching up, 7s behind', { state: 'catching-up', lagMs: 7000 }],
  ['broken: access denied', { state: 'broken', error: 'access denied' }],
  ['copying, 5 of about 9 MiB', { state: 'rebuilding', rebuild }],
  ['catching up, 5 MiB copied', { state: 'catching-up', rebuild: { ...rebuild, running: false } }],
])('a replica is shown as "%s"', (words, copy) => {
  expect(copyWords({ ...COPY, ...copy })).toBe(words);
});
