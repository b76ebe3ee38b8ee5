/** Selects between text and JSON on stdout, for results and errors alike. */
import { isNyxError, NyxError, withoutCredentials } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import type { CommandContext } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import type { Terminal } from './terminal.ts';

export interface ResultPrinter extends Pick<CommandContext, 'terminal' | 'result' | 'emit'> {
  /** Prints the result, if the command has set one. */
  finish(): void;
  /** Prints an error and its remedy on stderr, and with `--json` also on stdout. */
  fail(error: unknown, helpOffer: string): void;
}

/** Sets the result for `--json`, prints its text otherwise, and returns the exit code for success. */
export function showResult(
  { terminal, result }: Pick<CommandContext, 'terminal' | 'result'>,
  document: unknown,
  lines: readonly string[],
): ExitCode {
  result(document);
  for (const line of lines) terminal.print(line);
  return EXIT.done;
}

/** Like {@link showResult}, for lines that must not be broken. */
export function showVerbatim(
  { terminal, result }: Pick<CommandContext, 'terminal' | 'result'>,
  document: unknown,
  lines: readonly string[],
): ExitCode {
  result(document);
  for (const line of lines) terminal.printVerbatim(line);
  return EXIT.done;
}

/** Does not parse the command line, because an invalid one must be reported as JSON too. */
function isJsonRequested(argv: readonly string[]): boolean {
  return argv.find((word) => word === '--' || word === '--json') === '--json';
}

function knownError(error: unknown, helpOffer: string): NyxError {
  if (error instanceof UsageError)
    return new NyxError('NYX_CLI_USAGE', error.message, { remedy: error.offer ?? helpOffer });
  return isNyxError(error) ? error : new NyxError('NYX_API_INTERNAL', `Internal error in nyxctl: ${error}`);
}

function errorLines({ code, message, remedy }: NyxError, { noteStyles: { bad, dim } }: Terminal): readonly string[] {
  if (code === 'NYX_CLI_USAGE') return [`${bad('nyxctl:')} ${message}`, `  ${remedy}`];
  // A multi-line message is a list of configuration errors, each already formatted with its location, code and remedy.
  if (message.includes('\n')) return [message];
  return [`${bad('nyxctl:')} ${message} ${dim(`(${code})`)}`, `  ${remedy}`];
}

export function commandOutput(argv: readonly string[], terminal: Terminal): ResultPrinter {
  const isJson = isJsonRequested(argv);
  let result: unknown;
  const emit = (item: unknown): void => {
    if (isJson) terminal.printVerbatim(JSON.stringify(item));
  };
  return {
    terminal: isJson ? { ...terminal, print: () => {}, printVerbatim: () => {} } : terminal,
    emit,
    result(document) {
      result = document;
    },
    finish() {
      if (isJson && result !== undefined) terminal.printVerbatim(JSON.stringify(result, null, 2));
    },
    fail(error, helpOffer) {
      const { code, message, remedy } = knownError(error, helpOffer);
      const known = new NyxError(code, withoutCredentials(message), { remedy: withoutCredentials(remedy) });
      // One line, so that it is also a valid last item of a stream.
      emit({ error: { code, message: known.message, remedy: known.remedy } });
      for (const line of errorLines(known, terminal)) terminal.note(line);
    },
  };
}
