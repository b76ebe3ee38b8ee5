/**
 * Checks that `nyxctl` can parse every command line in the documentation and the help, and that each documented line is
 * assigned to a test in `test/documentation/shares.ts`.
 */
import { describe, expect, test } from 'vitest';
import { argumentRange, findCommand, GLOBAL_OPTIONS, splitCommandLine } from '../../packages/cli/src/command-line.ts';
import { ENTRIES, groupEntries } from '../../packages/cli/src/command-table.ts';
import { SCRIPTS } from '../../tools/scripts/table.ts';
import { commandLinesIn, documentedLines, pageAt } from '../documentation/command-lines.ts';
import { NAMES, RUN_SEPARATELY, RUNNERS, Share } from '../documentation/shares.ts';
import { repositoryFiles } from './repository.ts';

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
  const { options, argumentsUsage } = await found.entry.load();
  const { length } = splitCommandLine(found.rest, { ...GLOBAL_OPTIONS, ...options }).positionals;
  const [minimum, maximum] = argumentRange(argumentsUsage);
  return length >= minimum && length <= maximum;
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
    for (const line of LINES.filter((each) => !each.includes(' --help'))) {
      const isName = NAMES.includes(line);
      const verdict = await isComplete(line).catch((error) => (isName ? false : String(error)));
      expect.soft(verdict, line).toBe(!isName);
    }
    expect(NAMES.filter((name) => !LINES.includes(name))).toEqual([]);
    expect(NAMES.filter((name) => findCommand(argumentsOf(name)) === null)).toEqual([]);
  });

  test('has an example of every command', () => {
    const complete = LINES.filter((line) => !NAMES.includes(line) && !line.includes(' --help'));
    const shown = complete.map((line) => findCommand(argumentsOf(line))?.entry.words);
    expect(ENTRIES.map(({ words }) => words).filter((words) => !shown.includes(words))).toEqual([]);
  });
});

/** Words that follow "nyxctl", or the name of a group, in a sentence that names no command. */
const PROSE = new Set(
  'and describe does has in inspects is may nyxctl on or reference resolves runs to with'.split(' '),
);

/** Returns the problem with the words that follow `nyxctl` in a text, or `null`. */
async function mentionProblem(words: readonly string[]): Promise<string | null> {
  const [noun = '', verb = '-'] = words;
  if (PROSE.has(noun) || (groupEntries(noun).length > 0 && (verb.startsWith('-') || PROSE.has(verb)))) return null;
  const entry = ENTRIES.find((each) => `${words.join(' ')} `.startsWith(`${each.words} `));
  if (!entry) return 'unknown command';
  const known = { ...GLOBAL_OPTIONS, ...(await entry.load()).options };
  const options = words.flatMap((word) => /^--([a-z-]+)/.exec(word)?.[1] ?? []);
  return options.every((name) => name in known) ? null : 'unknown option';
}

test('messages, translations, documents and scripts name only commands and options that exist', async () => {
  const shipped = repositoryFiles().filter(
    ({ path }) => /^(packages\/[^/]+\/src|deploy|docs|[A-Z][\w.]+\.md$)/.test(path) && !path.endsWith('.test.ts'),
  );
  const mention = /nyxctl ([a-z][\w-]*(?: (?!nyxctl)(?:[\w=-]|\$?\{[\w.]+\})+)*)/g;
  // The scheduler's remedies are command lines without the program's name.
  const remedy = /\bcommand: ['`]([a-z][^'`]*)/g;
  for (const { path, text } of shipped) {
    // Only in nyxctl does `program` stand for its own name.
    const named = path.startsWith('packages/cli/') ? text.replaceAll(/\$\{(context\.)?program\}/g, 'nyxctl') : text;
    const pattern = path.startsWith('packages/scheduler/src/explain/') ? remedy : mention;
    for (const [, line = ''] of named.matchAll(pattern))
      expect.soft(await mentionProblem(line.replace(/\$\{.*/, '-').split(' ')), `${path}: ${line}`).toBeNull();
  }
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
    expect(typed).not.toEqual([]);
    expect(LINES.filter((line) => lines.test(line) && !line.includes(' DISK '))).toEqual(typed);
    expect(Object.keys(SCRIPTS.e2e?.commands ?? {}).map((name) => `e2e ${name}`)).toContain(by);
  },
);
