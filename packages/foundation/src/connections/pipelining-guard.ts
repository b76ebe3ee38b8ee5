/** Rejects HTTP pipelining, which would let a client queue an unlimited number of requests. */

/** A carrier is a connection, or the HTTP/2 stream of a request. */
export class PipeliningGuard<Carrier extends { destroy(): unknown }> {
  readonly #busy = new WeakSet<Carrier>();

  /** Returns false, and destroys the carrier, if its previous request has not been released. */
  admit(carrier: Carrier): boolean {
    if (this.#busy.has(carrier)) {
      carrier.destroy();
      return false;
    }
    this.#busy.add(carrier);
    return true;
  }

  release(carrier: Carrier): void {
    this.#busy.delete(carrier);
  }
}
