import { existsSync } from 'node:fs';
import { test } from 'vitest';
import { BEHAVIOURS } from './behaviours.ts';
import { ownNamespaces, runSession } from './own-namespaces.ts';

/** The results of one test scenario, run with the OCF script, with the built-in agent, or with both alternately. */
interface Run {
  readonly exitCodes: readonly number[];
  readonly seen: readonly string[];
  readonly reasons: readonly string[];
  readonly handsOver: boolean;
}

const SESSION = new URL('./builtin-parity-session.ts', import.meta.url).pathname;
const DEADLINE_MS = 900_000;

const namespaces = ownNamespaces();
if (typeof namespaces === 'string') console.log(`built-in agents are not compared with their scripts: ${namespaces}`);

/** Strips interface indexes, which differ because the interfaces are recreated for each run. */
const withoutNumbers = (seen: readonly string[]): readonly string[] =>
  seen.map((text) => text.replaceAll(/^\d+: /gm, ''));

test.concurrent.for(Object.entries(BEHAVIOURS))(
  '%s: the built-in agent and the script give the same results, and each can take over from the other',
  { timeout: DEADLINE_MS },
  async ([group, { rows: expected, needs }], { expect, skip }) => {
    if (typeof namespaces === 'string') return skip(namespaces);
    if (needs !== undefined && (namespaces.includes('-U') || !existsSync(needs)))
      return skip(`needs root and ${needs}`);
    const { lines, stderr, status } = await runSession(namespaces, SESSION, DEADLINE_MS, group);
    const rows = lines as readonly { readonly title: string; readonly runs: Readonly<Record<string, Run>> }[];
    expect.soft({ stderr, status, titles: rows.map(({ title }) => title) }).toEqual({
      stderr: '',
      status: 0,
      titles: expected.map(({ title }) => title),
    });
    for (const [index, { title, runs }] of rows.entries()) {
      for (const [by, { exitCodes, seen, reasons, handsOver }] of Object.entries(runs)) {
        const context = `${title}, ${by}: ${reasons.join('; ')}`;
        expect.soft(exitCodes, context).toEqual(expected[index]?.exitCodes);
        expect.soft(withoutNumbers(seen), context).toEqual(withoutNumbers(runs.script?.seen ?? seen));
        if (by === 'builtIn') expect.soft(handsOver, context).toBe(expected[index]?.handsOver ?? false);
      }
    }
  },
);
