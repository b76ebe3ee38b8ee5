import { REPLIES_FOR_LINK_UP } from '@nyx/membership/core/links/link-detector';
import type { BodyEffects, Packet } from '../world/body.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/**
 * Checks that a failed link is marked up again only after several packets have arrived on it from the peer. Any packet
 * counts: this checker does not verify that the packets are heartbeat replies or consecutive.
 */
export class FailedLinksNeedSeveralReplies implements Checker {
  readonly property = 'a failed link comes up only after several packets from its peer';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** How many packets have arrived on each failed link since it went down. Keyed by process name, peer and link. */
  readonly #arrived = new Map<string, number>();
  readonly #failed = new Set<string>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onPacketArrived(process: SimulatedProcess, { from, link }: Packet): void {
    if (this.#failed.size === 0) return;
    const key = `${process.name} node-${from} ${link}`;
    if (this.#failed.has(key)) this.#arrived.set(key, entryOf(this.#arrived, key, () => 0) + 1);
  }

  onTrace(process: SimulatedProcess, trace: BodyEffects['trace'][number]): void {
    if (trace.type === 'session-accepted') this.#forget(process, trace.peer);
    if (trace.type !== 'link-down' && trace.type !== 'link-up') return;
    const key = `${process.name} ${trace.peer} ${trace.link}`;
    if (trace.type === 'link-down') {
      this.#failed.add(key);
      this.#arrived.set(key, 0);
    }
    if (trace.type === 'link-down' || !this.#failed.delete(key)) return;
    this.evaluations++;
    const arrived = this.#arrived.get(key) ?? 0;
    if (arrived >= REPLIES_FOR_LINK_UP) return;
    throw new Violation(
      this.property,
      `${process.name} marked link ${trace.link} to ${trace.peer} up after only ${arrived} packets, ` +
        `at ${this.#truth.nowMs()} ms`,
    );
  }

  /** Forgets which of the process's links have failed, because reconfiguring the links resets their state. */
  onRelinked(process: SimulatedProcess): void {
    for (const key of this.#failed) if (key.startsWith(`${process.name} `)) this.#failed.delete(key);
  }

  /**
   * Forgets which links to a peer have failed. Called when a new session with the peer starts, because a single reply
   * then brings a link up.
   */
  #forget(process: SimulatedProcess, peer: string): void {
    for (const key of this.#failed) if (key.startsWith(`${process.name} ${peer} `)) this.#failed.delete(key);
  }
}
