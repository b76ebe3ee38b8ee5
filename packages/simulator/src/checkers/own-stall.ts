import type { Incarnation, NodeId } from '@nyx/foundation';
import { type Checker, type CoreStep, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/**
 * After its own stall, a node must wait at least this fraction of a timeout before declaring a failure. It is below 1
 * because a node notices its stall up to one heartbeat late.
 */
const SHARE_OF_WINDOW = 0.8;

/** The maximum duration of a simulated stall. */
const STALL_MAX_MS = 1000;

/** Checks that a node does not suspect its peers just because it heard nothing while it was itself stalled. */
export class OwnStallsCauseNoSuspicion implements Checker {
  readonly property = 'a node does not suspect peers because of its own stall';
  evaluations = 0;
  readonly #truth: WorldTruth;
  readonly #reached = new Map<string, Map<NodeId, Incarnation>>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  /**
   * When each process's links were last reconfigured. A suspicion around that time is not checked, because removing the
   * only link to a peer makes the peer unreachable immediately.
   */
  readonly #relinkedMs = new Map<string, number>();

  onRelinked(process: SimulatedProcess): void {
    this.#relinkedMs.set(process.name, this.#truth.nowMs());
  }

  onStep(process: SimulatedProcess, { input, effects }: CoreStep): void {
    const { timing } = this.#truth.scenario;
    const reached = entryOf(this.#reached, process.name, () => new Map());
    if (input.type === 'peer-reachable') reached.set(input.node, input.incarnation);
    if (input.type === 'peer-suspected') {
      const incarnation = reached.get(input.node);
      const accused = incarnation && { node: input.node, incarnation, name: `${input.node}/${incarnation}` };
      // Check only suspicions of running peers. A node may detect that a peer has really exited without waiting for a
      // timeout.
      if (accused && this.#truth.runs(accused))
        this.#check(process, this.#truth.suspicionAfterStallMs, `suspected ${accused.name}`);
    }
    for (const trace of effects.trace) {
      if (trace.type === 'gather' && trace.reason === 'token-lost')
        this.#check(process, timing.tokenTimeoutMs, 'declared the token lost');
      if (trace.type === 'consensus-timeout' && trace.failed.length > 0 && input.type === 'timer-fired') {
        this.#check(process, timing.consensusTimeoutMs, `declared nodes ${trace.failed.join(' ')} failed`);
      }
    }
  }

  #check(process: SimulatedProcess, windowMs: number, words: string): void {
    const resumedMs = this.#truth.lastResumeMs(process.node);
    if (resumedMs === null) return;
    if ((this.#relinkedMs.get(process.name) ?? Number.NEGATIVE_INFINITY) > resumedMs - STALL_MAX_MS) return;
    this.evaluations++;
    const sinceMs = this.#truth.nowMs() - resumedMs;
    if (sinceMs >= windowMs * SHARE_OF_WINDOW) return;
    throw new Violation(
      this.property,
      `${process.name} ${words} only ${sinceMs.toFixed(1)} ms after its own stall; the timeout is ${windowMs} ms`,
    );
  }
}
