import type { Incarnation, NodeId } from '@nyx/foundation';
import type { AbsentPeer, MembershipView, RingConfiguration } from '@nyx/membership';
import {
  type Checker,
  entryOf,
  ringName,
  type SimulatedProcess,
  type SynchronisedMoment,
  Violation,
  type WorldTruth,
} from './checker.ts';

/** The more a state says about how a node ended, the higher it ranks. */
const RANK = { 'never-seen': 0, lost: 1, left: 2, fenced: 3 } as const;

/**
 * Checks reports about absent peers: a running node is never reported as fenced, a reported incarnation is never older
 * than one already seen, and synchronized members get the same report.
 */
export class AbsentPeerReportsAreTrue implements Checker {
  readonly property = 'reports about absent peers are true and the same for all members';
  evaluations = 0;
  readonly #truth: WorldTruth;
  readonly #met = new Map<string, Map<NodeId, Incarnation>>();
  readonly #reported = new Map<string, string>();
  readonly #wereQuorate = new Set<string>();
  /** By process: the last reported state of each absent node. */
  readonly #states = new Map<string, Map<NodeId, Pick<AbsentPeer, 'incarnation' | 'state'>>>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onConfiguration(process: SimulatedProcess, configuration: RingConfiguration): void {
    const met = entryOf(this.#met, process.name, () => new Map());
    for (const { node, incarnation } of configuration.members) {
      const before = met.get(node);
      if (before === undefined || this.#isBefore(node, before, incarnation)) met.set(node, incarnation);
    }
  }

  onView(process: SimulatedProcess, view: MembershipView): void {
    if (view.quorum.quorate) this.#wereQuorate.add(process.name);
    this.#forgetReturned(process, view);
    for (const { node, incarnation, state } of view.absent) {
      const last = this.#met.get(process.name)?.get(node);
      if (
        last !== undefined &&
        (incarnation === null || this.#isBefore(node, incarnation, last) || state === 'never-seen')
      ) {
        throw new Violation(
          this.property,
          `${process.name} has seen ${node}/${last}, but its view reports ${node}/${incarnation} as ${state}`,
        );
      }
      this.#checkState(process, { node, incarnation, state });
      if (incarnation === null || state !== 'fenced') continue;
      this.evaluations++;
      const name = `${node}/${incarnation}`;
      if (!this.#truth.runs({ node, incarnation, name }) || this.#mayRun(name)) continue;
      throw new Violation(
        this.property,
        `the view of ${process.name} reports ${node}/${incarnation} as fenced, but it is running`,
      );
    }
  }

  /**
   * Clears the recorded state of nodes that are members again. They are alive despite earlier reports and can be lost
   * again.
   */
  #forgetReturned(process: SimulatedProcess, { configuration }: MembershipView): void {
    const states = this.#states.get(process.name);
    for (const { node } of configuration.members) states?.delete(node);
  }

  /**
   * Checks that reports about an absent node never go backward: an incarnation's state never drops in rank, and an
   * incarnation is never followed by an older one, even if it was never a member.
   */
  #checkState(process: SimulatedProcess, { node, incarnation, state }: Omit<AbsentPeer, 'name'>): void {
    const states: Map<NodeId, Pick<AbsentPeer, 'incarnation' | 'state'>> = entryOf(
      this.#states,
      process.name,
      () => new Map(),
    );
    const before = states.get(node);
    states.set(node, { incarnation, state });
    if (before === undefined) return;
    const isFormer =
      before.incarnation !== null && (incarnation === null || this.#isBefore(node, incarnation, before.incarnation));
    if (!isFormer && (before.incarnation !== incarnation || RANK[before.state] <= RANK[state])) return;
    const words =
      `the view of ${process.name} reported ${node}/${before.incarnation} as ${before.state}, ` +
      `and later ${node}/${incarnation} as ${state}`;
    throw new Violation(this.property, words);
  }

  /**
   * True if the process may keep running although it is reported as fenced. A watchdog does not reset a node that was
   * never quorate, because no resource can run there.
   */
  #mayRun(name: string): boolean {
    return this.#truth.scenario.watchdogTimeoutMs !== null && !this.#wereQuorate.has(name);
  }

  #isBefore(node: NodeId, one: Incarnation, other: Incarnation): boolean {
    const orderOf = (incarnation: Incarnation): number =>
      this.#truth.recordOf({ node, incarnation, name: `${node}/${incarnation}` })?.order ?? 0;
    return orderOf(one) < orderOf(other);
  }

  onSynchronised(process: SimulatedProcess, { ring, absent }: SynchronisedMoment): void {
    if (absent.length === 0) return;
    const reported = absent.map(({ node, incarnation, state }) => `${node}/${incarnation} ${state}`).join(', ');
    const known = this.#reported.get(ringName(ring));
    this.#reported.set(ringName(ring), reported);
    if (known === undefined) return;
    this.evaluations++;
    if (known !== reported)
      throw new Violation(
        this.property,
        `in ring ${ringName(ring)}, ${process.name} sees the absent peers ${reported}, ` +
          `but another member sees ${known}`,
      );
  }
}
