#!/usr/bin/env node
/**
 * Entry point of `nyxctl`: parses the command line, runs the command, prints any error, and sets the exit code that
 * scripts rely on.
 */
import { getEventListeners } from 'node:events';
import { isNyxError, NyxError } from '@nyx/foundation';
import type { Command, CommandContext, GivenOptions } from './command.ts';
import { findCommand, GLOBAL_OPTIONS, nounAskedAbout, splitCommandLine } from './command-line.ts';
import { EXIT, type ExitCode, exitCodeOf } from './exit-code.ts';
import { processTerminal, type Terminal } from './terminal.ts';
import { UsageError } from './usage-error.ts';

async function showHelp(terminal: Terminal, words: string | null, command: Command | null): Promise<ExitCode> {
  const { commandHelp, mainHelp } = await import('./help.ts');
  const lines = words === null || command === null ? mainHelp(terminal) : commandHelp(words, command, terminal);
  for (const line of lines) terminal.print(line);
  return EXIT.done;
}

function checkArgumentCount(words: string, command: Command, given: readonly string[]): void {
  const [minimum, maximum] = command.argumentCount;
  const usage = `Usage: nyxctl ${words} ${command.argumentsUsage}`.trimEnd();
  if (given.length < minimum) throw new UsageError(`Missing arguments for ${words}.`, usage);
  if (given.length > maximum)
    throw new UsageError(`Unexpected argument ${JSON.stringify(given[maximum])} for ${words}.`, usage);
}

async function buildContext(terminal: Terminal, options: GivenOptions, signal: AbortSignal): Promise<CommandContext> {
  const { connectionOf } = await import('./connection.ts');
  const connection = connectionOf(options, terminal);
  return {
    terminal,
    ...connection,
    signal,
    async completions(words) {
      const { completions } = await import('./completion.ts');
      return completions(words, connection.api);
    },
  };
}

async function runCommand(argv: readonly string[], terminal: Terminal, signal: AbortSignal): Promise<ExitCode> {
  const noun = nounAskedAbout(argv);
  if (noun !== null) {
    const { nounHelp } = await import('./help.ts');
    for (const line of nounHelp(noun, terminal)) terminal.print(line);
    return EXIT.done;
  }
  if (argv.length === 0 || ['--help', '-h', 'help'].includes(argv[0] ?? '')) {
    const topic = argv[0] === 'help' && argv.length > 1 ? findCommand(argv.slice(1)) : null;
    return showHelp(terminal, topic?.entry.words ?? null, topic === null ? null : await topic.entry.load());
  }
  if (argv[0] === '--version' || argv[0] === '-V') {
    const { VERSION } = await import('@nyx/api/client');
    terminal.print(`nyxctl ${VERSION}`);
    return EXIT.done;
  }
  const found = findCommand(argv);
  if (found === null) {
    splitCommandLine(argv, GLOBAL_OPTIONS);
    throw new UsageError('No command given.', HELP_OFFER);
  }
  const { words } = found.entry;
  const command = await found.entry.load();
  const { positionals, options } = splitCommandLine(found.rest, { ...GLOBAL_OPTIONS, ...command.options });
  if (options.has('help')) return showHelp(terminal, words, command);
  checkArgumentCount(words, command, positionals);
  return command.run(await buildContext(terminal, options, signal), positionals, options);
}

/** Returns a pointer to the most relevant help for this command line. */
function helpOffer(argv: readonly string[]): string {
  try {
    const found = findCommand(argv);
    return found === null ? HELP_OFFER : `See: nyxctl ${found.entry.words} --help`;
  } catch {
    return HELP_OFFER;
  }
}

const HELP_OFFER = 'List the commands: nyxctl --help';

/** Prints an error and its remedy on stderr, and returns the exit code. */
function printError(error: unknown, argv: readonly string[], terminal: Terminal): ExitCode {
  const { bad, dim } = terminal.noteStyles;
  if (error instanceof UsageError) {
    terminal.note(`${bad('nyxctl:')} ${error.message}`);
    terminal.note(`  ${error.offer ?? helpOffer(argv)}`);
    return EXIT.usage;
  }
  const known = isNyxError(error) ? error : new NyxError('NYX_API_INTERNAL', `Internal error in nyxctl: ${error}`);
  if (known.message.includes('\n')) {
    // A multi-line message is a list of configuration errors, each already formatted with its location, code and
    // remedy.
    terminal.note(known.message);
    return exitCodeOf(error);
  }
  terminal.note(`${bad('nyxctl:')} ${known.message} ${dim(`(${known.code})`)}`);
  terminal.note(`  ${known.remedy}`);
  return exitCodeOf(error);
}

/** Runs one command line and returns the exit code. */
export async function nyxctl(argv: readonly string[], terminal: Terminal, signal: AbortSignal): Promise<ExitCode> {
  try {
    return await runCommand(argv, terminal, signal);
  } catch (error) {
    return printError(error, argv, terminal);
  }
}

/** 128 plus the number of SIGINT: the shell convention for an interrupted command. */
const EXIT_INTERRUPTED = 130;
/**
 * How long after Ctrl-C `nyxctl` waits for a command that handles the abort signal to exit by itself. Such a command
 * needs this long only on an overloaded host.
 */
const GRACEFUL_EXIT_MS = 5000;
/** How long after Ctrl-C `nyxctl` is forced to exit, for commands that do not handle the abort signal. */
const FORCED_EXIT_MS = 200;

export async function main(): Promise<void> {
  const interrupt = new AbortController();
  let end: NodeJS.Timeout | undefined;
  // Handle only the first Ctrl-C, so that a second one kills the process immediately.
  process.once('SIGINT', () => {
    const endsItself = getEventListeners(interrupt.signal, 'abort').length > 0;
    interrupt.abort();
    end = setTimeout(() => process.exit(EXIT_INTERRUPTED), endsItself ? GRACEFUL_EXIT_MS : FORCED_EXIT_MS);
  });
  // A closed pipe (`nyxctl events | head`) is not a failure.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => process.exit(error.code === 'EPIPE' ? 0 : EXIT.failed));
  process.exitCode = await nyxctl(process.argv.slice(2), processTerminal(), interrupt.signal);
  clearTimeout(end);
}

if (import.meta.main) await main();
