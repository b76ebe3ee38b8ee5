/**
 * The simulated clients. Each node has a permanent client that sends and receives all test messages, and a guest client
 * that repeatedly joins and leaves.
 */
import type { NodeId } from '@nyx/foundation';
import type { GroupDelivery } from '@nyx/membership/core/ring/effects';
import { type ClientsTruth, entryOf, type SimulatedProcess, type WorkloadMessage } from '../checkers/checker.ts';
import type { CheckerPanel } from './checker-panel.ts';
import type { ProcessRecords } from './process-records.ts';
import type { SimulatedNode } from './simulated-node.ts';
import { GROUP, GUEST, GUEST_GROUP, makePayload, PERMANENT_CLIENT, readMessageId } from './workload.ts';

export class Clients implements ClientsTruth {
  readonly #running: ReadonlyMap<NodeId, SimulatedProcess>;
  readonly #records: ProcessRecords;
  readonly #checkers: CheckerPanel;
  readonly #messages = new Map<string, WorkloadMessage>();
  /** How many test messages each ring process's always-connected client has sent. Keyed by process name. */
  readonly #submitted = new Map<string, number>();
  readonly #throttled = new Set<string>();
  readonly #guests = new Set<string>();

  /** `running` is a live map of the current process on each running node. */
  constructor(running: ReadonlyMap<NodeId, SimulatedProcess>, lives: ProcessRecords, checkers: CheckerPanel) {
    this.#running = running;
    this.#records = lives;
    this.#checkers = checkers;
  }

  /** Makes the node's permanent client join its group. Called on every start. */
  permanentClientJoins(node: SimulatedNode): void {
    node.local({ type: 'client-join', client: PERMANENT_CLIENT, group: GROUP });
  }

  /** Sends a message from the node's permanent client, unless the client is throttled. */
  multicast(node: SimulatedNode, bytes: number, safe: boolean): void {
    const process = this.#running.get(node.id);
    if (process === undefined || this.isThrottled(process)) return;
    const number = entryOf(this.#submitted, process.name, () => 0) + 1;
    this.#submitted.set(process.name, number);
    const message = { id: `${process.node}.${this.#records.of(process.name)?.order}.${number}`, sender: process, safe };
    this.#messages.set(message.id, message);
    for (const checker of this.#checkers.onSubmitted) checker.onSubmitted(process, message, bytes);
    const payload = makePayload(message.id, bytes);
    const guarantee = safe ? 'safe' : 'agreed';
    node.local({
      type: 'client-multicast',
      client: PERMANENT_CLIENT,
      messages: [{ group: GROUP, payload, guarantee }],
    });
  }

  guestJoins(node: SimulatedNode): void {
    const process = this.#running.get(node.id);
    if (process === undefined || this.isGuestIn(process)) return;
    this.#guests.add(process.name);
    for (const checker of this.#checkers.onGuest) checker.onGuest(process, 'joins');
    node.local({ type: 'client-join', client: GUEST, group: GUEST_GROUP });
  }

  guestLeaves(node: SimulatedNode, dies: boolean): void {
    const process = this.#running.get(node.id);
    if (process === undefined || !this.#guests.delete(process.name)) return;
    for (const checker of this.#checkers.onGuest) checker.onGuest(process, dies ? 'dies' : 'leaves');
    if (dies) node.local({ type: 'client-gone', client: GUEST, reason: 'process-died' });
    else node.local({ type: 'client-leave', client: GUEST, group: GUEST_GROUP });
  }

  isGuestIn(process: SimulatedProcess): boolean {
    return this.#guests.has(process.name);
  }

  isThrottled(process: SimulatedProcess): boolean {
    return this.#throttled.has(process.name);
  }

  /** True if the node's permanent client is currently throttled. */
  isHeldBack(node: SimulatedNode): boolean {
    const process = this.#running.get(node.id);
    return process !== undefined && this.isThrottled(process);
  }

  /** Records that the process has started or stopped throttling its clients. */
  onThrottled(process: SimulatedProcess, throttled: boolean): void {
    if (throttled) this.#throttled.add(process.name);
    else this.#throttled.delete(process.name);
  }

  /** Passes a group event that was delivered to the process's clients on to the checkers. */
  onGroupDelivery(process: SimulatedProcess, delivery: GroupDelivery): void {
    for (const checker of this.#checkers.onGroupDelivery) checker.onGroupDelivery(process, delivery);
    if (delivery.group !== GROUP) return;
    const { event } = delivery;
    if (event.type === 'configuration') {
      for (const checker of this.#checkers.onGroupConfiguration) checker.onGroupConfiguration(process, event);
      return;
    }
    const message = this.#messages.get(readMessageId(event.payload));
    if (message) for (const checker of this.#checkers.onMessage) checker.onMessage(process, message);
  }
}
