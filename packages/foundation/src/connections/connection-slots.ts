/**
 * Limits concurrent connections or requests, and decides which one to evict when the limit is reached.
 *
 * A new arrival always gets a slot, taken from the client that holds the most. A client is identified by its address
 * until it authenticates, and by its token afterwards. Idle connections and event streams therefore cannot lock other
 * clients out, and a flooding client evicts only itself. An administrator is evicted only if administrators hold all
 * slots.
 */
import type { Socket } from 'node:net';
import { clientNetworkOf } from './client-network.ts';

/** An object that occupies a slot and is destroyed on eviction: a connection, or the HTTP/2 stream of a request. */
interface Destroyable {
  destroy(): unknown;
}

/** Returns a key for a connection. The remote address and port are the same for its TCP and TLS sockets. */
export const endpointOf = ({ remoteAddress, remotePort }: Pick<Socket, 'remoteAddress' | 'remotePort'>): string =>
  `${remoteAddress} ${remotePort}`;

interface Slot {
  client: string;
  isAdmin: boolean;
  readonly occupant: Destroyable;
}

export class ConnectionSlots<Occupant extends Destroyable> {
  readonly #count: number;
  readonly #keyOf: (occupant: Occupant) => unknown;
  /** The occupied slots, oldest first. */
  readonly #taken = new Map<unknown, Slot>();

  /** `count` is the number of slots. Objects for which `keyOf` returns the same key count as one occupant. */
  constructor(count: number, keyOf: (occupant: Occupant) => unknown) {
    this.#count = count;
    this.#keyOf = keyOf;
  }

  /** Gives a slot to a new arrival from `address`. If all slots are taken, another occupant is destroyed. */
  take(occupant: Occupant, address = ''): void {
    if (this.#taken.size >= this.#count) this.#makeRoom();
    const client = clientNetworkOf(address);
    this.#taken.set(this.#keyOf(occupant), { client, isAdmin: false, occupant });
  }

  /**
   * After a client has authenticated, counts its connection or request slot against its token instead of its IP
   * address.
   */
  identify(occupant: Occupant, caller: { readonly name: string; readonly isAdmin: boolean }): void {
    const slot = this.#taken.get(this.#keyOf(occupant));
    if (slot === undefined) return;
    slot.client = `token ${caller.name}`;
    slot.isAdmin = caller.isAdmin;
  }

  leave(occupant: Occupant): void {
    const key = this.#keyOf(occupant);
    if (this.#taken.get(key)?.occupant === occupant) this.#taken.delete(key);
  }

  #makeRoom(): void {
    const slots = [...this.#taken];
    const others = slots.filter(([, slot]) => !slot.isAdmin);
    const candidates = others.length > 0 ? others : slots;
    const sizes = new Map<string, number>();
    for (const [, { client }] of candidates) sizes.set(client, (sizes.get(client) ?? 0) + 1);
    const largest = Math.max(...sizes.values());
    const leaving = candidates.find(([, { client }]) => sizes.get(client) === largest);
    if (leaving === undefined) return;
    const [key, { occupant }] = leaving;
    this.#taken.delete(key);
    occupant.destroy();
  }
}
