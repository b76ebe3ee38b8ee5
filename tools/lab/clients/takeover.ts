/** Times and checks one failover after a power failure, using the event log and the client's responses. Does no I/O. */
import type { JournalEntry } from '@nyx/contract';
import type { PageAnswer } from './outage.ts';

/**
 * The consecutive phases of a failover. They add up to the time from the power failure until the service responds
 * again.
 */
export interface TakeoverParts {
  /** From the power failure until the surviving nodes declare the node lost. */
  readonly detectionMs: number;
  /** From the node's loss until fencing is verified, including any fencing delay that favors the active node. */
  readonly fencingMs: number;
  /** From verified fencing until the first HTTP response from the new node. */
  readonly startMs: number;
}

export interface Takeover extends TakeoverParts {
  readonly from: string;
  readonly to: string;
  /** The fencing delay and its reason from the event log. Null if fencing was not delayed. */
  readonly delay: { readonly ms: number; readonly reason: string } | null;
  /** The duration of each resource's start operation, in order of completion. */
  readonly starts: readonly { readonly resource: string; readonly durationMs: number }[];
  /**
   * True if fencing was verified before any resource started on another node, and the HTTP response came from another
   * node.
   */
  readonly ok: boolean;
  /** The check that failed, if `ok` is false. */
  readonly fault: string | null;
}

const timeOf = (entry: JournalEntry): number => Date.parse(entry.at);

function numberIn(entry: JournalEntry, name: string): number | null {
  const value = entry.data[name];
  return typeof value === 'number' ? value : null;
}

/**
 * Analyzes the failover from `deadNode`, which lost power at `deadAtMs`. `entries` are the events since then, sorted by
 * `seq`. `page` is the first valid HTTP response from another node. Returns null until the events include both the
 * node's loss and its fencing.
 */
export function readTakeover(
  entries: readonly JournalEntry[],
  deadNode: string,
  deadAtMs: number,
  page: PageAnswer,
): Takeover | null {
  const lost = entries.find(({ kind, node }) => kind === 'node-lost' && node === deadNode);
  const fenced = entries.find(({ kind, node }) => kind === 'fencing-succeeded' && node === deadNode);
  const started = entries.filter(
    ({ kind, node, data }) => kind === 'operation-started' && node !== deadNode && data.operation === 'start',
  );
  if (!lost || !fenced) return null;
  const delayed = entries.find(({ kind, node }) => kind === 'fencing-delayed' && node === deadNode);
  const delayMs = numberIn(fenced, 'delayMs') ?? 0;
  const first = started[0];
  const fault = faultOf(first, fenced, page, deadNode);
  return {
    from: deadNode,
    to: page.node,
    detectionMs: Math.round(timeOf(lost) - deadAtMs),
    fencingMs: Math.round(timeOf(fenced) - timeOf(lost)),
    startMs: Math.round(page.atMs - timeOf(fenced)),
    delay: delayMs > 0 ? { ms: delayMs, reason: delayed?.message ?? '' } : null,
    starts: entries
      .filter(
        ({ kind, node, data }) => kind === 'operation-finished' && node !== deadNode && data.operation === 'start',
      )
      .map((entry) => ({ resource: entry.resource ?? '', durationMs: numberIn(entry, 'durationMs') ?? 0 })),
    ok: fault === null,
    fault,
  };
}

function faultOf(
  firstStart: JournalEntry | undefined,
  fenced: JournalEntry,
  page: PageAnswer,
  deadNode: string,
): string | null {
  if (page.node === deadNode) return `the HTTP response came from the failed node ${deadNode}`;
  if (!firstStart) return 'the event log contains no resource start on another node';
  if (firstStart.seq < fenced.seq) {
    return (
      `${firstStart.resource} was started (event ${firstStart.seq}) ` +
      `before ${deadNode} was fenced (event ${fenced.seq})`
    );
  }
  return null;
}

/** Returns the name and duration of the longest phase. */
export function slowestPart(parts: TakeoverParts): { readonly name: string; readonly ms: number } {
  const named = [
    { name: 'detection', ms: parts.detectionMs },
    { name: 'fencing', ms: parts.fencingMs },
    { name: 'start', ms: parts.startMs },
  ];
  return named.reduce((slowest, each) => (each.ms > slowest.ms ? each : slowest));
}
