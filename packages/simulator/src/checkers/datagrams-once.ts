import type { Packet } from '../world/body.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation } from './checker.ts';

/**
 * Checks that an encrypted datagram is accepted at most once, even if it is duplicated or delayed, and only at its
 * intended destination.
 */
export class DatagramsAreTakenInOnce implements Checker {
  readonly property = 'a sealed datagram is taken in once, and only where it was meant for';
  evaluations = 0;
  /** By process: the IDs of the datagrams that it has accepted. */
  readonly #accepted = new Map<string, Set<number>>();

  onPacketAccepted(process: SimulatedProcess, packet: Packet): void {
    const accepted = entryOf(this.#accepted, process.name, () => new Set());
    this.evaluations++;
    if (packet.isMisdirected) {
      const details = `${process.name} took a datagram that came as from node ${packet.from} on link ${packet.link} and was another's`;
      throw new Violation(this.property, details);
    }
    if (accepted.has(packet.id))
      throw new Violation(this.property, `${process.name} took a datagram of node ${packet.from} twice`);
    accepted.add(packet.id);
  }
}
