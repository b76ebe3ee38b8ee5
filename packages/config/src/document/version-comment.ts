/**
 * The version comment that `config show` prints as the first line. `config apply` sends that version to the cluster,
 * which rejects the file if the configuration has changed since. After a successful apply, the comment is updated. It
 * is not part of the configuration.
 */
const LINE = /^# Taken from version (\d+) of the configuration\b[^\n]*\n/;

const lineOf = (version: number): string =>
  `# Taken from version ${version} of the configuration. Keep this line to avoid overwriting concurrent changes.\n`;

export interface VersionedDocument {
  readonly document: string;
  /** `null` if the file has no version comment. */
  readonly version: number | null;
}

/** Returns the document with a version comment as its first line, replacing any existing one. */
export const withVersion = ({ document, version }: { readonly document: string; readonly version: number }): string =>
  lineOf(version) + splitVersionComment(document).document;

/** Splits a file into the configuration and the version from its version comment. */
export function splitVersionComment(text: string): VersionedDocument {
  const found = LINE.exec(text);
  return found
    ? { document: text.slice(found[0].length), version: Number(found[1]) }
    : { document: text, version: null };
}
