/** Parses `corosync.conf` (see corosync.conf(5)) into sections and keys. `convert-corosync.ts` interprets them. */
import { firstLookAlike } from '@nyx/foundation';

/** A section, a key with its value, or a line that is neither. */
export interface CorosyncEntry {
  readonly kind: 'section' | 'key' | 'malformed';
  /** The dotted path, including the enclosing sections, such as `quorum.device.model`. */
  readonly path: string;
  /** The value of a key. Empty for other entries. */
  readonly value: string;
  readonly line: number;
  /** The invisible or look-alike character that makes the line malformed, if there is one. */
  readonly lookAlike?: { readonly column: number; readonly name: string };
}

export interface CorosyncNode {
  /** The line on which the node's section begins. */
  readonly line: number;
  readonly name: string;
  readonly id: number | null;
  /** One address for each link. */
  readonly links: readonly string[];
  readonly votes: number;
}

export interface CorosyncConf {
  /** All entries in file order. */
  readonly entries: readonly CorosyncEntry[];
  readonly nodes: readonly CorosyncNode[];
}

/** Never throws. Lines that cannot be parsed, and sections that are never closed, become `malformed` entries. */
export function readCorosyncConf(text: string): CorosyncConf {
  const entries: CorosyncEntry[] = [];
  const open: CorosyncEntry[] = [];
  const nodeValues = new Map<CorosyncEntry, Map<string, string>>();
  for (const [index, raw] of text.split(/\r\n?|\n/).entries()) {
    const content = raw.replace(/#.*/s, '').trim();
    if (content === '' || (content === '}' && open.pop())) continue;
    const parent = open.at(-1);
    const [, section] = /^([\w.-]+)\s*\{$/.exec(content) ?? [];
    const [, key, value = ''] = /^([\w.-]+)\s*:\s*([^{}]*)$/.exec(content) ?? [];
    // Spaces of any kind around a key or a value are harmless, because they are dropped.
    const suspect = section !== undefined ? '' : key !== undefined ? value : content;
    const found = firstLookAlike(suspect);
    const lookAlike = found && { column: raw.indexOf(suspect) + found.index + 1, name: found.name };
    const kind = section !== undefined ? 'section' : key !== undefined && !found ? 'key' : 'malformed';
    const path = [parent?.path ?? [], section ?? key ?? []].flat().join('.');
    const entry: CorosyncEntry = { kind, path, value, line: index + 1, ...(lookAlike && { lookAlike }) };
    entries.push(entry);
    if (kind === 'section') open.push(entry);
    if (kind === 'section' && path === 'nodelist.node') nodeValues.set(entry, new Map());
    if (parent && key !== undefined && kind === 'key') nodeValues.get(parent)?.set(key, value);
  }
  return {
    entries: entries.map((entry) => (open.includes(entry) ? { ...entry, kind: 'malformed' } : entry)),
    nodes: [...nodeValues].map(([{ line }, values]) => nodeOf(line, values)),
  };
}

/** Returns the value of the key at `path`. If the key is repeated, the last value applies. */
export const valueAt = ({ entries }: CorosyncConf, path: string): string | undefined =>
  entries.findLast((entry) => entry.kind === 'key' && entry.path === path)?.value;

function nodeOf(line: number, values: ReadonlyMap<string, string>): CorosyncNode {
  const links = Array.from({ length: 8 }, (_, link) => values.get(`ring${link}_addr`)).filter(
    (address) => address !== undefined,
  );
  const id = Number(values.get('nodeid') ?? Number.NaN);
  const votes = Number(values.get('quorum_votes') ?? 1);
  return {
    line,
    name: values.get('name') ?? links[0] ?? '',
    id: Number.isInteger(id) ? id : null,
    links,
    votes: Number.isInteger(votes) ? votes : 1,
  };
}
