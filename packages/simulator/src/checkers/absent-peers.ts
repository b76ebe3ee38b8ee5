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

/** Ranks the states of an absent node by how much they say about its exit. A reported state must never drop in rank. */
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
  /** The state and incarnation that each ring process last reported for each absent node. Keyed by process name. */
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
   * Forgets what the process reported about absent nodes that have since rejoined its ring. Such a node is alive, so it
   * may later be reported as lost again.
   */
  #forgetReturned(process: SimulatedProcess, { configuration }: MembershipView): void {
    const states = this.#states.get(process.name);
    for (const { node } of configuration.members) states?.delete(node);
  }

  /**
   * Checks that reports about an absent node never go backward. The state of one incarnation may only advance (never
   * seen, lost, left, fenced), and a later report must not name an older incarnation.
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
