import { type Checker, type CoreStep, ringName, type SimulatedProcess, Violation } from './checker.ts';

/**
 * Checks that a node commits to each new ring at most once, and never to an older ring afterward. When it commits, the
 * node writes its state from the previous ring into the commit token. Committing again on a duplicate or late token
 * would write a different state.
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
