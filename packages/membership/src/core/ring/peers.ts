/** Each peer's reachability and incarnation, as reported by the link layer. */
import type { Incarnation, NodeId } from '@nyx/foundation';

interface Peer {
  readonly incarnation: Incarnation;
  readonly reachable: boolean;
}

/** Whether a reachable peer was already reachable, has come back, or has a new incarnation. */
export type ReachOutcome = 'known' | 'returned' | 'restarted';

export class Peers {
  readonly #peers = new Map<NodeId, Peer>();

  reached(node: NodeId, incarnation: Incarnation): ReachOutcome {
    const before = this.#peers.get(node);
    this.#peers.set(node, { incarnation, reachable: true });
    if (before && before.incarnation !== incarnation) return 'restarted';
    return before?.reachable ? 'known' : 'returned';
  }

  /** Marks the node as unreachable. Returns false if it already was. */
  suspected(node: NodeId): boolean {
    const before = this.#peers.get(node);
    if (!before?.reachable) return false;
    this.#peers.set(node, { incarnation: before.incarnation, reachable: false });
    return true;
  }

  isReachable(node: NodeId): boolean {
    return this.#peers.get(node)?.reachable === true;
  }

  incarnation(node: NodeId): Incarnation | null {
    return this.#peers.get(node)?.incarnation ?? null;
  }

  /** Returns the reachable nodes, sorted by ID. */
  reachable(): readonly NodeId[] {
    const nodes = [...this.#peers].filter(([, peer]) => peer.reachable).map(([node]) => node);
    return nodes.sort((left, right) => left - right);
  }
}
