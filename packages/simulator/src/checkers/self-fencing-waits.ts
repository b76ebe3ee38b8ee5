import type { Incarnation, NodeId } from '@nyx/foundation';
import { decodeLinkMessage } from '@nyx/membership/core/links/link-codec';
import { HEADER_BYTES } from '@nyx/membership/core/protection/datagram-header';
import { TAG_BYTES } from '@nyx/membership/core/protection/keyring';
import type { BodyEffects, Packet } from '../world/body.ts';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** Of the promised time, so much must have passed: timers and clocks are read in whole milliseconds. */
const SHARE_OF_TIME = 0.99;
/** The margin beyond what the guarded node promises, as `docs/internals/membership/watchdog.md` has it: a tenth of the timeout, and at least this. */
const MARGIN_MS_MIN = 1000;
/** Three countdowns of two timeouts each: before a stalled write, before the close at a crash, and before the reset. */
const TIMEOUTS = 6;

/**
 * A lost node counts as reset by its watchdog only once each member has said that its own waiting is over, and each says so only after the whole time that this takes
 * at most since a heartbeat of the node was heard. Independently of that formula, the host must really have been reset by then.
 *
 * Only heartbeats are answered, and only answers let a guarded node feed its watchdog. So a member that turns one away,
 * recorded under a key that it holds no more, need not wait for its sake.
 */
export class SelfFencingIsWaitedFor implements Checker {
  readonly property = 'a lost node counts as reset by its watchdog only when its time is over';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** By process and start of a peer: when the heartbeat that was heard of it last was sent. */
  readonly #heardMs = new Map<SimulatedProcess, Map<Incarnation, number>>();
  /** What each process has said: that these starts of peers were reset. */
  readonly #said = new Map<SimulatedProcess, Set<Incarnation>>();
  /** How many datagrams the process had turned away before the heartbeat that it looks at now. */
  #turnedAwayBefore: number | null = null;

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onPacketArrived(process: SimulatedProcess, packet: Packet): void {
    this.#turnedAwayBefore = null;
    if (this.#truth.scenario.watchdogTimeoutMs === null || packet.isMisdirected || !isHeartbeat(packet)) return;
    // What waits for a loop that stands still will be heard.
    if (this.#truth.isStalled(process.node)) this.#hears(process, packet);
    else this.#turnedAwayBefore = this.#truth.turnedAway(process.node)?.all ?? null;
  }

  onPacketHandled(process: SimulatedProcess, packet: Packet): void {
    const before = this.#turnedAwayBefore;
    this.#turnedAwayBefore = null;
    if (before !== null && this.#truth.turnedAway(process.node)?.all === before) this.#hears(process, packet);
  }

  onTrace(process: SimulatedProcess, trace: BodyEffects['trace'][number]): void {
    if (trace.type === 'reset-awaited') this.#check(process, trace.node, trace.incarnation);
    if (trace.type !== 'self-fenced') return;
    if (this.#truth.mayRunResources(trace.node, trace.incarnation)) {
      const words = `${process.name} counts ${trace.node}/${trace.incarnation} as reset while its resources may still run`;
      throw new Violation(this.property, words);
    }
    if (this.#said.get(process)?.has(trace.incarnation)) return;
    throw new Violation(
      this.property,
      `${process.name} counts ${trace.node}/${trace.incarnation} as reset and has not waited for that`,
    );
  }

  #hears(process: SimulatedProcess, { incarnation, sentMs }: Packet): void {
    const heard = entryOf(this.#heardMs, process, () => new Map());
    if ((heard.get(incarnation) ?? 0) < sentMs) heard.set(incarnation, sentMs);
  }

  #check(process: SimulatedProcess, node: NodeId, incarnation: Incarnation): void {
    const { watchdogTimeoutMs } = this.#truth.scenario;
    if (watchdogTimeoutMs === null)
      throw new Violation(this.property, `${process.name} relies on a watchdog, and there is none`);
    const heardMs = this.#heardMs.get(process)?.get(incarnation) ?? this.#truth.lifeOf(process)?.startedMs ?? 0;
    const sinceMs = this.#truth.nowMs() - heardMs;
    const neededMs =
      this.#truth.suspicionCapMs + TIMEOUTS * watchdogTimeoutMs + Math.max(MARGIN_MS_MIN, watchdogTimeoutMs / 10);
    this.evaluations++;
    entryOf(this.#said, process, () => new Set()).add(incarnation);
    if (sinceMs >= neededMs * SHARE_OF_TIME) return;
    throw new Violation(
      this.property,
      `${process.name} counts ${node}/${incarnation} as reset ${sinceMs.toFixed(0)} ms after it was heard, that takes ${neededMs} ms`,
    );
  }
}

/** The simulated cipher keeps nothing secret. */
const isHeartbeat = ({ bytes }: Packet): boolean =>
  decodeLinkMessage(bytes.subarray(HEADER_BYTES, bytes.length - TAG_BYTES))?.type === 'heartbeat';
