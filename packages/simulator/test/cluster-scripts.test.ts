/**
 * Runs the scripts in `clusters/`. Each describes events and expectations for a whole cluster. The checkers of the
 * random simulations also apply.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { OTHER_BUILD } from '../src/managed/checkers/other-build.ts';
import { runClusterScript } from '../src/managed/script/run-cluster-script.ts';

const FOLDER = fileURLToPath(new URL('clusters/', import.meta.url));
/** A generous timeout for busy machines. The tests use only virtual time. */
const DEADLINE_MS = 600_000;
/** The times of a slow fence agent are stored only at a feature level that the released build lacks. */
const NEEDS_NEW_LEVEL = /^nodes .*(slow|late)-agent/m;

test.for(readdirSync(FOLDER))('%s', { timeout: DEADLINE_MS }, (name, { skip }) => {
  const script = readFileSync(`${FOLDER}${name}`, 'utf8');
  if (OTHER_BUILD && NEEDS_NEW_LEVEL.test(script)) skip();
  const lines: string[] = [];
  let wrong: string | null = null;
  try {
    runClusterScript(script, (line) => lines.push(line));
  } catch (error) {
    wrong = String(error);
  }
  expect(wrong, lines.slice(-40).join('\n')).toBeNull();
});
