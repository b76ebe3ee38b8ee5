/** Terminal input and output. Results go to stdout and messages to stderr. Colors are used only on a terminal. */

import { Writable } from 'node:stream';
import { isatty } from 'node:tty';
import { notUtf8, withoutCommandMarks } from '@nyx/foundation';
import picocolors from 'picocolors';
import { MIB, readInputFile } from '../arguments/input-file.ts';
import { foldMessage } from '../screens/text.ts';

export type Style = (text: string) => string;

/** The text styles of one output stream. They have no effect if the stream is not a terminal. */
export interface Styles {
  readonly bold: Style;
  readonly dim: Style;
  readonly good: Style;
  readonly warn: Style;
  readonly bad: Style;
}

export interface Terminal {
  /** Prints one line of the result on stdout. On a terminal, a long line is broken between words. */
  print(line?: string): void;
  /** Like `print`, but never adds a line break. For JSON, files, values and shell code. */
  printVerbatim(text: string): void;
  /** Prints one line of a message on stderr. On a terminal, a long line is broken between words. */
  note(line?: string): void;
  readonly styles: Styles;
  readonly noteStyles: Styles;
  /** Width of stdout in columns, or 80 if it is not a terminal. */
  readonly columns: number;
  /** True if stdout is a terminal. */
  readonly isInteractive: boolean;
  /** True if stderr is a terminal. */
  readonly isNoteInteractive: boolean;
  /** Asks a yes/no question whose default is no. `null` if there is no terminal to ask on. */
  readonly confirm: ((question: string) => Promise<boolean>) | null;
  /** Asks for one line, and returns it trimmed, or `null` after Ctrl-D. Is `null` if there is no terminal to ask on. */
  readonly ask: ((question: string) => Promise<string | null>) | null;
  /** Reads a secret: one line from the terminal without echo, or all of stdin if it is not a terminal. */
  askSecret(question: string): Promise<string>;
}

const COLUMNS_DEFAULT = 80;
const COLUMNS_MIN = 40;
/** The maximum output width, even on a wider terminal, because longer lines are hard to read. */
const COLUMNS_MAX = 120;

export function stylesFor(coloured: boolean): Styles {
  const colors = picocolors.createColors(coloured);
  return { bold: colors.bold, dim: colors.dim, good: colors.green, warn: colors.yellow, bad: colors.red };
}

export const plainStyles: Styles = stylesFor(false);

/** A pipe has no width, and gets each line whole. */
const foldedFor = ({ columns }: NodeJS.WriteStream, text: string): string =>
  withoutCommandMarks(columns ? foldMessage(text, columns) : text);

/** Loaded on demand, because most commands ask nothing. */
const readline = () => process.getBuiltinModule('node:readline/promises');

function printQuestion(question: string): void {
  process.stderr.write(`${foldedFor(process.stderr, question).trimEnd()} `);
}

const confirm = async (question: string): Promise<boolean> => /^y(es)?$/i.test((await ask(`${question} [y/N] `)) ?? '');

async function ask(question: string): Promise<string | null> {
  // With `terminal: false`, readline does not intercept Ctrl-C, which ends the process as usual.
  const lines = readline().createInterface({ input: process.stdin, output: process.stderr, terminal: false });
  try {
    printQuestion(question);
    for await (const line of lines) return line.trim();
    return null;
  } finally {
    lines.close();
  }
}

async function askSecret(question: string): Promise<string> {
  if (!isatty(0)) return readInputFile('-', MIB);
  const { stdin, stderr } = process;
  // Discard readline's output, which would otherwise echo the secret.
  const nowhere = new Writable({ write: (_part, _encoding, done) => done() });
  const lines = readline().createInterface({ input: stdin, output: nowhere, terminal: true });
  lines.once('SIGINT', () => {
    lines.close();
    stderr.write('\n');
    // Call the SIGINT handler synchronously: with readline closed, the process could exit before a real signal arrives.
    if (!process.emit('SIGINT', 'SIGINT')) process.kill(process.pid, 'SIGINT');
  });
  try {
    printQuestion(question);
    // Ctrl-D closes the input without a line. Treat that as an empty answer.
    const typed = await lines.question('').catch(() => '');
    // readline has replaced the bytes of a terminal with another encoding.
    if (typed.includes('\uFFFD')) throw notUtf8("The terminal's input");
    return typed;
  } finally {
    lines.close();
    stderr.write('\n');
  }
}

export function processTerminal(): Terminal {
  const { stdout, stderr } = process;
  // Using `process.stdin` makes a pipe non-blocking, and reading it would then fail while its writer is still busy.
  const canAsk = isatty(0) && stderr.isTTY === true;
  const wanted = process.env.NO_COLOR === undefined && process.env.TERM !== 'dumb';
  return {
    print: (line = '') => void stdout.write(`${foldedFor(stdout, line)}\n`),
    printVerbatim: (text) => void stdout.write(`${withoutCommandMarks(text)}\n`),
    note: (line = '') => void stderr.write(`${foldedFor(stderr, line)}\n`),
    styles: stylesFor(wanted && stdout.isTTY === true),
    noteStyles: stylesFor(wanted && stderr.isTTY === true),
    get columns() {
      return Math.min(COLUMNS_MAX, Math.max(COLUMNS_MIN, stdout.columns || COLUMNS_DEFAULT));
    },
    isInteractive: stdout.isTTY === true,
    isNoteInteractive: stderr.isTTY === true,
    askSecret,
    ask: canAsk ? ask : null,
    confirm: canAsk ? confirm : null,
  };
}
