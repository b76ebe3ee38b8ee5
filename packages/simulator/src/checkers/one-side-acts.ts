import type { MembershipView } from '@nyx/membership';
import { type Checker, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/**
 * Checks that only one side of a partitioned two-node cluster may run resources, although both may be quorate. A node
 * may do so only if it knows that its peer was fenced or shut down gracefully.
 */
export class WithTwoNodesOneSideActs implements Checker {
  readonly property = 'in a two-node cluster, at most one side of a partition may run resources';
  evaluations = 0;
  readonly #truth: WorldTruth;
  readonly #acting = new Map<string, SimulatedProcess>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onView(process: SimulatedProcess, { absent, quorum }: MembershipView): void {
    this.#acting.delete(process.name);
    if (!this.#truth.scenario.quorum.twoNode) return;
    const [peer] = absent;
    // A node that is shutting down has stopped its resources, so it does not count as active. Otherwise, two nodes that
    // shut down together and see each other leave would be reported as a violation.
    const isLeaving = this.#truth.recordOf(process)?.hasShutDown === true;
    const mayAct =
      !isLeaving && quorum.quorate && peer !== undefined && (peer.state === 'fenced' || peer.state === 'left');
    if (!mayAct) return;
    this.evaluations++;
    this.#acting.set(process.name, process);
    for (const other of this.#acting.values()) {
      if (other.name === process.name || !this.#truth.runs(other)) continue;
      throw new Violation(this.property, `both ${process.name} and ${other.name} may run resources`);
    }
  }

  onEnded(process: SimulatedProcess): void {
    this.#acting.delete(process.name);
  }
}
