/**
 * Queues this node's unsent entries and packs them into frames.
 *
 * Small entries share a frame, and a large entry is split across consecutive frames. An entry stays queued until its
 * last part has a sequence number. If the ring changes before that, the entry is resent from the start, so that no
 * entry spans two rings.
 */

export interface Submission {
  readonly bytes: Uint8Array;
  /** If true, the entry is delivered only after all members have received it. */
  readonly safe: boolean;
  /** The client whose backlog includes this entry, or `null` for the node's own entries. */
  readonly client: number | null;
}

/** The content of one message frame. */
export interface FrameContent {
  readonly entries: readonly Uint8Array[];
  readonly safe: boolean;
  readonly continues: boolean;
  readonly continued: boolean;
}

/** Maximum encoding overhead per entry. */
const ENTRY_OVERHEAD_BYTES = 6;
/**
 * If fewer than this many bytes are free in a frame, the next entry is not split to fill them, and goes into the next
 * frame instead.
 */
const PART_BYTES_MIN = 512;

/** A FIFO queue with amortized O(1) removal. */
class Lane {
  #items: (Submission | undefined)[] = [];
  #head = 0;

  get first(): Submission | undefined {
    return this.#items[this.#head];
  }

  push(submission: Submission): void {
    this.#items.push(submission);
  }

  shift(): void {
    this.#items[this.#head++] = undefined;
    if (this.#head < 1024 && this.#head < this.#items.length) return;
    this.#items = this.#items.slice(this.#head);
    this.#head = 0;
  }

  clear(): void {
    this.#items = [];
    this.#head = 0;
  }
}

export class SubmissionQueue {
  readonly #contentBytesMax: number;
  readonly #first = new Lane();
  readonly #others = new Lane();
  readonly #backlogBytes = new Map<number, number>();
  /** Number of bytes of the first entry that have already been sent. */
  #offset = 0;
  #open = false;

  /** `contentBytesMax` is the maximum number of payload bytes in one frame. */
  constructor(contentBytesMax: number) {
    this.#contentBytesMax = contentBytesMax;
  }

  /** Returns the number of queued bytes from one client. */
  backlogBytes(client: number): number {
    return this.#backlogBytes.get(client) ?? 0;
  }

  get hasSendable(): boolean {
    return this.#head() !== undefined;
  }

  push(submission: Submission): void {
    this.#others.push(submission);
    this.#account(submission, submission.bytes.length);
  }

  /** Queues a priority entry. It precedes all normal entries and is sent even while the queue is closed. */
  pushFirst(submission: Submission): void {
    this.#first.push(submission);
  }

  /**
   * Lets the queue send normal entries again. After a ring change, it sends only priority entries until this is called.
   */
  open(): void {
    this.#open = true;
  }

  /**
   * Resets the queue for a new ring. A partly sent entry restarts, and only priority entries are sent until {@link
   * open}.
   */
  restart(): void {
    this.#first.clear();
    this.#offset = 0;
    this.#open = false;
  }

  /** Removes and returns the content of the next frame, or `null` if nothing can be sent. */
  next(): FrameContent | null {
    const head = this.#head();
    if (head === undefined) return null;
    const continues = this.#offset > 0;
    const entries: Uint8Array[] = [];
    let room = this.#contentBytesMax;
    for (let entry: Submission | undefined = head; entry !== undefined; entry = this.#head()) {
      if (entry.safe !== head.safe) break;
      const left = entry.bytes.length - this.#offset;
      if (left + ENTRY_OVERHEAD_BYTES > room) {
        const part = room - ENTRY_OVERHEAD_BYTES;
        if (entries.length > 0 && part < PART_BYTES_MIN) break;
        entries.push(entry.bytes.subarray(this.#offset, this.#offset + part));
        this.#offset += part;
        return { entries, safe: head.safe, continues, continued: true };
      }
      entries.push(this.#offset === 0 ? entry.bytes : entry.bytes.subarray(this.#offset));
      room -= left + ENTRY_OVERHEAD_BYTES;
      this.#takeHead(entry);
    }
    return { entries, safe: head.safe, continues, continued: false };
  }

  #head(): Submission | undefined {
    return this.#first.first ?? (this.#open ? this.#others.first : undefined);
  }

  #takeHead(entry: Submission): void {
    this.#offset = 0;
    if (this.#first.first === entry) {
      this.#first.shift();
      return;
    }
    this.#others.shift();
    this.#account(entry, -entry.bytes.length);
  }

  #account(submission: Submission, bytes: number): void {
    if (submission.client === null) return;
    const left = this.backlogBytes(submission.client) + bytes;
    if (left > 0) this.#backlogBytes.set(submission.client, left);
    else this.#backlogBytes.delete(submission.client);
  }
}
