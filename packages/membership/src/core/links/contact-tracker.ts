/**
 * Tracks when this node and a peer last had *contact*. The two nodes count their fencing turns from that moment, so their
 * values must be close, whichever datagrams are lost or late (`docs/internals/crm/fencing.md`).
 *
 * Any reply can be the last that arrives, so its arrival cannot be that moment. Each heartbeat therefore states its sender's
 * value, and a reply advances this node's value to at most one *lead* beyond the peer's. Neither value ever decreases, so
 * they never differ by more than the lead.
 */
import type { TimingView } from '../../contract.ts';

/** A longer lead delays the second fencing turn. With a shorter one, contact would fall behind on links that lose datagrams. */
const LEAD_INTERVALS = 8;

type Timing = Pick<TimingView, 'heartbeatIntervalMs' | 'suspicionTimeoutMs'>;

/** Returns by how many milliseconds one node's last contact can be later than its peer's. */
export const contactLeadMs = ({ heartbeatIntervalMs, suspicionTimeoutMs }: Timing): number =>
  Math.min(suspicionTimeoutMs, LEAD_INTERVALS * heartbeatIntervalMs);

export class ContactTracker {
  readonly #leadMs: number;
  #lastMs: number;
  /** The peer's place in this node's ring during the peer's current session. */
  #peer: 'new' | 'member' | 'removed' = 'new';

  constructor(timing: Timing, nowMs: number) {
    this.#leadMs = contactLeadMs(timing);
    this.#lastMs = nowMs;
  }

  /** The whole milliseconds since the last contact. Rounding up keeps the peer from overestimating that moment. */
  ageMs(nowMs: number): number {
    return Math.ceil(nowMs - this.#lastMs);
  }

  /** Starts again for a new session of the peer. A node that has restarted has no turns until it has joined this node. */
  restart(nowMs: number): void {
    this.#lastMs = nowMs;
    this.#peer = 'new';
  }

  /** Contact stands still from the peer's removal until it rejoins, because the manager counts its turns from it meanwhile. */
  noteRing(isMember: boolean): void {
    if (isMember) this.#peer = 'member';
    else if (this.#peer === 'member') this.#peer = 'removed';
  }

  /**
   * Records a reply. `peerLastMs` is a time on this node's clock that is not later than the peer's last contact. Returns
   * true if contact has advanced but is still behind, so that an immediate answer lets both nodes catch up.
   */
  noteReply(peerLastMs: number, nowMs: number): boolean {
    const nextMs = Math.min(nowMs, peerLastMs + this.#leadMs);
    if (this.#peer === 'removed' || nextMs <= this.#lastMs) return false;
    this.#lastMs = nextMs;
    return nextMs < nowMs;
  }
}
