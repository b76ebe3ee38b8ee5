/**
 * The DC's watch over operations in flight: gives up those that a present node never answers.
 *
 * The executor enforces the operation's own timeout. This watch is for one that answers nothing at all, and leaves it time to end what it was
 * doing before.
 */
import type { Effects } from '../effects.ts';
import { operationsInFlight } from '../instances/queries.ts';
import type { ClusterState } from '../state/cluster-state.ts';

const TIMER_PREFIX = 'operation/';
/** How much longer than its timeout an operation may take: for waiting its turn, and for being ended. */
const GRACE_MS = 60_000;

const timerId = (operationId: string): string => `${TIMER_PREFIX}${operationId}`;

export class OperationWatch {
  /** Operations in flight, with their timeouts. */
  readonly #watched = new Map<string, number>();

  /** Watches exactly what is in flight. */
  reconcile(state: ClusterState, effects: Effects): void {
    const inFlight = new Map(operationsInFlight(state).map(({ operationId, timeoutMs }) => [operationId, timeoutMs]));
    for (const id of this.#watched.keys()) if (!inFlight.has(id)) this.#drop(id, effects);
    for (const [id, timeoutMs] of inFlight) {
      if (this.#watched.has(id)) continue;
      this.#watched.set(id, timeoutMs);
      effects.timers.push({ type: 'arm', id: timerId(id), delayMs: timeoutMs + GRACE_MS });
    }
  }

  /** Takes a timer; false where it is none of this watch's. */
  takeTimer(inCharge: boolean, id: string, effects: Effects): boolean {
    if (!id.startsWith(TIMER_PREFIX)) return false;
    const operationId = id.slice(TIMER_PREFIX.length);
    const timeoutMs = this.#watched.get(operationId);
    if (timeoutMs === undefined || !inCharge) return true;
    this.#watched.delete(operationId);
    effects.send.push({
      type: 'result',
      operationId,
      status: 'timed-out',
      exitCode: 1,
      exitReason: 'the node did not report a result',
      durationMs: timeoutMs,
      detection: null,
    });
    return true;
  }

  reset(effects: Effects): void {
    for (const id of this.#watched.keys()) this.#drop(id, effects);
  }

  #drop(operationId: string, effects: Effects): void {
    effects.timers.push({ type: 'cancel', id: timerId(operationId) });
    this.#watched.delete(operationId);
  }
}
