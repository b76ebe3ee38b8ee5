/** Formats the help for `nyxctl`, for a command group and for a single command. */
import { marked } from '@nyx/foundation';
import type { Command, OptionDescriptions, TableEntry } from '../command.ts';
import { COMMANDS, ENTRIES, groupEntries } from '../command-table.ts';
import { labeledLines } from '../screens/table.ts';
import { foldLine, hangingText, widest, wrapText } from '../screens/text.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { GLOBAL_OPTIONS } from './command-line.ts';

type Paper = Pick<Terminal, 'styles' | 'columns'>;

type Row = readonly [label: string, text: string];

const optionRows = (options: OptionDescriptions): Row[] =>
  Object.entries(options).map(([name, { value, help }]) => [value ? `  --${name} ${value}` : `  --${name}`, help]);

const commandRows = (prefix: string, entries: readonly TableEntry[]): Row[] =>
  entries.map(({ words, summary }) => [prefix + words, summary]);

const labelWidth = (rows: readonly Row[]): number => widest(rows.map(([label]) => label));

/** The commands and groups of everyday work. The overview must fit a screen of 24 lines together with the next prompt. */
const OVERVIEW: readonly Row[] = [
  ['status', 'Show the health of the cluster and its services'],
  ['why', 'Explain where a resource runs, or why not on a node'],
  ['events', 'Show the event log'],
  ['doctor', 'Check the hosts for problems and suggest fixes'],
  ['console', 'Print a one-time sign-in link for the web console'],
  ['standby, unstandby', 'Move all resources off a node, and allow them again'],
  ['move', 'Move a resource or group to another node'],
  ['stop, start', 'Stop a resource, and start it again'],
  ['restart', 'Restart a resource'],
  ['cleanup', 'Clear resource failures and fail counts'],
  ['recover', 'Confirm that lost nodes are off, to unblock failover'],
  ['maintenance ...', 'Turn maintenance mode on or off'],
  ['resource ...', 'List, add, change and remove resources'],
  ['constraint ...', 'List, add and remove constraints'],
  ['fence-device ...', 'List, add, change and test fence devices'],
  ['node ...', 'List, change, fence and remove nodes'],
  ['config ...', 'Show, edit, apply and roll back the configuration'],
  ['setup, join', 'Create a cluster, or join this host to one'],
];

const usageLine = ({ bold }: Paper['styles']): string => `${bold('Usage')}  nyxctl COMMAND [ARGUMENT...] [OPTION...]`;

/** Returns the help that lists only the most common commands. */
export const shortHelp = ({ styles, columns }: Paper): string[] =>
  [
    usageLine(styles),
    '',
    ...labeledLines(
      OVERVIEW.map(([label, text]) => [`  ${label}`, text]),
      columns,
    ),
    '',
    marked`All commands (alerts, users, backup, witness and more): [[nyxctl --help --all]]`,
    marked`One command, or a group marked with "...": [[nyxctl COMMAND --help]]`,
  ].flatMap((line) => foldLine(line, columns));

/** Returns the help that lists every command. */
export function fullHelp({ styles, columns }: Paper): string[] {
  const options = { ...GLOBAL_OPTIONS, version: { help: 'Show the version' } };
  const width = labelWidth(commandRows('  ', ENTRIES));
  return [
    'Inspect and manage a Nyx high-availability cluster.',
    '',
    usageLine(styles),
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
  return [
    ...labeledLines(commandRows('nyxctl ', groupEntries(noun)), columns),
    '',
    marked`For details: [[nyxctl ${noun} COMMAND --help]]`,
  ];
}

export function commandHelp({ words, summary }: TableEntry, command: Command, { styles, columns }: Paper): string[] {
  const [own, global] = [optionRows(command.options), optionRows(GLOBAL_OPTIONS)];
  const width = labelWidth([...own, ...global]);
  const usage = [words, command.argumentsUsage, '[OPTION...]'].filter((part) => part !== '').join(' ');
  return [
    ...wrapText(`${summary}.`, columns),
    '',
    ...hangingText(`${styles.bold('Usage')}  nyxctl `, usage, columns),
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
