/** Paces requests, and serves their clients in turn, so that a client with many requests delays only itself. */
import type { EventEmitter } from 'node:events';

export class FairQueue {
  readonly #intervalMs: number;
  /** The waiting requests of each client. The client that is served next comes first. */
  readonly #waiting = new Map<string, Set<() => void>>();
  #isPausing = false;

  /** Lets one request proceed every `intervalMs`. */
  constructor(intervalMs: number) {
    this.#intervalMs = intervalMs;
  }

  /** Resolves when the request may proceed. Rejects, and frees its place, if `response` closes first. */
  turn(client: string, response: EventEmitter): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const requests = (this.#waiting.get(client) ?? new Set()).add(resolve);
    this.#waiting.set(client, requests);
    response.once('close', () => {
      if (!requests.delete(resolve)) return;
      if (requests.size === 0) this.#waiting.delete(client);
      reject(new Error('The request was aborted.'));
    });
    if (!this.#isPausing) this.#serve();
    return promise;
  }

  #serve(): void {
    const [next] = this.#waiting;
    this.#isPausing = next !== undefined;
    if (next === undefined) return;
    const [client, requests] = next;
    const [proceed = () => {}] = requests;
    requests.delete(proceed);
    this.#waiting.delete(client);
    if (requests.size > 0) this.#waiting.set(client, requests);
    proceed();
    setTimeout(() => this.#serve(), this.#intervalMs);
  }
}
