import { type Checker, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** How long after its own stall a node must keep using a longer timeout for suspecting its peers. */
const MEMORY_MS = 9000;

/**
 * Checks that a node that recently stalled waits longer before suspecting a peer, but never longer than the maximum.
 */
export class SuspicionWidensWithOwnStalls implements Checker {
  readonly property = 'the suspicion timeout increases after a stall of the node, up to its maximum';
  evaluations = 0;
  readonly #truth: WorldTruth;

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onTick(running: readonly SimulatedProcess[]): void {
    for (const process of running) this.#check(process);
  }

  #check(process: SimulatedProcess): void {
    const timeoutMs = this.#truth.suspicionTimeoutMs(process.node);
    const resumedMs = this.#truth.lastResumeMs(process.node);
    const sinceMs = this.#truth.nowMs() - (resumedMs ?? Number.NEGATIVE_INFINITY);
    // Right after a stall ends, the timers that detect the stall may not have fired yet.
    if (timeoutMs === null || this.#truth.isStalled(process.node) || sinceMs < 1) return;
    const { suspicionTimeoutMs } = this.#truth.scenario;
    const isWidened = timeoutMs > suspicionTimeoutMs;
    this.evaluations++;
    if (timeoutMs > this.#truth.suspicionCapMs)
      throw new Violation(
        this.property,
        `${process.name} has a suspicion timeout of ${timeoutMs} ms; the maximum is ${this.#truth.suspicionCapMs} ms`,
      );
    if (sinceMs > MEMORY_MS || isWidened) return;
    throw new Violation(
      this.property,
      `${process.name} stalled ${sinceMs.toFixed(0)} ms ago, but its suspicion timeout is only ${timeoutMs} ms`,
    );
  }
}
