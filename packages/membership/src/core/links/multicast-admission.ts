/**
 * Validates datagrams that were sent to a multicast group.
 *
 * Other clusters and programs may use the same group, so a rejected datagram says nothing about any peer. It is only
 * counted: it causes no log line, no reply and no diagnosis. Sessions are established by unicast only.
 */
import { decodeHeader, HEADER_BYTES, nonceOf } from '../protection/datagram-header.ts';
import type { Keyring } from '../protection/keyring.ts';
import { type ArrivedDatagram, isSameSession } from './admission.ts';
import type { DropReason } from './drop-ledger.ts';
import { decodeLinkMessage, type LinkMessage } from './link-codec.ts';
import type { PeerLinks } from './peer-links.ts';

/**
 * Returns the message in a datagram from `peer`'s address, or the reason to drop it. Never throws. Unicast and
 * multicast share the sender's counter, so they also share the link's replay window.
 */
export function openMulticast(
  { link, bytes }: ArrivedDatagram,
  peer: PeerLinks,
  keyring: Keyring,
): LinkMessage | DropReason {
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
