/** Formats the help for `nyxctl`, for a command group and for a single command. */
import type { Command, OptionDescriptions } from './command.ts';
import { GLOBAL_OPTIONS } from './command-line.ts';
import { COMMANDS } from './command-table.ts';
import { foldLine, hangingText, wrapText } from './screens/text.ts';
import type { Terminal } from './terminal.ts';

type Paper = Pick<Terminal, 'styles' | 'columns'>;

const optionWords = (name: string, value: string | undefined): string =>
  value === undefined ? `--${name}` : `--${name} ${value}`;

/** Returns the width of the option column that fits all of `lists`. */
const optionWidth = (...lists: readonly OptionDescriptions[]): number =>
  Math.max(
    ...lists.flatMap((list) => Object.entries(list).map(([name, { value }]) => optionWords(name, value).length)),
  ) + 4;

function optionLines(options: OptionDescriptions, width: number, columns: number): string[] {
  const rows = Object.entries(options).map(([name, { value, help }]) => [optionWords(name, value), help] as const);
  return rows.flatMap(([words, help]) => hangingText(`  ${words}`.padEnd(width), help, columns));
}

export function mainHelp({ styles, columns }: Paper): string[] {
  const options = { ...GLOBAL_OPTIONS, version: { help: 'Show the version' } };
  const width = Math.max(...COMMANDS.flatMap(({ entries }) => entries.map(({ words }) => words.length))) + 4;
  return [
    'nyxctl inspects and manages a Nyx high-availability cluster.',
    '',
    `${styles.bold('Usage')}  nyxctl COMMAND [ARGUMENT...] [OPTION...]`,
    ...COMMANDS.flatMap(({ heading, entries }) => [
      '',
      styles.bold(heading),
      ...entries.flatMap(({ words, summary }) => hangingText(`  ${words}`.padEnd(width), summary, columns)),
    ]),
    '',
    styles.bold('Global options'),
    ...optionLines(options, optionWidth(options), columns),
    '',
    `${styles.bold('Exit codes')}  0 success  1 failed  2 usage  3 unreachable  4 refused  5 timed out`,
    '            6 outcome unknown',
  ].flatMap((line) => foldLine(line, columns));
}

/** Returns the help for a command group, such as `resource`. */
export function nounHelp(noun: string, { columns }: Paper): string[] {
  const own = COMMANDS.flatMap(({ entries }) => entries).filter(({ words }) => words.startsWith(`${noun} `));
  const width = Math.max(...own.map(({ words }) => words.length)) + 'nyxctl '.length + 2;
  return [
    ...own.flatMap(({ words, summary }) => hangingText(`nyxctl ${words}`.padEnd(width), summary, columns)),
    '',
    `For details: nyxctl ${noun} COMMAND --help`,
  ];
}

export function commandHelp(words: string, command: Command, { styles, columns }: Paper): string[] {
  const width = optionWidth(command.options, GLOBAL_OPTIONS);
  const usage = ['nyxctl', words, command.argumentsUsage, '[OPTION...]'].filter((part) => part !== '').join(' ');
  return [
    ...wrapText(`${command.summary}.`, columns),
    '',
    ...hangingText(`${styles.bold('Usage')}  `, usage, columns),
    ...(Object.keys(command.options).length === 0
      ? []
      : ['', styles.bold('Options'), ...optionLines(command.options, width, columns)]),
    '',
    styles.bold('Global options'),
    ...optionLines(GLOBAL_OPTIONS, width, columns),
    ...command.details.flatMap((text) => ['', ...wrapText(text, columns)]),
    ...(command.examples.length === 0
      ? []
      : ['', styles.bold('Examples'), ...command.examples.map((line) => `  ${line}`)]),
  ];
}
