/**
 * The ring protocol alone, over modeled links. Reachability is polled from the true network state, with the delay of a
 * heartbeat failure detector. Frames are not encrypted.
 */
import { type Incarnation, type NodeId, nodeId } from '@nyx/foundation';
import type { LinkEvent, RingIntervals } from '@nyx/membership/core/boundary';
import { ContactTracker } from '@nyx/membership/core/links/contact-tracker';
import type { GivenUp, SilenceDelivery } from '@nyx/membership/core/node';
import type { RingEffects } from '@nyx/membership/core/ring/effects';
import type { RingEvent, RingTimer } from '@nyx/membership/core/ring/inputs';
import type { MembershipStepper } from '@nyx/membership/core/ring/membership-core';
import type { MembershipOptions } from '@nyx/membership/core/ring/options';
import type { Body, BodyEffects, LocalEvent, Packet, TimerRequest } from './body.ts';

/** What the link layer would find out about the peers. */
export interface ModeledPeers {
  /** Returns the peer's current incarnation if a round trip to it would succeed now, and otherwise `null`. */
  roundTrip(peer: NodeId): Incarnation | null;
  /** Returns the intervals that the peer states in its handshake. */
  intervalsOf(peer: NodeId): RingIntervals;
  /** Returns the ring daemon of a peer that answers, and the time on its clock. */
  daemonOf(peer: NodeId): { readonly body: Body | null; readonly clockMs: number };
}

const HEARTBEAT = 'heartbeat';

/** The failure detection timing of modeled links. */
export interface ModeledLinks {
  readonly heartbeatIntervalMs: number;
  /** A peer is suspected after round trips have failed for this long. */
  readonly suspicionTimeoutMs: number;
}

/** Timing that is faster than production, so that a short run covers many events. */
export const FAST_LINKS: ModeledLinks = { heartbeatIntervalMs: 10, suspicionTimeoutMs: 60 };

interface Observed {
  incarnation: Incarnation | null;
  lastAnswerMs: number;
  reachable: boolean;
  isCalledSilent: boolean;
  readonly contact: ContactTracker;
}

export class RingBody implements Body {
  readonly membership: MembershipStepper;
  readonly #self: NodeId;
  readonly #incarnation: Incarnation;
  readonly #links: ModeledLinks;
  readonly #truth: ModeledPeers;
  readonly #peers: ReadonlyMap<NodeId, Observed>;
  #startedMs = 0;

