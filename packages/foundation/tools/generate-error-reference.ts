/**
 * Generates `docs/reference/errors.md` from the error catalog. With `--check`, writes nothing and fails if the file is
 * out of date.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorReference } from './error-reference.ts';

const target = join(import.meta.dirname, '../../../docs/reference/errors.md');
const text = errorReference();
const current = existsSync(target) && readFileSync(target, 'utf8') === text;
if (!process.argv.includes('--check')) writeFileSync(target, text);
else if (!current) {
  console.error('docs/reference/errors.md is not up to date. Run: pnpm gen');
  process.exitCode = 1;
}
