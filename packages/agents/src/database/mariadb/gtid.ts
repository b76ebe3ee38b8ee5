/** MariaDB's global transaction IDs, as its manual defines them under "Global Transaction ID". */
import type { LogPosition } from '../database-contract.ts';

export interface Gtid {
  readonly domain: number;
  readonly server: number;
  readonly sequence: number;
}

/** A replica logs the statements of its own clients in this domain, where they cannot collide with the primary's. */
export const LOCAL_DOMAIN = 2 ** 32 - 1;

export const parseGtids = (list: string): Gtid[] =>
  [...list.matchAll(/(\d+)-(\d+)-(\d+)/g)].map(([, domain, server, sequence]) => ({
    domain: Number(domain),
    server: Number(server),
    sequence: Number(sequence),
  }));

export const formatGtids = (gtids: readonly Gtid[]): string =>
  gtids.map(({ domain, server, sequence }) => `${domain}-${server}-${sequence}`).join(',');

/** Returns the newest GTID of each replicated domain in the lists, ordered by domain. */
export function newestOf(...lists: readonly string[]): Gtid[] {
  const ordered = lists.flatMap(parseGtids).toSorted((a, b) => a.domain - b.domain || a.sequence - b.sequence);
  return ordered.filter(({ domain }, index) => domain !== LOCAL_DOMAIN && domain !== ordered[index + 1]?.domain);
}

/** Each transaction raises this number, in whichever domain it is. */
export const offsetOf = (gtids: readonly Gtid[]): number => gtids.reduce((sum, { sequence }) => sum + sequence, 0);

/** Each promotion logs a transaction, so the server that wrote the last one names the history. */
export const positionOf = (gtids: readonly Gtid[]): LogPosition | null =>
  gtids[0] ? { history: String(gtids[0].server), offset: offsetOf(gtids) } : null;

/**
 * Returns the sequence number with which a new primary begins. It follows the clock, so that a restored or unrelated
 * server never uses a GTID again for another transaction. A node with an earlier release also promotes the server with
 * the highest number, which must not be a former primary with unreplicated commits.
 */
export const firstSequence = (gtids: readonly Gtid[], nowMs: number): number =>
  Math.max((gtids[0]?.sequence ?? 0) + 10_000_000, nowMs * 1000);

/** Whether the number comes from {@link firstSequence}. Every new installation counts from 1. */
export const isUnique = ({ sequence }: Gtid): boolean => sequence > 1e15;
