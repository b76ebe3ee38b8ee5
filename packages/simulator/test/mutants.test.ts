/**
 * Tests that every mutant applies to the current sources, and that one ring mutant and one cluster mutant are caught.
 * `pnpm sim --mutants` runs them all.
 */
import { existsSync, readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import jsTokens from 'js-tokens';
import { expect, test } from 'vitest';
import { type Mutant, mutantNames, mutateSources, ROOT, readMutant } from '../src/command-line/mutant-file.ts';
import { runMutant } from '../src/command-line/mutants.ts';
import { readSimulationOptions } from '../src/command-line/options.ts';

const MUTANTS = mutantNames().map(readMutant);

const readSource = (file: string): string => readFileSync(join(ROOT, file), 'utf8');

const tokensOf = (source = ''): readonly string[] =>
  [...jsTokens(source)].filter(({ type }) => !/Space|Terminator|Comment/.test(type)).map(({ value }) => value);

test.each([
  ['membership', 50],
  ['crm', 35],
])('%s has at least %i mutants', (name, count) => {
  const own = MUTANTS.filter(({ edits }) => edits.some(({ file }) => file.startsWith(`packages/${name}/`)));
  expect(own.length).toBeGreaterThanOrEqual(count);
});

test.each(MUTANTS)('$name changes the code, parses, and names a valid command', async (mutant) => {
  for (const [file, mutated] of mutateSources(mutant)) {
    expect(tokensOf(mutated)).not.toEqual(tokensOf(readSource(file)));
    expect(() => stripTypeScriptTypes(mutated)).not.toThrow();
  }
  const options = await readSimulationOptions(mutant.caughtBy);
  if (typeof options === 'string') expect.fail(options);
  if (options.script !== null) expect(existsSync(join(ROOT, options.script)), options.script).toBe(true);
});

test.each(MUTANTS)('$name makes the same change after comments are replaced and lines are moved', (mutant) => {
  const rewritten = mutateSources(mutant, (file) => `\n\n${tokensOf(readSource(file)).join(' // reworded\n')}`);
  for (const [file, mutated] of mutateSources(mutant)) {
    expect(tokensOf(rewritten.get(file)).join(' ')).toBe(tokensOf(mutated).join(' '));
  }
});

const example = (find: string, replace: string): Mutant => ({
  name: 'example',
  description: 'An example.',
  caughtBy: [],
  edits: [{ file: 'core.ts', find, replace }],
});

test.each([
  ['a trailing comma was added', 'f(\n  a,\n  b,\n);', 'f(a, b)', 'g()', 'g();'],
  ['a trailing comma was removed', 'f(a, b);', 'f(\n  a,\n  b,\n)', 'g()', 'g();'],
  ['a deleted property is first', 'f({ a: 1, b: 2 });', 'a: 1,', '', 'f({ b: 2 });'],
  ['a deleted property is last', 'f({ b: 2, a: 1 });', 'a: 1,', '', 'f({ b: 2, });'],
  ['a comment and a string quote the code', "/* a < b */ f('a < b', a < b);", 'a < b', 'c', "f('a < b', c);"],
  ['a longer name contains the code', 'f(aa < b, a < b);', 'a < b', 'c', 'f(aa < b, c);'],
  ['a keyword touches the code', 'return!a;', '!a', 'a', 'return a;'],
])('an edit applies when %s', (_case, source, find, replace, expected) => {
  expect(tokensOf(mutateSources(example(find, replace), () => source).get('core.ts'))).toEqual(tokensOf(expected));
});

test.each([
  ['the code has changed', 'f(a <= b); // a < b', /example is stale: core.ts does not contain `a < b`.*example.yaml/],
  ['the file is gone', null, /example is stale: core.ts does not exist.*example.yaml/],
  ['the code occurs twice', 'f(a < b);\ng(a<b);', /example is ambiguous: core.ts .* lines 1, 2.*example.yaml/],
])('a mutant fails with its name, the file and the fix when %s', (_case, source, message) => {
  expect(() => mutateSources(example('a < b', 'true'), () => source)).toThrow(message);
});

test.each(['aru-off-by-one', 'fencing-covers-next-incarnation'])('%s is caught', { timeout: 600_000 }, async (name) => {
  expect(await runMutant(readMutant(name))).toMatchObject({ caught: true });
});

test('a mutant survives a run that finds no violation', { timeout: 600_000 }, async () => {
  const outcome = await runMutant({ ...readMutant('aru-off-by-one'), caughtBy: ['--seeds', '0'] });
  expect(outcome).toMatchObject({ caught: false, detail: expect.stringContaining('exit status 0') });
});
