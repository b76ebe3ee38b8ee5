/**
 * The journal as people tell it: what happened first, and everything that followed from it.
 *
 * An entry names the one that led to it. What names none begins a story, but for what is a matter of course after another one: links that fall silent
 * with their node, and the end of all work.
 */
import type { JournalEntry, JournalKind } from '@nyx/crm/contract';

/** A step on the way from the beginning to the moment from which the service ran again. */
export interface Part {
  readonly kind: 'noticed' | 'isolated' | 'operation';
  /** The name of the resource or node. */
  readonly subject: string;
  /** `start`, `stop`, ...; empty for anything else. */
  readonly operation: string;
  readonly durationMs: number;
}

export interface Story {
  readonly first: JournalEntry;
  /** The first one included, in their order. */
  readonly entries: readonly JournalEntry[];
  /** Whether a service came back in it, also where nobody knows after how long. */
  readonly isOutage: boolean;
  /** For how long clients were without a service, in milliseconds; `null` where they were not, or nobody knows. */
  readonly awayMs: number | null;
  readonly isEstimated: boolean;
  readonly parts: readonly Part[];
}

const FOLLOWS_BY_ITSELF: readonly JournalKind[] = [
  'link-down',
  'link-up',
  'settled',
  'dc',
  'quorum',
  'redundancy-lost',
  'redundancy-back',
  'service-down',
  'service-back',
];
/** So long after the last entry of a story such an entry still belongs to it. */
const BELONGS_WITHIN_MS = 30_000;

/** Whether the cluster begins again with it, after all of its nodes were gone. */
const isNewBeginning = ({ kind, data }: JournalEntry): boolean => kind === 'quorum' && data.fromDisk === true;
const followsByItself = (entry: JournalEntry): boolean =>
  FOLLOWS_BY_ITSELF.includes(entry.kind) && !isNewBeginning(entry);

const timeOf = ({ at }: JournalEntry): number => Date.parse(at);

/** From the last sign of life to the operation that completed the service. */
function partsOf(entries: readonly JournalEntry[]): readonly Part[] {
  const last = entries.findLastIndex(({ kind, data }) => kind === 'operation-finished' && isChange(data.operation));
  const parts: Part[] = [];
  let beforeMs: number | null = null;
  for (const entry of entries.slice(0, last + 1)) {
    const { kind, node, resource, data } = entry;
    const subject = resource ?? node ?? '';
    const atMs = timeOf(entry);
    const isOperation = kind === 'operation-finished' && isChange(data.operation);
    if (kind === 'node-lost') {
      parts.push({ kind: 'noticed', subject, operation: '', durationMs: Number(data.silentMs ?? 0) });
    } else if (kind === 'fencing-succeeded' && beforeMs !== null) {
      parts.push({ kind: 'isolated', subject, operation: '', durationMs: atMs - beforeMs });
    } else if (isOperation && beforeMs !== null) {
      parts.push({ kind: 'operation', subject, operation: String(data.operation), durationMs: atMs - beforeMs });
    } else if (beforeMs !== null) continue;
    beforeMs = atMs;
  }
  return parts;
}

const isChange = (operation: JournalEntry['data'][string] | undefined): boolean =>
  ['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from'].includes(String(operation));

function storyOf(entries: readonly JournalEntry[]): Story | null {
  const [first] = entries;
  if (!first) return null;
  const back = entries.findLast(({ kind }) => kind === 'service-back');
  const { awayMs = null, estimated = false } = back?.data ?? {};
  return {
    first,
    entries,
    isOutage: back !== undefined,
    awayMs: typeof awayMs === 'number' ? awayMs : null,
    isEstimated: estimated === true,
    // The wait for the nodes would pass for the start of the first resource.
    parts: isNewBeginning(first) ? [] : partsOf(entries),
  };
}

/** The stories that the entries tell, the newest first. */
export function storiesOf(journal: readonly JournalEntry[]): readonly Story[] {
  const places = new Map<number, JournalEntry[]>();
  const told: JournalEntry[][] = [];
  for (const entry of journal) {
    const latest = told.at(-1);
    const isNear = latest !== undefined && timeOf(entry) - timeOf(latest.at(-1) ?? entry) < BELONGS_WITHIN_MS;
    const led = entry.cause === null ? undefined : places.get(entry.cause);
    const place = led ?? (isNear && followsByItself(entry) ? latest : undefined) ?? [];
    if (place.length === 0) told.push(place);
    place.push(entry);
    places.set(entry.seq, place);
  }
  return told
    .reverse()
    .flatMap((entries) => storyOf(entries) ?? [])
    .filter(({ first, entries, isOutage }) => isOutage || entries.length > 1 || !followsByItself(first));
}

/** The daily work of agents, and what another entry says too: left out unless somebody asks for every step. */
export const isPlain = ({ kind, data }: JournalEntry): boolean =>
  ['settled', 'dc', 'operation-started', 'failover', 'transition-started'].includes(kind) ||
  (kind === 'operation-finished' && !isChange(data.operation));
