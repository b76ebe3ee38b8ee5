import type { Incarnation, NodeId } from '@nyx/foundation';
import { STORM_DELAY_MAX_MS } from '../scenario/scenario.ts';
import { type Checker, type CoreStep, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** Tolerance for timer inaccuracy and for stalls too short to be detected. */
const INEXACT_MS = 80;

/**
 * Checks that a peer is declared unreachable within the maximum suspicion timeout once round trips to it fail. Neither
 * one-way traffic nor earlier stalls may extend that time.
 */
export class SilenceIsNoticedInTime implements Checker {
  readonly property = 'a peer that completes no round trip is suspected within the maximum suspicion timeout';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** For each process, the peers that its link layer currently reports as reachable. */
  readonly #reached = new Map<string, Map<NodeId, Incarnation>>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onStep(process: SimulatedProcess, { input }: CoreStep): void {
    const reached = entryOf(this.#reached, process.name, () => new Map());
    if (input.type === 'peer-reachable') reached.set(input.node, input.incarnation);
    if (input.type === 'peer-suspected') reached.delete(input.node);
  }

  onTick(running: readonly SimulatedProcess[]): void {
    for (const process of running) {
      for (const [node, incarnation] of this.#reached.get(process.name) ?? []) {
        this.#check(process, { node, incarnation, name: `${node}/${incarnation}` });
      }
    }
  }

  /** How long a heartbeat sent just before the link was cut, and its reply, can still be in flight. */
  get #onTheWayMs(): number {
    const { network, faults, heartbeatIntervalMs } = this.#truth.scenario;
    const delays = [network.delayProbability > 0 ? network.delayMaxMs : 0, faults.storm > 0 ? STORM_DELAY_MAX_MS : 0];
    return 2 * (network.latencyMs[1] + Math.max(...delays)) + heartbeatIntervalMs;
  }

  #check(process: SimulatedProcess, peer: SimulatedProcess): void {
    const closedMs = this.#truth.isRoundTripClosedSinceMs(process, peer);
    if (closedMs === null || this.#truth.isStalled(process.node)) return;
    const resumedMs = this.#truth.lastResumeMs(process.node) ?? closedMs;
    const silentMs = this.#truth.nowMs() - Math.max(closedMs, resumedMs);
    this.evaluations++;
    if (silentMs <= this.#truth.suspicionCapMs + this.#onTheWayMs + INEXACT_MS) return;
    throw new Violation(
      this.property,
      `${process.name} still considers ${peer.name} reachable ${silentMs.toFixed(0)} ms after their last round trip`,
    );
  }
}
