/**
 * The operation queue of one resource. Operations run one at a time: one-time operations in call order, and recurring
 * operations only when no one-time operation is queued.
 *
 * The queue only decides what runs next and when a running recurring operation must yield. It executes nothing.
 */
import { assert } from '@nyx/foundation';

/** A one-time operation (identified by the caller's ID) or a recurring operation (identified by its key). */
export interface QueueEntry {
  readonly id: string;
  readonly recurring: boolean;
}

export class ResourceQueue {
  #running: QueueEntry | null = null;
  readonly #waiting: QueueEntry[] = [];
  /**
   * The keys of recurring operations that are due and wait for the resource to be idle, in the order they became due.
   */
  readonly #due = new Set<string>();

  get running(): QueueEntry | null {
    return this.#running;
  }

  get isIdle(): boolean {
    return this.#running === null && this.#waiting.length === 0 && this.#due.size === 0;
  }

  /** True if a running recurring operation is blocking a one-time operation. */
  get mustMakeRoom(): boolean {
    return this.#running?.recurring === true && this.#waiting.length > 0;
  }

  add(id: string): void {
    this.#waiting.push({ id, recurring: false });
  }

  /** Marks a recurring operation as due. Has no effect if it is already due. */
  addDue(key: string): void {
    this.#due.add(key);
  }

  /** Removes a queued operation. Returns false if it is already running or unknown. */
  remove(id: string): boolean {
    const index = this.#waiting.findIndex((entry) => entry.id === id);
    if (index < 0) return false;
    this.#waiting.splice(index, 1);
    return true;
  }

  removeDue(key: string): void {
    this.#due.delete(key);
  }

  /**
   * Returns the next operation and marks it as running until {@link finish}. Returns `null` if an operation is already
   * running or the queue is empty.
   */
  next(): QueueEntry | null {
    if (this.#running !== null) return null;
    const single = this.#waiting.shift();
    if (single) this.#running = single;
    else {
      const [key] = this.#due;
      if (key === undefined) return null;
      this.#due.delete(key);
      this.#running = { id: key, recurring: true };
    }
    return this.#running;
  }

  finish(): void {
    assert(this.#running !== null, 'an operation must be running when finish() is called');
    this.#running = null;
  }
}
