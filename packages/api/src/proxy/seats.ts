/**
 * Limits concurrent connections or requests, and decides which one to evict when the limit is reached.
 *
 * A new arrival always gets a slot, taken from the client that holds the most. A client is identified by its address
 * until it authenticates, and by its token afterwards. Idle connections and event streams therefore cannot lock other
 * clients out, and a flooding client evicts only itself. An administrator is evicted only if administrators hold all
 * slots.
 */
import type { Socket } from 'node:net';
import type { KnownCaller } from './messages.ts';

/** The occupant of a slot: a connection, or the stream or connection that carries a request. */
interface Guest {
  destroy(): unknown;
}

/** Returns a key for a connection. The remote address and port are the same for its TCP and TLS sockets. */
export const endpointOf = ({ remoteAddress, remotePort }: Pick<Socket, 'remoteAddress' | 'remotePort'>): string =>
  `${remoteAddress} ${remotePort}`;

interface Seat {
  party: string;
  isAdmin: boolean;
  readonly guest: Guest;
}

/**
 * Returns the unit by which clients are counted: an IPv4 address, or the /64 network of an IPv6 address, since one
 * client can use all addresses in it.
 */
export function neighbourhoodOf(address: string): string {
  if (!address.includes(':') || address.includes('.')) return address;
  const [beforeZeros = ''] = address.split('::', 1);
  return `${beforeZeros
    .split(':')
    .slice(0, 4)
    .join(':')
    .replace(/(:0)+$/, '')}::/64`;
}

export class Seats<Taker extends Guest> {
  readonly #count: number;
  readonly #keyOf: (guest: Taker) => unknown;
  /** The occupied slots, oldest first. */
  readonly #taken = new Map<unknown, Seat>();

  /** `count` is the number of slots. Objects for which `keyOf` returns the same key count as one occupant. */
  constructor(count: number, keyOf: (guest: Taker) => unknown) {
    this.#count = count;
    this.#keyOf = keyOf;
  }

  /** Gives a slot to a new arrival from `address`. If all slots are taken, another occupant is destroyed. */
  take(guest: Taker, address = ''): void {
    if (this.#taken.size >= this.#count) this.#makeRoom();
    const party = neighbourhoodOf(address);
    this.#taken.set(this.#keyOf(guest), { party, isAdmin: false, guest });
  }

  /** Counts the slot toward the authenticated token from now on, instead of toward the address. */
  identify(guest: Taker, token: Pick<KnownCaller, 'name' | 'scope'>): void {
    const seat = this.#taken.get(this.#keyOf(guest));
    if (seat === undefined) return;
    seat.party = `token ${token.name}`;
    seat.isAdmin = token.scope === 'admin';
  }

  leave(guest: Taker): void {
    const key = this.#keyOf(guest);
    if (this.#taken.get(key)?.guest === guest) this.#taken.delete(key);
  }

  #makeRoom(): void {
    const seats = [...this.#taken];
    const others = seats.filter(([, seat]) => !seat.isAdmin);
    const candidates = others.length > 0 ? others : seats;
    const sizes = new Map<string, number>();
    for (const [, { party }] of candidates) sizes.set(party, (sizes.get(party) ?? 0) + 1);
    const largest = Math.max(...sizes.values());
    const leaving = candidates.find(([, { party }]) => sizes.get(party) === largest);
    if (leaving === undefined) return;
    const [key, { guest }] = leaving;
    this.#taken.delete(key);
    guest.destroy();
  }
}
