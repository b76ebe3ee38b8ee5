import type { TokenFrame } from '@nyx/membership/core/ring/frames';
import {
  type Checker,
  type CoreStep,
  entryOf,
  ringName,
  type SimulatedProcess,
  Violation,
  type WorldTruth,
} from './checker.ts';

/**
 * For how many rotations the token's all-received-up-to number (`aru`) has not advanced, as seen by one process on one
 * ring.
 */
interface Seen {
  tokenSeq: number;
  aru: number;
  stuckRotations: number;
}

/**
 * Checks that a member is evicted for failing to receive only after its missing messages have blocked the ring for
 * `stuckRotationsMax` consecutive rotations. Losses that retransmission repairs never justify eviction, however
 * frequent.
 */
export class ReceivingMembersAreNotEvicted implements Checker {
  readonly property = 'a member that is receiving messages is not evicted';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /**
   * The token progress that each process has seen. Kept separately for each ring, because a token of an earlier ring
   * may still arrive.
   */
  readonly #seen = new Map<string, Seen>();

  /** The ring that each process last installed. Keyed by process name. */
  readonly #rings = new Map<string, string>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onStep(process: SimulatedProcess, { received, effects }: CoreStep): void {
    if (received?.type === 'token') this.#onToken(process, received);
    for (const trace of effects.trace) {
      if (trace.type === 'gather' && trace.reason === 'member-failed-to-receive')
        this.#onEvicted(process, trace.failed);
      if (trace.type === 'installed') this.#rings.set(process.name, ringName(trace.ring));
    }
  }

  #onToken({ name }: SimulatedProcess, { ring, tokenSeq, seq, aru }: TokenFrame): void {
    const seen = entryOf(this.#seen, `${name} ${ringName(ring)}`, () => ({ tokenSeq: 0, aru: 0, stuckRotations: 0 }));
    if (tokenSeq <= seen.tokenSeq) return;
    seen.stuckRotations = aru < seq && aru === seen.aru ? seen.stuckRotations + 1 : 0;
    seen.aru = aru;
    seen.tokenSeq = tokenSeq;
  }

  #onEvicted({ name }: SimulatedProcess, failed: readonly number[]): void {
    const { stuckRotationsMax } = this.#truth.scenario.limits;
    const stuckRotations = this.#seen.get(`${name} ${this.#rings.get(name)}`)?.stuckRotations ?? 0;
    this.evaluations++;
    if (stuckRotations >= stuckRotationsMax) return;
    const words = `${name} evicted node ${failed.join(' ')} after the ring was blocked for ${stuckRotations} rotations`;
    throw new Violation(this.property, `${words}; the limit is ${stuckRotationsMax}`);
  }
}
