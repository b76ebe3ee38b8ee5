/**
 * Who gives way when more connect than the manager holds connections for, or ask than it answers at once.
 *
 * A newcomer always gets a seat, from whoever has the most: an address as long as it has shown no token, and a token from
 * then on. So neither silent connections nor streams keep others out, and many of one party only push out each other.
 * An administrator gives way to other administrators alone.
 */
import type { Socket } from 'node:net';
import type { KnownCaller } from './messages.ts';

/** What takes a seat: a connection, or what carries a request. */
interface Guest {
  destroy(): unknown;
}

/** A connection has the same address and port in each of its layers. */
export const endpointOf = ({ remoteAddress, remotePort }: Pick<Socket, 'remoteAddress' | 'remotePort'>): string =>
  `${remoteAddress} ${remotePort}`;

interface Seat {
  party: string;
  isAdmin: boolean;
  readonly guest: Guest;
}

/** Whoever has an IPv6 address has all of its network of 64 bits. */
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
  /** The oldest first. */
  readonly #taken = new Map<unknown, Seat>();

  /** Guests with the same key are one. */
  constructor(count: number, keyOf: (guest: Taker) => unknown) {
    this.#count = count;
    this.#keyOf = keyOf;
  }

  /** Seats a newcomer from that address. Where all seats are taken, somebody else is destroyed for it. */
  take(guest: Taker, address = ''): void {
    if (this.#taken.size >= this.#count) this.#makeRoom();
    const party = neighbourhoodOf(address);
    this.#taken.set(this.#keyOf(guest), { party, isAdmin: false, guest });
  }

  /** From now on the guest counts for its token. */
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
