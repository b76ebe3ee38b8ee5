/**
 * Totem's Commit and Recovery states, which form a ring from the agreed members.
 *
 * The commit token makes two rotations, so that each member learns that all have accepted the ring and which old
 * messages each has. The new ring then retransmits the messages that any member is missing. The ring is installed once
 * all members are known to have them.
 */
import type { NodeId } from '@nyx/foundation';
import { RingInstance } from '../ordering/ring-instance.ts';
import { type FrameSource, TokenRing } from '../ordering/token-ring.ts';
import { type Formation, fillCommitToken, isFilled, isOwnCommit, nextMember, type Recovering } from './formation.ts';
import { decodeFrame, encodeFrame } from './frame-codec.ts';
import { type CommitTokenFrame, type MessageFrame, type OldRingHoldings, sameRing, type TokenFrame } from './frames.ts';
import { planRecovery } from './recovery-plan.ts';
import type { RingContext } from './ring-context.ts';

/** Placeholder for a message that can no longer be retransmitted. It does not decode as a frame. */
const LOST_MESSAGE = Uint8Array.of(0);

export interface FormingHooks {
  /** Returns this node's previous ring. */
  readonly oldRing: () => RingInstance;
  /** Supplies the content of this node's outgoing frames once the new ring is installed. */
  readonly source: FrameSource;
  /** Called when a commit token's members differ from this node's current candidates. */
  readonly onDisagreement: () => void;
  readonly onCommitting: () => void;
  readonly onRecovering: (formation: Recovering) => void;
  /** Called when all members have all recovered messages, so the ring can be installed. */
  readonly onRecovered: (formation: Recovering) => void;
}

export class Forming {
  readonly #context: RingContext;
  readonly #hooks: FormingHooks;
  #formation: Formation | null = null;
  /** A commit token that is waiting for its ring sequence number to be reserved on disk. */
  #waiting: CommitTokenFrame | null = null;

  constructor(context: RingContext, hooks: FormingHooks) {
    this.#context = context;
    this.#hooks = hooks;
  }

  get formation(): Formation | null {
    return this.#formation;
  }

  get recovering(): Recovering | null {
    return this.#formation?.phase === 'recovery' ? this.#formation : null;
  }

  /** Creates the commit token and starts its first rotation. Called on the representative of `members`. */
  propose(members: readonly NodeId[]): void {
    const { reservation, outbox, self } = this.#context;
    const seq = reservation.highest + 1;
    const format = this.#context.commonFormat(members);
    if (format === null) return;
    if (!reservation.covers(seq)) {
      outbox.trace({ type: 'reservation-pending', ringSeq: seq });
      return;
    }
    const ring = { seq, representative: self };
    const blank = members.map((node) => ({ node, holdings: null }));
    this.#commit({ type: 'commit-token', ring, format, rotation: 1, members: blank });
  }

  /**
   * Processes a commit token. `candidates` is this node's proposed membership in the Gather state, and otherwise empty.
   */
  onCommitToken(from: NodeId, token: CommitTokenFrame, candidates: readonly NodeId[]): void {
    const { self } = this.#context;
    const formation = this.#formation;
    if (formation === null) {
      this.#onFirstRotation(from, token, candidates);
      return;
    }
    if (!isOwnCommit(formation, token)) {
      this.#context.drop(from, 'foreign-ring');
      return;
    }
    if (!isFilled(token.members)) {
      this.#context.drop(from, 'duplicate');
      return;
    }
    const isRepresentative = token.ring.representative === self;
    if (formation.phase === 'commit' && isRepresentative === (token.rotation === 1)) {
      this.#recover(from, token);
      return;
    }
    if (formation.phase === 'recovery' && isRepresentative && token.rotation === 2 && !formation.tokenSeen) {
      formation.tokenSeen = true;
      formation.tokenRing.startToken();
      return;
    }
    this.#context.drop(from, 'duplicate');
  }

