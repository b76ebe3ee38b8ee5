/** Exchanges announcements with nodes in other rings and detects when rings can merge. */
import type { NodeId } from '@nyx/foundation';
import type { RingInstance } from '../ordering/ring-instance.ts';
import { encodeFrame } from './frame-codec.ts';
import type { AnnouncementFrame, JoinFrame } from './frames.ts';
import { MergeDetector } from './merge-detector.ts';
import type { RingContext } from './ring-context.ts';

export class Neighborhood {
  readonly #context: RingContext;
  readonly #merge: MergeDetector;
  #asked: readonly NodeId[] = [];

  constructor(context: RingContext) {
    this.#context = context;
    this.#merge = new MergeDetector(context.options.timing.mergeIntervalMs);
  }

  forget(node: NodeId): void {
    this.#merge.forget(node);
  }

  /** Announces `ring` to all reachable nodes outside it, and schedules the next announcement. */
  announceToAll(ring: RingInstance): void {
    const strangers = this.#context.peers.reachable().filter((node) => !ring.has(node));
    if (strangers.length === 0) return;
    const bytes = this.#announcement(ring);
    for (const node of strangers) this.#context.outbox.send(node, bytes);
    this.#context.outbox.arm('merge', this.#context.timing.mergeIntervalMs);
  }

  announceTo(node: NodeId, ring: RingInstance): void {
    this.#context.outbox.send(node, this.#announcement(ring));
    if (!this.#context.outbox.isArmed('merge')) {
      this.#context.outbox.arm('merge', this.#context.timing.mergeIntervalMs);
    }
  }

  heard(from: NodeId, announcement: AnnouncementFrame): void {
    this.#merge.announced(from, announcement, this.#context.nowMs);
  }

  /** Returns the nodes with which to form a larger ring now. */
  mergeCandidates(ring: RingInstance): readonly NodeId[] {
    const reached = new Set(this.#context.peers.reachable());
    const candidates = this.#merge.candidates(ring.nodes, reached, this.#context.nowMs);
    if (candidates.length > 0) this.#asked = candidates;
    return candidates;
  }

  /**
   * True if a join from a node outside `members` should be accepted, because all proposed nodes can reach each other.
   */
  mayFollow(from: NodeId, join: JoinFrame, members: readonly NodeId[]): boolean {
    const { self, peers, nowMs } = this.#context;
    this.#merge.gathers(from, join.reachable, nowMs);
    if (!join.proc.includes(self) || join.failed.some((node) => members.includes(node))) return false;
    const wanted = join.proc.filter((node) => !join.failed.includes(node) && !members.includes(node));
    const reached = new Set(peers.reachable());
    return this.#merge.canBeOneRing([...members, ...new Set([from, ...wanted])], members, reached, nowMs);
  }

  /** Records that a ring with these members was installed. */
  settled(members: readonly NodeId[]): void {
    this.#merge.attempted(this.#asked, members, this.#context.nowMs);
    this.#asked = [];
  }

  #announcement(ring: RingInstance): Uint8Array {
    const { peers, options } = this.#context;
    return encodeFrame({
      type: 'announcement',
      ring: ring.id,
      members: ring.nodes,
      reachable: peers.reachable(),
      formats: options.formats,
    });
  }
}
