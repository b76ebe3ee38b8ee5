/**
 * Detects a node list conflict: a peer has the cluster key and its own quorum, because one of the two nodes was removed
 * from the cluster and does not know it. Neither can fence the other, so members that start from their disks wait and
 * start no resources (docs/decisions/0051).
 *
 * A conflict stops no resources. Members with live state continue, and show a warning.
 */
import type { ConflictingPeer } from '@nyx/membership/client';
import type { Effects } from '../effects.ts';
import type { Replica } from '../replicated/replica.ts';
import { type Phrase, phrase } from '../reporting/phrases.ts';

/**
 * Ten polls of the ring take four seconds: twice the time that a former node needs to detect this node, or this node to
 * detect its quorum. Polls are counted instead of seconds, because a stalled host receives nothing.
 */
const LISTENING_POLLS = 10;

function describeConflict({ node, address, isListed }: ConflictingPeer, replica: Replica): Phrase {
  if (isListed) {
    const self = replica.nameOf(replica.selfId);
    return phrase('not-listed-by-peer', { peer: replica.nameOf(node), node: self });
  }
  const name = replica.state.formerNodes.find(({ id }) => id === node)?.name ?? phrase('unnamed-node', { id: node });
  return phrase('former-node-quorate', { name, address });
}

export class FormerNodeWatch {
  /** Describes the conflict that the ring has detected, or `null`. */
  finding: Phrase | null = null;
  /** `null` before the first summary. */
  #pollsLeft: number | null = null;

  /**
   * Called before each summary. A manager listens only at startup, and only if its stored state lists a former node.
   */
  listen(replica: Replica): void {
    if (this.#pollsLeft !== null) return;
    this.#pollsLeft = replica.state.formerNodes.length > 0 ? LISTENING_POLLS : 0;
    this.#updateBlockers(replica);
  }

  /** Handles the result of one poll of the ring. */
  take(peers: readonly ConflictingPeer[], replica: Replica, effects: Effects): void {
    const conflicts = peers.map((peer) => describeConflict(peer, replica));
    const finding = conflicts.length === 0 ? null : phrase('conflicts', { conflicts });
    const hasChanged = JSON.stringify(finding) !== JSON.stringify(this.finding) || this.#pollsLeft === 1;
    this.finding = finding;
    if (this.#pollsLeft) this.#pollsLeft -= 1;
    if (!hasChanged) return;
    effects.statusChanged = true;
    this.#updateBlockers(replica);
  }

  #updateBlockers(replica: Replica): void {
    replica.setStartupBlockers({ isListening: this.#pollsLeft !== 0, nodeListConflict: this.finding });
  }
}
