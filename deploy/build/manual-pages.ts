/**
 * Generates the man pages of a cluster node. Those of `nyxctl` and `nyxd` have the same text as their `--help`.
 *
 * Usage: `node deploy/build/manual-pages.ts MAN_DIRECTORY`
 */

import { GLOBAL_OPTIONS } from '../../packages/cli/src/arguments/command-line.ts';
import type { Command, OptionDescriptions, TableEntry } from '../../packages/cli/src/command.ts';
import { COMMANDS } from '../../packages/cli/src/command-table.ts';
import { EXIT } from '../../packages/cli/src/exit-code.ts';
import { DAEMON_USAGE } from '../../packages/daemon/src/command-line.ts';
import { STABLE_COMMANDS } from '../../packages/foundation/src/stable-interfaces.ts';
import { configurationManual } from './configuration-manual.ts';
import { bold, italic, literal, plain, usageSections, writeManual } from './roff.ts';

const optionLines = (options: OptionDescriptions): string[] =>
  Object.entries(options).flatMap(([name, { value, help }]) => [
    '.TP',
    `${bold(`--${name}`)}${value === undefined ? '' : ` ${italic(value)}`}`,
    plain(help),
  ]);

function stabilityOf(words: string): string {
  const options = STABLE_COMMANDS[words]?.options.map((name) => `--${name}`);
  if (!options) return 'Any release may change this command.';
  return `This command is stable${options.length > 0 ? `, with ${options.join(', ')}` : ''}.`;
}

function commandLines({ words, summary }: TableEntry, command: Command): string[] {
  const examples =
    command.examples.length === 0 ? [] : ['.PP', ...literal(command.examples.map((each) => `  ${each}`))];
  return [
    `.SS nyxctl ${plain(words)} ${plain(command.argumentsUsage)}`.trimEnd(),
    `${plain(summary)}.`,
    plain(stabilityOf(words)),
    ...command.details.flatMap((text) => ['.PP', plain(text)]),
    ...optionLines(command.options),
    ...examples,
  ];
}

async function manualOfCommand(): Promise<string[]> {
  const lines: string[] = [];
  for (const { heading, entries } of COMMANDS) {
    lines.push(`.SH ${plain(heading.toUpperCase())}`);
    for (const entry of entries) lines.push(...commandLines(entry, await entry.load()));
  }
  return [
    '.SH SYNOPSIS',
    `${bold('nyxctl')} ${italic('COMMAND')} [${italic('ARGUMENT')}...] [${italic('OPTION')}...]`,
    ...lines,
    '.SH GLOBAL OPTIONS',
    ...optionLines(GLOBAL_OPTIONS),
    '.SH EXIT STATUS',
    ...Object.entries(EXIT).flatMap(([meaning, code]) => [
      '.TP',
      bold(String(code)),
      plain(meaning.replace('timedOut', 'timed out')),
    ]),
    '.SH SEE ALSO',
    '.BR nyx.yaml (5),',
    '.BR nyxd (8)',
  ];
}

const MANUAL_OF_DAEMON = [
  ...usageSections(DAEMON_USAGE),
  '.SH FILES',
  ...['.TP', bold('/etc/nyx/nyx.yaml'), 'The cluster configuration.'],
  ...['.TP', bold('/etc/nyx/cluster.key'), 'The cluster key, which authenticates the nodes to each other.'],
  '.SH SEE ALSO',
  '.BR nyx.yaml (5),',
  '.BR nyxctl (8)',
];

const [, , directory] = process.argv;
writeManual(directory, 'nyxctl.8', 'inspect and manage a Nyx high-availability cluster', await manualOfCommand());
writeManual(directory, 'nyxd.8', 'Nyx high-availability cluster manager daemon', MANUAL_OF_DAEMON);
writeManual(directory, 'nyx.yaml.5', 'configuration of a Nyx cluster', configurationManual());
