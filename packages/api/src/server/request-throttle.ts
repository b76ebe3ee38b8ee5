/**
 * Throttles remote requests on the manager's main thread. Only one request proceeds per event loop iteration, so the
 * manager's own work waits for at most one request.
 */
export class RequestThrottle {
  readonly #waiting: (() => void)[] = [];

  /** Resolves when the caller may proceed, in call order. */
  next(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#waiting.push(resolve) === 1) setImmediate(() => this.#serve());
    });
  }

  #serve(): void {
    this.#waiting.shift()?.();
    if (this.#waiting.length > 0) setImmediate(() => this.#serve());
  }
}
