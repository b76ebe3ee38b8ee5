/** Merges another user's change of the configuration file into a draft, line by line. The draft need not be valid YAML. */
import { diff3Merge } from 'node-diff3';

/** A place that both sides have edited. The merged text has the draft's lines there. */
export interface Conflict {
  /** The other user's lines, or the lines that they have deleted. */
  readonly lines: readonly string[];
  readonly isDeletion: boolean;
}

/**
 * A line after the keys that it is nested under, each on a line of its own. The same setting in two resources is then
 * not the same line, and a merge cannot pass it from one resource to another.
 */
type PlacedLine = string;

const textOf = (line: PlacedLine): string => line.slice(line.lastIndexOf('\n') + 1);

function placed(lines: readonly string[]): PlacedLine[] {
  let parents: { readonly depth: number; readonly key: string }[] = [];
  return lines.map((line) => {
    if (/^\s*(#|$)/.test(line)) return line;
    const indent = line.search(/\S/);
    const isItem = line[indent] === '-';
    // The dash of a list item may be in the column of its parent.
    const depth = isItem ? indent + 0.5 : indent;
    parents = parents.filter((parent) => parent.depth < depth);
    const path = parents.map(({ key }) => `${key}\n`).join('');
    parents.push({ depth, key: isItem ? line : line.replace(/:(\s.*)?$/, '') });
    return path + line;
  });
}

const isSame = (left: readonly string[], right: readonly string[]): boolean =>
  left.length === right.length && left.every((line, index) => line === right[index]);

/** Lists the ways to keep both of two changes that only touch each other, such as two entries added at one place. */
function* combinations(ours: PlacedLine[], base: PlacedLine[], theirs: PlacedLine[]): Generator<PlacedLine[]> {
  for (const [adding, other] of [
    [ours, theirs],
    [theirs, ours],
  ] as const) {
    const added = adding.length - base.length;
    if (added <= 0) continue;
    if (isSame(adding.slice(0, base.length), base)) yield [...other, ...adding.slice(base.length)];
    if (isSame(adding.slice(added), base)) yield [...adding.slice(0, added), ...other];
  }
  if (ours.length !== base.length || theirs.length !== base.length) return;
  if (ours.every((line, index) => [line, theirs[index]].includes(base[index]) || line === theirs[index]))
    yield ours.map((line, index) => (line === base[index] ? (theirs[index] ?? line) : line));
}

const linesOf = (text: string): PlacedLine[] => placed(text.replace(/\n$/, '').split('\n'));

/** Returns `draft` with the changes from `base` to `current`, except for those in `conflicts`. */
export function mergeDraft(draft: string, base: string, current: string): { text: string; conflicts: Conflict[] } {
  if (current === base || current === draft) return { text: draft, conflicts: [] };
  if (draft === base) return { text: current, conflicts: [] };
  let merged: PlacedLine[] = [];
  const conflicts: Conflict[] = [];
  for (const { ok, conflict } of diff3Merge(linesOf(draft), linesOf(base), linesOf(current))) {
    if (!conflict) {
      merged = merged.concat(ok);
      continue;
    }
    const { a: ours, o: original, b: theirs } = conflict;
    const both = [...combinations(ours, original, theirs)]
      .map((lines) => merged.concat(lines))
      .find((lines) => isSame(placed(lines.map(textOf)), lines));
    merged = both ?? merged.concat(ours);
    const isDeletion = theirs.length === 0;
    if (!both) conflicts.push({ lines: (isDeletion ? original : theirs).map(textOf), isDeletion });
  }
  return { text: merged.map(textOf).join('\n') + (draft.endsWith('\n') ? '\n' : ''), conflicts };
}
