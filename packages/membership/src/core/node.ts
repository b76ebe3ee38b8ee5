/**
 * Combines a node's link layer and ring into one state machine.
 *
 * Each step passes link events to the ring and ring frames to the links until both are idle, and returns the combined
 * effects. It also detects event loop stalls from late timers. The ring learns of a stall before any timer that expired
 * during it, so that a local stall is not mistaken for a peer failure.
 */
import { assertNever, type Incarnation, type NodeId } from '@nyx/foundation';
import type { PeerSilence } from '../contract.ts';
import type { PeerFrame } from './boundary.ts';
import { SelfFencing } from './guard/self-fencing.ts';
import type { LinksCore } from './links/links-core.ts';
import type { LinksEffects, LinksTrace, OutgoingDatagram } from './links/links-io.ts';
import type { PersistRequest, RingDelivery, RingEffects, RingTrace } from './ring/effects.ts';
import type {
  ClientGone,
  ClientJoined,
  ClientLeft,
  ClientMulticast,
  FencedReported,
  GuardChanged,
  LeaveRequested,
  NodesChanged,
  RingEvent,
  RingSeqReserved,
  RingTimer,
  VotesExpected,
  VotesStored,
  WaitForAllEnded,
} from './ring/inputs.ts';
import type { MembershipStepper } from './ring/membership-core.ts';

export type NodeTimer = 'links' | 'self-fencing' | RingTimer;

/**
 * A client knows that this incarnation is dead. The ring removes it immediately instead of waiting for the suspicion
 * timeout.
 */
export interface GivenUp {
  readonly type: 'give-up';
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

/** An early warning that a member is silent, before it is suspected. */
export type SilenceDelivery = { readonly type: 'silence' } & PeerSilence;

/** An event for the ring's clients. */
export type NodeDelivery = RingDelivery | SilenceDelivery;

export type NodeEvent =
  /** Must be the first input, and is sent exactly once. */
  | { readonly type: 'start' }
  | {
      readonly type: 'datagram';
      readonly link: number;
      readonly sourceAddress: string;
      readonly bytes: Uint8Array;
      readonly isMulticast?: boolean;
      /**
       * Set on a unicast datagram while earlier multicast datagrams may be unread. Its frames then wait for
       * `multicast-drained`. A token that overtook its messages would cause needless retransmissions, and would let
       * the sender outrun this node.
       */
      readonly defersFrames?: boolean;
    }
  | { readonly type: 'multicast-drained' }
  | { readonly type: 'timer'; readonly timer: NodeTimer }
  | { readonly type: 'local-address'; readonly link: number; readonly problem: string | null }
  | { readonly type: 'flooded'; readonly link: number; readonly peerAddress: string; readonly isMulticast?: boolean }
  | RingSeqReserved
  | ClientJoined
  | ClientLeft
  | ClientGone
  | ClientMulticast
  | FencedReported
  | GivenUp
  | GuardChanged
  | VotesExpected
  | VotesStored
  | WaitForAllEnded
  | NodesChanged
  | LeaveRequested;

/**
 * An event with its timestamp. `nowMs` comes from the monotonic clock. The caller must deliver queued datagrams before
 * expired timers.
 */
export type NodeInput = NodeEvent & { readonly nowMs: number };

/** Sets the named timer, or cancels it if `atMs` is `null`. */
export interface NodeTimerChange {
  readonly timer: NodeTimer;
  readonly atMs: number | null;
}

/** The effects of one step, to be started in this order. See {@link RingEffects} for each field. */
export interface NodeEffects {
  readonly persist: readonly PersistRequest[];
  readonly send: readonly OutgoingDatagram[];
  readonly timers: readonly NodeTimerChange[];
  readonly deliver: readonly NodeDelivery[];
  readonly trace: readonly (LinksTrace | RingTrace)[];
}

interface MutableNodeEffects {
  readonly persist: PersistRequest[];
  readonly send: OutgoingDatagram[];
  readonly timers: NodeTimerChange[];
  readonly deliver: NodeDelivery[];
  readonly trace: (LinksTrace | RingTrace)[];
}

/** Work that is due within this fraction of a heartbeat interval may be done early, together with the heartbeats. */
const SOON_SHARE = 1 / 2;

export class NodeCore {
  readonly links: LinksCore;
  readonly ring: MembershipStepper;
  readonly #stallMs: number;
  readonly #armedAtMs = new Map<NodeTimer, number>();
  #stallReportedMs = Number.NEGATIVE_INFINITY;
  readonly #selfFencing: SelfFencing | null;
  #isMembershipNew = false;
  readonly #deferredFrames: PeerFrame[] = [];
  #effects: MutableNodeEffects = { persist: [], send: [], timers: [], deliver: [], trace: [] };

  /**
   * A timer that fires at least `stallMs` (the heartbeat interval) late indicates a stall. With `selfFencing`, a lost
   * peer counts as fenced once its watchdog must have reset it.
   */
  constructor(links: LinksCore, ring: MembershipStepper, stallMs: number, selfFencing = false) {
    this.links = links;
    this.ring = ring;
    this.#stallMs = stallMs;
    this.#selfFencing = selfFencing ? new SelfFencing((node) => links.heardAtMs(node)) : null;
  }

  /** True if frames are waiting for the input `multicast-drained`. */
  get hasDeferredFrames(): boolean {
    return this.#deferredFrames.length > 0;
  }

