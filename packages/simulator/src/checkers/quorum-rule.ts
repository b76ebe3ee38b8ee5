import type { NodeId } from '@nyx/foundation';
import type { MembershipView } from '@nyx/membership';
import { type Checker, type CoreStep, ringName, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** Checks the quorum state reported to each process against an independent count of the votes. */
export class QuorumFollowsTheRule implements Checker {
  readonly property = 'quorum follows from the members, the quorum options and the nodes seen since boot';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /**
   * The nodes that have satisfied `wait-for-all` since their last boot or graceful shutdown. The value is the node's
   * boot count at that time, so a reboot invalidates the entry.
   */
  readonly #complete = new Map<NodeId, number>();
  /**
   * The rings in which at least one member had already satisfied `wait-for-all`. The other members satisfy it too once
   * they have synchronized with that member.
   */
  readonly #knowing = new Set<string>();
  /**
   * The nodes that are learning from another member, in the current state machine step, that `wait-for-all` is
   * satisfied. The value is the node's latest membership view in that step.
   */
  readonly #turning = new Map<NodeId, MembershipView | null>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onView(process: SimulatedProcess, view: MembershipView): void {
    const members = view.configuration.members.map((member) => member.node);
    if (this.#truth.nodes.every((node) => members.includes(node))) this.#completes(process.node);
    // In the step in which a node learns that `wait-for-all` is satisfied, it can report membership views from both
    // before and after that. Check only the last view.
    if (this.#turning.has(process.node)) this.#turning.set(process.node, view);
    else this.#judge(process, view);
  }

  onStep({ node }: SimulatedProcess, { input, effects }: CoreStep): void {
    if (input.type === 'end-wait-for-all') this.#completes(node);
    for (const trace of effects.trace) {
      // A node can learn that `wait-for-all` is satisfied and install its next ring in the same step. The members of
      // that next ring then learn it too.
      const knows = this.#isComplete(node) || this.#turning.has(node);
      if (trace.type === 'installed' && knows) this.#knowing.add(ringName(trace.ring));
      if (trace.type !== 'synchronized' || this.#isComplete(node)) continue;
      if (this.#knowing.has(ringName(trace.ring))) this.#turning.set(node, null);
    }
  }

  onSynchronised(process: SimulatedProcess): void {
    const view = this.#turning.get(process.node);
    if (!this.#turning.delete(process.node)) return;
    this.#completes(process.node);
    if (view) this.#judge(process, view);
    else if (this.#truth.scenario.quorum.waitForAll) {
      throw new Violation(this.property, `${process.name} received no new view when wait-for-all was satisfied`);
    }
  }

  onEnded({ node }: SimulatedProcess, how: 'crashed' | 'left'): void {
    this.#turning.delete(node);
    if (how === 'left') this.#complete.delete(node);
  }

  #judge(process: SimulatedProcess, view: MembershipView): void {
    const members = view.configuration.members.map((member) => member.node);
    const mayVote = !this.#truth.scenario.quorum.waitForAll || this.#isComplete(process.node);
    const quorate = mayVote && this.#hasVotes(members, view.quorum.expectedVotes);
    this.evaluations++;
    if (view.quorum.quorate === quorate) return;
    const words = `members ${members.join(' ')} of ${this.#truth.nodes.length}, ${view.quorum.reason}`;
    throw new Violation(this.property, `${process.name} wrongly reports quorate: ${view.quorum.quorate}; ${words}`);
  }

  #completes(node: NodeId): void {
    this.#complete.set(node, this.#truth.bootOf(node));
  }

  #isComplete(node: NodeId): boolean {
    return this.#complete.get(node) === this.#truth.bootOf(node);
  }

  /** True if the members have enough votes for quorum. Trusts `expectedVotes`, which a separate checker verifies. */
  #hasVotes(members: readonly NodeId[], expectedVotes: number): boolean {
    const { votes, quorum } = this.#truth.scenario;
    const present = members.reduce((sum, node) => sum + (votes[node - 1] ?? 0), 0);
    return quorum.twoNode ? members.length > 0 : 2 * present > expectedVotes;
  }
}
