/**
 * Limits the CPU time that the ring spends on unauthenticated datagrams.
 *
 * Time is divided into periods. The sockets that receive such datagrams share a tenth of each period equally, and a
 * socket that has used its share is not read until the period ends. See `docs/internals/membership/protection.md`.
 */

/** Short enough that a paused socket does not miss a suspicion timeout, even with the `fast` timing profile. */
export const BUDGET_PERIOD_MS = 20;
const BUDGET_MS = BUDGET_PERIOD_MS / 10;
/** Estimated time for reading a datagram in the kernel and in Node.js, which the caller cannot measure. */
const READ_COST_MS = 0.01;
/** A longer measurement means that the process was preempted or collected garbage, which is not the socket's fault. */
const COST_MAX_MS = 0.25;

export class ReceiveBudget<Socket> {
  readonly #spentMs = new Map<Socket, number>();
  #socketsInLastPeriod = 0;

  /** Records that an unauthenticated datagram took `elapsedMs`. Returns true if the socket has now used its share. */
  charge(socket: Socket, elapsedMs: number): boolean {
    const spentMs = (this.#spentMs.get(socket) ?? 0) + Math.min(COST_MAX_MS, READ_COST_MS + elapsedMs);
    this.#spentMs.set(socket, spentMs);
    return spentMs >= BUDGET_MS / Math.max(this.#socketsInLastPeriod, this.#spentMs.size);
  }

  /** Starts the next period. */
  renew(): void {
    this.#socketsInLastPeriod = this.#spentMs.size;
    this.#spentMs.clear();
  }
}
