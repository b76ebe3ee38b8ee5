/** Callbacks from the ring to the layer above, made in the order that extended virtual synchrony requires. */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { RingInstance } from '../ordering/ring-instance.ts';
import type { MessageFrame } from './frames.ts';

export interface LayerAbove {
  onMessage(message: MessageFrame): void;
  /**
   * The old ring has ended and the `transitional` members continue together. The following messages belong to the
   * transitional configuration.
   */
  onTransitional(old: RingInstance, transitional: readonly NodeId[]): void;
  onRegular(instance: RingInstance): void;
  /** A node outside this ring announced that it is in ring `ringSeq`. */
  onPeerMet(node: NodeId, incarnation: Incarnation, ringSeq: number): void;
  /** True if the node has announced a graceful leave. */
  isLeaving(node: NodeId): boolean;
}
