/**
 * Validates incoming datagrams. A datagram is accepted if it comes from a configured address, has a known format,
 * belongs to this cluster, uses a known key, is addressed to this node and link, is authentic, and is not a replay. Its
 * session must be verified, unless it is a handshake message. Dropped datagrams are counted by reason, and reported if
 * an operator must act.
 */
import type { NodeId } from '@nyx/foundation';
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
/** Maximum key derivations per heartbeat interval, so that a flood of forged sessions cannot exhaust the CPU. */
export const DERIVATIONS_MAX = 64;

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
  #derivationsLeft = DERIVATIONS_MAX;

  constructor(options: AdmissionOptions) {
    this.#options = options;
    this.#keyring = options.keyring;
  }

  replaceKeyring(keyring: Keyring): void {
    this.#keyring = keyring;
    this.#unverifiedKeys.clear();
  }

  /** Resets the limit on session key derivations at the start of a new heartbeat interval. */
  renewAllowance(): void {
    this.#derivationsLeft = DERIVATIONS_MAX;
  }

  /** Decrypts and validates one datagram. Never throws. */
  admit(datagram: ArrivedDatagram): Admission {
    const { link, sourceAddress, bytes, nowMs } = datagram;
    const peer = this.#options.peerAt(link, sourceAddress);
    if (!peer) {
      return this.#refuse('unlisted-address', sourceAddress, "the sender's address is not in the node list", nowMs);
    }
    const reading = decodeHeader(bytes);
    if (!reading.ok) return this.#refuseUnreadable(peer, sourceAddress, reading, nowMs);
    const { header } = reading;
    if (!isSameTag(header.clusterTag, this.#keyring.clusterTag)) {
      return this.#refuse(
        'other-cluster',
        peer.node.name,
        'the peer belongs to a cluster with a different name',
        nowMs,
      );
    }
    if (header.sender !== peer.id) {
      return this.#refuse(
        'wrong-sender',
        sourceAddress,
        `the sender claims to be node ${header.sender}, but its address belongs to ${peer.node.name}`,
        nowMs,
      );
    }
    if (header.recipient !== this.#options.self) {
      return this.#refuse(
        'wrong-recipient',
        peer.node.name,
        `the peer's datagrams are addressed to node ${header.recipient}, but this is node ${this.#options.self}`,
        nowMs,
      );
    }
    if (header.link !== link) {
      return this.#refuse(
        'wrong-link',
        peer.node.name,
        `the peer's datagrams for link ${header.link} arrive on link ${link}`,
        nowMs,
      );
    }
    if (!this.#keyring.keyIds.includes(header.keyId)) return this.#refuseUnknownKey(peer, header, nowMs);
    return this.#open(peer, header, datagram);
  }

  #open(peer: PeerLinks, header: DatagramHeader, datagram: ArrivedDatagram): Admission {
    const { accepted } = peer.handshake;
    const isProven = accepted !== null && isSameSession(accepted.session, header.session);
    const window = isProven ? accepted.windows[header.link] : undefined;
    if (isProven && !window) return this.#drop('wrong-link');
    if (window && !window.isFresh(header.counter)) return this.#drop('replayed');
    const key = isProven ? this.#provenKey(peer, header, accepted.keys) : this.#unverifiedKey(peer, header);
    if (!key) return this.#drop('session-flood');
    const { bytes } = datagram;
    const sealed = bytes.subarray(HEADER_BYTES);
    const opened = key.open(nonceOf(header.counter), bytes.subarray(0, HEADER_BYTES), sealed);
    if (!opened) {
      const words = "the peer's datagrams fail authentication, so they are corrupted or forged";
      return this.#refuse('not-authentic', peer.node.name, words, datagram.nowMs);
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

  #unverifiedKey(peer: PeerLinks, header: DatagramHeader): SessionKey | null {
    let name = `${peer.id} ${header.keyId}`;
    for (const byte of header.session) name += ` ${byte}`;
    const known = this.#unverifiedKeys.get(name);
    if (known) return known;
    if (this.#derivationsLeft === 0) return null;
    this.#derivationsLeft -= 1;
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
  #refuseUnknownKey(peer: PeerLinks, header: DatagramHeader, nowMs: number): Admission {
    const words = `the peer uses cluster key ${header.keyId}, but this node has ${this.#keyring.keyIds.join(' and ')}`;
    const trace = this.#options.ledger.refuse('unknown-key', peer.node.name, words, nowMs);
    const { accepted } = peer.handshake;
    const isAccepted = accepted !== null && isSameSession(accepted.session, header.session);
    return { admitted: false, trace, wantsHello: isAccepted ? peer : null };
  }

  #refuseUnreadable(
    peer: PeerLinks,
    sourceAddress: string,
    reading: { readonly reason: DropReason; readonly format: number },
    nowMs: number,
  ): Admission {
    if (reading.reason === 'unknown-format') {
      const words = `the peer uses datagram format ${reading.format}, but this node supports format ${DATAGRAM_FORMAT}`;
      return this.#refuse('unknown-format', peer.node.name, words, nowMs);
    }
    return this.#refuse(
      reading.reason,
      sourceAddress,
      "the sender's datagrams are truncated or are not Nyx datagrams",
      nowMs,
    );
  }

  #drop(reason: DropReason): Admission {
    this.#options.ledger.count(reason);
    return { admitted: false, trace: null, wantsHello: null };
  }

  #refuse(reason: DropReason, peer: string, words: string, nowMs: number): Admission {
    return { admitted: false, trace: this.#options.ledger.refuse(reason, peer, words, nowMs), wantsHello: null };
  }
}

export function isSameSession(a: Uint8Array, b: Uint8Array): boolean {
  for (let index = 0; index < a.length; index += 1) if (a[index] !== b[index]) return false;
  return true;
}
