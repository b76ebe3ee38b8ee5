/**
 * Generates the man pages of `nyxctl` and `nyxd` from the same text as their `--help`.
 *
 * Usage: `node deploy/build/manual-pages.ts DIRECTORY`
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command, OptionDescriptions, TableEntry } from '../../packages/cli/src/command.ts';
import { GLOBAL_OPTIONS } from '../../packages/cli/src/command-line.ts';
import { COMMANDS } from '../../packages/cli/src/command-table.ts';
import { EXIT } from '../../packages/cli/src/exit-code.ts';
import { DAEMON_USAGE } from '../../packages/daemon/src/command-line.ts';

/** Escapes text for roff (see groff_char(7)). A leading `.` or `'` would otherwise start a roff request. */
const plain = (text: string): string =>
  text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replaceAll('`', '\\(ga')
    .replaceAll('…', '\\&...')
    .replace(/^[.']/gmu, '\\&$&');
const bold = (text: string): string => `\\fB${plain(text)}\\fR`;
const italic = (text: string): string => `\\fI${plain(text)}\\fR`;
const literal = (lines: readonly string[]): string[] => ['.nf', ...lines.map(plain), '.fi'];

const header = (name: string, summary: string): string[] => [
  `.TH ${name.toUpperCase()} 8 "" "Nyx" "Nyx cluster manager"`,
  '.SH NAME',
  `${name} \\- ${plain(summary)}`,
];

const optionLines = (options: OptionDescriptions): string[] =>
  Object.entries(options).flatMap(([name, { value, help }]) => [
    '.TP',
    `${bold(`--${name}`)}${value === undefined ? '' : ` ${italic(value)}`}`,
    plain(help),
  ]);

function commandLines({ words, summary }: TableEntry, command: Command): string[] {
  const examples =
    command.examples.length === 0 ? [] : ['.PP', ...literal(command.examples.map((each) => `  ${each}`))];
  return [
    `.SS nyxctl ${plain(words)} ${plain(command.argumentsUsage)}`.trimEnd(),
    `${plain(summary)}.`,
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
    ...header('nyxctl', 'inspect and manage a Nyx high-availability cluster'),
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
    '.BR nyxd (8)',
  ];
}

const manualOfDaemon = (): string[] => {
  const [usage = '', , ...rest] = DAEMON_USAGE.trimEnd().split('\n');
  return [
    ...header('nyxd', 'Nyx high-availability cluster manager daemon'),
    '.SH SYNOPSIS',
    plain(usage.replace(/^Usage: /u, '')),
    '.SH DESCRIPTION',
    ...literal(rest),
    '.SH FILES',
    ...['.TP', bold('/etc/nyx/nyx.yaml'), 'The cluster configuration.'],
    ...['.TP', bold('/etc/nyx/cluster.key'), 'The cluster key, which authenticates the nodes to each other.'],
    '.SH SEE ALSO',
    '.BR nyxctl (8)',
  ];
};

const [directory] = process.argv.slice(2);
if (directory === undefined) throw new Error('missing argument: the output directory for the man pages');
mkdirSync(directory, { recursive: true });
writeFileSync(join(directory, 'nyxctl.8'), `${(await manualOfCommand()).join('\n')}\n`);
writeFileSync(join(directory, 'nyxd.8'), `${manualOfDaemon().join('\n')}\n`);
