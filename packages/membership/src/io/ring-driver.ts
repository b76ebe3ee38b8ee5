/**
 * Runs the node's state machine: feeds it inputs and applies its effects in order (start writes, send, set timers,
 * deliver).
 *
 * Effects are applied synchronously after each input, and none is awaited.
 */
import { assertNever, type Log, type MonotonicClock } from '@nyx/foundation';
import type { NodeCore, NodeDelivery, NodeEffects, NodeEvent, NodeTimer } from '../core/node.ts';
import type { PersistRequest } from '../core/ring/effects.ts';
import type { LinkSockets } from './link-sockets.ts';
import { type ProtocolStep, stepOf } from './protocol-steps.ts';
import type { DatagramInFlight } from './ring-options.ts';
import type { RingStore } from './ring-store.ts';
import { POLL_FULL, POLLS_MAX, TimerQueue } from './timer-queue.ts';
import { logTrace } from './trace-log.ts';

export interface RingDriverOptions {
  readonly core: NodeCore;
  readonly clock: MonotonicClock;
  readonly log: Log;
  readonly store: RingStore;
  readonly sockets: LinkSockets;
  readonly onStep: ((step: ProtocolStep) => void) | undefined;
  readonly onDelivery: (delivery: NodeDelivery) => void;
  readonly passesDatagram: ((datagram: DatagramInFlight) => boolean) | undefined;
}

export class RingDriver {
  readonly #options: RingDriverOptions;
  readonly #timers: TimerQueue<NodeTimer>;
  /** Inputs that arrived while effects were being applied, for example because a delivery closed a connection. */
  readonly #waiting: NodeEvent[] = [];
  #isPerforming = false;
  #datagramsTaken = 0;
  #datagramsSent = 0;
  /** Multicast datagrams since the last check whether their sockets are drained. */
  #recentMulticasts = 0;
  #isClosed = false;

  constructor(options: RingDriverOptions) {
    this.#options = options;
    this.#timers = new TimerQueue<NodeTimer>({
      clock: options.clock,
      onFired: (timer) => this.step({ type: 'timer', timer }),
      datagramsTaken: () => this.#datagramsTaken,
    });
  }

  /**
   * Processes one input and applies its effects. If effects are being applied, the input is queued until they are done.
   */
  step(event: NodeEvent): void {
    this.#waiting.push(event);
    if (this.#isPerforming) return;
    for (let next = this.#waiting.shift(); next && !this.#isClosed; next = this.#waiting.shift()) {
      this.#record(stepOf(next));
      this.perform(this.#options.core.step({ ...next, nowMs: this.#options.clock.nowMs() }));
    }
  }

  get datagramsReceived(): number {
    return this.#datagramsTaken;
  }

  get datagramsSent(): number {
    return this.#datagramsSent;
  }

  /** Processes a datagram received on a link. Returns false if the link layer could not authenticate it. */
  takeDatagram(link: number, sourceAddress: string, bytes: Uint8Array, isMulticast: boolean): boolean {
    if (isMulticast) this.#recentMulticasts += 1;
    this.#datagramsTaken += 1;
    const { passesDatagram, core } = this.#options;
    if (passesDatagram && !passesDatagram({ direction: 'in', link, address: sourceAddress, bytes })) return true;
    const before = core.links.authenticatedDatagrams;
    const isDraining = core.hasDeferredFrames;
    const defersFrames = !isMulticast && this.#options.sockets.usesMulticast;
    this.step({ type: 'datagram', link, sourceAddress, bytes, isMulticast, defersFrames });
    if (core.hasDeferredFrames && !isDraining) this.#drainMulticast(POLLS_MAX);
    return core.links.authenticatedDatagrams > before;
  }

  /** Lets the event loop poll until the multicast sockets are empty, and then tells the core. */
  #drainMulticast(pollsLeft: number): void {
    setImmediate(() => {
      const mayHaveMore = this.#recentMulticasts >= POLL_FULL;
      this.#recentMulticasts = 0;
      if (mayHaveMore && pollsLeft > 0) this.#drainMulticast(pollsLeft - 1);
      else this.step({ type: 'multicast-drained' });
    });
  }

  /** Applies the effects in order. */
  perform(effects: NodeEffects): void {
    this.#isPerforming = true;
    this.#carryOut(effects);
    this.#isPerforming = false;
  }

  #carryOut(effects: NodeEffects): void {
    for (const request of effects.persist) this.#persist(request);
    for (const datagram of effects.send) {
      const { link, address, bytes } = datagram;
      const { passesDatagram } = this.#options;
      if (passesDatagram && !passesDatagram({ direction: 'out', link, address, bytes })) continue;
      this.#datagramsSent += 1;
      this.#options.sockets.send(link, address, bytes);
    }
    for (const { timer, atMs } of effects.timers) this.#timers.set(timer, atMs);
    for (const delivery of effects.deliver) this.#options.onDelivery(delivery);
    for (const trace of effects.trace) logTrace(this.#options.log, trace);
    for (const trace of effects.trace) this.#record(trace);
    for (const delivery of effects.deliver) this.#record(stepOf(delivery));
  }

  #record(step: ProtocolStep | null): void {
    if (step !== null) this.#options.onStep?.(step);
  }

  /** Stops immediately. No more inputs are processed and no timers fire. */
  close(): void {
    this.#isClosed = true;
    this.#timers.close();
    this.#options.sockets.close();
    this.#options.store.close();
  }

  #persist(request: PersistRequest): void {
    switch (request.type) {
      case 'reserve-ring-seq':
        this.#options.store.reserveRingSeq(request.upTo, (upTo) => this.step({ type: 'ring-seq-reserved', upTo }));
        break;
      case 'remember-wait-for-all':
        this.#options.store.rememberAllNodesSeen();
        break;
      case 'forget-boot':
        this.#options.store.forgetBoot();
        break;
      case 'store-votes':
        this.#options.store.storeVotes(request.set, (set) => this.step({ type: 'votes-stored', set }));
        break;
      default:
        assertNever(request, 'unhandled persist request');
    }
  }
}
