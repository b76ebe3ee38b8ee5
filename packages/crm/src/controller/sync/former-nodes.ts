/**
 * What keeps members that have only their disks from beginning: a node with the key that has a quorum apart from them, because one of the two
 * was taken out of the cluster and does not know it. Neither can isolate the other, so whoever comes later starts nothing
 * (docs/decisions/0051).
 *
 * It stops nothing, and members with live state go on: the finding is a warning there.
 */
import type { ConflictingPeer } from '@nyx/membership/client';
import type { Effects } from '../effects.ts';
import type { Replica } from '../replica/replica.ts';

/**
 * So many looks at the ring take four seconds: twice what it takes until a former node has heard of this one, or this one of its quorum. Looks are
 * counted and not seconds, because a host that stands still hears nothing.
 */
const LISTENING_LOOKS = 10;

function wordsFor({ node, address, isListed }: ConflictingPeer, replica: Replica): string {
  if (isListed) {
    const self = replica.nameOf(replica.selfId);
    return `${replica.nameOf(node)} has quorum, and its node list does not include ${self}`;
  }
  const name = replica.state.formerNodes.find(({ id }) => id === node)?.name ?? `node ${node}`;
  return `${name} at ${address} is not a node of this cluster, but has its own quorum and may be running the services`;
}

export class FormerNodeWatch {
  /** What the ring has found, in words, or `null`. */
  finding: string | null = null;
  /** `null` before the first summary. */
  #looksLeft: number | null = null;

  /** Called before each summary. Only a manager whose disk tells of a former node spends time on listening, and only as it begins. */
  listen(replica: Replica): void {
    if (this.#looksLeft !== null) return;
    this.#looksLeft = replica.state.formerNodes.length > 0 ? LISTENING_LOOKS : 0;
    this.#tell(replica);
  }

  /** Takes what one look at the ring has shown. */
  take(peers: readonly ConflictingPeer[], replica: Replica, effects: Effects): void {
    const finding = peers.map((peer) => wordsFor(peer, replica)).join('; ') || null;
    const isNews = finding !== this.finding || this.#looksLeft === 1;
    this.finding = finding;
    if (this.#looksLeft) this.#looksLeft -= 1;
    if (!isNews) return;
    effects.statusChanged = true;
    this.#tell(replica);
  }

  #tell(replica: Replica): void {
    replica.holdBack({ isListening: this.#looksLeft !== 0, estrangement: this.finding });
  }
}
