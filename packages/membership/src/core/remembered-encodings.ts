/**
 * Caches the precomputed headers of recently sent and received messages, so that they are not rebuilt for every
 * message.
 *
 * Both caches are bounded. An evicted header is rebuilt on demand.
 */
import type { PayloadEncoding } from './payload-encoding.ts';

const REMEMBERED_MAX = 1024;
/**
 * Maximum number of cached headers of received messages. The cache is searched linearly, so a larger one would be no
 * faster than decoding the message in full.
 */
const TRIED_MAX = 8;

/** Header cache for sent messages, keyed by group and sender. Senders are compared by identity. */
export class SentEncodings<Sender> {
  readonly #make: (group: string, sender: Sender) => PayloadEncoding;
  readonly #known = new Map<string, Map<Sender, PayloadEncoding>>();
  #count = 0;

  constructor(make: (group: string, sender: Sender) => PayloadEncoding) {
    this.#make = make;
  }

  of(group: string, sender: Sender): PayloadEncoding {
    return this.#known.get(group)?.get(sender) ?? this.#add(group, sender);
  }

  #add(group: string, sender: Sender): PayloadEncoding {
    if (this.#count >= REMEMBERED_MAX) {
      this.#known.clear();
      this.#count = 0;
    }
    this.#count += 1;
    const encoding = this.#make(group, sender);
    const ofGroup = this.#known.get(group) ?? new Map<Sender, PayloadEncoding>();
    this.#known.set(group, ofGroup.set(sender, encoding));
    return encoding;
  }
}

/** Header cache for received messages, with the decoded fixed fields of each header. */
export class ReceivedEncodings<Fields> {
  /** Cached headers, most recently used first. */
  readonly #known: { readonly encoding: PayloadEncoding; readonly fields: Fields }[] = [];

  /**
   * Decodes `message` with a cached header, or returns `null` if none matches. The payload shares memory with
   * `message`.
   */
  read(message: Uint8Array): { readonly fields: Fields; readonly payload: Uint8Array } | null {
    for (const [index, known] of this.#known.entries()) {
      const payload = known.encoding.payloadOf(message);
      if (payload === null) continue;
      if (index > 0) {
        this.#known.splice(index, 1);
        this.#known.unshift(known);
      }
      return { fields: known.fields, payload };
    }
    return null;
  }

  remember(encoding: PayloadEncoding, fields: Fields): void {
    this.#known.unshift({ encoding, fields });
    if (this.#known.length > TRIED_MAX) this.#known.pop();
  }
}
