/**
 * The version comment that `config show` prints as the first line. The cluster rejects a file with that comment if the
 * configuration has changed since. After a successful apply, the comment is updated. It is not part of the configuration.
 *
 * Editors and operators put other lines in front of it, so it counts anywhere before the first key.
 */

/** Blank lines, and then a line with only a YAML directive, a document marker or a comment. */
const LEADING_LINE = /\s*(?:[%#][^\n]*|(?:---|\.\.\.)[^\S\n]*(?:#[^\n]*)?)\n/y;
/** Allows spaces of any kind, because pasting replaces them. A document marker may precede the comment. */
const VERSION_LINE =
  /(?<![^\n])[^\S\n]*(?:(---)[^\S\n]+)?#+[^\S\n]*Taken\sfrom\sversion\s(\d+)\sof\sthe\sconfiguration\b[^\n]*\n/g;

const lineOf = (version: number): string =>
  `# Taken from version ${version} of the configuration. Keep this line to avoid overwriting concurrent changes.\n`;

export interface VersionedDocument {
  readonly document: string;
  /** `null` if the file has no version comment. */
  readonly version: number | null;
}

/** Returns the lines before the first key. */
function headOf(text: string): string {
  let end = 0;
  // A sticky expression starts at 0 again after it has failed.
  while (LEADING_LINE.test(text)) end = LEADING_LINE.lastIndex;
  return text.slice(0, end);
}

/** Returns the document with a version comment as its first line, replacing any existing one. */
export const withVersion = ({ document, version }: { readonly document: string; readonly version: number }): string =>
  lineOf(version) + splitVersionComment(document).document;

/** Changes the number in the version comment, and nothing else. A file without the comment stays as it is. */
export function withUpdatedVersion(text: string, version: number): string {
  const head = headOf(text);
  return head.replace(VERSION_LINE, (line) => line.replace(/\d+/, String(version))) + text.slice(head.length);
}

/** Splits a file into the configuration and its version. Of several comments the first counts, which `config show` added. */
export function splitVersionComment(text: string): VersionedDocument {
  const head = headOf(text);
  const [first] = head.matchAll(VERSION_LINE);
  if (!first) return { document: text, version: null };
  const kept = head.replace(VERSION_LINE, (_, marker?: string) => (marker ? `${marker}\n` : ''));
  return { document: kept + text.slice(head.length), version: Math.min(Number(first[2]), Number.MAX_SAFE_INTEGER) };
}
