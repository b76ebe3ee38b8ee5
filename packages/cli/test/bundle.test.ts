/** Tests the installed form of `nyxctl`, whose start takes as long as it has code to load. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';

const directory = mkdtempSync(join(tmpdir(), 'nyxctl-bundle-'));
const PROGRAM = join(directory, 'nyxctl.cjs');
const node = (...words: string[]): string => execFileSync(process.execPath, words, { encoding: 'utf8' });

beforeAll(() => {
  node(
    join(import.meta.dirname, '../../../deploy/build/nyxctl.ts'),
    directory,
    '1.2.3',
    join(directory, 'inputs.json'),
  );
});
afterAll(() => rmSync(directory, { recursive: true }));

/** Returns the other files of the bundle that `file` loads at once. */
const requiredBy = (file: string): readonly string[] =>
  [...readFileSync(join(directory, file), 'utf8').matchAll(/^(?:const \S+ = )?require\("\.\/(.*)"\);$/gm)].map(
    ([, name = '']) => name,
  );

test('the bundle has the version of the build', () => {
  expect(node(PROGRAM, '--version')).toBe('nyxctl 1.2.3\n');
});

test.each(['status', 'why', 'resource list', 'config show', 'events'])('%s loads no schema and no parser', (words) => {
  const listFiles =
    'data:text/javascript,import Module from "node:module";process.on("exit",()=>console.log(JSON.stringify(Object.keys(Module._cache))))';
  const files: string[] = JSON.parse(
    node('--import', listFiles, PROGRAM, 'help', ...words.split(' '))
      .trim()
      .split('\n')
      .at(-1) ?? '',
  );
  const code = files.map((file) => readFileSync(file, 'utf8')).join('');
  const packages = new Set([...code.matchAll(/^\/\/ \S*\.pnpm\/(@?[^@]+)@/gm)].map(([, name]) => name));
  expect([...packages].toSorted()).toEqual(['eventsource-parser', 'picocolors']);
});

test('no files of the bundle require each other, which would leave their constants undefined', () => {
  const files = readdirSync(directory).filter((name) => name.endsWith('.cjs'));
  const waiting = new Map(files.map((file) => [file, requiredBy(file)]));
  expect(waiting.get('nyxctl.cjs')).not.toEqual([]);
  for (const _ of files)
    for (const [file, needed] of waiting) if (!needed.some((each) => waiting.has(each))) waiting.delete(file);
  expect([...waiting.keys()]).toEqual([]);
});
