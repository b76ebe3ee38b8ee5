/**
 * State shared by the parts of the membership algorithm: this node's identity, its peers, the current time and the
 * outbox.
 */
import type { NodeId } from '@nyx/foundation';
import type { RingIntervals } from '../boundary.ts';
import { CommittedRings } from './committed-rings.ts';
import type { FrameDropReason } from './effects.ts';
import { type FormatRange, RING_SEQ_JUMP_MAX } from './frames.ts';
import type { ClusterNode, MembershipOptions, RingTiming } from './options.ts';
import type { Outbox } from './outbox.ts';
import { Peers } from './peers.ts';
import { SequenceReservation } from './sequence-reservation.ts';

export class RingContext {
  readonly self: NodeId;
  readonly options: MembershipOptions;
  readonly outbox: Outbox;
  readonly peers = new Peers();
  readonly reservation: SequenceReservation;
  readonly committed = new CommittedRings();
  readonly drops = new Map<FrameDropReason, number>();
  #configured: ReadonlySet<NodeId> = new Set();
  readonly #formats = new Map<NodeId, FormatRange>();
  readonly #intervals = new Map<NodeId, RingIntervals>();
  /** The monotonic time of the input that the state machine is currently processing. */
  nowMs = 0;

  constructor(options: MembershipOptions, outbox: Outbox) {
    this.self = options.self;
    this.options = options;
    this.outbox = outbox;
    this.configure(options.nodes);
    this.reservation = new SequenceReservation(options.reservedRingSeq);
  }

  /**
   * The timing in effect: this node's own timeouts, and the shortest intervals that it or any reachable peer needs.
   * Timeouts are never adopted from a peer, because the watchdog's timeout was validated against the local ones.
   */
  get timing(): RingTiming {
    const own = this.options.timing;
    const needs = [...this.#intervals].filter(([node]) => this.peers.isReachable(node));
    const shortest = (name: keyof RingIntervals): number => Math.min(own[name], ...needs.map(([, each]) => each[name]));
    return {
      ...own,
      tokenHoldMs: shortest('tokenHoldMs'),
      tokenRetransmitMs: shortest('tokenRetransmitMs'),
      joinTimeoutMs: shortest('joinTimeoutMs'),
      mergeIntervalMs: shortest('mergeIntervalMs'),
    };
  }

  /** Records the intervals that a peer's current incarnation needs. */
  noteIntervals(node: NodeId, intervals: RingIntervals | undefined): void {
    if (intervals) this.#intervals.set(node, intervals);
    else this.#intervals.delete(node);
  }

  /** True if a ring sequence number from a peer is not implausibly far ahead. */
  isPlausible(ringSeq: number): boolean {
    return ringSeq <= this.reservation.reach + RING_SEQ_JUMP_MAX;
  }

  /**
   * Raises this node's ring sequence number toward that of another ring that is too far ahead to accept at once. Each
   * call requests a reservation that is higher by the largest allowed jump. Such a gap can arise if a faulty member
   * raised the other ring's number in several steps.
   */
  catchUpSequence(): void {
    this.reservation.foresee(this.reservation.reach + RING_SEQ_JUMP_MAX);
  }

  /** True if the ring sequence number for a non-member's join is reserved on disk. If not, requests that. */
  coversJoin(ringSeq: number): boolean {
    const { reservation, outbox } = this;
    reservation.foresee(ringSeq);
    if (reservation.covers(Math.max(ringSeq, reservation.highest) + 1)) return true;
    outbox.trace({ type: 'reservation-pending', ringSeq: ringSeq + 1 });
    return false;
  }

  /** Applies a new node list. */
  configure(nodes: readonly ClusterNode[]): void {
    this.#configured = new Set(nodes.map((node) => node.id));
  }

  /** True if all of `nodes` are in the node list. */
  isConfigured(nodes: readonly NodeId[]): boolean {
    return nodes.every((node) => this.#configured.has(node));
  }

  drop(from: NodeId, reason: FrameDropReason): void {
    this.drops.set(reason, (this.drops.get(reason) ?? 0) + 1);
    this.outbox.trace({ type: 'frame-dropped', from, reason });
  }

  /** Records the protocol versions that `node` supports. Returns true if this node supports one of them. */
  understands(node: NodeId, formats: FormatRange): boolean {
    const known = this.#formats.get(node);
    this.#formats.set(node, formats);
    const own = this.options.formats;
    if (formats.min <= own.max && own.min <= formats.max) return true;
    if (known?.min !== formats.min || known.max !== formats.max) {
      const reason =
        `the peer supports ring protocol versions ${formats.min} to ${formats.max}, ` +
        `but this node supports ${own.min} to ${own.max}`;
      this.outbox.trace({ type: 'peer-refused', node, reason });
    }
    this.drop(node, 'format-unknown');
    return false;
  }

  /** Returns the highest protocol version that all `nodes` support, or `null`. */
  commonFormat(nodes: readonly NodeId[]): number | null {
    let { min, max } = this.options.formats;
    for (const node of nodes) {
      const formats = node === this.self ? this.options.formats : this.#formats.get(node);
      if (formats === undefined) return null;
      min = Math.max(min, formats.min);
      max = Math.min(max, formats.max);
    }
    return min <= max ? max : null;
  }
}
