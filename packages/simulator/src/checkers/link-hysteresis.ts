import { REPLIES_FOR_LINK_UP } from '@nyx/membership/core/links/link-detector';
import type { BodyEffects, Packet } from '../world/body.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** Checks that a failed link comes up only after several consecutive replies, so that a flapping link stays down. */
export class FailedLinksNeedSeveralReplies implements Checker {
  readonly property = 'a failed link comes up only after several packets from its peer';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** By process, peer and link: the number of packets received since the link failed in this session. */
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

  /** Reconfigured links start without a failure history. */
  onRelinked(process: SimulatedProcess): void {
    for (const key of this.#failed) if (key.startsWith(`${process.name} `)) this.#failed.delete(key);
  }

  /** Clears the failure history of a peer's links. In a new session, the first reply brings a link up. */
  #forget(process: SimulatedProcess, peer: string): void {
    for (const key of this.#failed) if (key.startsWith(`${process.name} ${peer} `)) this.#failed.delete(key);
  }
}
