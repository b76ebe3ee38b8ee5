/** Formats the help for `nyxctl`, for a command group and for a single command. */
import type { Command, OptionDescriptions, TableEntry } from './command.ts';
import { GLOBAL_OPTIONS } from './command-line.ts';
import { COMMANDS, ENTRIES } from './command-table.ts';
import { labeledLines } from './screens/table.ts';
import { foldLine, hangingText, widest, wrapText } from './screens/text.ts';
import type { Terminal } from './terminal.ts';

type Paper = Pick<Terminal, 'styles' | 'columns'>;

type Row = readonly [label: string, text: string];

const optionRows = (options: OptionDescriptions): Row[] =>
  Object.entries(options).map(([name, { value, help }]) => [value ? `  --${name} ${value}` : `  --${name}`, help]);

const commandRows = (prefix: string, entries: readonly TableEntry[]): Row[] =>
  entries.map(({ words, summary }) => [prefix + words, summary]);

const labelWidth = (rows: readonly Row[]): number => widest(rows.map(([label]) => label));

export function mainHelp({ styles, columns }: Paper): string[] {
  const options = { ...GLOBAL_OPTIONS, version: { help: 'Show the version' } };
  const width = labelWidth(commandRows('  ', ENTRIES));
  return [
    'nyxctl inspects and manages a Nyx high-availability cluster.',
    '',
    `${styles.bold('Usage')}  nyxctl COMMAND [ARGUMENT...] [OPTION...]`,
    ...COMMANDS.flatMap(({ heading, entries }) => [
      '',
      styles.bold(heading),
      ...labeledLines(commandRows('  ', entries), columns, width),
    ]),
    '',
    styles.bold('Global options'),
    ...labeledLines(optionRows(options), columns),
    '',
    `${styles.bold('Exit codes')}  0 success  1 failed  2 usage  3 unreachable  4 refused  5 timed out`,
    '            6 outcome unknown',
  ].flatMap((line) => foldLine(line, columns));
}

/** Returns the help for a command group, such as `resource`. */
export function nounHelp(noun: string, { columns }: Paper): string[] {
  const own = ENTRIES.filter(({ words }) => words.startsWith(`${noun} `));
  return [...labeledLines(commandRows('nyxctl ', own), columns), '', `For details: nyxctl ${noun} COMMAND --help`];
}

export function commandHelp({ words, summary }: TableEntry, command: Command, { styles, columns }: Paper): string[] {
  const [own, global] = [optionRows(command.options), optionRows(GLOBAL_OPTIONS)];
  const width = labelWidth([...own, ...global]);
  const usage = ['nyxctl', words, command.argumentsUsage, '[OPTION...]'].filter((part) => part !== '').join(' ');
  return [
    ...wrapText(`${summary}.`, columns),
    '',
    ...hangingText(`${styles.bold('Usage')}  `, usage, columns),
    ...(own.length === 0 ? [] : ['', styles.bold('Options'), ...labeledLines(own, columns, width)]),
    '',
    styles.bold('Global options'),
    ...labeledLines(global, columns, width),
    ...command.details.flatMap((text) => ['', ...wrapText(text, columns)]),
    ...(command.examples.length === 0
      ? []
      : ['', styles.bold('Examples'), ...command.examples.map((line) => `  ${line}`)]),
  ];
}
