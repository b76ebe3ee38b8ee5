import { expect, test } from 'vitest';
import { exposureOf } from './secret-file.ts';

const STRANGER = 54_321;

test.each([
  ['600', 0, 'private'],
  ['400', process.geteuid?.() ?? 0, 'private'],
  ['711', 0, 'private'],
  ['640', 0, 'readable'],
  ['404', 0, 'readable'],
  ['620', 0, 'writable'],
  ['646', 0, 'writable'],
  ['400', STRANGER, 'writable'],
])('a file with mode %s and owner %i is %s', (mode, uid, exposure) => {
  expect(exposureOf({ mode: Number.parseInt(mode, 8), uid })).toBe(exposure);
});