  /** Called when a sequence reservation is durable. Returns true if a waiting commit token was forwarded. */
  onReserved(candidates: readonly NodeId[]): boolean {
    const token = this.#waiting;
    if (token === null || this.#formation !== null) return false;
    this.#waiting = null;
    this.#onFirstRotation(token.ring.representative, token, candidates);
    return this.#formation !== null;
  }

  onToken(from: NodeId, token: TokenFrame): boolean {
    const recovering = this.recovering;
    if (recovering === null || !sameRing(token.ring, recovering.ring)) return false;
    recovering.tokenSeen = true;
    const dropped = recovering.tokenRing.onToken(token);
    if (dropped) this.#context.drop(from, dropped);
    return true;
  }

  onMessage(from: NodeId, message: MessageFrame): boolean {
    const recovering = this.recovering;
    if (recovering === null || !sameRing(message.ring, recovering.ring)) return false;
    const dropped = recovering.tokenRing.onMessage(message);
    if (dropped) this.#context.drop(from, dropped);
    else if (message.recovered) this.#restore(from, message.recovered);
    return true;
  }

  resend(): void {
    const formation = this.#formation;
    if (formation === null) return;
    this.#context.outbox.send(nextMember(formation.members, this.#context.self), encodeFrame(formation.sent));
    this.#context.outbox.arm('commit-retransmit', this.#context.timing.joinTimeoutMs);
  }

  /** Abandons the ring that is being formed. */
  abandon(): void {
    this.recovering?.tokenRing.stop();
    this.#context.outbox.cancel('commit-retransmit', 'token-loss');
    this.#formation = null;
    this.#waiting = null;
  }

  /** Clears the formation state once the ring is installed. Its token keeps circulating. */
  complete(): void {
    this.#context.outbox.cancel('commit-retransmit');
    this.#formation = null;
    this.#waiting = null;
  }

  #onFirstRotation(from: NodeId, token: CommitTokenFrame, candidates: readonly NodeId[]): void {
    const { reservation, committed, options, self, outbox } = this.#context;
    const own = token.members.find((member) => member.node === self);
    const { seq, representative } = token.ring;
    const isNew = token.rotation === 1 && own?.holdings === null && representative !== self;
    const formatKnown = options.formats.min <= token.format && token.format <= options.formats.max;
    const last = Math.max(this.#hooks.oldRing().id.seq, committed.own);
    if (!isNew || !formatKnown || !this.#context.isPlausible(seq) || seq <= last) {
      this.#context.drop(from, 'stale');
      return;
    }
    const isUnheard = seq > reservation.highest;
    reservation.heard(seq);
    const agreed =
      token.members.length === candidates.length &&
      token.members.every((member, index) => member.node === candidates[index]);
    if (!agreed) {
      this.#context.drop(from, 'stale');
      // This node rejects the commit token, so the representative would wait for it until a timeout. Sending a join
      // message with the same ring sequence number returns the representative to Gather sooner (deviation D6 from
      // Totem).
      if (isUnheard && candidates.length > 0) this.#hooks.onDisagreement();
      return;
    }
    if (reservation.covers(seq)) {
      this.#commit(token);
      return;
    }
    this.#waiting = token;
    outbox.trace({ type: 'reservation-pending', ringSeq: seq });
  }

  #commit(token: CommitTokenFrame): void {
    const { reservation, committed, outbox, options, self } = this.#context;
    reservation.heard(token.ring.seq);
    committed.took(token.ring.seq);
    const sent = fillCommitToken(token, self, this.#holdings());
    const members = token.members.map((member) => member.node);
    this.#formation = { phase: 'commit', ring: token.ring, members, sent };
    this.#waiting = null;
    outbox.arm('token-loss', options.timing.tokenTimeoutMs);
    this.#hooks.onCommitting();
    this.resend();
  }

  #holdings(): OldRingHoldings {
    const { id, store, safeUpTo } = this.#hooks.oldRing();
    const { incarnation } = this.#context.options;
    return { incarnation, oldRing: id, aru: store.aru, high: store.high, safe: safeUpTo, missing: store.missingRuns() };
  }

  #recover(from: NodeId, token: CommitTokenFrame): void {
    const { self, options, outbox } = this.#context;
    const plan = planRecovery(self, token.members);
    const mine = token.members.find((member) => member.node === self)?.holdings;
    if (plan === null || mine?.incarnation !== options.incarnation) {
      this.#context.drop(from, 'invalid');
      return;
    }
    const members = token.members.flatMap(({ node, holdings }) =>
      holdings ? [{ node, incarnation: holdings.incarnation }] : [],
    );
    const toRecover = [...plan.own];
    const { store } = this.#hooks.oldRing();
    const tokenRing = new TokenRing({
      self,
      instance: new RingInstance(token.ring, members),
      timing: this.#context.timing,
      limits: options.limits,
      outbox,
      source: () => {
        if (this.recovering?.tokenRing !== tokenRing) return this.#hooks.source();
        const seq = toRecover.shift();
        const message = seq === undefined ? undefined : store.get(seq);
        if (seq === undefined) return null;
        // The message may have been discarded because a faulty member claimed that all members had it. Send a
        // placeholder to keep the planned message count, so that only this message is lost.
        return { recovered: message?.encoded ?? LOST_MESSAGE };
      },
      onVisit: () => {
        const recovering = this.recovering;
        if (recovering?.tokenRing !== tokenRing) return;
        if (tokenRing.instance.safeUpTo >= plan.messageCount) this.#hooks.onRecovered(recovering);
      },
    });
    const nodes = members.map((member) => member.node);
    const sent: CommitTokenFrame = { ...token, rotation: 2 };
    const formation: Recovering = {
      phase: 'recovery',
      ring: token.ring,
      members: nodes,
      sent,
      plan,
      tokenRing,
      tokenSeen: false,
    };
    this.#formation = formation;
    tokenRing.restartWait();
    outbox.trace({
      type: 'recovery',
      ring: token.ring,
      format: token.format,
      messages: plan.messageCount,
      transitional: plan.transitional,
    });
    this.#hooks.onRecovering(formation);
    this.resend();
  }

  /** Stores a message recovered by another member in the old ring's message store. */
  #restore(from: NodeId, bytes: Uint8Array): void {
    const message = decodeFrame(bytes);
    const old = this.#hooks.oldRing();
    if (typeof message === 'string') {
      this.#context.drop(from, message);
      return;
    }
    if (message.type !== 'message') {
      this.#context.drop(from, 'invalid');
      return;
    }
    if (!sameRing(message.ring, old.id)) return;
    if (!old.has(message.sender) || message.sender === this.#context.self) return;
    if (message.seq <= old.store.aru + 4 * this.#context.options.limits.framesOutstandingMax) old.store.insert(message);
  }
}
