#!/usr/bin/env node
/**
 * Entry point of `nyxctl`: parses the command line, runs the command, prints any error, and sets the exit code that
 * scripts rely on.
 */
import { errorMessage, keepCommandMarks, marked, withoutCredentials } from '@nyx/foundation';
import {
  argumentRange,
  commandStart,
  findCommand,
  GLOBAL_OPTIONS,
  helpTopic,
  splitCommandLine,
} from './arguments/command-line.ts';
import { refuseCredentials } from './arguments/credential-argument.ts';
import { UsageError } from './arguments/usage-error.ts';
import type { Command, CommandContext, GivenOptions } from './command.ts';
import { groupEntries } from './command-table.ts';
import { connectionOf } from './connection/connection.ts';
import { EXIT, type ExitCode, exitCodeOf } from './exit-code.ts';
import { withInterrupts } from './terminal/interrupts.ts';
import { reportCheck } from './terminal/monitoring-plugin.ts';
import { commandOutput, type ResultPrinter, showVerbatim } from './terminal/output.ts';
import { processTerminal, type Terminal } from './terminal/terminal.ts';

/** Shows the help for the command or the group that `topic` names, or else the list of commands. */
async function showHelp(output: ResultPrinter, topic: readonly string[]): Promise<ExitCode> {
  const { commandHelp, fullHelp, nounHelp, shortHelp } = await import('./arguments/help.ts');
  const { terminal } = output;
  const show = (lines: readonly string[]): ExitCode => showVerbatim(output, { help: lines.join('\n') }, lines);
  const [noun = '', verb = '--help'] = topic.slice(commandStart(topic));
  if (groupEntries(noun).length > 0 && verb.startsWith('-')) return show(nounHelp(noun, terminal));
  const entry = findCommand(topic)?.entry;
  if (entry) return show(commandHelp(entry, await entry.load(), terminal));
  return show(topic.includes('--all') ? fullHelp(terminal) : shortHelp(terminal));
}

function checkArgumentCount(words: string, command: Command, given: readonly string[]): void {
  const [minimum, maximum] = argumentRange(command.argumentsUsage);
  const usage = `Usage: nyxctl ${words} ${command.argumentsUsage}`.trimEnd();
  if (given.length < minimum) throw new UsageError(`Missing arguments for ${words}.`, usage);
  if (given.length > maximum)
    throw new UsageError(`Unexpected argument ${JSON.stringify(given[maximum])} for ${words}.`, usage);
}

function buildContext(
  { terminal, result, emit }: ResultPrinter,
  options: GivenOptions,
  signal: AbortSignal,
): CommandContext {
  const connection = connectionOf(options, terminal);
  return {
    terminal,
    result,
    emit,
    ...connection,
    signal,
    async completions(words) {
      const { completions } = await import('./arguments/completion.ts');
      return completions(words, connection.promptApi);
    },
  };
}

async function runCommand(argv: readonly string[], output: ResultPrinter, signal: AbortSignal): Promise<ExitCode> {
  const topic = helpTopic(argv);
  if (topic !== null) return showHelp(output, topic);
  if (['--version', '-V'].includes(argv.find((word) => word !== '--json') ?? '')) {
    const { VERSION } = await import('@nyx/foundation/version');
    return showVerbatim(output, { version: VERSION }, [`nyxctl ${VERSION}`]);
  }
  const found = findCommand(argv);
  if (found === null) {
    splitCommandLine(argv, GLOBAL_OPTIONS);
    throw new UsageError('No command given.', generalOffer());
  }
  const command = await found.entry.load();
  const { positionals, options } = splitCommandLine(found.rest, { ...GLOBAL_OPTIONS, ...command.options });
  if (options.has('help')) return showHelp(output, argv);
  checkArgumentCount(found.entry.words, command, positionals);
  refuseCredentials(command, positionals, options);
  return command.run(buildContext(output, options, signal), positionals, options);
}

/** Returns a pointer to the most relevant help for this command line. */
function helpOffer(argv: readonly string[]): string {
  try {
    const found = findCommand(argv);
    return found === null ? generalOffer() : marked`See: [[nyxctl ${found.entry.words} --help]]`;
  } catch {
    return generalOffer();
  }
}

const generalOffer = (): string => marked`List the commands: [[nyxctl --help --all]]`;

/** Runs one command line and returns the exit code. */
export async function nyxctl(argv: readonly string[], terminal: Terminal, signal: AbortSignal): Promise<ExitCode> {
  const output = commandOutput(argv, terminal);
  try {
    const code = await runCommand(argv, output, signal);
    output.finish();
    return code;
  } catch (error) {
    output.fail(error, helpOffer(argv));
    // A monitoring system would take the usual exit code of an error for a verdict on the cluster.
    if (argv[commandStart(argv)] === 'status' && argv.includes('--check'))
      return reportCheck(output.terminal, 'unknown', withoutCredentials(errorMessage(error)));
    return error instanceof UsageError ? EXIT.usage : exitCodeOf(error);
  }
}

export async function main(): Promise<void> {
  keepCommandMarks();
  // If the event loop runs empty before the command has ended, the command has not succeeded.
  process.exitCode = EXIT.failed;
  process.exitCode = await withInterrupts((signal) => nyxctl(process.argv.slice(2), processTerminal(), signal));
}

// The bundle is a CommonJS module, which cannot await at its top level.
if (import.meta.main) void main();
