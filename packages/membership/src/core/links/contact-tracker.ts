/**
 * Tracks when this node and a peer last had *contact*: a link worked in both directions. Both nodes find the same moment
 * within a heartbeat interval, so they can count their fencing turns from it (`docs/internals/crm/fencing.md`).
 *
 * A single reply does not show contact. A link that recovers in one direction delivers the echo of a heartbeat from before
 * the failure, and the other node receives nothing. A second reply needs a new heartbeat to have reached the peer.
 */

/** Replies on one link are *in a row* if they arrive within this many heartbeat intervals. */
const ROW_GAP_INTERVALS = 2;
/** The number of replies in a row that shows that a link works in both directions now. */
export const REPLIES_FOR_CONTACT = 2;
/**
 * A reply confirms the previous one on its link within this many heartbeat intervals. Under heavy packet loss, replies in
 * a row are rare, and the last ones of the two nodes can be many seconds apart.
 */
const CONFIRMATION_INTERVALS = 8;

/** The latest replies in a row on one link, with the arrival of the first and of the last. */
interface Row {
  readonly firstMs: number;
  readonly lastMs: number;
  readonly length: number;
}

export class ContactTracker {
  /** When contact ends unless another reply arrives. Initially, when this node started listening. */
  endsAtMs: number;
  readonly #intervalMs: number;
  readonly #rows = new Map<number, Row>();

  constructor(heartbeatIntervalMs: number, nowMs: number) {
    this.#intervalMs = heartbeatIntervalMs;
    this.endsAtMs = nowMs;
  }

  /** Records the reply to a heartbeat that was sent at `sentAtMs`. Returns the number of replies in a row on the link. */
  noteReply(link: number, sentAtMs: number, nowMs: number): number {
    const row = this.#rows.get(link);
    const gapIntervals = row ? (nowMs - row.lastMs) / this.#intervalMs : Number.POSITIVE_INFINITY;
    // A heartbeat from before the row may have been on its way when the link reversed its direction.
    const confirms = row !== undefined && sentAtMs >= row.firstMs && gapIntervals <= CONFIRMATION_INTERVALS;
    if (confirms) {
      // A heartbeat that was sent after a reply was overdue may have crossed a link that worked in only one direction.
      const answeredMs = Math.min(sentAtMs, row.lastMs + this.#intervalMs);
      this.endsAtMs = Math.max(this.endsAtMs, answeredMs + this.#intervalMs);
    }
    const next =
      row && gapIntervals <= ROW_GAP_INTERVALS
        ? { ...row, lastMs: nowMs, length: row.length + (confirms ? 1 : 0) }
        : { firstMs: nowMs, lastMs: nowMs, length: 1 };
    this.#rows.set(link, next);
    return next.length;
  }
}
