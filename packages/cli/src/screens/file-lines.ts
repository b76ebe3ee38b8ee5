/** Describes the differences of `files` between this host and the other nodes. */
import { isUtf8 } from 'node:buffer';
import type { FileDifference, FileVersion } from '@nyx/contract';
import { printable } from '@nyx/foundation';
import type { Styles } from '../terminal/terminal.ts';
import { differenceLines } from './document-difference.ts';
import { widest } from './text.ts';

function versionWords(version: FileVersion | null): string {
  if (version === null) return 'missing';
  const { kind, content, mode, owner, modifiedAt } = version;
  const what = kind === 'link' ? `link to ${content}` : `${kind}, mode ${mode.toString(8).padStart(4, '0')}`;
  return `${what}, ${owner}, modified ${modifiedAt.slice(0, 19).replace('T', ' ')} UTC`;
}

/** A terminal is often recorded or shared, and the output of a renewal hook is logged. So a private file is not shown. */
function textOf(version: FileVersion | null): string | null {
  if (version?.kind !== 'file') return '';
  const bytes = Buffer.from(version.data ?? '', 'base64');
  const isShown = !version.isPrivate && isUtf8(bytes) && !bytes.includes(0) && !bytes.includes('PRIVATE KEY');
  // A carriage return can be the whole difference, and an escape sequence must not reach the terminal.
  const escaped = (character: string): string => `\\u{${character.codePointAt(0)?.toString(16)}}`;
  return isShown ? bytes.toString().replaceAll(/(?![\t\n])[\p{Cc}\p{Cf}]/gu, escaped) : null;
}

/** The lines with `-` are the other node's, and those with `+` this host's. */
export function fileDifferenceLines(
  self: string,
  { path, node, here, there }: FileDifference,
  styles: Styles,
): string[] {
  const width = widest([self, node]);
  const [theirs, ours] = [textOf(there), textOf(here)];
  const content =
    theirs === null || ours === null
      ? [styles.dim('The content differs. It is not shown, because it is private or not text.')]
      : differenceLines(theirs, ours, styles);
  const hasOtherContent = here?.kind === 'file' && there?.kind === 'file' && here.content !== there.content;
  return [
    styles.bold(printable(path)),
    `  - ${node.padEnd(width)}  ${printable(versionWords(there))}`,
    `  + ${self.padEnd(width)}  ${printable(versionWords(here))}`,
    ...(hasOtherContent ? content.map((line) => `    ${line}`) : []),
  ];
}

/** Says what a push does to one path. */
export function pushWords({ path, here, there }: FileDifference): string {
  if (here === null || there === null) return printable(`${here ? 'create ' : 'remove '} ${path}`);
  const isNewer = there.content !== here.content && there.modifiedAt > here.modifiedAt;
  return printable(`replace ${path}${isNewer ? ' (newer there)' : ''}`);
}
