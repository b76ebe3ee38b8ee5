/** Writes man pages in roff, as described in groff_man(7). */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Escapes text (see groff_char(7)). A leading `.` or `'` would otherwise start a roff request. */
export const plain = (text: string): string =>
  text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replaceAll('`', '\\(ga')
    .replaceAll('…', '\\&...')
    .replace(/^[.']/gmu, '\\&$&');
export const bold = (text: string): string => `\\fB${plain(text)}\\fR`;
export const italic = (text: string): string => `\\fI${plain(text)}\\fR`;
export const literal = (lines: readonly string[]): string[] => ['.nf', ...lines.map(plain), '.fi'];

/** Returns the synopsis and the description of a program, from the output of its `--help`. */
export function usageSections(help: string): string[] {
  const [usage = '', , ...rest] = help.trimEnd().split('\n');
  return ['.SH SYNOPSIS', plain(usage.replace(/^Usage: /u, '')), '.SH DESCRIPTION', ...literal(rest)];
}

/** Writes the page `file`, such as `nyxd.8`, into its section below `directory`. Throws if no directory is given. */
export function writeManual(
  directory: string | undefined,
  file: string,
  summary: string,
  lines: readonly string[],
): void {
  if (directory === undefined) throw new Error('missing argument: the output directory for the man pages');
  const [name, section] = [file.slice(0, -2), file.slice(-1)];
  const header = [
    `.TH ${name.toUpperCase()} ${section} "" "Nyx" "Nyx cluster manager"`,
    '.SH NAME',
    `${name} \\- ${plain(summary)}`,
  ];
  mkdirSync(join(directory, `man${section}`), { recursive: true });
  writeFileSync(join(directory, `man${section}`, file), `${[...header, ...lines].join('\n')}\n`);
}
