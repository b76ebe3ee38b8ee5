/**
 * Detects two hosts that run as the same node, for example a virtual machine and its clone.
 *
 * Each ring process has its own session, and a restarted node's sessions follow one another. So two sessions of one
 * node that send new, authentic datagrams during the same period belong to two hosts. The finding is only reported: an
 * attacker could cause it by replaying a recorded session. See `docs/internals/membership/protection.md`.
 */
import { type NodeName, t } from '@nyx/foundation';
import type { RefusedPeer } from '../../contract.ts';
import { type DatagramHeader, decodeHeader, HEADER_BYTES, nonceOf } from '../protection/datagram-header.ts';
import { type ArrivedDatagram, isSameSession } from './admission.ts';
import { REPEAT_MS } from './drop-ledger.ts';
import type { LinkSender } from './link-sender.ts';
import type { LinksTrace } from './links-io.ts';
import type { PeerLinks } from './peer-links.ts';

/** Two sessions must overlap for this long. Datagrams of a restarted node's old session can be delayed, but not so long. */
const OVERLAP_MS = 3000;
/** A session that has been silent for this long is forgotten, and a finding that involves it ends. */
export const SESSION_EXPIRY_MS = 10_000;
const SESSIONS_MAX = 4;
/** At most this many rejected datagrams are decrypted per second, so that a flood cannot exhaust the CPU. */
const DERIVATIONS_PER_SECOND = 64;

interface Sighting {
  readonly session: Uint8Array;
  /** The source address of the first datagram, and its link. A lower link replaces it, to make reports stable. */
  address: string;
  link: number;
  readonly firstMs: number;
  lastMs: number;
  counter: number;
}

export class DuplicateNodes {
  readonly #sender: LinkSender;
  readonly #sightings = new Map<NodeName, Sighting[]>();
  readonly #loggedMs = new Map<NodeName, number>();
  #allowance = { endMs: Number.NEGATIVE_INFINITY, left: 0 };

  constructor(sender: LinkSender) {
    this.#sender = sender;
  }

  /** Examines a rejected datagram. A second host's datagrams are rejected for their address or their session. */
  onRejected(datagram: ArrivedDatagram, peers: readonly PeerLinks[]): LinksTrace | null {
    const reading = decodeHeader(datagram.bytes);
    if (!reading.ok) return null;
    const { header } = reading;
    const peer = peers.find(({ id }) => id === header.sender);
    const accepted = peer?.handshake.accepted;
    if (!peer || !accepted || isSameSession(accepted.session, header.session)) return null;
    return this.#isAuthentic(header, datagram) ? this.note(peer, header, datagram) : null;
  }

  /** Records an authentic datagram from `peer`. Returns an event to log, at most once per minute and node. */
  note(peer: PeerLinks, { session, counter }: DatagramHeader, datagram: ArrivedDatagram): LinksTrace | null {
    const { sourceAddress: address, link, nowMs } = datagram;
    const { name } = peer.node;
    const known = this.#sightings.get(name)?.find((each) => isSameSession(each.session, session));
    if (!known || !isCurrent(known, nowMs)) {
      const first = { session: Uint8Array.from(session), address, link, firstMs: nowMs, lastMs: nowMs, counter };
      this.#sightings.set(name, [first, ...this.#current(name, nowMs)].slice(0, SESSIONS_MAX));
      return null;
    }
    if (counter <= known.counter) return null;
    known.counter = counter;
    known.lastMs = nowMs;
    if (link < known.link) Object.assign(known, { link, address });
    if (this.#sightings.get(name)?.length === 1) return null;
    const reason = this.#finding(name, nowMs);
    if (reason === null || nowMs - (this.#loggedMs.get(name) ?? Number.NEGATIVE_INFINITY) < REPEAT_MS) return null;
    this.#loggedMs.set(name, nowMs);
    return { type: 'duplicate-node', peer: name, reason };
  }

  /** Returns the nodes that currently run on two hosts. */
  view(nowMs: number): readonly RefusedPeer[] {
    return [...this.#sightings.keys()].flatMap((peer) => {
      const reason = this.#finding(peer, nowMs);
      return reason === null ? [] : [{ peer, reason, cause: 'duplicate-node' as const }];
    });
  }

  /** Discards the node's expired sessions and returns the others. */
  #current(name: NodeName, nowMs: number): readonly Sighting[] {
    const current = (this.#sightings.get(name) ?? []).filter((each) => isCurrent(each, nowMs));
    this.#sightings.set(name, current);
    return current;
  }

  #finding(name: NodeName, nowMs: number): string | null {
    const current = this.#current(name, nowMs);
    const overlapping = current.filter((one) => current.some((other) => other !== one && overlap(one, other)));
    if (overlapping.length === 0) return null;
    const addresses = [...new Set(overlapping.map(({ address }) => address))].sort();
    return addresses.length === 1
      ? t`two hosts run as the node ${name}, both with the address ${addresses[0] ?? ''}`
      : t`two hosts run as the node ${name}, with the addresses ${addresses.join(' and ')}`;
  }

  #isAuthentic(header: DatagramHeader, { bytes, nowMs }: ArrivedDatagram): boolean {
    const { keyring } = this.#sender;
    if (nowMs >= this.#allowance.endMs) this.#allowance = { endMs: nowMs + 1000, left: DERIVATIONS_PER_SECOND };
    if (this.#allowance.left === 0 || !keyring.keyIds.includes(header.keyId)) return false;
    this.#allowance.left -= 1;
    const key = keyring.derive(header.keyId, header.sender, header.session);
    return key.open(nonceOf(header.counter), bytes.subarray(0, HEADER_BYTES), bytes.subarray(HEADER_BYTES)) !== null;
  }
}

const isCurrent = ({ lastMs }: Sighting, nowMs: number): boolean => nowMs - lastMs < SESSION_EXPIRY_MS;

const overlap = (one: Sighting, other: Sighting): boolean =>
  Math.min(one.lastMs, other.lastMs) - Math.max(one.firstMs, other.firstMs) >= OVERLAP_MS;
