/**
 * Checks that `nyxctl` can parse every command line in the documentation and the help, and that each documented line is
 * assigned to a test in `test/documentation/shares.ts`.
 */
import { describe, expect, test } from 'vitest';
import { findCommand, GLOBAL_OPTIONS, splitCommandLine } from '../../packages/cli/src/command-line.ts';
import { ENTRIES } from '../../packages/cli/src/command-table.ts';
import { commandLinesIn, documentedLines, pageAt } from '../documentation/command-lines.ts';
import { NAMES, RUN_SEPARATELY, RUNNERS, Share } from '../documentation/shares.ts';

const LINES = [...documentedLines().keys()];

/** Returns the arguments that a shell would pass to `nyxctl` for this line. */
function argumentsOf(line: string): readonly string[] {
  const [, own = ''] = /nyxctl ((?:[^'"<>|&;)]|'[^']*'|"[^"]*")*)/.exec(line) ?? [];
  return [...own.matchAll(/(?:[^\s'"]|'[^']*'|"[^"]*")+/g)].map(([word]) => word.replaceAll(/['"]/g, ''));
}

/**
 * True if the line names a command and has a valid number of arguments. Rejects with the parser's error if an option is
 * invalid.
 */
async function isComplete(line: string): Promise<boolean> {
  const found = findCommand(argumentsOf(line));
  if (found === null) return false;
  const { options, argumentCount } = await found.entry.load();
  const { length } = splitCommandLine(found.rest, { ...GLOBAL_OPTIONS, ...options }).positionals;
  return length >= argumentCount[0] && length <= argumentCount[1];
}

test('extracts command lines from inline code, tables and code blocks', () => {
  const page = [
    'Type `nyxctl a`, or `nyxctl` alone.',
    '| `nyxctl b NODE` | `docker exec one nyxctl c` |',
    '    nyxctl d --reason "why"   # a comment',
    '    nyxctl e     an explanation',
    '```',
    '$ nyxctl f',
    'Next: nyxctl g',
    '(umask 077; nyxctl h > file)',
    'key: value # made by nyxctl key generate',
    '```',
  ];
  expect(commandLinesIn(page.join('\n'))).toEqual([
    ...['a', 'b NODE', 'c', 'd --reason "why"', 'e', 'f', 'g'].map((words) => `nyxctl ${words}`),
    '(umask 077; nyxctl h > file)',
  ]);
});

describe('the documentation', () => {
  test('has only valid command lines, apart from the listed bare command names', async () => {
    for (const line of LINES.filter((each) => !each.endsWith(' --help'))) {
      const isName = NAMES.includes(line);
      const verdict = await isComplete(line).catch((error) => (isName ? false : String(error)));
      expect.soft(verdict, line).toBe(!isName);
    }
    expect(NAMES.filter((name) => !LINES.includes(name))).toEqual([]);
    expect(NAMES.filter((name) => findCommand(argumentsOf(name)) === null)).toEqual([]);
  });

  test('has an example of every command', () => {
    const complete = LINES.filter((line) => !NAMES.includes(line) && !line.endsWith(' --help'));
    const shown = complete.map((line) => findCommand(argumentsOf(line))?.entry.words);
    expect(ENTRIES.map(({ words }) => words).filter((words) => !shown.includes(words))).toEqual([]);
  });

  test('of error codes mentions only commands and options that exist', async () => {
    for (const [line] of pageAt('docs/reference/errors.md').matchAll(/(?<=: )nyxctl [a-z][^.,;|]+/g)) {
      const verdict = await isComplete(line).then(() => true, String);
      expect.soft(verdict, line).toBe(true);
    }
  });
});

test('every example in the help is a valid command line', async () => {
  for (const { load } of ENTRIES) {
    for (const line of (await load()).examples) expect.soft(await isComplete(line).catch(String), line).toBe(true);
  }
});

test.each(RUNNERS)('the %s test has documented lines to run and asserts that it ran them all', (runner) => {
  expect(new Share(runner).left).not.toEqual([]);
  const source = pageAt(`test/namespaces/${runner}.test.ts`);
  expect(source).toContain(`const pages = new Share('${runner}');`);
  expect(source).toContain('expect(pages.left).toEqual([]);');
});

test.each(RUN_SEPARATELY)(
  'the command that only $by runs, because $because, is on the page that this script follows',
  ({ lines, page, by }) => {
    const typed = commandLinesIn(pageAt(page)).filter((line) => lines.test(line));
    expect(typed).toHaveLength(1);
    expect(LINES.filter((line) => lines.test(line) && !line.includes(' DISK '))).toEqual(typed);
    expect(JSON.parse(pageAt('package.json')).scripts).toHaveProperty([by]);
  },
);
