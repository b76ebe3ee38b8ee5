/**
 * The line with which `config show` begins: from which version a file was taken. `config apply` tells the cluster, which refuses the file
 * where somebody else has changed the configuration since, and then brings the line up to date. It is no part of the configuration.
 */
const LINE = /^# Taken from version (\d+) of the configuration\b[^\n]*\n/;

const lineOf = (version: number): string =>
  `# Taken from version ${version} of the configuration. Keep this line: it protects what others change meanwhile.\n`;

export interface TakenDocument {
  readonly document: string;
  /** `null` where the document does not say. */
  readonly version: number | null;
}

/** The document with the line for `version`, in place of one that it has. */
export const withVersion = ({ document, version }: { readonly document: string; readonly version: number }): string =>
  lineOf(version) + takenFrom(document).document;

/** What stands in a file, without that line. */
export function takenFrom(text: string): TakenDocument {
  const found = LINE.exec(text);
  return found
    ? { document: text.slice(found[0].length), version: Number(found[1]) }
    : { document: text, version: null };
}
