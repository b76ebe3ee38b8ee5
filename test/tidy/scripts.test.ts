/** Checks that each package script has a help, and that the repository names only scripts that exist. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { dispatch } from '../../tools/scripts/dispatch.ts';
import { SCRIPTS } from '../../tools/scripts/table.ts';
import { pageAt } from '../documentation/command-lines.ts';
import { ROOT, repositoryFiles } from './repository.ts';

const scripts: Record<string, string> = JSON.parse(pageAt('package.json')).scripts;
const subcommandsOf = (name: string): readonly string[] => Object.keys(SCRIPTS[name]?.commands ?? {});

function run(line: string) {
  const env = { ...process.env, PATH: `${join(ROOT, 'node_modules/.bin')}:${process.env.PATH}` };
  return spawnSync('sh', ['-c', `exec ${line}`], { cwd: ROOT, env, encoding: 'utf8', timeout: 120_000 });
}

function helpOf(name: string, words: readonly string[]): string {
  const result = name in SCRIPTS ? dispatch(name, [...words, '--help']) : null;
  if (result && 'help' in result) return result.help;
  const { status, stdout, stderr } = run([scripts[name], ...words, '--help'].join(' '));
  expect(status, stderr).toBe(0);
  expect(stdout, 'a help lists options or subcommands').toMatch(/^ +(-|\S.* {2}\S)|Usage:/m);
  return stdout;
}

test.each(Object.keys(scripts).flatMap((name) => [name, ...subcommandsOf(name).map((word) => `${name} ${word}`)]))(
  '%s --help prints a description and exits',
  (line) => {
    const [name = '', ...words] = line.split(' ');
    expect(helpOf(name, words).trim().split('\n').length).toBeGreaterThan(2);
  },
);

test('package.json passes each script of the table to the dispatcher', () => {
  for (const name of Object.keys(SCRIPTS)) expect(scripts[name]).toBe(`node tools/scripts/run.ts ${name}`);
});

test.each([
  ['a subcommand gets its arguments', 'test slow -t a', { run: ['vitest', 'run', '--mode', 'slow', '-t', 'a'] }],
  ['another word is a filter for the tests', 'test ring', { run: ['vitest', 'run', '--mode', 'quick', 'ring'] }],
  ['a late -h starts nothing', 'soak cluster --seed 1 -h', { help: expect.stringContaining('--minutes') }],
  ['a missing subcommand is refused', 'bench', { error: expect.stringContaining('is required') }],
  ['a typing error does not run the default', 'gen mesages', { error: expect.stringContaining('argument mesages') }],
])('%s', (_, line, expected) => {
  const [name = '', ...words] = line.split(' ');
  expect(dispatch(name, words)).toEqual(expected);
});

test("the dispatcher exits with its program's status", () => {
  const { status, stderr } = run(`${scripts.fuzz} scheduler --no-such-option`);
  expect(stderr).toContain('--no-such-option');
  expect(status).toBe(1);
});

/** Built-in commands, installed programs, and verbs of sentences about the package manager. */
const OTHER_WORDS = ['audit', 'exec', 'install', 'tsc', 'vitest', 'does', 'gives', 'runs'];
const MENTION = /\bpnpm(?:@\d+)?(?: -s| --silent| run)* ([a-z][\w-]*(?::[\w-]+)?)(?: ([a-z][\w-]*)(`)?)?/g;

function exists([, name = '', word, closingQuote]: RegExpMatchArray): boolean {
  if (!(name in scripts)) return OTHER_WORDS.includes(name);
  // After a script that also runs alone, a word outside quotes may continue the sentence.
  if (word === undefined || !SCRIPTS[name]?.commands || (SCRIPTS[name].byDefault && !closingQuote)) return true;
  return subcommandsOf(name).includes(word);
}

test('every script and subcommand that a file names exists', () => {
  const mentions = repositoryFiles().flatMap(({ path, text }) =>
    [...text.matchAll(MENTION)].map((match) => ({ path, match })),
  );
  expect(mentions.map(({ path }) => path)).toContain('README.md');
  expect(mentions.filter(({ match }) => !exists(match)).map(({ path, match }) => `${path}: ${match[0]}`)).toEqual([]);
});
