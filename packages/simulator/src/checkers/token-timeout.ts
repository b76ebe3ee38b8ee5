import { type Checker, type CoreStep, ringName, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/**
 * A member must wait at least this fraction of the timeout before declaring the token late or lost. It is below 1
 * because the member may have held the token before forwarding it, and clocks jump slightly.
 */
const SHARE_OF_TIME = 0.85;

/** The fraction of the token timeout after which the token is reported as late. */
const WARNING_SHARE = 3 / 4;

/** Checks that a member declares the token lost only after the full token timeout, even after a late-token warning. */
export class TokenTimeoutsAreRespected implements Checker {
  readonly property = 'the token is declared late or lost only after the respective timeout';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** The last token that each process forwarded, and when the process first sent it. */
  readonly #passed = new Map<string, { readonly ring: string; readonly tokenSeq: number; readonly atMs: number }>();
  /** The number of members of each ring, including rings that are still forming. */
  readonly #sizes = new Map<string, number>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onStep(process: SimulatedProcess, { effects, sent }: CoreStep): void {
    for (const trace of effects.trace) {
      if (trace.type === 'installed') this.#sizes.set(ringName(trace.ring), trace.members.length);
      if (trace.type === 'token-late') this.#check(process, WARNING_SHARE, 'late');
      if (trace.type === 'gather' && trace.reason === 'token-lost') this.#check(process, 1, 'lost');
    }
    for (const frame of sent) {
      if (frame.type === 'commit-token') {
        this.#sizes.set(ringName(frame.ring), frame.members.length);
        // Forget the old ring's token: after sending a commit token, the process waits for the new ring's token
        // instead.
        this.#passed.delete(process.name);
      }
      if (frame.type !== 'token') continue;
      const ring = ringName(frame.ring);
      const last = this.#passed.get(process.name);
      if (last?.ring === ring && frame.tokenSeq <= last.tokenSeq) continue;
      this.#passed.set(process.name, { ring, tokenSeq: frame.tokenSeq, atMs: this.#truth.nowMs() });
    }
  }

  #check(process: SimulatedProcess, share: number, word: 'late' | 'lost'): void {
    const last = this.#passed.get(process.name);
    const size = last && this.#sizes.get(last.ring);
    if (last === undefined || size === undefined) return;
    const { tokenTimeoutMs, tokenCoefficientMs } = this.#truth.scenario.timing;
    const timeoutMs = share * (tokenTimeoutMs + Math.max(0, size - 2) * tokenCoefficientMs);
    const sinceMs = this.#truth.nowMs() - last.atMs;
    this.evaluations++;
    if (sinceMs >= timeoutMs * SHARE_OF_TIME || this.#truth.lastClockStepMs(process.node) >= last.atMs) return;
    throw new Violation(
      this.property,
      `${process.name} declared the token of ring ${last.ring} ${word} ${sinceMs.toFixed(1)} ms after ` +
        `forwarding it; the timeout is ${timeoutMs} ms`,
    );
  }
}
