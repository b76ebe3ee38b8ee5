/**
 * Parses the command line into a command and its options, and suggests a correction for a misspelled word. Options may
 * appear anywhere; `--` ends them.
 */
import { parseArgs } from 'node:util';
import { nearestWord } from '@nyx/foundation';
import type { GivenOptions, OptionDescriptions, TableEntry } from '../command.ts';
import { ENTRIES, groupEntries } from '../command-table.ts';
import { otherMeaningsOf, translate } from './command-hints.ts';
import { UsageError } from './usage-error.ts';

/** Options that every command takes. */
export const GLOBAL_OPTIONS: OptionDescriptions = {
  help: { help: 'Show this help' },
  json: { help: 'Print the result or the error as JSON' },
  socket: { value: 'PATH', help: 'Path of the local API socket' },
  'ring-socket': { value: 'PATH', help: 'Path of the local ring socket' },
  url: { value: 'URL', help: 'Use a remote API, such as https://nyx-primary:2224' },
  'token-file': { value: 'FILE', help: 'With --url: file that contains the API token' },
  fingerprint: { value: 'HEX', help: 'With --url: expected certificate fingerprint' },
};

interface Split {
  readonly positionals: readonly string[];
  readonly options: GivenOptions;
}

const SHORT_FORMS: Readonly<Record<string, string>> = { h: 'help', V: 'version' };

function unknownOption(rawName: string, known: OptionDescriptions): UsageError {
  const name = rawName.replace(/^-+/, '');
  const isReason = ['m', 'message'].includes(name) && 'reason' in known;
  const near = isReason ? 'reason' : nearestWord(name, Object.keys(known));
  return new UsageError(`Unknown option ${rawName}.`, near === null ? null : `Did you mean --${near}?`);
}

/** True if an option's value is missing: nothing follows the option, or another option does. */
const isNoValue = (value: string | undefined, inline: boolean | undefined): boolean =>
  value === undefined || value === '' || (inline !== true && value.startsWith('-') && value !== '-');

/**
 * Splits a command line into arguments and options. Throws a {@link UsageError} for an option that is not in `known`.
 */
export function splitCommandLine(argv: readonly string[], known: OptionDescriptions): Split {
  const options = Object.fromEntries(
    Object.entries(known).map(([name, { value }]) => {
      const short = Object.entries(SHORT_FORMS).find(([, long]) => long === name)?.[0];
      return [name, { type: value === undefined ? 'boolean' : 'string', ...(short === undefined ? {} : { short }) }];
    }),
  ) as Record<string, { type: 'boolean' | 'string' }>;
  const { tokens } = parseArgs({ args: [...argv], options, allowPositionals: true, strict: false, tokens: true });
  const positionals: string[] = [];
  const values = new Map<string, string | null>();
  const inOrder: { name: string; value: string | null }[] = [];
  for (const token of tokens) {
    if (token.kind === 'positional') positionals.push(token.value);
    if (token.kind !== 'option') continue;
    const description = Object.hasOwn(known, token.name) ? known[token.name] : undefined;
    if (description === undefined) throw unknownOption(token.rawName, known);
    if (description.value !== undefined && isNoValue(token.value, token.inlineValue)) {
      throw new UsageError(`${token.rawName} requires a value: --${token.name} ${description.value}`);
    }
    if (description.value === undefined && token.value !== undefined) {
      throw new UsageError(`${token.rawName} does not take a value.`);
    }
    values.set(token.name, token.value ?? null);
    inOrder.push({ name: token.name, value: token.value ?? null });
  }
  return {
    positionals,
    options: { has: (name) => values.has(name), value: (name) => values.get(name) ?? null, inOrder },
  };
}

/**
 * Returns how many arguments a usage line allows. Brackets mark an optional word, `...` a repeated one, and ` | `
 * separates alternatives. Options do not count.
 */
export function argumentRange(usage: string): readonly [minimum: number, maximum: number] {
  const forms = usage.split(' | ').map((form) =>
    form
      .replace('[-- ', '[')
      .split(' ')
      .filter((word) => /^\[?[A-Z]/.test(word)),
  );
  const minimums = forms.map((words) => words.filter((word) => !word.startsWith('[')).length);
  const maximums = forms.map((words) =>
    words.some((word) => word.includes('...')) ? Number.POSITIVE_INFINITY : words.length,
  );
  return [Math.min(...minimums), Math.max(...maximums)];
}

export interface FoundCommand {
  readonly entry: TableEntry;
  /** The command line without the command name. */
  readonly rest: readonly string[];
}

const wordsOf = (entry: TableEntry): readonly string[] => entry.words.split(' ');

/** Returns the index of the command name, skipping any global options before it. */
export function commandStart(argv: readonly string[]): number {
  let index = 0;
  for (let word = argv[index]; word?.startsWith('-'); word = argv[index]) {
    const description = GLOBAL_OPTIONS[word.replace(/^--/, '')];
    index += description?.value === undefined ? 1 : 2;
  }
  return index;
}

function unknownVerb(noun: string, verb: string | undefined): UsageError {
  const commands = groupEntries(noun).map(({ words }) => `nyxctl ${words}`);
  const list = `Available commands: ${commands.join(', ')}. ${otherMeaningsOf(noun) ?? ''}`.trimEnd();
  if (verb === undefined || verb.startsWith('-')) return new UsageError(`nyxctl ${noun} requires a subcommand.`, list);
  const near = nearestWord(
    verb,
    groupEntries(noun).flatMap((entry) => wordsOf(entry).slice(1)),
  );
  return new UsageError(
    `Unknown command "${noun} ${verb}".`,
    near === null ? list : `Did you mean nyxctl ${noun} ${near}?`,
  );
}

const isHelp = (word: string): boolean => ['--help', '-h', 'help'].includes(word);

/**
 * If the command line asks for the general help or that of a group, or starts with `help`, returns its other words.
 * Otherwise returns `null`: only a command's own options tell whether a later `--help` is an option or a value.
 */
export function helpTopic(argv: readonly string[]): readonly string[] | null {
  const start = commandStart(argv);
  const [noun, verb = ''] = argv.slice(start);
  const isAsked =
    argv.length === 0 || argv.slice(0, start + 1).some(isHelp) || (isHelp(verb) && groupEntries(noun ?? '').length > 0);
  return isAsked ? argv.filter((word) => !isHelp(word)) : null;
}

/**
 * Returns the command named on the command line, or `null` if there is none. Throws a {@link UsageError} for an unknown
 * command.
 */
export function findCommand(argv: readonly string[]): FoundCommand | null {
  const start = commandStart(argv);
  const noun = argv[start];
  if (noun === undefined) return null;
  const entry = ENTRIES.find((each) => wordsOf(each).every((word, index) => argv[start + index] === word));
  const known = translate(argv.slice(start));
  // A longer match with another tool's command takes precedence: pcs's `quorum unblock` prints a hint instead of
  // running `nyxctl quorum`.
  if (entry && wordsOf(entry).length >= (known?.foreign.split(' ').length ?? 0))
    return { entry, rest: [...argv.slice(0, start), ...argv.slice(start + wordsOf(entry).length)] };
  if (known !== null) throw new UsageError(`Unknown command "${known.foreign}".`, `Did you mean nyxctl ${known.own}?`);
  if (groupEntries(noun).length > 0) throw unknownVerb(noun, argv[start + 1]);
  const near = nearestWord(noun, [...new Set(ENTRIES.map((entry) => wordsOf(entry)[0] ?? ''))]);
  throw new UsageError(`Unknown command "${noun}".`, otherMeaningsOf(noun) ?? (near && `Did you mean nyxctl ${near}?`));
}
