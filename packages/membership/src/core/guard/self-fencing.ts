/**
 * Decides when this node may assume that a lost peer has been reset by its own watchdog.
 *
 * This partition must have a majority quorum, the peer must have published an armed watchdog, and the guaranteed reset
 * time must have passed since this node last heard from the peer. Each member waits on its own clock. The peer counts
 * as fenced once all members have announced that their wait is over.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { MembershipView } from '../../contract.ts';
import { resetWithinMs } from './guard-terms.ts';

/** A lost peer for which this node has waited long enough that the peer's watchdog must have reset it. */
export interface ResetPeer {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

export class SelfFencing {
  readonly #heardAtMs: (node: NodeId) => number;
  /** The peers that this node has already announced as reset in the current ring. */
  readonly #announced = new Set<string>();
  #ring = '';

  /**
   * `heardAtMs` returns when this node last heard from the given peer or, if it never has, when it started listening.
   */
  constructor(heardAtMs: (node: NodeId) => number) {
    this.#heardAtMs = heardAtMs;
  }

  /**
   * Returns the lost peers that their watchdogs must have reset by now (each peer once per ring), and `atMs`, the time
   * of the next check. `atMs` is `null` if no check is needed until the membership changes.
   */
  check(view: MembershipView, nowMs: number): { readonly reset: readonly ResetPeer[]; readonly atMs: number | null } {
    const { ring } = view.configuration;
    const ringName = `${ring.seq} ${ring.representative}`;
    if (ringName !== this.#ring) this.#announced.clear();
    this.#ring = ringName;
    if (!view.quorum.quorate || view.quorum.twoNode) return { reset: [], atMs: null };
    const reset: ResetPeer[] = [];
    let atMs: number | null = null;
    for (const { node, incarnation, state } of view.absent) {
      if (state !== 'lost' || incarnation === null) continue;
      const guard = view.guards.find((each) => each.node === node && each.incarnation === incarnation);
      const name = `${node} ${incarnation}`;
      if (!guard || this.#announced.has(name)) continue;
      const dueMs = this.#heardAtMs(node) + resetWithinMs(guard);
      if (dueMs > nowMs) {
        atMs = atMs === null ? dueMs : Math.min(atMs, dueMs);
        continue;
      }
      this.#announced.add(name);
      reset.push({ node, incarnation });
    }
    return { reset, atMs };
  }
}
