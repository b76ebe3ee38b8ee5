/** Tests that a store really does compare-and-swap. Some S3-compatible stores accept a condition and then ignore it. */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { isNyxError, NyxError } from '@nyx/foundation';
import { isThrottled } from './protocol-parts.ts';
import type { WitnessStore } from './store.ts';

/** One for each node. More would exceed the timeout on SeaweedFS, which delays each contending write by a second. */
const CONCURRENT_WRITES = 2;
/** Another proof on the same key can win the race, or the store can throttle it, so an attempt may be inconclusive. */
const ATTEMPTS = 4;
/** Cloudflare R2 and Google Cloud Storage allow one write a second to a key. */
const PACE_MS = 1100;

/** Whether the store has throttled a write. It outlasts a proof, so that the next one is paced from its start. */
export interface Pace {
  isNeeded: boolean;
}

type Records = Pick<WitnessStore, 'read' | 'swap' | 'discard'>;

const uniqueText = (): string => JSON.stringify({ test: randomUUID() });
const unsafe = (message: string): NyxError => new NyxError('NYX_WITNESS_UNSAFE', message);

/** Whether a proof has failed only because the store refused every conditional write. */
export const hasRefusedAll = (error: unknown): boolean => isNyxError(error) && error.data?.hasRefusedAll === true;

class Proof {
  readonly #store: Records;
  readonly #key: string;
  readonly #pace: Pace;

  constructor(store: Records, key: string, pace: Pace) {
    this.#store = store;
    this.#key = key;
    this.#pace = pace;
  }

  async run(): Promise<void> {
    let stale: string | null = null;
    for (let attempt = 0; stale === null && attempt < ATTEMPTS; attempt++) stale = await this.#race();
    if (stale === null) {
      throw new NyxError('NYX_WITNESS_UNSAFE', 'the witness did not store a write with the current version', {
        data: { hasRefusedAll: true },
      });
    }
    if (await this.#write(this.#key, stale)) throw unsafe('the witness accepted a write with a stale version');
    if (await this.#write(this.#key, null)) throw unsafe('the witness created a record that already existed');
    await this.#proveMissing(`${this.#key}_missing`, stale);
  }

  /** A store throttles a write without looking at its condition. So the write is repeated until the store accepts or refuses it. */
  async #paced<Result>(write: () => Promise<Result>, isFirstOfKey = false): Promise<Result> {
    for (let attempt = 1; ; attempt++) {
      if (this.#pace.isNeeded && !(isFirstOfKey && attempt === 1)) await delay(PACE_MS);
      try {
        return await write();
      } catch (error) {
        if (!isThrottled(error) || attempt === ATTEMPTS) throw error;
        this.#pace.isNeeded = true;
      }
    }
  }

  #write(key: string, version: string | null, text = uniqueText()): Promise<boolean> {
    return this.#paced(() => this.#store.swap(key, version, text), key !== this.#key);
  }

  /** Sends the competing writes at once. Rejects if the store throttles them all, so that they are repeated together. */
  async #compete(version: string | null, texts: readonly string[]): Promise<readonly boolean[]> {
    const outcomes = await Promise.allSettled(texts.map((text) => this.#store.swap(this.#key, version, text)));
    const errors = outcomes.flatMap((outcome): unknown[] => (outcome.status === 'rejected' ? [outcome.reason] : []));
    const failure = errors.find((error) => !isThrottled(error));
    if (failure || errors.length === texts.length) throw failure ?? errors[0];
    this.#pace.isNeeded ||= errors.length > 0;
    return Promise.all(
      outcomes.map((outcome, index) =>
        outcome.status === 'fulfilled' ? outcome.value : this.#write(this.#key, version, texts[index]),
      ),
    );
  }

  /** Lets several writes race. Returns the version that the winner replaced, or `null` if the result is inconclusive. */
  async #race(): Promise<string | null> {
    const version = (await this.#store.read(this.#key))?.version ?? null;
    const texts = Array.from({ length: CONCURRENT_WRITES }, uniqueText);
    const winners = (await this.#paced(() => this.#compete(version, texts))).filter(Boolean).length;
    if (winners > 1) throw unsafe('the witness accepted several concurrent writes of the same version');
    const after = winners === 1 ? await this.#store.read(this.#key) : null;
    return after && after.version !== version ? version : null;
  }

  /**
   * A store that ignores the version of a missing record has no safe workaround. If the record is deleted after one node has won,
   * the other node's delayed write also succeeds, and a read before or after that write cannot reveal it.
   */
  async #proveMissing(key: string, version: string): Promise<void> {
    const store = this.#store;
    // The record of an earlier failed proof would make this one pass.
    if (await store.read(key)) {
      await store.discard?.(key).catch(() => {});
      if (await store.read(key))
        throw new NyxError('NYX_WITNESS_UNSAFE', 'the witness once accepted a conditional write to a missing record', {
          remedy: `Upgrade the store and delete ${key} from it, or use another store.`,
        });
    }
    if ((await this.#write(key, version)) || (await store.read(key)))
      throw unsafe('the witness accepted a conditional write to a missing record');
  }
}

/** Proves one form of the conditional write. See {@link proveStore}. */
export const proveRecords = (store: Records, scratchKey: string, pace: Pace): Promise<void> =>
  new Proof(store, scratchKey, pace).run();

/**
 * Resolves if the store lets exactly one of several concurrent writes win, and refuses a write with a stale version, to a missing
 * record, or that would create an existing record. Rejects with `NYX_WITNESS_UNSAFE` or the error of a request.
 *
 * Leaves one record, `scratchKey`, and overwrites it next time. Callers must use a fixed key each.
 */
export const proveStore = (store: WitnessStore, scratchKey: string): Promise<void> =>
  store.chooseForm?.(scratchKey) ?? proveRecords(store, scratchKey, { isNeeded: false });
