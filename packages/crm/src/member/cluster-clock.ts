/**
 * Tells the cluster time, by which failures, retries, probations and announced restarts age (decision 0123).
 *
 * The state has the cluster time of its latest message. Each member adds what has elapsed since on its own monotonic
 * clock, and stamps its messages with the sum. So no wall clock affects it, and it stands still while no manager runs.
 */

/**
 * A message takes time to arrive, so the receiver may be this far ahead of it. A larger lead comes from clocks that have
 * drifted in a quiet cluster, or from a replaced state. It would make a new failure look old.
 */
const LEAD_MAX_MS = 500;

export class ClusterClock {
  #seenMs: number | null = null;
  #offsetMs = 0;

  /** Returns the cluster time at the monotonic time `nowMs`. Call it whenever the state's `clusterMs` may have changed. */
  read({ clusterMs }: { readonly clusterMs: number }, nowMs: number): number {
    if (clusterMs !== this.#seenMs) {
      const leadMs = this.#seenMs === null ? 0 : nowMs + this.#offsetMs - clusterMs;
      this.#offsetMs = clusterMs + Math.min(Math.max(leadMs, 0), LEAD_MAX_MS) - nowMs;
      this.#seenMs = clusterMs;
    }
    return Math.floor(nowMs + this.#offsetMs);
  }
}
