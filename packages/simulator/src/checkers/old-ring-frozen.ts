import { type Checker, type CoreStep, ringName, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/**
 * Checks that once a member has reported in the commit token which frames of its old ring it has, it accepts no more of
 * them until the new ring is installed or abandoned. The members use those reports to decide which frames to retransmit
 * during recovery.
 */
export class OldRingIsFrozenAfterCommit implements Checker {
  readonly property =
    'the old-ring state that a member reports in the commit token does not change while the new ring forms';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /**
   * The new ring that each process is forming, once the process has reported its old ring's state in the commit token.
   */
  readonly #forming = new Map<SimulatedProcess, string>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onStep(process: SimulatedProcess, { sent, received, effects }: CoreStep): void {
    const forming = this.#forming.get(process);
    if (forming !== undefined && received?.type === 'message' && ringName(received.ring) !== forming) {
      this.evaluations++;
      if (!effects.trace.some(({ type }) => type === 'frame-dropped'))
        throw new Violation(
          this.property,
          `${process.name} accepted frame ${received.seq} of ring ${ringName(received.ring)} at ` +
            `${this.#truth.nowMs().toFixed(1)} ms, after sending the commit token of ring ${forming}`,
        );
    }
    if (effects.trace.some(({ type }) => type === 'gather' || type === 'installed')) this.#forming.delete(process);
    for (const frame of sent) if (frame.type === 'commit-token') this.#forming.set(process, ringName(frame.ring));
  }
}
