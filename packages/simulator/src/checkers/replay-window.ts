import type { Incarnation, NodeId } from '@nyx/foundation';
import type { BodyEffects, Packet } from '../world/body.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** Of fresh datagrams every so many-th is looked at. */
const SAMPLE = 16;
/** So many datagrams of its sender may overtake one before it may be taken for repeated (docs/internals/membership/protection.md). */
const OVERTAKING_MAX = 4096;

/** Of a session that is believed, a datagram that comes again is turned away, and one that comes late is not taken for repeated. */
export class RepeatedDatagramsAreTurnedAway implements Checker {
  readonly property = 'a datagram that comes again is turned away, one that comes late is not';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** By process: the starts of peers whose sessions it believes. */
  readonly #believed = new Map<SimulatedProcess, Map<NodeId, Incarnation>>();
  /** By process: the datagrams that have reached it, and whether their session was believed then and the process ran. */
  readonly #reached = new Map<SimulatedProcess, Map<number, boolean>>();
  /** By process: the youngest datagram of each peer that has reached it. Their numbers count the datagrams of all senders. */
  readonly #youngest = new Map<SimulatedProcess, Map<NodeId, number>>();
  /** When a process last got other links: on a new one it believes nothing that was sealed before. */
  readonly #relinkedMs = new Map<SimulatedProcess, number>();
  #fresh = 0;
  /** What the process had turned away before the packet that it looks at now; `null` where nothing is to be learned from it. */
  #before: { readonly all: number; readonly replayed: number; readonly isRepeated: boolean } | null = null;

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onTrace(process: SimulatedProcess, trace: BodyEffects['trace'][number]): void {
    if (trace.type !== 'session-accepted') return;
    const peer = this.#truth.nodes.find((node) => trace.peer === `node-${node}`);
    if (peer !== undefined) entryOf(this.#believed, process, () => new Map()).set(peer, trace.incarnation);
  }

  onRelinked(process: SimulatedProcess): void {
    this.#relinkedMs.set(process, this.#truth.nowMs());
  }

  onPacketArrived(process: SimulatedProcess, packet: Packet): void {
    this.#before = null;
    if (packet.isMisdirected) return;
    const reached = entryOf(this.#reached, process, () => new Map());
    const isBelieved = this.#believed.get(process)?.get(packet.from) === packet.incarnation;
    // What waits for a loop that stands still is looked at later, and what came before its session was believed proves nothing.
    const isClear = isBelieved && !this.#truth.isStalled(process.node);
    const wasClear = reached.get(packet.id);
    const isRepeated = wasClear !== undefined;
    if (!isRepeated) reached.set(packet.id, isClear);
    const overtaken = this.#overtaken(process, packet);
    if (!isClear || wasClear === false) return;
    if (!isRepeated) {
      this.#fresh++;
      const isOfTheseLinks = packet.sentMs >= (this.#relinkedMs.get(process) ?? 0);
      if (overtaken >= OVERTAKING_MAX || !isOfTheseLinks || this.#fresh % SAMPLE !== 0) return;
    }
    const turnedAway = this.#truth.turnedAway(process.node);
    this.#before = turnedAway && { ...turnedAway, isRepeated };
  }

  onPacketHandled(process: SimulatedProcess, packet: Packet): void {
    const before = this.#before;
    this.#before = null;
    const after = before && this.#truth.turnedAway(process.node);
    if (before === null || after === null) return;
    this.evaluations++;
    if (before.isRepeated && after.all === before.all)
      throw new Violation(
        this.property,
        `${process.name} did not turn away a datagram of node ${packet.from} that came again`,
      );
    if (!before.isRepeated && after.replayed > before.replayed)
      throw new Violation(
        this.property,
        `${process.name} took a datagram of node ${packet.from} for one that came again`,
      );
  }

  /** At least as many datagrams as of this sender were sent between this one and the youngest that came before it. */
  #overtaken(process: SimulatedProcess, packet: Packet): number {
    const youngest = entryOf(this.#youngest, process, () => new Map());
    const before = youngest.get(packet.from) ?? packet.id;
    youngest.set(packet.from, Math.max(before, packet.id));
    return before - packet.id;
  }
}
