/**
 * Compares the past of a standby with that of a primary, by their timeline history files.
 *
 * A promotion takes the next number that its server does not know. If a primary fails before its standby has heard of its
 * timeline, the standby takes the same number, perhaps at the same position, and neither PostgreSQL nor `pg_rewind` can tell
 * the two apart. So Nyx adds a comment that names the node to each new history file. Later files inherit it.
 */

export interface Past {
  /** The database system identifier. */
  readonly system: string;
  readonly timeline: number;
  /** The history file of `timeline`. Timeline 1 has none. */
  readonly history: string;
  /** The end of the WAL, in bytes. */
  readonly offset: number;
}

/**
 * - `behind`: the primary's WAL continues the standby's.
 * - `forked`: the standby has more WAL of a timeline that the primary has left. A rewind removes it.
 * - `unrelated`: only a new copy helps.
 */
export type Relation = 'behind' | 'forked' | 'unrelated';

export const timelineName = (timeline: number): string => hex(timeline).padStart(8, '0');

export const originComment = (timeline: number, node: string): string => `# Timeline ${timeline} began on ${node}`;

export function parseLsn(lsn: string): number {
  const [high = '', low = ''] = lsn.split('/');
  return Number.parseInt(high, 16) * 2 ** 32 + Number.parseInt(low, 16);
}

export const formatLsn = (offset: number): string => `${hex(Math.floor(offset / 2 ** 32))}/${hex(offset % 2 ** 32)}`;

/** Returns the name of the WAL file with this number. */
export function segmentName(timeline: number, segment: number, segmentBytes: number): string {
  const perLog = 2 ** 32 / segmentBytes;
  return [timeline, Math.floor(segment / perLog), segment % perLog].map(timelineName).join('');
}

const hex = (number: number): string => number.toString(16).toUpperCase();

/** Returns where each earlier timeline ends. */
const endsIn = (history: string): ReadonlyMap<number, number> =>
  new Map([...history.matchAll(/^\s*(\d+)\s+(\w+\/\w+)/gm)].map(([, id, lsn = '']) => [Number(id), parseLsn(lsn)]));

const originsIn = (history: string): Map<number, string> =>
  new Map([...history.matchAll(/^# Timeline (\d+) began on (.+)$/gm)].map(([, id, node = '']) => [Number(id), node]));

/** `promotedOn` names the standby's node if its data was the last to be promoted there. A crash can precede the comment. */
export function relate(standby: Past, primary: Past, promotedOn: string | null): Relation {
  const [ends, origins] = [endsIn(primary.history), originsIn(primary.history)];
  const ownOrigins = originsIn(standby.history);
  if (promotedOn !== null && !ownOrigins.has(standby.timeline)) ownOrigins.set(standby.timeline, promotedOn);
  const hasSameAncestors =
    standby.system === primary.system &&
    endsIn(standby.history)
      .entries()
      .every(([timeline, end]) => ends.get(timeline) === end) &&
    ownOrigins.entries().every(([timeline, node]) => (origins.get(timeline) ?? node) === node);
  if (!hasSameAncestors) return 'unrelated';
  if (standby.timeline === primary.timeline) return standby.offset <= primary.offset ? 'behind' : 'unrelated';
  const fork = ends.get(standby.timeline);
  if (fork === undefined) return 'unrelated';
  return standby.offset <= fork ? 'behind' : 'forked';
}
