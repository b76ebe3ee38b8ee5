import type { Incarnation, NodeId } from '@nyx/foundation';
import { type Checker, type CoreStep, entryOf, type SimulatedProcess, Violation } from './checker.ts';

/**
 * Checks that the ring accepts frames only from the current incarnation of a reachable peer. Frames of an earlier
 * incarnation are stale, and an unreachable peer cannot be a member.
 */
export class FramesComeFromReachablePeers implements Checker {
  readonly property = 'a ring accepts frames only from the current incarnation of a reachable peer';
  evaluations = 0;
  /** For each process, the peers that it considers reachable, with their current incarnations. */
  readonly #reached = new Map<SimulatedProcess, Map<NodeId, Incarnation>>();

  onStep(process: SimulatedProcess, { input, effects }: CoreStep): void {
    if (input.type === 'peer-reachable') this.#reachedBy(process).set(input.node, input.incarnation);
    if (input.type === 'peer-suspected') this.#reachedBy(process).delete(input.node);
    if (input.type !== 'peer-frame' || this.#reachedBy(process).get(input.from) === input.incarnation) return;
    this.evaluations++;
    if (effects.trace.some(({ type }) => type === 'frame-dropped')) return;
    const present = this.#reachedBy(process).get(input.from) ?? 'none';
    const words =
      `${process.name} accepted a frame from ${input.from}/${input.incarnation}, ` +
      `but the reachable incarnation is ${present}`;
    throw new Violation(this.property, words);
  }

  #reachedBy(process: SimulatedProcess): Map<NodeId, Incarnation> {
    return entryOf(this.#reached, process, () => new Map());
  }
}
