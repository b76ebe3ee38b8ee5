/**
 * Lists the message boundaries of a cluster transition (the moments just before or after a message is sent or applied),
 * and the faults to inject at each.
 *
 * A fault is injected only at boundaries where its timing makes a difference. For example, a one-way cut has the same
 * effect at any moment between two frames in its direction, so it is injected once, before the second frame.
 */
import type { NodeId } from '@nyx/foundation';
import { decodeFrame } from '@nyx/membership/core/ring/frame-codec';
import type { Packet } from '../../world/body.ts';
import { nameOfNode } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';

export type Boundary =
  /** A frame of ordered messages is about to be sent, or has just been sent, to one recipient. */
  | { readonly type: 'before-frame' | 'after-frame'; readonly from: NodeId; readonly to: NodeId }
  /** A manager has applied a message and started the resulting agent operations. */
  | { readonly type: 'after-delivery'; readonly node: NodeId; readonly message: string };

/**
 * - `partition`: the node's links fail in both directions.
 * - `inbound-cut`, `outbound-cut`: they fail in one direction.
 * - `message-loss`: the node receives tokens but no messages, as behind a link with a broken MTU, and is partitioned
 *   soon after. Its peers get many steps ahead of it.
 */
export interface BoundaryFault {
  readonly type: 'partition' | 'inbound-cut' | 'outbound-cut' | 'message-loss' | 'power-loss' | 'manager-crash';
  readonly node: NodeId;
}

/**
 * How long the `message-loss` fault drops messages before it partitions the node. Longer than a stop, a plan and a
 * start together, but too short for the ring to evict the node.
 */
const MESSAGE_LOSS_MS = 100;

/** Returns the faults to inject at this point in the message exchange. Each gets its own simulation run. */
export function faultsAt(boundary: Boundary, nodeCount: number): readonly BoundaryFault[] {
  if (boundary.type === 'after-delivery') {
    return [
      { type: 'power-loss', node: boundary.node },
      { type: 'manager-crash', node: boundary.node },
    ];
  }
  const { from, to } = boundary;
  // With two nodes, cutting off the sender also cuts off the recipient, so one fault covers both.
  const aroundSender = (...types: readonly BoundaryFault['type'][]): readonly BoundaryFault[] =>
    nodeCount > 2 ? types.map((type) => ({ type, node: from })) : [];
  if (boundary.type === 'after-frame') return [{ type: 'partition', node: to }, ...aroundSender('partition')];
  return [
    { type: 'partition', node: to },
    { type: 'inbound-cut', node: to },
    { type: 'message-loss', node: to },
    { type: 'power-loss', node: from },
    ...aroundSender('partition', 'outbound-cut'),
  ];
}

export function describeBoundary(boundary: Boundary): string {
  if (boundary.type === 'after-delivery') return `after ${nameOfNode(boundary.node)} applied "${boundary.message}"`;
  const when = boundary.type === 'before-frame' ? 'before' : 'after';
  return `${when} a frame from ${nameOfNode(boundary.from)} to ${nameOfNode(boundary.to)}`;
}

/** Whether the packet is a frame of ordered messages, rather than a token or part of the membership protocol. */
export function carriesMessages({ bytes }: Packet): boolean {
  const frame = decodeFrame(bytes);
  return typeof frame !== 'string' && frame.type === 'message';
}

/**
 * Calls back at each point where a message is sent or applied, until a fault is injected. A fault injected from the
 * callback takes effect exactly at that point.
 */
export class BoundaryInjector {
  readonly #cluster: ManagedCluster;
  /** Selects the packets that the injected fault drops; `null` before the fault. */
  #drops: ((packet: Packet) => boolean) | null = null;

  constructor(cluster: ManagedCluster, onBoundary: (boundary: Boundary) => void) {
    this.#cluster = cluster;
    const report = (boundary: Boundary): void => {
      if (this.#drops === null) onBoundary(boundary);
    };
    cluster.ring.network.loses = (packet) => {
      if (this.#drops !== null || !carriesMessages(packet)) return this.#isDropped(packet);
      report({ type: 'before-frame', from: packet.from, to: packet.to });
      const isDropped = this.#isDropped(packet);
      report({ type: 'after-frame', from: packet.from, to: packet.to });
      return isDropped;
    };
    cluster.addChecker({
      property: 'faults are injected at message boundaries',
      evaluations: 0,
      onStep(host, input) {
        if (input.type === 'message') report({ type: 'after-delivery', node: host.id, message: input.body.type });
      },
    });
  }

  #isDropped(packet: Packet): boolean {
    return this.#drops?.(packet) ?? false;
  }

  inject({ type, node }: BoundaryFault): void {
    const cluster = this.#cluster;
    const { queue } = cluster;
    const host = cluster.host(nameOfNode(node));
    const cut = (direction: 'inbound' | 'outbound' | 'both'): void => {
      for (const { id } of cluster.hosts.filter((other) => other !== host)) {
        if (direction !== 'outbound') cluster.ring.network.cut(id, node, 0);
        if (direction !== 'inbound') cluster.ring.network.cut(node, id, 0);
      }
    };
    // Cutting the link is too late for the packet that is being sent right now, so drop that packet explicitly.
    this.#drops = ({ from, to }) => !cluster.ring.network.passes(from, to);
    switch (type) {
      case 'partition':
        return cut('both');
      case 'inbound-cut':
        return cut('inbound');
      case 'outbound-cut':
        return cut('outbound');
      case 'message-loss':
        this.#drops = (packet) => packet.to === node && carriesMessages(packet);
        return queue.after(MESSAGE_LOSS_MS, () => cut('both'));
      // The fault is injected in the middle of a state machine step, so defer the crash until that step ends. No
      // virtual time passes.
      case 'power-loss':
        this.#drops = ({ from }) => from === node;
        return queue.after(0, () => cluster.cutPower(host, 'injected fault'));
      case 'manager-crash':
        return queue.after(0, () => cluster.crashManager(host));
    }
  }

  /** Ends the injected fault's effect on the network, and stops reporting injection points. */
  heal(): void {
    this.#drops = () => false;
    this.#cluster.ring.network.healAll();
  }
}
