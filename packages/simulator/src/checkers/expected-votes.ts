import type { MembershipView } from '@nyx/membership';
import { expectedVotesMin } from '../scenario/scenario.ts';
import { type Checker, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/**
 * Checks run-time changes of the expected votes. A new value applies only once every member has it on disk. When
 * partitions with different values merge, the largest value applies. Eventually all members use the value that was set
 * last.
 */
export class ExpectedVotesAreDurableBeforeTheyCount implements Checker {
  readonly property = 'expected votes apply only once every member has them on disk, and the latest value wins';
  evaluations = 0;
  readonly #truth: WorldTruth;
  readonly #reported = new Map<string, number>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onView(process: SimulatedProcess, { quorum, configuration }: MembershipView): void {
    const { expectedVotes } = quorum;
    const before = this.#reported.get(process.name);
    this.#reported.set(process.name, expectedVotes);
    // Accept an unchanged value: a node keeps its previous expected votes until the members of a new ring have
    // exchanged theirs.
    if (expectedVotes === this.#configured || expectedVotes === before) return;
    this.evaluations++;
    const members = configuration.members.map(({ node }) => node);
    const lacking = members.filter((node) => !this.#truth.votesHeld(node).has(expectedVotes));
    if (lacking.length === 0) return;
    // After partitions merge, the largest expected-votes value applies, even if some members lack it on disk. For each
    // member, compare with the lower of the value it last used and the value on its disk.
    const isLargest = configuration.members.every(({ node, incarnation }) => {
      const before = this.#reported.get(`${node}/${incarnation}`) ?? 0;
      return Math.min(before, this.#truth.setVotes(node)?.votes ?? 0) <= expectedVotes;
    });
    if (lacking.length < members.length && isLargest) return;
    const words =
      `${process.name} uses ${expectedVotes} expected votes, ` +
      `but nodes ${lacking.join(' ')} do not have that value on disk`;
    throw new Violation(this.property, words);
  }

  isQuiet(running: readonly SimulatedProcess[]): boolean {
    return this.#dissenter(running) === undefined;
  }

  atEnd(running: readonly SimulatedProcess[]): void {
    const dissenter = this.#dissenter(running);
    if (dissenter === undefined) return;
    const words =
      `${dissenter.name} ends with ${this.#reported.get(dissenter.name)} expected votes, ` +
      `but the latest value is ${this.#latest(running)}`;
    throw new Violation(this.property, words);
  }

  #dissenter(running: readonly SimulatedProcess[]): SimulatedProcess | undefined {
    const latest = this.#latest(running);
    return running.find(({ name }) => (this.#reported.get(name) ?? latest) !== latest);
  }

  /** Returns the most recently set expected votes: the value with the highest version on any running node's disk. */
  #latest(running: readonly SimulatedProcess[]): number {
    let version = 0;
    let votes = this.#configured;
    for (const { node } of running) {
      const set = this.#truth.setVotes(node);
      if (set === null || set.version < version || (set.version === version && set.votes < votes)) continue;
      version = set.version;
      votes = set.votes;
    }
    return votes;
  }

  get #configured(): number {
    return expectedVotesMin(this.#truth.scenario);
  }
}