  constructor(options: MembershipOptions, membership: MembershipStepper, links: ModeledLinks, truth: ModeledPeers) {
    this.membership = membership;
    this.#links = links;
    this.#self = options.self;
    this.#incarnation = options.incarnation;
    this.#truth = truth;
    const others = options.nodes.filter((node) => node.id !== options.self);
    this.#peers = new Map(
      others.map(({ id }) => [
        id,
        {
          incarnation: null,
          lastAnswerMs: Number.NEGATIVE_INFINITY,
          reachable: false,
          isCalledSilent: false,
          contact: new ContactTracker(links, 0),
        },
      ]),
    );
  }

  start(nowMs: number): BodyEffects {
    this.#startedMs = nowMs;
    for (const { contact } of this.#peers.values()) contact.restart(nowMs);
    return joined([this.#step({ type: 'start' }, nowMs), this.#beat(nowMs)]);
  }

  listensFor(): boolean {
    return true;
  }

  /**
   * Passes a received frame to the ring protocol. Unlike the real link layer, does not filter out frames from earlier
   * incarnations or unreachable peers.
   */
  receive(packet: Packet, nowMs: number): BodyEffects {
    const { from, incarnation, bytes: frame } = packet;
    if (packet.isMisdirected) return joined([]);
    return this.#step({ type: 'peer-frame', from, incarnation, frame }, nowMs);
  }

  fire(timer: string, nowMs: number): BodyEffects {
    if (timer === HEARTBEAT) return this.#beat(nowMs);
    return this.#step({ type: 'timer-fired', timer: timer as RingTimer }, nowMs);
  }

  stalled(stalledMs: number, nowMs: number): BodyEffects {
    for (const observed of this.#peers.values()) observed.lastAnswerMs = nowMs;
    return this.#step({ type: 'stalled', stalledMs }, nowMs);
  }

  local(event: LocalEvent, nowMs: number): BodyEffects {
    return event.type === 'give-up' ? this.#giveUp(event, nowMs) : this.#step(event, nowMs);
  }

  /** Returns when `node` last answered, or when this node started if that is later. */
  heardAtMs(node: NodeId): number {
    return Math.max(this.#startedMs, this.#peers.get(node)?.lastAnswerMs ?? 0);
  }

  contactMsAgo(node: NodeId, nowMs: number): number {
    return this.#peers.get(node)?.contact.ageMs(nowMs) ?? 0;
  }

  /** Models a round trip, and the immediate answers with which both nodes' contact catches up. */
  #exchangeContact(node: NodeId, { contact }: Observed, nowMs: number): void {
    const { body, clockMs } = this.#truth.daemonOf(node);
    const theirs = body instanceof RingBody ? body.#peers.get(this.#self)?.contact : undefined;
    if (!theirs) return;
    do theirs.noteReply(clockMs - contact.ageMs(nowMs), clockMs);
    while (contact.noteReply(nowMs - theirs.ageMs(clockMs), nowMs));
  }

  #giveUp({ node, incarnation }: GivenUp, nowMs: number): BodyEffects {
    const observed = this.#peers.get(node);
    if (!observed?.reachable || observed.incarnation !== incarnation) return joined([]);
    observed.reachable = false;
    return this.#step({ type: 'peer-suspected', node }, nowMs);
  }

  #beat(nowMs: number): BodyEffects {
    const deliver = [...this.#peers].flatMap(([node, observed]) => this.#listen(node, observed, nowMs));
    const events = [...this.#peers].flatMap(([node, observed]) => this.#observe(node, observed, nowMs));
    const beat: BodyEffects = {
      ...joined([]),
      deliver,
      timers: [{ timer: HEARTBEAT, atMs: nowMs + this.#links.heartbeatIntervalMs }],
    };
    return joined([beat, ...events.map((event) => this.#step(event, nowMs))]);
  }

  /** Reports when a peer misses one heartbeat and when it answers again, as the real link layer does. */
  #listen(node: NodeId, observed: Observed, nowMs: number): readonly SilenceDelivery[] {
    const { incarnation, reachable, lastAnswerMs, isCalledSilent } = observed;
    const answering = this.#truth.roundTrip(node);
    const isSilent = answering === null;
    if (answering !== null && answering !== incarnation) observed.isCalledSilent = false;
    const isMissed = reachable && nowMs - lastAnswerMs > this.#links.heartbeatIntervalMs / 2;
    if (incarnation === null || isSilent === isCalledSilent || (isSilent ? !isMissed : answering !== incarnation))
      return [];
    observed.isCalledSilent = isSilent;
    return [{ type: 'silence', node, incarnation, isSilent }];
  }

  #observe(node: NodeId, observed: Observed, nowMs: number): readonly LinkEvent[] {
    const incarnation = this.#truth.roundTrip(node);
    if (incarnation !== null) {
      const hasChanged = !observed.reachable || observed.incarnation !== incarnation;
      if (observed.incarnation !== incarnation) observed.contact.restart(nowMs);
      this.#exchangeContact(node, observed, nowMs);
      observed.incarnation = incarnation;
      observed.lastAnswerMs = nowMs;
      observed.reachable = true;
      return hasChanged
        ? [{ type: 'peer-reachable', node, incarnation, intervals: this.#truth.intervalsOf(node) }]
        : [];
    }
    if (!observed.reachable || nowMs - observed.lastAnswerMs < this.#links.suspicionTimeoutMs) return [];
    observed.reachable = false;
    return [{ type: 'peer-suspected', node }];
  }

  #step(event: RingEvent, nowMs: number): BodyEffects {
    return this.#translate(this.membership.step({ ...event, nowMs }), nowMs);
  }

  #translate(effects: RingEffects, nowMs: number): BodyEffects {
    for (const each of effects.deliver) {
      if (each.type !== 'membership') continue;
      const { members } = each.view.configuration;
      for (const [id, { contact, incarnation }] of this.#peers)
        contact.noteRing(members.some((member) => member.node === id && member.incarnation === incarnation));
    }
    const send = effects.send.flatMap(({ to, frame }) => {
      const targets = to === 'all' ? [...this.#peers.keys()].filter((node) => this.#peers.get(node)?.reachable) : [to];
      return targets.map((target) => ({
        from: this.#self,
        to: nodeId(target),
        link: 0,
        address: '',
        sourceAddress: '',
        incarnation: this.#incarnation,
        bytes: frame,
      }));
    });
    const timers = effects.timers.map(
      (change): TimerRequest => ({
        timer: change.timer,
        atMs: change.type === 'arm' ? nowMs + change.delayMs : null,
      }),
    );
    return { persist: effects.persist, send, timers, deliver: effects.deliver, trace: effects.trace };
  }
}

const joined = (all: readonly BodyEffects[]): BodyEffects => ({
  persist: all.flatMap((effects) => effects.persist),
  send: all.flatMap((effects) => effects.send),
  timers: all.flatMap((effects) => effects.timers),
  deliver: all.flatMap((effects) => effects.deliver),
  trace: all.flatMap((effects) => effects.trace),
});
