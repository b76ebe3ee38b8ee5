/**
 * Validates incoming datagrams. A datagram is accepted if it comes from a configured address, has a known format,
 * belongs to this cluster, uses a known key, is addressed to this node and link, is authentic, and is not a replay. Its
 * session must be verified, unless it is a handshake message. Dropped datagrams are counted by reason, and reported if
 * an operator must act.
 */
import { type NodeId, t } from '@nyx/foundation';
import {
  DATAGRAM_FORMAT,
  type DatagramHeader,
  decodeHeader,
  HEADER_BYTES,
  nonceOf,
} from '../protection/datagram-header.ts';
import type { Keyring, SessionKey } from '../protection/keyring.ts';
import type { DropLedger, DropReason } from './drop-ledger.ts';
import { decodeLinkMessage, type LinkMessage } from './link-codec.ts';
import type { LinksTrace } from './links-io.ts';
import type { PeerLinks } from './peer-links.ts';

/** Size of the key cache for unverified sessions, which lets a handshake derive each key only once. */
const UNVERIFIED_KEYS_MAX = 32;

export interface ArrivedDatagram {
  readonly link: number;
  readonly sourceAddress: string;
  readonly bytes: Uint8Array;
  readonly nowMs: number;
}

export type Admission =
  | {
      readonly admitted: true;
      readonly peer: PeerLinks;
      readonly header: DatagramHeader;
      readonly message: LinkMessage;
      readonly isProven: boolean;
    }
  /**
   * The datagram was rejected. If `wantsHello` is set, the caller should send that peer a hello, to start the handshake
   * or to tell the peer which keys this node has.
   */
  | { readonly admitted: false; readonly trace: LinksTrace | null; readonly wantsHello: PeerLinks | null };

export interface AdmissionOptions {
  readonly self: NodeId;
  readonly keyring: Keyring;
  readonly ledger: DropLedger;
  /** Returns the configured peer that has `address` on `link`, if any. */
  readonly peerAt: (link: number, address: string) => PeerLinks | undefined;
}

export const isSameTag = (a: Uint8Array, b: Uint8Array): boolean =>
  a[0] === b[0] && a[1] === b[1] && a[2] === b[2] && a[3] === b[3];

export class DatagramAdmission {
  readonly #options: AdmissionOptions;
  #keyring: Keyring;
  readonly #unverifiedKeys = new Map<string, SessionKey>();

  constructor(options: AdmissionOptions) {
    this.#options = options;
    this.#keyring = options.keyring;
  }

  replaceKeyring(keyring: Keyring): void {
    this.#keyring = keyring;
    this.#unverifiedKeys.clear();
  }

