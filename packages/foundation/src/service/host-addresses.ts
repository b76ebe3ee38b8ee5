/**
 * Keeps the addresses of a polled host, so that no request waits for a name server.
 *
 * A lookup cannot be canceled, and occupies a thread of libuv's pool that alerts and the witness also need. So all polled
 * hosts together have at most one lookup in flight.
 */
import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import type { LookupFunction } from 'node:net';
import { t } from '../language/message.ts';

const REFRESH_MS = 10_000;
/** A request may fail because the name has moved to another address. */
const REFRESH_AFTER_FAILURE_MS = 1000;

export type Resolve = (host: string) => Promise<LookupAddress[]>;

let lastLookup: Promise<void> = Promise.resolve();

export class HostAddresses {
  readonly #host: string;
  readonly #onResult: (error: string | null) => void;
  readonly #resolve: Resolve;
  #addresses: LookupAddress[] = [];
  /** When the last lookup ended, or `null` during a lookup. */
  #lookedUpMs: number | null = Number.NEGATIVE_INFINITY;
  #failures = 0;

  constructor(
    host: string,
    onResult: (error: string | null) => void,
    resolve: Resolve = (name) => lookup(name, { all: true }),
  ) {
    this.#host = host;
    this.#onResult = onResult;
    this.#resolve = resolve;
  }

  /** Begins a lookup if one is due. Returns the last addresses as a socket's `lookup` option, or `null` if there are none. */
  current(hasRequestFailed: boolean): LookupFunction | null {
    const pauseMs = hasRequestFailed || this.#failures > 0 ? REFRESH_AFTER_FAILURE_MS : REFRESH_MS;
    if (this.#lookedUpMs !== null && performance.now() - this.#lookedUpMs >= pauseMs) {
      this.#lookedUpMs = null;
      lastLookup = lastLookup.then(() => this.#lookUp());
    }
    const addresses = this.#addresses;
    const [first] = addresses;
    if (!first) return null;
    // A connection can fail at once, and an HTTP request listens for the errors of its socket only from the next tick.
    return (_, { all }, done) => void setImmediate(done, null, all ? addresses : first.address, first.family);
  }

  async #lookUp(): Promise<void> {
    let problem: string | null = null;
    try {
      this.#addresses = await this.#resolve(this.#host);
      this.#failures = 0;
    } catch (error) {
      // One lost datagram is no problem.
      if (++this.#failures > 1)
        problem = t`cannot resolve ${this.#host} (${String((error as NodeJS.ErrnoException).code)})`;
    }
    this.#lookedUpMs = performance.now();
    this.#onResult(problem);
  }
}
