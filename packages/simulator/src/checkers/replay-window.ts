import type { Incarnation, NodeId } from '@nyx/foundation';
import type { BodyEffects, Packet } from '../world/body.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** Sampling interval: one in this many first-time datagrams is checked for being wrongly rejected as a replay. */
const SAMPLE = 16;
/**
 * A datagram may be rejected as a replay once this many later datagrams of its sender have overtaken it
 * (docs/internals/membership/protection.md).
 */
const OVERTAKING_MAX = 4096;

/**
 * Checks that within an accepted session a replayed datagram is rejected, and a delayed datagram is not treated as a
 * replay.
 */
export class ReplayedDatagramsAreRejected implements Checker {
  readonly property = 'a replayed datagram is rejected, but a delayed datagram is not';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** For each process, the peer incarnations from which it has accepted a session. */
  readonly #acceptedSessions = new Map<SimulatedProcess, Map<NodeId, Incarnation>>();
  /**
   * The IDs of the datagrams that have reached each process. The value is true if, on the datagram's first arrival, the
   * process had a session with the sender and was not stalled.
   */
  readonly #reached = new Map<SimulatedProcess, Map<number, boolean>>();
  /** The highest datagram ID that each process has received from each peer. All senders share one ID counter. */
  readonly #youngest = new Map<SimulatedProcess, Map<NodeId, number>>();
  /**
   * When each process's links were last reconfigured. A new link rejects datagrams that were encrypted before that
   * time.
   */
  readonly #relinkedMs = new Map<SimulatedProcess, number>();
  #fresh = 0;
  /**
   * The node's counts of rejected datagrams before it handled the current packet, or `null` if this packet is not
   * checked.
   */
  #before: { readonly all: number; readonly replayed: number; readonly isRepeated: boolean } | null = null;

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onTrace(process: SimulatedProcess, trace: BodyEffects['trace'][number]): void {
    if (trace.type !== 'session-accepted') return;
    const peer = this.#truth.nodes.find((node) => trace.peer === `node-${node}`);
    if (peer !== undefined) entryOf(this.#acceptedSessions, process, () => new Map()).set(peer, trace.incarnation);
  }

  onRelinked(process: SimulatedProcess): void {
    this.#relinkedMs.set(process, this.#truth.nowMs());
  }

  onPacketArrived(process: SimulatedProcess, packet: Packet): void {
    this.#before = null;
    if (packet.isMisdirected) return;
    const reached = entryOf(this.#reached, process, () => new Map());
    const hasSession = this.#acceptedSessions.get(process)?.get(packet.from) === packet.incarnation;
    // Check a packet only if the receiver has a session with the sender and is not stalled. Without a session a
    // rejection proves nothing, and a stalled receiver handles the packet later.
    const isClear = hasSession && !this.#truth.isStalled(process.node);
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
    const rejectedDatagrams = this.#truth.rejectedDatagrams(process.node);
    this.#before = rejectedDatagrams && { ...rejectedDatagrams, isRepeated };
  }

  onPacketHandled(process: SimulatedProcess, packet: Packet): void {
    const before = this.#before;
    this.#before = null;
    const after = before && this.#truth.rejectedDatagrams(process.node);
    if (before === null || after === null) return;
    this.evaluations++;
    if (before.isRepeated && after.all === before.all)
      throw new Violation(this.property, `${process.name} did not reject a replayed datagram from node ${packet.from}`);
    if (!before.isRepeated && after.replayed > before.replayed)
      throw new Violation(
        this.property,
        `${process.name} rejected a new datagram from node ${packet.from} as a replay`,
      );
  }

  /** Returns an upper bound on how many later datagrams of the same sender have overtaken this packet. */
  #overtaken(process: SimulatedProcess, packet: Packet): number {
    const youngest = entryOf(this.#youngest, process, () => new Map());
    const before = youngest.get(packet.from) ?? packet.id;
    youngest.set(packet.from, Math.max(before, packet.id));
    return before - packet.id;
  }
}
