/**
 * Decides which other rings this ring should merge with.
 *
 * To stay stable when connectivity is not transitive (deviation D5), a merge is attempted only if all nodes involved
 * can reach each other, according to their announcements and this node's links. If not all rings can be merged, those
 * with the lowest node IDs are preferred. A node never leaves its ring for a better one, so on a stable network the
 * number of rings only decreases.
 *
 * A node that fails to join an attempted merge is retried with capped exponential backoff.
 */
import type { NodeId } from '@nyx/foundation';
import type { RingId } from '../../contract.ts';
import { type AnnouncementFrame, ringKey } from './frames.ts';

interface Neighbor {
  /** The ring that the node announced, or `null` if it is forming one. */
  readonly ring: RingId | null;
  readonly members: readonly NodeId[];
  readonly reachable: ReadonlySet<NodeId>;
  readonly atMs: number;
}

interface Backoff {
  readonly untilMs: number;
  readonly delayMs: number;
}

/** An announcement expires after this many merge intervals. */
const FRESH_INTERVALS = 3;
/** Maximum backoff after a failed merge, in merge intervals. */
const BACKOFF_INTERVALS_MAX = 64;

export class MergeDetector {
  readonly #intervalMs: number;
  readonly #neighbors = new Map<NodeId, Neighbor>();
  readonly #backoffs = new Map<NodeId, Backoff>();

  constructor(intervalMs: number) {
    this.#intervalMs = intervalMs;
  }

  announced(from: NodeId, announcement: AnnouncementFrame, nowMs: number): void {
    const { ring, members } = announcement;
    this.#neighbors.set(from, { ring, members, reachable: new Set(announcement.reachable), atMs: nowMs });
  }

  /** Records that the peer `from` is forming a ring (Gather state), and which nodes it says it can reach. */
  gathers(from: NodeId, reachable: readonly NodeId[], nowMs: number): void {
    this.#neighbors.set(from, { ring: null, members: [], reachable: new Set(reachable), atMs: nowMs });
  }

  forget(node: NodeId): void {
    this.#neighbors.delete(node);
    this.#backoffs.delete(node);
  }

  /**
   * Records the result of a merge attempt. `asked` are the invited nodes and `members` are the members of the new ring.
   */
  attempted(asked: readonly NodeId[], members: readonly NodeId[], nowMs: number): void {
    for (const node of members) this.#backoffs.delete(node);
    for (const node of asked) {
      if (members.includes(node)) continue;
      const before = this.#backoffs.get(node)?.delayMs ?? this.#intervalMs / 2;
      const delayMs = Math.min(before * 2, this.#intervalMs * BACKOFF_INTERVALS_MAX);
      this.#backoffs.set(node, { untilMs: nowMs + delayMs, delayMs });
    }
  }

  /**
   * Returns the nodes of other rings to merge with now, if any. `reached` are the nodes that this node's links can
   * reach.
   */
  candidates(members: readonly NodeId[], reached: ReadonlySet<NodeId>, nowMs: number): readonly NodeId[] {
    const union = [...members];
    for (const ring of this.#announcedRings(nowMs)) {
      if (ring.some((node) => members.includes(node) || this.#isHeldBack(node, nowMs))) continue;
      if (this.canBeOneRing([...union, ...ring], union, reached, nowMs)) union.push(...ring);
    }
    return union.slice(members.length).sort((left, right) => left - right);
  }

  /**
   * True if `nodes` are connected well enough to form one ring: each of them, except those in `known`, is reachable
   * from this node and can reach all the others.
   */
  canBeOneRing(
    nodes: readonly NodeId[],
    known: readonly NodeId[],
    reached: ReadonlySet<NodeId>,
    nowMs: number,
  ): boolean {
    return nodes.every((node) => {
      if (known.includes(node)) return true;
      const neighbor = this.#fresh(node, nowMs);
      if (neighbor === null || !reached.has(node)) return false;
      return nodes.every((other) => other === node || neighbor.reachable.has(other));
    });
  }

  #isHeldBack(node: NodeId, nowMs: number): boolean {
    return (this.#backoffs.get(node)?.untilMs ?? Number.NEGATIVE_INFINITY) > nowMs;
  }

  #fresh(node: NodeId, nowMs: number): Neighbor | null {
    const neighbor = this.#neighbors.get(node);
    if (neighbor === undefined || nowMs - neighbor.atMs > this.#intervalMs * FRESH_INTERVALS) return null;
    return neighbor;
  }

  /**
   * Returns the member lists of other rings, sorted by lowest node ID. A ring is included only if every one of its
   * members has recently announced it.
   */
  #announcedRings(nowMs: number): readonly (readonly NodeId[])[] {
    const rings = new Map<string, readonly NodeId[]>();
    for (const node of this.#neighbors.keys()) {
      const neighbor = this.#fresh(node, nowMs);
      if (neighbor?.ring) rings.set(ringKey(neighbor.ring), neighbor.members);
    }
    const complete = [...rings].filter(([key, members]) =>
      members.every((member) => {
        const ring = this.#fresh(member, nowMs)?.ring;
        return ring && ringKey(ring) === key;
      }),
    );
    return complete.map(([, members]) => members).sort((left, right) => (left[0] as number) - (right[0] as number));
  }
}
