/**
 * Runs the scripts in `clusters/`. Each describes events and expectations for a whole cluster. The checkers of the
 * random simulations also apply.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { runClusterScript } from '../src/managed/script/run-cluster-script.ts';

const FOLDER = fileURLToPath(new URL('clusters/', import.meta.url));
/** A generous timeout for busy machines. The tests use only virtual time. */
const DEADLINE_MS = 600_000;

test.each(readdirSync(FOLDER))(
  '%s',
  (name) => {
    const lines: string[] = [];
    let wrong: string | null = null;
    try {
      runClusterScript(readFileSync(`${FOLDER}${name}`, 'utf8'), (line) => lines.push(line));
    } catch (error) {
      wrong = String(error);
    }
    expect(wrong, lines.slice(-40).join('\n')).toBeNull();
  },
  DEADLINE_MS,
);
