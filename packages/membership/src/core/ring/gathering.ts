/**
 * Totem's Gather state, in which nodes agree on the members of the next ring.
 *
 * A node that the link layer reports as unreachable is marked as failed immediately (deviation D1). Every other node
 * must send matching sets, or it is marked as failed when the consensus timeout expires.
 */
import type { NodeId } from '@nyx/foundation';
import type { GatherReason, RingState } from './effects.ts';
import { encodeFrame } from './frame-codec.ts';
import type { AnnouncementFrame, JoinFrame } from './frames.ts';
import { GatherSets } from './gather-sets.ts';
import type { RingContext } from './ring-context.ts';

/** The representative is marked as failed after this many consecutive consensus rounds without a commit token. */
const UNANSWERED_CONSENSUS_MAX = 2;

export class Gathering {
  readonly #context: RingContext;
  readonly #onConsensus: (candidates: readonly NodeId[]) => void;
  #sets: GatherSets | null = null;
  #unansweredConsensus = 0;
  /** Number of times the Gather state was entered. */
  count = 0;

  constructor(context: RingContext, onConsensus: (candidates: readonly NodeId[]) => void) {
    this.#context = context;
    this.#onConsensus = onConsensus;
  }

  /** True while a ring is being formed (Gather, Commit or Recovery). */
  get isUnsettled(): boolean {
    return this.#sets !== null;
  }

  get candidates(): readonly NodeId[] {
    return this.#sets?.candidates ?? [];
  }

  isProposed(node: NodeId): boolean {
    return this.#sets?.proc.includes(node) === true;
  }

  /**
   * Enters the Gather state. If the last attempt to form a ring failed, its `proc` and `failed` sets are carried over.
   */
  begin(from: RingState, reason: GatherReason, proc: readonly NodeId[], failed: readonly NodeId[]): void {
    const { self } = this.#context;
    const before = this.#sets;
    this.#sets = new GatherSets(self, [...(before?.proc ?? []), ...proc], [...(before?.failed ?? []), ...failed]);
    this.#failUnreachable();
    this.count++;
    this.#context.outbox.trace({ type: 'gather', from, reason, members: this.candidates, failed: this.#sets.failed });
    this.#askAll();
  }

  /**
   * Stops the Gather timers on entering Commit. The `proc` and `failed` sets are kept in case the ring fails to form.
   */
  pause(): void {
    this.#context.outbox.cancel('join', 'consensus');
  }

  /** Clears the Gather state once a ring is installed. */
  settle(): void {
    this.pause();
    this.#sets = null;
    this.#unansweredConsensus = 0;
  }

  receive(from: NodeId, join: JoinFrame): void {
    const outcome = this.#sets?.receive(from, join.proc, join.failed);
    if (outcome === 'changed') {
      this.#failUnreachable();
      this.#askAll();
      // The join message changed this node's `proc` and `failed` sets. Process it again, because it may match the new
      // sets and count as its sender's agreement.
      this.#sets?.receive(from, join.proc, join.failed);
    }
    if (outcome === 'agreed' || outcome === 'changed') this.checkConsensus();
  }

  /**
   * Gives up on a candidate whose ring includes a node that this node has marked as failed or cannot reach. That ring
   * follows none of this node's joins, so the wait could end only with the consensus timeout (deviation D19).
   */
  onAnnouncement(from: NodeId, { ring, members }: AnnouncementFrame): void {
    const { committed, peers } = this.#context;
    // A member that has abandoned the ring makes the sender gather too, and would adopt this node's accusation.
    if (members.some((node) => committed.hasAbandoned(node, ring.seq))) return;
    const failed = this.#sets?.failed ?? [];
    if (members.some((node) => failed.includes(node) || !peers.isReachable(node))) this.giveUp(from);
  }

  giveUp(node: NodeId): void {
    if (!this.#sets?.fail(node)) return;
    this.#askAll();
    this.checkConsensus();
  }

  checkConsensus(): void {
    if (this.#sets?.hasConsensus) this.#onConsensus(this.#sets.candidates);
  }

  /** Sends or resends the join, unless the next ring sequence number is not yet reserved on disk. */
  sendJoin(): void {
    const { outbox, options, peers, reservation, committed } = this.#context;
    if (this.#sets === null) return;
    outbox.arm('join', this.#context.timing.joinTimeoutMs);
    const ringSeq = reservation.highest;
    if (!reservation.covers(ringSeq + 1)) {
      outbox.trace({ type: 'reservation-pending', ringSeq: ringSeq + 1 });
      return;
    }
    const { proc, failed } = this.#sets;
    if (proc.length === 1) return;
    const reachable = peers.reachable();
    const { formats } = options;
    const committedSeq = committed.own;
    outbox.send('all', encodeFrame({ type: 'join', ringSeq, committedSeq, proc, failed, reachable, formats }));
  }

  onConsensusTimeout(): void {
    const sets = this.#sets;
    if (sets === null) return;
    if (sets.hasConsensus) this.#onUnanswered(sets);
    else this.#context.outbox.trace({ type: 'consensus-timeout', failed: sets.failUnagreed() });
    this.#askAll();
    this.checkConsensus();
  }

  /** Handles a consensus after which the representative sent no commit token. */
  #onUnanswered(sets: GatherSets): void {
    const [representative] = sets.candidates;
    this.#unansweredConsensus++;
    if (this.#unansweredConsensus >= UNANSWERED_CONSENSUS_MAX && representative !== undefined) {
      this.#unansweredConsensus = 0;
      sets.fail(representative);
    }
    sets.forgetAgreement();
    this.#context.outbox.trace({ type: 'consensus-timeout', failed: sets.failed });
  }

  #askAll(): void {
    this.sendJoin();
    this.#context.outbox.arm('consensus', this.#context.options.timing.consensusTimeoutMs);
  }

  #failUnreachable(): void {
    const { peers, self } = this.#context;
    for (const node of this.candidates) {
      if (node !== self && !peers.isReachable(node)) this.#sets?.fail(node);
    }
  }
}
