/**
 * Tracks which frames carry each message, and which processes have which frames.
 *
 * This is derived from the frames that enter and leave the state machines, never from their internal state.
 */
import type { NodeId } from '@nyx/foundation';
import type { RingId } from '@nyx/membership';
import { decodeEntry } from '@nyx/membership/core/groups/entries';
import { EntryAssembler } from '@nyx/membership/core/ordering/entry-assembler';
import type { RingEffects } from '@nyx/membership/core/ring/effects';
import { decodeFrame } from '@nyx/membership/core/ring/frame-codec';
import type { MessageFrame, RingFrame } from '@nyx/membership/core/ring/frames';
import { entryOf, ringName, type SimulatedProcess } from '../checkers/checker.ts';
import { readMessageId } from './workload.ts';

interface Place {
  readonly ring: RingId;
  /** The sequence numbers of all frames that carry a fragment of the message, in order. */
  readonly frames: readonly number[];
}

interface Sending {
  ring: string;
  highestSeq: number;
  assembler: EntryAssembler;
  /** The sequence numbers of the frames seen so far of a message that is not yet fully reassembled. */
  parts: number[];
}

const ENTRY_BYTES_MAX = 2 ** 26;

export class MessageTruth {
  readonly #places = new Map<string, Place>();
  /** The IDs of the messages sent on each ring, in sequence order. */
  readonly #sequences = new Map<string, string[]>();
  readonly #received = new Map<string, Set<string>>();
  readonly #sendings = new Map<string, Sending>();

  /** Records the frames that a state machine sent and received in one step. */
  onStep(
    process: SimulatedProcess,
    sent: readonly RingFrame[],
    received: RingFrame | null,
    effects: RingEffects,
  ): void {
    for (const frame of sent) if (frame.type === 'message') this.#onSent(process, frame);
    if (received?.type !== 'message' || effects.trace.some((trace) => trace.type === 'frame-dropped')) return;
    this.#onReceived(process, received);
  }

  placeOf(messageId: string): { readonly ring: RingId; readonly seq: number } | null {
    const place = this.#places.get(messageId);
    return place ? { ring: place.ring, seq: place.frames.at(-1) ?? 0 } : null;
  }

  /** Returns the messages sent on a ring so far, in sequence order. */
  sequenceOf(ring: RingId): readonly string[] {
    return this.#sequences.get(ringName(ring)) ?? [];
  }

  hasReceived(process: SimulatedProcess, messageId: string): boolean {
    const place = this.#places.get(messageId);
    const received = this.#received.get(process.name);
    if (place === undefined || received === undefined) return false;
    return place.frames.every((seq) => received.has(`${ringName(place.ring)}/${seq}`));
  }

  #onSent(process: SimulatedProcess, frame: MessageFrame): void {
    this.#hold(process, frame);
    if (frame.sender !== process.node || frame.recovered) return;
    const sending = this.#sendingOf(process, frame);
    if (frame.seq <= sending.highestSeq) return;
    sending.highestSeq = frame.seq;
    this.#place(frame, process.node, sending);
  }

  #place(frame: MessageFrame, node: NodeId, sending: Sending): void {
    if (!frame.continues) sending.parts = [];
    const parts = [...sending.parts, frame.seq];
    for (const [index, bytes] of sending.assembler.accept({ ...frame, sender: node }).entries()) {
      const entry = decodeEntry(bytes);
      if (entry?.type !== 'multicast') continue;
      const id = readMessageId(entry.payload);
      this.#places.set(id, { ring: frame.ring, frames: index === 0 && frame.continues ? parts : [frame.seq] });
      entryOf(this.#sequences, ringName(frame.ring), () => []).push(id);
    }
    if (frame.continued) sending.parts = frame.entries.length === 1 ? parts : [frame.seq];
    else sending.parts = [];
  }

  #onReceived(process: SimulatedProcess, frame: MessageFrame): void {
    this.#hold(process, frame);
    const inner = frame.recovered && decodeFrame(frame.recovered);
    if (inner && typeof inner !== 'string' && inner.type === 'message') this.#hold(process, inner);
  }

  #hold(process: SimulatedProcess, frame: MessageFrame): void {
    entryOf(this.#received, process.name, () => new Set()).add(`${ringName(frame.ring)}/${frame.seq}`);
  }

  #sendingOf(process: SimulatedProcess, frame: MessageFrame): Sending {
    const ring = ringName(frame.ring);
    const fresh = (): Sending => ({ ring, highestSeq: 0, assembler: new EntryAssembler(ENTRY_BYTES_MAX), parts: [] });
    const sending = entryOf(this.#sendings, process.name, fresh);
    if (sending.ring === ring) return sending;
    const next = fresh();
    this.#sendings.set(process.name, next);
    return next;
  }
}
