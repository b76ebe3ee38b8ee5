/**
 * Reassembles entries that a sender split across several frames.
 *
 * Frames arrive in agreed order, so every member completes the same entries at the same position. A continuation
 * without its first part is dropped, and the sender resends the whole entry in the next ring.
 */
import type { NodeId } from '@nyx/foundation';
import type { MessageFrame } from '../ring/frames.ts';

interface Partial {
  readonly parts: Uint8Array[];
  bytes: number;
}

export class EntryAssembler {
  readonly #bytesMax: number;
  readonly #partials = new Map<NodeId, Partial>();

  /** An entry larger than `bytesMax` is dropped. */
  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Discards partial entries when the ring changes. Their senders resend them from the start. */
  forget(): void {
    this.#partials.clear();
  }

  /** Returns the entries that `message` completes, in order. */
  accept(message: MessageFrame): readonly Uint8Array[] {
    if (!message.continues && !message.continued && !this.#partials.has(message.sender)) return message.entries;
    const whole: Uint8Array[] = [];
    if (!message.continues) this.#partials.delete(message.sender);
    for (const [index, entry] of message.entries.entries()) {
      const begins = index > 0 || !message.continues;
      const ends = index < message.entries.length - 1 || !message.continued;
      if (begins && ends) whole.push(entry);
      else if (begins) this.#partials.set(message.sender, { parts: [entry], bytes: entry.length });
      else this.#continue(message.sender, entry, ends, whole);
    }
    return whole;
  }

  #continue(sender: NodeId, part: Uint8Array, ends: boolean, whole: Uint8Array[]): void {
    const partial = this.#partials.get(sender);
    if (partial === undefined) return;
    partial.parts.push(part);
    partial.bytes += part.length;
    if (partial.bytes > this.#bytesMax) this.#partials.delete(sender);
    else if (ends) {
      this.#partials.delete(sender);
      whole.push(concatenate(partial));
    }
  }
}

function concatenate(partial: Partial): Uint8Array {
  const adjacent = adjoined(partial);
  if (adjacent !== null) return adjacent;
  const whole = new Uint8Array(partial.bytes);
  let offset = 0;
  for (const part of partial.parts) {
    whole.set(part, offset);
    offset += part.length;
  }
  return whole;
}

/** Returns the entry without copying if its parts are contiguous in memory, as they are for this node's own entries. */
function adjoined({ parts, bytes }: Partial): Uint8Array | null {
  const [first] = parts;
  if (first === undefined) return null;
  let end = first.byteOffset;
  for (const part of parts) {
    if (part.buffer !== first.buffer || part.byteOffset !== end) return null;
    end += part.length;
  }
  return new Uint8Array(first.buffer, first.byteOffset, bytes);
}
