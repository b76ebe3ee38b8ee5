import type { Packet } from '../world/body.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation } from './checker.ts';

/**
 * Checks that an encrypted datagram is accepted at most once, even if it is duplicated or delayed, and only at its
 * intended destination.
 */
export class DatagramsAreAcceptedOnce implements Checker {
  readonly property = 'an encrypted datagram is accepted at most once, and only at its destination';
  evaluations = 0;
  /** The IDs of the datagrams that each simulated process has accepted. Keyed by process name. */
  readonly #accepted = new Map<string, Set<number>>();

  onPacketAccepted(process: SimulatedProcess, packet: Packet): void {
    const accepted = entryOf(this.#accepted, process.name, () => new Set());
    this.evaluations++;
    if (packet.isMisdirected) {
      const details =
        `${process.name} accepted a misdirected datagram that appeared to come from node ${packet.from} on ` +
        `link ${packet.link}`;
      throw new Violation(this.property, details);
    }
    if (accepted.has(packet.id))
      throw new Violation(this.property, `${process.name} accepted a datagram from node ${packet.from} twice`);
    accepted.add(packet.id);
  }
}
