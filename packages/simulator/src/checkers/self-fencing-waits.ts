import type { Incarnation, NodeId } from '@nyx/foundation';
import { decodeLinkMessage } from '@nyx/membership/core/links/link-codec';
import { HEADER_BYTES } from '@nyx/membership/core/protection/datagram-header';
import { TAG_BYTES } from '@nyx/membership/core/protection/keyring';
import type { BodyEffects, Packet } from '../world/body.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/**
 * A member must wait at least this fraction of the required time before assuming that a lost node's watchdog has reset
 * it. It is below 1 because timers and clocks are rounded to whole milliseconds.
 */
const SHARE_OF_TIME = 0.99;
/**
 * The minimum safety margin added to the wait for a watchdog reset. The margin is otherwise a tenth of the watchdog
 * timeout (`docs/internals/membership/watchdog.md`).
 */
const MARGIN_MS_MIN = 1000;
/**
 * How many watchdog timeouts a member must wait for a lost node's reset. A watchdog may fire two timeouts after a feed,
 * and the node may feed it twice more: with a stalled write, and by closing the device in a crash.
 */
const TIMEOUTS = 6;

/**
 * Checks that a member assumes that a lost node was reset by its watchdog only after waiting the worst-case reset time,
 * counted from the last heartbeat it accepted from that node. Also checks that the lost node's resources can no longer
 * be running by then.
 *
 * A rejected heartbeat, such as a replay under a removed key, does not extend the wait. It gets no reply, and the lost
 * node needs replies to keep feeding its watchdog.
 */
export class SelfFencingIsWaitedFor implements Checker {
  readonly property = 'a lost node is considered reset by its watchdog only after the full wait';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** The send time of the latest heartbeat that each process has received from each peer incarnation. */
  readonly #heardMs = new Map<SimulatedProcess, Map<Incarnation, number>>();
  /** For each process, the lost peer incarnations whose watchdog reset it has finished waiting for. */
  readonly #said = new Map<SimulatedProcess, Set<Incarnation>>();
  /** How many datagrams the process had rejected before handling the current heartbeat. */
  #rejectedBefore: number | null = null;

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onPacketArrived(process: SimulatedProcess, packet: Packet): void {
    this.#rejectedBefore = null;
    if (this.#truth.scenario.watchdogTimeoutMs === null || packet.isMisdirected || !isHeartbeat(packet)) return;
    // Count a heartbeat that arrives at a stalled process as received, because the process will handle it on resuming.
    if (this.#truth.isStalled(process.node)) this.#hears(process, packet);
    else this.#rejectedBefore = this.#truth.rejectedDatagrams(process.node)?.all ?? null;
  }

  onPacketHandled(process: SimulatedProcess, packet: Packet): void {
    const before = this.#rejectedBefore;
    this.#rejectedBefore = null;
    if (before !== null && this.#truth.rejectedDatagrams(process.node)?.all === before) this.#hears(process, packet);
  }

  onTrace(process: SimulatedProcess, trace: BodyEffects['trace'][number]): void {
    if (trace.type === 'reset-wait-elapsed') this.#check(process, trace.node, trace.incarnation);
    if (trace.type !== 'self-fenced') return;
    if (this.#truth.mayRunResources(trace.node, trace.incarnation)) {
      const words = `${process.name} considers ${trace.node}/${trace.incarnation} reset while its resources may still run`;
      throw new Violation(this.property, words);
    }
    if (this.#said.get(process)?.has(trace.incarnation)) return;
    throw new Violation(
      this.property,
      `${process.name} considers ${trace.node}/${trace.incarnation} reset and has not waited for its watchdog`,
    );
  }

  #hears(process: SimulatedProcess, { incarnation, sentMs }: Packet): void {
    const heard = entryOf(this.#heardMs, process, () => new Map());
    if ((heard.get(incarnation) ?? 0) < sentMs) heard.set(incarnation, sentMs);
  }

  #check(process: SimulatedProcess, node: NodeId, incarnation: Incarnation): void {
    const { watchdogTimeoutMs } = this.#truth.scenario;
    if (watchdogTimeoutMs === null)
      throw new Violation(this.property, `${process.name} relies on a watchdog, but none is configured`);
    const heardMs = this.#heardMs.get(process)?.get(incarnation) ?? this.#truth.recordOf(process)?.startedMs ?? 0;
    const sinceMs = this.#truth.nowMs() - heardMs;
    const neededMs =
      this.#truth.suspicionCapMs + TIMEOUTS * watchdogTimeoutMs + Math.max(MARGIN_MS_MIN, watchdogTimeoutMs / 10);
    this.evaluations++;
    entryOf(this.#said, process, () => new Set()).add(incarnation);
    if (sinceMs >= neededMs * SHARE_OF_TIME) return;
    throw new Violation(
      this.property,
      `${process.name} considers ${node}/${incarnation} reset ${sinceMs.toFixed(0)} ms after its last ` +
        `heartbeat, but a reset takes ${neededMs} ms`,
    );
  }
}

/** True if the packet is a heartbeat. The simulated cipher leaves the payload readable. */
const isHeartbeat = ({ bytes }: Packet): boolean =>
  decodeLinkMessage(bytes.subarray(HEADER_BYTES, bytes.length - TAG_BYTES))?.type === 'heartbeat';
