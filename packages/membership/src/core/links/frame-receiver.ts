/** Turns the fragments that arrive by unicast or multicast into frames for the ring, and passes each frame once. */
import type { PeerFrame } from '../boundary.ts';
import type { Keyring } from '../protection/keyring.ts';
import type { ArrivedDatagram } from './admission.ts';
import type { DropLedger } from './drop-ledger.ts';
import type { Fragment, Fragments } from './link-codec.ts';
import { LINKS_MAX } from './links-io.ts';
import { openMulticast } from './multicast-admission.ts';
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
