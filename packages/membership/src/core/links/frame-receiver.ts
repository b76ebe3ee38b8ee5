/** Turns the fragments that arrive by unicast or multicast into frames for the ring, and passes each frame once. */
import type { PeerFrame } from '../boundary.ts';
import { decodeHeader, HEADER_BYTES, nonceOf } from '../protection/datagram-header.ts';
import type { Keyring } from '../protection/keyring.ts';
import { type ArrivedDatagram, isSameSession } from './admission.ts';
import type { DropLedger, DropReason } from './drop-ledger.ts';
import { decodeLinkMessage, type Fragment, type Fragments, type LinkMessage } from './link-codec.ts';
import { LINKS_MAX } from './links-io.ts';
import type { PeerLinks } from './peer-links.ts';

export class FrameReceiver {
  readonly #ledger: DropLedger;
  readonly #onFrame: (frame: PeerFrame) => void;

  constructor(ledger: DropLedger, onFrame: (frame: PeerFrame) => void) {
    this.#ledger = ledger;
    this.#onFrame = onFrame;
  }

  /** Processes an untrusted multicast datagram from the address of `peer`. Returns true if it was authenticated. */
  onMulticast(datagram: ArrivedDatagram, peer: PeerLinks | undefined, keyring: Keyring): boolean {
    if (!peer) {
      this.#ledger.count('foreign-multicast');
      return false;
    }
    const { link, bytes, nowMs } = datagram;
    const message = openMulticast(datagram, peer, keyring);
    if (typeof message === 'string') this.#ledger.count(message);
    else if (message.type === 'multicast-probe') peer.multicastOn(link).onProbe(message.round, bytes.length, nowMs);
    else if (message.type === 'fragment' || message.type === 'fragments') {
      // A frame may arrive on one link by both transports, split at different sizes. So a group counts as another link.
      this.onFragments(peer, message, LINKS_MAX + link);
    } else this.#ledger.count('malformed-message');
    return typeof message !== 'string';
  }

  /** Processes authenticated fragments. */
  onFragments(peer: PeerLinks, message: Fragment | Fragments, link: number): void {
    if (message.type === 'fragment') this.#onFragment(peer, message, link);
    else for (const fragment of message.fragments) this.#onFragment(peer, fragment, link);
  }

  #onFragment(peer: PeerLinks, fragment: Fragment, link: number): void {
    const session = peer.handshake.accepted;
    if (!peer.isReachable || !session) {
      this.#ledger.count('peer-not-reachable');
      return;
    }
    if (!session.frames.isFresh(fragment.frameSeq)) {
      this.#ledger.count('frame-repeated');
      return;
    }
    const frame = peer.reassembler.add(fragment, link);
    if (!frame) return;
    session.frames.mark(fragment.frameSeq);
    this.#onFrame({ type: 'peer-frame', from: peer.id, incarnation: session.incarnation, frame });
  }
}

/**
 * Returns the message in a datagram from `peer`'s address, or the reason to drop it. Never throws. Unicast and
 * multicast share the sender's counter, so they also share the link's replay window.
 *
 * Other clusters and programs may use the same group, so a rejected datagram says nothing about any peer. It is only
 * counted: it causes no log line, no reply and no diagnosis. Sessions are established by unicast only.
 */
function openMulticast({ link, bytes }: ArrivedDatagram, peer: PeerLinks, keyring: Keyring): LinkMessage | DropReason {
  const { accepted } = peer.handshake;
  const window = accepted?.windows[link];
  const reading = decodeHeader(bytes, true);
  if (!accepted || !window || !reading.ok || reading.header.link !== link) return 'foreign-multicast';
  const { session, keyId, counter } = reading.header;
  if (!isSameSession(accepted.session, session) || !keyring.keyIds.includes(keyId)) return 'foreign-multicast';
  if (!window.isFresh(counter)) return 'replayed';
  const key = accepted.keys.get(keyId) ?? keyring.derive(keyId, peer.id, session);
  accepted.keys.set(keyId, key);
  const opened = key.open(nonceOf(counter), bytes.subarray(0, HEADER_BYTES), bytes.subarray(HEADER_BYTES));
  if (!opened) return 'not-authentic';
  window.mark(counter);
  return decodeLinkMessage(opened) ?? 'malformed-message';
}
