/** Simulates the socket between a manager and its host's ring daemon: reliable and ordered, with a small latency. */
import type { NodeDelivery } from '@nyx/membership/core/node';
import type { LocalEvent } from '../../world/body.ts';
import type { EventQueue } from '../../world/event-queue.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { SimulatedNode } from '../../world/simulated-node.ts';

const LATENCY_MS = [0.05, 0.6] as const;

export class RingConnection {
  readonly client: number;
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #node: SimulatedNode;
  /** The incarnation of the ring daemon that this connection belongs to. */
  readonly #incarnation: number | null;
  readonly #deliver: (delivery: NodeDelivery) => void;
  #lastSentMs = 0;
  #lastReceivedMs = 0;

  constructor(
    node: SimulatedNode,
    client: number,
    queue: EventQueue,
    random: SeededRandom,
    deliver: (delivery: NodeDelivery) => void,
  ) {
    this.client = client;
    this.#node = node;
    this.#incarnation = node.incarnation;
    this.#queue = queue;
    this.#random = random;
    this.#deliver = deliver;
  }

  /** Sends an event to the ring daemon. The event arrives even if the manager exits first. */
  send(event: LocalEvent): void {
    this.#lastSentMs = this.#laterThan(this.#lastSentMs);
    this.#queue.at(this.#lastSentMs, () => {
      if (this.#node.incarnation === this.#incarnation) this.#node.local(event);
    });
  }

  /** Passes a delivery from the ring daemon to the manager. */
  receive(delivery: NodeDelivery): void {
    this.#lastReceivedMs = this.#laterThan(this.#lastReceivedMs);
    this.#queue.at(this.#lastReceivedMs, () => this.#deliver(delivery));
  }

  #laterThan(lastMs: number): number {
    const [low, high] = LATENCY_MS;
    return Math.max(lastMs, this.#queue.nowMs + low + this.#random.unit() * (high - low));
  }
}
