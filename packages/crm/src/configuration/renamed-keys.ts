/**
 * Configuration keys that were renamed. This table is the only place that knows their old names.
 *
 * An old name is converted each time a document is parsed. The text of the document is never rewritten, so an upgrade
 * does not change the replicated state, and nodes that still run the previous release can read every later version.
 */
import { isMap, isScalar, type ParsedNode, parseDocument, type Scalar } from 'yaml';
import type { Path } from './places.ts';

export interface RenamedKey {
  /** The top-level key of the mapping that contains the renamed key. */
  readonly section: 'defaults';
  readonly oldName: string;
  readonly newName: string;
}

const RENAMED_KEYS: readonly RenamedKey[] = [
  {
    section: 'defaults',
    oldName: 'isolation-patience',
    newName: 'fencing-grace-period',
  },
];

/** The key nodes called `name` in the top-level mapping `section`. */
function keyNodes(root: ParsedNode | null, section: string, name: string): readonly Scalar[] {
  const mapping = isMap(root) ? root.get(section, true) : undefined;
  if (!isMap(mapping)) return [];
  return mapping.items.flatMap(({ key }) => (isScalar(key) && key.value === name ? [key] : []));
}

/** How a document spells the renamed keys that it contains. */
export interface KeySpellings {
  readonly withOldName: readonly RenamedKey[];
}

const spellingsIn = (root: ParsedNode | null): KeySpellings => ({
  withOldName: RENAMED_KEYS.filter(({ section, oldName }) => keyNodes(root, section, oldName).length > 0),
});

/** Gives the old keys in the parsed YAML their new names, in place. Returns how the document spelled them. */
export function convertRenamedKeys(root: ParsedNode): KeySpellings {
  const spellings = spellingsIn(root);
  for (const { section, oldName, newName } of spellings.withOldName) {
    for (const key of keyNodes(root, section, oldName)) Object.assign(key, { value: newName, source: newName });
  }
  return spellings;
}

/** The renamed keys that `document` contains under their old names. */
export const oldKeysIn = (document: string): readonly RenamedKey[] =>
  spellingsIn(parseDocument(document, { uniqueKeys: false, logLevel: 'silent' }).contents).withOldName;

/** Returns `path` as `document` spells it: with the old name of a renamed key if the document still uses that name. */
export function pathAsWritten(document: string, path: Path): Path {
  const renamed = RENAMED_KEYS.find(({ section, newName }) => path[0] === section && path[1] === newName);
  return renamed && oldKeysIn(document).includes(renamed) ? path.with(1, renamed.oldName) : path;
}
