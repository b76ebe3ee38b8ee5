/**
 * The turns of one node in a two-node fence race.
 *
 * The two nodes take turns for as long as the partition lasts. Both count from their last contact.
 * A node sends an order only in the window at the beginning of its own turn, and the rest of the turn lets that order
 * take effect. So a node that is still running at the beginning of its turn knows that no order against it is under way.
 * `delay.ts` computes the order and the lengths of the turns.
 */

/** All values are in milliseconds. `beginsMs` is on this node's monotonic clock. */
export interface Turns {
  /** When this node's first turns begin, in ascending order. The last of them repeats in every later round. */
  readonly beginsMs: readonly number[];
  /** The length of both nodes' turns together. */
  readonly roundMs: number;
  /** For how long after the beginning of a turn an order may be sent. */
  readonly windowMs: number;
  /** The last part of the window, which is left for the device to respond. No attempt begins in it. */
  readonly responseMs: number;
  /** The end of this node's last round, if it does not know its peer's turns after that. */
  readonly endMs?: number;
}

/** The beginning of the latest turn at `atMs`, or of the first turn if that is still ahead. */
function turnAt({ beginsMs, roundMs }: Turns, atMs: number): number {
  const repeatedMs = Math.max(...beginsMs);
  if (atMs >= repeatedMs) return repeatedMs + Math.floor((atMs - repeatedMs) / roundMs) * roundMs;
  return beginsMs.findLast((ms) => ms <= atMs) ?? Math.min(...beginsMs);
}

/** The end of the window of the turn at `atMs`. */
export const windowEndMs = (turns: Turns, atMs: number): number => turnAt(turns, atMs) + turns.windowMs;

/** The earliest time at or after `atMs` at which an attempt may begin. Without a race, that is `atMs`. */
export function nextAttemptMs(turns: Turns | null, atMs: number): number {
  if (turns === null) return atMs;
  const beginMs = turnAt(turns, atMs);
  if (atMs <= beginMs) return beginMs;
  if (atMs <= beginMs + turns.windowMs - turns.responseMs) return atMs;
  return turns.beginsMs.find((ms) => ms > beginMs) ?? beginMs + turns.roundMs;
}

/** Allows for a timer that fires late. */
const TIMER_MARGIN_MS = 500;

/** Until when an attempt that was due at `dueMs` may wait for a status query, and still begin in the same turn. */
export const queryWaitEndMs = (turns: Turns, dueMs: number): number =>
  Math.min(dueMs + turns.windowMs / 2, windowEndMs(turns, dueMs) - turns.responseMs - TIMER_MARGIN_MS);
