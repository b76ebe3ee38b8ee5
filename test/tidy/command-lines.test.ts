/**
 * Checks that `nyxctl` can parse every command line in the documentation, the help and the messages, and that each
 * documented line is assigned to a test in `test/documentation/shares.ts`.
 */
import { globSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  argumentRange,
  findCommand,
  GLOBAL_OPTIONS,
  helpTopic,
  splitCommandLine,
} from '../../packages/cli/src/arguments/command-line.ts';
import { UsageError } from '../../packages/cli/src/arguments/usage-error.ts';
import type { CommandContext } from '../../packages/cli/src/command.ts';
import { ENTRIES, groupEntries } from '../../packages/cli/src/command-table.ts';
import { SCRIPTS } from '../../tools/scripts/table.ts';
import { commandsIn } from '../documentation/advice.ts';
import { commandLinesIn, documentedLines, pageAt } from '../documentation/command-lines.ts';
import { NAMES, RUN_SEPARATELY, RUNNERS, Share } from '../documentation/shares.ts';
import { productTexts } from './product-texts.ts';
import { ROOT, repositoryFiles } from './repository.ts';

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

/** Commands that check more than their usage line before they act, and that change nothing except through the API. */
const CHECKS_ITSELF =
  /^(ack|ban|cleanup|move|(un)?standby|node fence|certificate install|(cluster|maintenance) \w+|(?!secret|registry)\S+ (un)?set)$/;

/** Ends a command at its first use of the API or the terminal. */
const NO_CONTEXT = new Proxy({} as CommandContext, {
  get() {
    throw new Error('the command has accepted its arguments');
  },
});

/** Rejects if `nyxctl` would answer the line with a usage error. */
async function checkUsage(line: string): Promise<void> {
  if (line === 'nyxctl --version' || helpTopic(argumentsOf(line)) !== null) return;
  const found = findCommand(argumentsOf(line));
  if (found && line.endsWith(' --help')) return;
  if (!found || !(await isComplete(line))) throw new UsageError('Wrong number of arguments.');
  if (!CHECKS_ITSELF.test(found.entry.words)) return;
  const command = await found.entry.load();
  const { positionals, options } = splitCommandLine(found.rest, { ...GLOBAL_OPTIONS, ...command.options });
  try {
    await command.run(NO_CONTEXT, positionals, options);
  } catch (error) {
    if (error instanceof UsageError) throw error;
  }
}

/** Texts that name a command, but do not ask the reader to run it. */
const NOT_ADVICE = [
  // The origin of a file or a change.
  /[Ww]ritten by nyxctl \w+|^nyxctl (replicate|witness \{0\})$/,
  // The log of a node.
  /^nyxctl (logs|secret)$|stopped answering nyxctl/,
  // Descriptions of the API's fields.
  /(for|as in|of) `nyxctl [a-z ]+`/,
  // `nyxctl` takes these names from its command table.
  /(^|Usage: |See: |Next: |For details: |Did you mean )nyxctl \{0\}|nyxctl COMMAND/,
];

/** The values of a command name that a message computes. */
const COMPUTED: Readonly<Record<string, readonly string[]>> = {
  'nyxctl {0} set {0} KEY=VALUE': ['resource', 'node', 'fence-device', 'alert'],
  'nyxctl {0} {0}': ['standby', 'unstandby'],
};

describe('the advice in remedies, alerts and findings', () => {
  test.each([
    ['Run nyxctl maintenance on on a node, or: nyxctl why a.b.', ['maintenance on', 'why a.b']],
    ['nyxctl config show > FILE && nyxctl reload (or `nyxctl status`)', ['config show', 'reload', 'status']],
    ['nyxctl stop web --reason "it is late" and wait', ['stop web --reason "it is late"']],
    ['nyxctl recover --confirm=a,b を実行します。', ['recover --confirm=a,b']],
  ])('is found in: %s', (message, commands) => {
    expect(commandsIn(message)).toEqual(commands.map((words) => `nyxctl ${words}`));
  });

  test.each(['clean', 'restore', 'status now', 'status --all', 'recover --confirm', 'node fence a', 'ack a'])(
    'must not be: nyxctl %s',
    (words) => expect(checkUsage(`nyxctl ${words}`)).rejects.toThrow(UsageError),
  );

  // `messages.test.ts` checks that each translation has the same commands.
  test('has only commands that nyxctl accepts', async () => {
    const texts = productTexts();
    expect(NOT_ADVICE.filter((pattern) => !texts.some(({ text }) => pattern.test(text)))).toEqual([]);
    const refused = new Set<string>();
    for (const { path, line, text } of texts) {
      const commands = commandsIn(NOT_ADVICE.reduce((rest, pattern) => rest.replace(pattern, ''), text));
      for (const command of commands.flatMap(
        (each) => COMPUTED[each]?.map((name) => each.replace('{0}', name)) ?? each,
      ))
        await checkUsage(command.replaceAll('{0}', 'name')).catch(({ message }) =>
          refused.add(`${path}:${line}: ${command}: ${message}`),
        );
    }
    expect([...refused]).toEqual([]);
  });
});

test('every example in the help is a valid command line', async () => {
  for (const { load } of ENTRIES) {
    for (const line of (await load()).examples) expect.soft(await isComplete(line).catch(String), line).toBe(true);
  }
});

test.each(RUNNERS)('the %s test has documented lines to run and asserts that it ran them all', (runner) => {
  expect(new Share(runner).left).not.toEqual([]);
  const source = globSync(`test/namespaces/*/${runner}.test.ts`, { cwd: ROOT }).map(pageAt).join();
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
