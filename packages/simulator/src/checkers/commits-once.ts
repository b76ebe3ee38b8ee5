import { type Checker, type CoreStep, ringName, type SimulatedProcess, Violation } from './checker.ts';

/**
 * Checks that a node commits to a new ring only once, and never to an older ring afterward. The old-ring state that the
 * node writes into the commit token is valid only then; a duplicate or late commit token would get different state.
 */
export class RingsAreCommittedOnce implements Checker {
  readonly property = 'a node commits to a ring only once, and never to an older ring';
  evaluations = 0;
  readonly #last = new Map<SimulatedProcess, number>();

  onStep(process: SimulatedProcess, { effects }: CoreStep): void {
    for (const trace of effects.trace) {
      if (trace.type !== 'state' || trace.to !== 'commit') continue;
      const last = this.#last.get(process);
      this.#last.set(process, trace.ring.seq);
      if (last === undefined) continue;
      this.evaluations++;
      if (trace.ring.seq > last) continue;
      throw new Violation(
        this.property,
        `${process.name} committed to ring ${ringName(trace.ring)} after a ring with sequence number ${last}`,
      );
    }
  }
}
