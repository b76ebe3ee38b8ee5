/** A member's state for one ring: the membership, the received messages and the delivery position. */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { RingId } from '../../contract.ts';
import type { MessageFrame } from '../ring/frames.ts';
import { MessageStore } from './message-store.ts';

export interface InstanceMember {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

export class RingInstance {
  readonly id: RingId;
  /** The members sorted by node ID, which is also the token order. */
  readonly members: readonly InstanceMember[];
  readonly nodes: readonly NodeId[];
  readonly store = new MessageStore();
  /** All messages up to this sequence number have been delivered to the layer above or skipped. */
  deliveredUpTo = 0;
  /** All members are known to have received all messages up to this sequence number. */
  safeUpTo = 0;

  constructor(id: RingId, members: readonly InstanceMember[]) {
    this.id = id;
    this.members = members;
    this.nodes = members.map((member) => member.node);
  }

  has(node: NodeId): boolean {
    return this.nodes.includes(node);
  }

  /** Returns the member that receives the token after `node`. */
  after(node: NodeId): NodeId {
    const next = this.nodes[this.nodes.indexOf(node) + 1];
    return next ?? (this.nodes[0] as NodeId);
  }

  /**
   * Returns the next deliverable message, or `null`. A safe message waits until all members are known to have it. It
   * also blocks all later messages, to preserve the total order.
   */
  nextDeliverable(): MessageFrame | null {
    const message = this.store.get(this.deliveredUpTo + 1);
    if (message === undefined || (message.safe && message.seq > this.safeUpTo)) return null;
    this.deliveredUpTo++;
    return message;
  }

  /** Discards messages that have been delivered locally and received by all members. */
  discardSettled(): void {
    this.store.discard(Math.min(this.safeUpTo, this.deliveredUpTo));
  }
}
