import { appendFileSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, test } from 'vitest';
import { KNOWN_BUILDS, sourcedLibraries } from '../src/core/known-scripts.ts';
import { ScriptStates, scriptDigest } from '../src/io/script-state.ts';
import { BEHAVIOURS } from './behaviours.ts';
import { ownNamespaces, runSession } from './own-namespaces.ts';
import { packagedOcfRoot } from './packaged-scripts.ts';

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

/** A mirror has only the latest build of each release. */
const LATEST_BUILDS = [...new Map(KNOWN_BUILDS.map((build) => [build.suite, build])).values()];

/** Returns `file` and the shell libraries that it loads, directly or indirectly, relative to the OCF root. */
function loadedBy(ocfRoot: string, file: string): readonly string[] {
  const loads = readFileSync(join(ocfRoot, file), 'utf8').matchAll(/^\s*\.\s+\S*\/(\S+)/gm);
  return [file, ...[...loads].flatMap(([, name]) => loadedBy(ocfRoot, `lib/heartbeat/${name}`))];
}

describe.skipIf(typeof namespaces === 'string').for(LATEST_BUILDS)(
  'resource-agents $version',
  ({ version, suite, digests }) => {
    let ocfRoot = '';
    beforeAll(async () => {
      ocfRoot = await packagedOcfRoot(suite);
    }, DEADLINE_MS);

    test.for(Object.keys(digests))(
      '%s is recognized until its script or a library changes',
      async (type, { expect, onTestFinished }) => {
        const copy = mkdtempSync(join(tmpdir(), 'nyx-scripts-'));
        onTestFinished(() => rmSync(copy, { recursive: true }));
        const script = `resource.d/heartbeat/${type}`;
        const files = loadedBy(ocfRoot, script);
        expect(files).toEqual([script, ...sourcedLibraries(type)]);
        const restore = (file: string): void => cpSync(join(ocfRoot, file), join(copy, file));
        for (const file of files) restore(file);
        const [agent, states] = [{ path: join(copy, script), ocfRoot: copy }, new ScriptStates()];
        expect(await scriptDigest(agent), 'an unknown build: add it as CONTRIBUTING.md describes').toBe(digests[type]);
        for (const file of files) {
          expect(await states.of(agent)).toBe(version);
          appendFileSync(join(copy, file), '# edited\n');
          expect(await states.of(agent), file).toBe('changed');
          restore(file);
        }
      },
    );

    test.concurrent.for(Object.entries(BEHAVIOURS))(
      '%s: the built-in agent and the script give the same results, and each can take over from the other',
      { timeout: DEADLINE_MS },
      async ([group, { rows: expected, needs }], { expect, skip }) => {
        if (typeof namespaces === 'string') return skip(namespaces);
        if (needs !== undefined && (namespaces.includes('-U') || !existsSync(needs)))
          return skip(`needs root and ${needs}`);
        const { lines, stderr, status } = await runSession(namespaces, SESSION, DEADLINE_MS, ocfRoot, group);
        const rows = lines as readonly { readonly title: string; readonly runs: Readonly<Record<string, Run>> }[];
        expect.soft({ stderr, status, titles: rows.map(({ title }) => title) }).toEqual({
          stderr: '',
          status: 0,
          titles: expected.map(({ title }) => title),
        });
        for (const [index, { title, runs }] of rows.entries()) {
          for (const [by, { exitCodes, seen, reasons, handsOver }] of Object.entries(runs)) {
            const context = `${title}, ${by}: ${reasons.join('; ')}`;
            expect
              .soft(exitCodes, context)
              .toEqual(expected[index]?.exitCodesIn?.[version] ?? expected[index]?.exitCodes);
            expect.soft(withoutNumbers(seen), context).toEqual(withoutNumbers(runs.script?.seen ?? seen));
            const holder = expected[index]?.holder;
            if (holder) expect.soft(/held by (\w+)\[\d+\];/.exec(context)?.[1], context).toBe(holder);
            const { leaves, reason, handsOver: mustHandOver = false } = expected[index] ?? {};
            if (leaves) expect.soft(seen.at(-1)?.trim().split(/\s+/).join(' '), context).toBe(leaves);
            if (reason) expect.soft(reasons.join('; '), context).toMatch(reason);
            const isHandedOver = typeof mustHandOver === 'boolean' ? mustHandOver : version in mustHandOver;
            if (by === 'builtIn') expect.soft(handsOver, context).toBe(isHandedOver);
          }
        }
      },
    );
  },
);
