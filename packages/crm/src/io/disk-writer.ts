/**
 * Performs the core's disk writes one at a time, and acknowledges each state write by its token. A failed write is
 * reported, and the next write tries the disk again. Writes never block the manager.
 */
import { errorMessage, type Log } from '@nyx/foundation';
import type { InputBody, Write } from '../effects.ts';
import type { StateStore } from './state-store.ts';

/**
 * Returns the queue with a new write. A new state drops the queued states that no acknowledgment waits for. Otherwise a
 * slow disk would fill the memory with them. The first stays if other writes follow it, so that new events cannot
 * postpone all states.
 */
export function withWrite(waiting: readonly Write[], write: Write): Write[] {
  if (write.type !== 'state') return [...waiting, write];
  const first = waiting.slice(0, -1).find(({ type }) => type === 'state');
  return [...waiting.filter((each) => each.type !== 'state' || each.token !== null || each === first), write];
}

export class DiskWriter {
  readonly #store: StateStore;
  readonly #feed: (input: InputBody) => void;
  readonly #log: Log;
  #waiting: Write[] = [];
  #running: Promise<void> | null = null;
  /** A failed disk is tried every second, but logged once. */
  #lastError: string | null = null;

  constructor(store: StateStore, feed: (input: InputBody) => void, log: Log) {
    this.#store = store;
    this.#feed = feed;
    this.#log = log;
  }

  write(write: Write): void {
    this.#waiting = withWrite(this.#waiting, write);
    this.#running ??= this.#drain();
  }

  async #drain(): Promise<void> {
    for (let write = this.#waiting.shift(); write; write = this.#waiting.shift()) await this.#carryOut(write);
    this.#running = null;
  }

  async #carryOut(write: Write): Promise<void> {
    const token = 'token' in write ? write.token : null;
    try {
      await this.#put(write);
      // A small journal entry may still fit on a nearly full disk, so it does not prove that the disk works.
      if (!('token' in write)) return;
      this.#lastError = null;
      this.#feed({ type: 'persisted', token: token ?? '' });
    } catch (error) {
      const reason = errorMessage(error);
      if (reason !== this.#lastError) this.#log.log('error', 'could not write the cluster state to disk', { reason });
      this.#lastError = reason;
      // That file is only for the operator, and has no reserved space.
      if (write.type !== 'diverged') this.#feed({ type: 'persist-failed', token, reason });
    }
  }

  async #put(write: Write): Promise<void> {
    switch (write.type) {
      case 'state':
        return this.#store.writeState(write.text);
      case 'test':
        return this.#store.test();
      case 'journal':
        return this.#store.writeJournal(write.entries);
      case 'diverged': {
        const path = await this.#store.writeDiverged(write.file, write.text, write.document);
        this.#log.log(
          'warn',
          "saved this node's configuration history to a file because it diverged from the cluster's",
          { path },
        );
        return;
      }
    }
  }

  /** Resolves when all queued writes have finished. */
  async settled(): Promise<void> {
    await this.#running;
  }
}
