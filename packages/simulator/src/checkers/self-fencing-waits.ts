import type { Incarnation, NodeId } from '@nyx/foundation';
import { decodeLinkMessage } from '@nyx/membership/core/links/link-codec';
import { HEADER_BYTES } from '@nyx/membership/core/protection/datagram-header';
import { TAG_BYTES } from '@nyx/membership/core/protection/keyring';
import type { BodyEffects, Packet } from '../world/body.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** The fraction of the required wait that must have passed. Timers and clocks are rounded to whole milliseconds. */
const SHARE_OF_TIME = 0.99;
/**
 * The minimum safety margin added to the wait for a watchdog reset. The margin is otherwise a tenth of the watchdog
 * timeout (`docs/internals/membership/watchdog.md`).
 */
const MARGIN_MS_MIN = 1000;
/**
 * The wait covers three countdowns of two watchdog timeouts each: before a stalled write, before the device is closed
 * in a crash, and before the reset.
 */
const TIMEOUTS = 6;

/**
 * Checks that a lost node is considered reset by its watchdog only after each member has reported that its own wait is
 * over. Each member must wait the full worst-case reset time from the last heartbeat it received from the node.
 * Independently of that formula, the host must really have been reset by then.
 *
 * Only heartbeats are answered, and a node needs those answers to feed its watchdog. So a rejected heartbeat, such as a
 * replay under a removed key, does not extend the wait.
 */
export class SelfFencingIsWaitedFor implements Checker {
  readonly property = 'a lost node is considered reset by its watchdog only after the full wait';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** By process and peer incarnation: the send time of the latest heartbeat received. */
  readonly #heardMs = new Map<SimulatedProcess, Map<Incarnation, number>>();
  /** By process: the peer incarnations for which it has reported that its wait is over. */
  readonly #said = new Map<SimulatedProcess, Set<Incarnation>>();
  /** How many datagrams the process had rejected before handling the current heartbeat. */
  #rejectedBefore: number | null = null;

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onPacketArrived(process: SimulatedProcess, packet: Packet): void {
    this.#rejectedBefore = null;
    if (this.#truth.scenario.watchdogTimeoutMs === null || packet.isMisdirected || !isHeartbeat(packet)) return;
    // A heartbeat queued for a stalled process will be received once the process resumes.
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
