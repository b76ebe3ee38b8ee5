import { expect, test } from 'vitest';
import { BEHAVIOURS } from './behaviours.ts';
import { ownNamespaces, runSession } from './own-namespaces.ts';

/** What came of the actions of a row, done by one of the two or by both in turns. */
interface Run {
  readonly exitCodes: readonly number[];
  readonly seen: readonly string[];
  readonly reasons: readonly string[];
  readonly durationMs: number;
}

const SESSION = new URL('./twins-session.ts', import.meta.url).pathname;
const DEADLINE_MS = 900_000;

const namespaces = ownNamespaces();
if (typeof namespaces === 'string') console.log(`built-in agents are not compared with their scripts: ${namespaces}`);

/** Interfaces are made anew for each run, with other numbers. */
const withoutNumbers = (seen: readonly string[]): readonly string[] =>
  seen.map((text) => text.replaceAll(/^\d+: /gm, ''));

test.skipIf(typeof namespaces === 'string')(
  'what is built in judges as the script does, leaves the same behind, and each goes on with what the other has begun',
  { timeout: DEADLINE_MS },
  () => {
    const { lines, stderr, status } = runSession(namespaces as readonly string[], SESSION, DEADLINE_MS);
    const rows = lines as readonly { readonly title: string; readonly runs: Readonly<Record<string, Run>> }[];
    expect({ stderr, status, titles: rows.map(({ title }) => title) }).toEqual({
      stderr: '',
      status: 0,
      titles: BEHAVIOURS.map(({ title }) => title),
    });
    for (const [index, { title, runs }] of rows.entries()) {
      for (const [by, { exitCodes, seen, reasons }] of Object.entries(runs)) {
        const told = `${title}, ${by}: ${reasons.join('; ')}`;
        expect(exitCodes, told).toEqual(BEHAVIOURS[index]?.exitCodes);
        expect(withoutNumbers(seen), told).toEqual(withoutNumbers(runs.script?.seen ?? []));
      }
    }
    const total = (by: string): number => rows.reduce((sum, { runs }) => sum + (runs[by]?.durationMs ?? 0), 0);
    const ratio = (total('script') / total('builtIn')).toFixed(1);
    console.log(`The scripts took ${ratio} times as long as what is built in for them.`);
  },
);
