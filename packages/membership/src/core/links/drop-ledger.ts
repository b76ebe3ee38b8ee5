/**
 * Counts dropped datagrams by reason, and records the rejections that an operator must fix.
 *
 * Any host can send to the ring's ports, so all state here is bounded. Per {@link REPEAT_MS}, unauthenticated datagrams
 * cause at most one log line for each listed peer and for each of {@link ADDRESSES_MAX} addresses.
 */
import type { DropCounters, RefusedPeer } from '../../contract.ts';
import type { LinksTrace } from './links-io.ts';

export type DropReason =
  | 'unlisted-address'
  | 'truncated'
  | 'unknown-format'
  | 'malformed-header'
  | 'other-cluster'
  | 'wrong-sender'
  | 'wrong-recipient'
  | 'wrong-link'
  | 'unknown-key'
  | 'replayed'
  | 'not-authentic'
  | 'unproven-session'
  | 'malformed-message'
  | 'settings-differ'
  | 'format-refused'
  | 'peer-not-reachable'
  | 'foreign-multicast'
  | 'frame-repeated'
  | 'frame-too-long';

export const REPEAT_MS = 60_000;
/** Further source addresses are only counted, until one of these has been silent for {@link REPEAT_MS}. */
export const ADDRESSES_MAX = 3;

interface Refusal {
  readonly drop: DropReason;
  readonly reason: string;
  readonly count: number;
  readonly lastMs: number;
  readonly tracedMs: number;
}

/** The latest rejection of each sender. */
type Refusals = Map<string, Refusal>;

/** The `refuse` methods count a datagram and record its rejection. They return an event to log, if one is due. */
export class DropLedger {
  readonly #counters = new Map<string, number>();
  // The three kinds are kept apart, so that a forged datagram cannot replace a more reliable entry.
  readonly #authenticatedPeers: Refusals = new Map();
  readonly #claimedPeers: Refusals = new Map();
  readonly #addresses: Refusals = new Map();

  count(reason: DropReason): void {
    this.#counters.set(reason, (this.#counters.get(reason) ?? 0) + 1);
  }

  /** Rejects a listed peer that has the cluster key. A changed reason is logged at once. */
  refuse(reason: DropReason, peer: string, words: string, nowMs: number): LinksTrace | null {
    this.count(reason);
    if (this.#authenticatedPeers.get(peer)?.reason !== words) this.#authenticatedPeers.delete(peer);
    return record(this.#authenticatedPeers, reason, peer, words, nowMs);
  }

  /** Rejects an unauthenticated datagram that may be from the listed `peer`. */
  refuseClaimedPeer(reason: DropReason, peer: string, words: string, nowMs: number): LinksTrace | null {
    this.count(reason);
    return record(this.#claimedPeers, reason, peer, words, nowMs);
  }

  /** Rejects an unauthenticated datagram from an unknown sender. */
  refuseAddress(reason: DropReason, address: string, words: string, nowMs: number): LinksTrace | null {
    this.count(reason);
    for (const [each, { lastMs }] of this.#addresses) if (nowMs - lastMs >= REPEAT_MS) this.#addresses.delete(each);
    const hasRoom = this.#addresses.size < ADDRESSES_MAX || this.#addresses.has(address);
    return hasRoom ? record(this.#addresses, reason, address, words, nowMs) : null;
  }

  /** Clears the rejections recorded for a node name or an address, because the peer has been accepted. */
  clearRejections(peer: string): void {
    for (const refusals of [this.#authenticatedPeers, this.#claimedPeers, this.#addresses]) refusals.delete(peer);
  }

  counters(): DropCounters {
    return Object.fromEntries([...this.#counters].sort(([a], [b]) => (a < b ? -1 : 1)));
  }

  /** Returns the senders rejected within the last {@link REPEAT_MS}. */
  refusedPeers(nowMs: number): readonly RefusedPeer[] {
    const recent = (refusals: Refusals): RefusedPeer[] =>
      [...refusals].flatMap(([peer, { drop, reason, lastMs }]) =>
        nowMs - lastMs < REPEAT_MS ? [{ peer, reason, ...(drop === 'unknown-key' && { hasOtherKey: true }) }] : [],
      );
    const unauthenticated = [...recent(this.#claimedPeers), ...recent(this.#addresses)];
    return [
      ...recent(this.#authenticatedPeers),
      ...unauthenticated.map((each) => ({ ...each, cause: 'unauthenticated' as const })),
    ];
  }
}

function record(refusals: Refusals, drop: DropReason, peer: string, reason: string, nowMs: number): LinksTrace | null {
  const known = refusals.get(peer);
  const isDue = !known || nowMs - known.tracedMs >= REPEAT_MS;
  const count = (known?.count ?? 0) + 1;
  refusals.set(peer, { drop, reason, count, lastMs: nowMs, tracedMs: isDue ? nowMs : known.tracedMs });
  return isDue ? { type: 'peer-refused', peer, reason, count } : null;
}
