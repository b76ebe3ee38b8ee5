import type { RingConfiguration } from '@nyx/membership';
import { type Checker, entryOf, ringName, type SimulatedProcess, Violation, type WorkloadMessage } from './checker.ts';

interface Stay {
  readonly ring: string;
  readonly delivered: string[];
  /** The members of the transitional configuration, or `null` before it is delivered. */
  transitional: readonly string[] | null;
}

interface Move {
  readonly process: string;
  readonly stay: Stay;
}

/**
 * Checks virtual synchrony: processes that move together from one regular configuration to the next deliver the same
 * messages in between, and agree on which processes moved with them. So if one of them delivers a message, all of them
 * do.
 */
export class ProcessesThatMoveTogetherDeliverTheSame implements Checker {
  readonly property =
    'processes that move to the next ring together deliver the same messages and agree on which processes moved';
  evaluations = 0;
  readonly #stays = new Map<string, Stay>();
  readonly #moves = new Map<string, Move[]>();

  onConfiguration(process: SimulatedProcess, configuration: RingConfiguration): void {
    const ring = ringName(configuration.ring);
    const stay = this.#stays.get(process.name);
    if (configuration.kind === 'transitional') {
      this.#transitional(process, configuration, stay);
      return;
    }
    if (stay !== undefined) this.#compare({ process: process.name, stay }, ring);
    this.#stays.set(process.name, { ring, delivered: [], transitional: null });
  }

  onMessage(process: SimulatedProcess, message: WorkloadMessage): void {
    const stay = this.#stays.get(process.name);
    // The processes must also agree on whether a message is delivered in the regular or the transitional configuration.
    stay?.delivered.push(stay.transitional === null ? message.id : `${message.id} (transitional)`);
  }

  #transitional(process: SimulatedProcess, configuration: RingConfiguration, stay: Stay | undefined): void {
    const ring = ringName(configuration.ring);
    if (stay?.ring !== ring || stay.transitional !== null) {
      throw new Violation(
        this.property,
        `${process.name} received an unexpected transitional configuration for ring ${ring} while in ring ` +
          `${stay?.ring}`,
      );
    }
    stay.transitional = configuration.members.map(({ node, incarnation }) => `${node}/${incarnation}`);
  }

  #compare(move: Move, nextRing: string): void {
    const { stay, process } = move;
    if (stay.transitional === null || !stay.transitional.includes(process)) {
      throw new Violation(
        this.property,
        `${process} moved from ring ${stay.ring} to ${nextRing} without being in a transitional configuration`,
      );
    }
    const others = entryOf(this.#moves, nextRing, () => []);
    for (const other of others) {
      const together = other.stay.ring === stay.ring;
      if (
        other.stay.transitional?.includes(process) !== together ||
        stay.transitional.includes(other.process) !== together
      ) {
        const details =
          `${process} and ${other.process} installed ring ${nextRing} but disagree on whether they came from ` +
          `the same ring`;
        throw new Violation(this.property, details);
      }
      if (!together) continue;
      this.evaluations++;
      const difference = firstDifference(stay.delivered, other.stay.delivered);
      if (difference === null) continue;
      const details =
        `between rings ${stay.ring} and ${nextRing}, at position ${difference}, ` +
        `${process} delivered ${stay.delivered[difference]} but ${other.process} delivered ` +
        `${other.stay.delivered[difference]}`;
      throw new Violation(this.property, details);
    }
    others.push(move);
  }
}

function firstDifference(left: readonly string[], right: readonly string[]): number | null {
  for (let index = 0; index < Math.max(left.length, right.length); index++) {
    if (left[index] !== right[index]) return index;
  }
  return null;
}