  /** Processes one input and returns all of its effects. Never throws on data from peers or clients. */
  step(input: NodeInput): NodeEffects {
    const { nowMs } = input;
    switch (input.type) {
      case 'start':
        this.#take(this.links.start(nowMs), nowMs);
        this.#stepRing(input, nowMs);
        break;
      case 'datagram':
        // Check whether the event loop has stalled before processing the datagram. Processing may postpone the link
        // timer, whose lateness is the only evidence of a stall.
        this.#reportStall(nowMs - (this.#armedAtMs.get('links') ?? nowMs), nowMs);
        this.#take(this.links.step(input), nowMs, input.defersFrames);
        break;
      case 'multicast-drained':
        for (const frame of this.#deferredFrames.splice(0)) this.#stepRing(frame, nowMs);
        break;
      case 'flooded':
      case 'local-address':
        this.#take(this.links.step(input), nowMs);
        break;
      case 'timer':
        this.#onTimer(input.timer, nowMs);
        break;
      case 'give-up':
        this.#take(this.links.giveUp(input.node, input.incarnation, nowMs), nowMs);
        break;
      case 'ring-seq-reserved':
      case 'client-join':
      case 'client-leave':
      case 'client-gone':
      case 'client-multicast':
      case 'report-fenced':
      case 'guard-changed':
      case 'expect-votes':
      case 'votes-stored':
      case 'end-wait-for-all':
      case 'nodes-changed':
      case 'leave-cluster':
        this.#stepRing(input, nowMs);
        break;
      default:
        assertNever(input, 'unhandled node input');
    }
    if (this.#isMembershipNew) this.#checkForResets(nowMs);
    return this.#takeEffects();
  }

  /** Processes link-layer effects that were produced outside `step`, for example by a key change. */
  adopt(effects: LinksEffects, nowMs: number): NodeEffects {
    this.#take(effects, nowMs);
    return this.#takeEffects();
  }

  #onTimer(timer: NodeTimer, nowMs: number): void {
    const armedAtMs = this.#armedAtMs.get(timer);
    if (armedAtMs === undefined) return;
    this.#reportStall(nowMs - armedAtMs, nowMs);
    // Reporting the stall to the ring may have rescheduled this timer.
    if (this.#armedAtMs.get(timer) !== armedAtMs) return;
    this.#armedAtMs.delete(timer);
    if (timer === 'self-fencing') this.#checkForResets(nowMs);
    else if (timer === 'links') this.#take(this.links.step({ type: 'timer', timer: 'heartbeat', nowMs }), nowMs);
    else this.#stepRing({ type: 'timer-fired', timer }, nowMs);
  }

  #reportStall(latenessMs: number, nowMs: number): void {
    if (latenessMs < this.#stallMs || nowMs - this.#stallReportedMs < this.#stallMs) return;
    this.#stallReportedMs = nowMs;
    this.#stepRing({ type: 'stalled', stalledMs: latenessMs }, nowMs);
  }

  #stepRing(event: RingEvent, nowMs: number): void {
    this.#takeRing(this.ring.step({ ...event, nowMs }), nowMs);
  }

  #take(effects: LinksEffects, nowMs: number, defersFrames = false): void {
    this.#effects.send.push(...effects.datagrams);
    for (const { atMs } of effects.timers) this.#setTimer('links', atMs);
    this.#effects.trace.push(...effects.traces);
    for (const silence of effects.silences) this.#effects.deliver.push({ type: 'silence', ...silence });
    for (const event of effects.events) {
      if (defersFrames && event.type === 'peer-frame') this.#deferredFrames.push(event);
      else this.#stepRing(event, nowMs);
    }
    if (effects.hasBeaten) this.#letTokenGo(nowMs);
  }

  /**
   * If this node holds the idle token and would release it soon, releases it now with the heartbeats, while all nodes
   * are awake.
   */
  #letTokenGo(nowMs: number): void {
    const atMs = this.#armedAtMs.get('token-hold');
    if (atMs === undefined || atMs - nowMs > this.#stallMs * SOON_SHARE) return;
    this.#setTimer('token-hold', null);
    this.#stepRing({ type: 'timer-fired', timer: 'token-hold' }, nowMs);
  }

  #takeRing(effects: RingEffects, nowMs: number): void {
    this.#effects.persist.push(...effects.persist);
    if (effects.send.length > 0) this.#take(this.links.step({ type: 'send', frames: effects.send, nowMs }), nowMs);
    for (const change of effects.timers) {
      this.#setTimer(change.timer, change.type === 'arm' ? nowMs + change.delayMs : null);
    }
    this.#effects.deliver.push(...effects.deliver);
    for (const each of effects.deliver) {
      if (each.type !== 'membership') continue;
      this.links.noteQuorum(each.view.quorum.quorate);
      this.links.noteMembers(each.view.configuration.members);
    }
    if (this.#selfFencing && effects.deliver.some(({ type }) => type === 'membership')) this.#isMembershipNew = true;
    this.#effects.trace.push(...effects.trace);
    if (effects.failedToReceive !== null)
      this.#take(this.links.noteFailedToReceive(effects.failedToReceive, nowMs), nowMs);
  }

  #checkForResets(nowMs: number): void {
    this.#isMembershipNew = false;
    if (!this.#selfFencing) return;
    const { reset, atMs } = this.#selfFencing.check(this.ring.view(), nowMs);
    this.#setTimer('self-fencing', atMs);
    for (const peer of reset) this.#stepRing({ type: 'reset-wait-elapsed', ...peer }, nowMs);
  }

  #setTimer(timer: NodeTimer, atMs: number | null): void {
    if (atMs === null) this.#armedAtMs.delete(timer);
    else this.#armedAtMs.set(timer, atMs);
    this.#effects.timers.push({ timer, atMs });
  }

  #takeEffects(): NodeEffects {
    const effects = this.#effects;
    this.#effects = { persist: [], send: [], timers: [], deliver: [], trace: [] };
    return effects;
  }
}
