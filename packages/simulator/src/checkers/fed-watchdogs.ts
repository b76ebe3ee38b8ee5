import type { NodeId } from '@nyx/foundation';
import type { RingConfiguration } from '@nyx/membership';
import { expectedVotesMin } from '../scenario/scenario.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** Tolerance for the checker's polling interval and for replies still in flight. */
const INEXACT_MS = 25;

/**
 * Checks that a node that may run exclusive resources feeds its watchdog only while a quorum has answered it within the
 * failure detection time. The other nodes rely on this when they assume that the node has been reset.
 */
export class WatchdogsAreFedWithAQuorum implements Checker {
  readonly property = 'a watchdog is fed only while a quorum may have answered within the detection time';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** When each process could last have exchanged a request and a reply with each peer. */
  readonly #openMs = new Map<SimulatedProcess, Map<NodeId, number>>();
  #running: readonly SimulatedProcess[] = [];

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  /**
   * When a ring forms, records that every member has just answered this node, because formation requires that. Waiting
   * for the next periodic check would be too late: the node may feed its watchdog first.
   */
  onConfiguration(process: SimulatedProcess, { members }: RingConfiguration): void {
    const open = entryOf(this.#openMs, process, () => new Map());
    for (const { node } of members) open.set(node, this.#truth.nowMs());
  }

  onTick(running: readonly SimulatedProcess[]): void {
    if (this.#truth.scenario.watchdogTimeoutMs === null) return;
    this.#running = [...running];
    for (const process of running) this.#noteOpenPaths(process);
  }

  #noteOpenPaths(process: SimulatedProcess): void {
    const open = entryOf(this.#openMs, process, () => new Map());
    for (const peer of this.#running) {
      const closedMs = this.#truth.isRoundTripClosedSinceMs(process, peer);
      open.set(peer.node, Math.max(open.get(peer.node) ?? 0, closedMs ?? this.#truth.nowMs()));
    }
  }

  onFed(process: SimulatedProcess): void {
    // A partition may have healed since the last tick, and a peer may have answered already.
    this.#noteOpenPaths(process);
    const { scenario, suspicionCapMs, nodes } = this.#truth;
    const sinceMs = this.#truth.nowMs() - suspicionCapMs - INEXACT_MS;
    const open = this.#openMs.get(process);
    const answering = nodes.filter((node) => node === process.node || (open?.get(node) ?? 0) >= sinceMs);
    const votes = answering.reduce((sum, node) => sum + (scenario.votes[node - 1] ?? 0), 0);
    this.evaluations++;
    if (2 * votes > expectedVotesMin(scenario)) return;
    const words =
      `${process.name} fed its watchdog at ${this.#truth.nowMs().toFixed(0)} ms, ` +
      `but only nodes ${answering.join(' ')} can have answered recently`;
    throw new Violation(this.property, words);
  }
}