  /** Decrypts and validates one datagram. Never throws. */
  admit(datagram: ArrivedDatagram): Admission {
    const { link, sourceAddress, bytes, nowMs } = datagram;
    const peer = this.#options.peerAt(link, sourceAddress);
    if (!peer) {
      const words = t`the sender's address is not in the node list`;
      return rejection(this.#options.ledger.refuseAddress('unlisted-address', sourceAddress, words, nowMs));
    }
    const reading = decodeHeader(bytes);
    if (!reading.ok) return this.#refuse(reading.reason, peer, describeUnreadable(reading), datagram);
    const { header } = reading;
    if (!isSameTag(header.clusterTag, this.#keyring.clusterTag)) {
      return this.#refuse('other-cluster', peer, t`the peer belongs to a cluster with a different name`, datagram);
    }
    if (header.sender !== peer.id) {
      const words = t`the sender claims to be node ${header.sender}, but its address belongs to ${peer.node.name}`;
      return this.#refuse('wrong-sender', peer, words, datagram);
    }
    if (header.recipient !== this.#options.self) {
      const words = t`the peer's datagrams are addressed to node ${header.recipient}, but this is node ${this.#options.self}`;
      return this.#refuse('wrong-recipient', peer, words, datagram);
    }
    if (header.link !== link) {
      const words = t`the peer's datagrams for link ${header.link} arrive on link ${link}`;
      return this.#refuse('wrong-link', peer, words, datagram);
    }
    if (!this.#keyring.keyIds.includes(header.keyId)) return this.#refuseUnknownKey(peer, header, datagram);
    return this.#open(peer, header, datagram);
  }

  #open(peer: PeerLinks, header: DatagramHeader, datagram: ArrivedDatagram): Admission {
    const { accepted } = peer.handshake;
    const isProven = accepted !== null && isSameSession(accepted.session, header.session);
    const window = isProven ? accepted.windows[header.link] : undefined;
    if (isProven && !window) return this.#drop('wrong-link');
    if (window && !window.isFresh(header.counter)) return this.#drop('replayed');
    const key = isProven ? this.#provenKey(peer, header, accepted.keys) : this.#unverifiedKey(peer, header);
    const { bytes } = datagram;
    const sealed = bytes.subarray(HEADER_BYTES);
    const opened = key.open(nonceOf(header.counter), bytes.subarray(0, HEADER_BYTES), sealed);
    if (!opened) {
      const words = t`the peer's datagrams fail authentication, so they are corrupted or forged`;
      return this.#refuse('not-authentic', peer, words, datagram);
    }
    window?.mark(header.counter);
    const message = decodeLinkMessage(opened);
    if (!message) return this.#drop('malformed-message');
    const provesSession = message.type === 'hello' || message.type === 'settings-report';
    if (!isProven && !provesSession) {
      this.#options.ledger.count('unproven-session');
      return { admitted: false, trace: null, wantsHello: peer };
    }
    return { admitted: true, peer, header, message, isProven };
  }

  #provenKey(peer: PeerLinks, header: DatagramHeader, keys: Map<string, SessionKey>): SessionKey {
    const known = keys.get(header.keyId);
    if (known) return known;
    const key = this.#keyring.derive(header.keyId, peer.id, header.session);
    keys.set(header.keyId, key);
    return key;
  }

  #unverifiedKey(peer: PeerLinks, header: DatagramHeader): SessionKey {
    let name = `${peer.id} ${header.keyId}`;
    for (const byte of header.session) name += ` ${byte}`;
    const known = this.#unverifiedKeys.get(name);
    if (known) return known;
    const key = this.#keyring.derive(header.keyId, peer.id, header.session);
    this.#unverifiedKeys.set(name, key);
    const oldest = this.#unverifiedKeys.keys().next().value;
    if (this.#unverifiedKeys.size > UNVERIFIED_KEYS_MAX && oldest !== undefined) this.#unverifiedKeys.delete(oldest);
    return key;
  }

  /**
   * A peer with an accepted session uses a deleted key if it missed the hello that announced the deletion. It gets
   * another hello, because it would otherwise stay unreachable and be fenced.
   */
  #refuseUnknownKey(peer: PeerLinks, header: DatagramHeader, datagram: ArrivedDatagram): Rejection {
    const words = t`the peer uses cluster key ${header.keyId}, but this node has ${this.#keyring.keyIds.join(' and ')}`;
    const { accepted } = peer.handshake;
    const isAccepted = accepted !== null && isSameSession(accepted.session, header.session);
    return { ...this.#refuse('unknown-key', peer, words, datagram), wantsHello: isAccepted ? peer : null };
  }

  #drop(reason: DropReason): Rejection {
    this.#options.ledger.count(reason);
    return rejection(null);
  }

  /** A reachable peer has proved that its key and settings are right, so it is not blamed for the datagram. */
  #refuse(reason: DropReason, peer: PeerLinks, words: string, { sourceAddress, nowMs }: ArrivedDatagram): Rejection {
    const { ledger } = this.#options;
    const { name } = peer.node;
    if (!peer.isReachable) return rejection(ledger.refuseClaimedPeer(reason, name, words, nowMs));
    const forged = t`${name} has this address and was connected. Unless it has just restarted with another key, the datagrams are forged or corrupted`;
    return rejection(ledger.refuseAddress(reason, sourceAddress, forged, nowMs));
  }
}

type Rejection = Extract<Admission, { readonly admitted: false }>;

const rejection = (trace: LinksTrace | null): Rejection => ({ admitted: false, trace, wantsHello: null });

const describeUnreadable = ({ reason, format }: { readonly reason: DropReason; readonly format: number }): string =>
  reason === 'unknown-format'
    ? t`the peer uses datagram format ${format}, but this node supports format ${DATAGRAM_FORMAT}`
    : t`the sender's datagrams are truncated or are not Nyx datagrams`;

export function isSameSession(a: Uint8Array, b: Uint8Array): boolean {
  for (let index = 0; index < a.length; index += 1) if (a[index] !== b[index]) return false;
  return true;
}
