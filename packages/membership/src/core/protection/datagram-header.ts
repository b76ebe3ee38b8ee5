/**
 * The datagram header, which has the fields that the receiver needs to decrypt the rest.
 *
 * It is sent in the clear and authenticated together with the ciphertext. It includes the recipient and the link, so a
 * datagram captured on its way to one node cannot be replayed to another. All numbers are big-endian.
 *
 *     0  format version    4  recipient      12  key id      32  counter (8 bytes)
 *     1  link              6  zero           16  session     40  ciphertext and tag
 *     2  sender            8  cluster tag
 */
import { isNodeId, type NodeId } from '@nyx/foundation';
import { KEY_ID_BYTES, SESSION_BYTES, TAG_BYTES } from './keyring.ts';

/** The only datagram format that this release reads and writes. */
export const DATAGRAM_FORMAT = 1;
export const HEADER_BYTES = 40;
/** Bytes that the header and the authentication tag add to a message. */
export const ENVELOPE_BYTES = HEADER_BYTES + TAG_BYTES;
export const NONCE_BYTES = 12;
/** The recipient of a multicast datagram. No node has this ID, so the datagram is invalid on a unicast socket. */
export const GROUP_RECIPIENT = 0;

const KEY_ID_OFFSET = 12;
const SESSION_OFFSET = 16;
const COUNTER_OFFSET = 32;
const COUNTER_HIGH_MAX = 0x1f_ffff;

export interface DatagramHeader {
  readonly link: number;
  readonly sender: NodeId;
  readonly recipient: NodeId | typeof GROUP_RECIPIENT;
  /** Four bytes derived from the cluster name. */
  readonly clusterTag: Uint8Array;
  /** ID of the cluster key, in hexadecimal. */
  readonly keyId: string;
  readonly session: Uint8Array;
  /** Starts at 1 and increases with every datagram of the session, so that no nonce is reused. */
  readonly counter: number;
}

// Use manual byte access: creating a DataView for each header and nonce would cost more than the rest of the work.

const uint16At = (bytes: Uint8Array, offset: number): number => ((bytes[offset] ?? 0) << 8) | (bytes[offset + 1] ?? 0);

const uint32At = (bytes: Uint8Array, offset: number): number =>
  uint16At(bytes, offset) * 2 ** 16 + uint16At(bytes, offset + 2);

function putUint16(bytes: Uint8Array, offset: number, value: number): void {
  bytes[offset] = value >>> 8;
  bytes[offset + 1] = value;
}

function putUint32(bytes: Uint8Array, offset: number, value: number): void {
  putUint16(bytes, offset, value >>> 16);
  putUint16(bytes, offset + 2, value & 0xffff);
}

/** Writes a safe integer in eight bytes. */
function putUint64(bytes: Uint8Array, offset: number, value: number): void {
  putUint32(bytes, offset, Math.floor(value / 2 ** 32));
  putUint32(bytes, offset + 4, value % 2 ** 32);
}

const DIGITS: readonly string[] = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Returns `bytes` as a lowercase hexadecimal string. */
export function hexadecimal(bytes: Uint8Array): string {
  let digits = '';
  for (const byte of bytes) digits += DIGITS[byte] ?? '';
  return digits;
}

/** Inverse of {@link hexadecimal}. `digits` must be well-formed. */
export function bytesOfHexadecimal(digits: string): Uint8Array {
  const bytes = new Uint8Array(digits.length / 2);
  for (let index = 0; index < bytes.length; index += 1) {
    bytes[index] = Number.parseInt(digits.slice(index * 2, index * 2 + 2), 16);
  }
  return bytes;
}

export function encodeHeader(header: DatagramHeader): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES);
  bytes[0] = DATAGRAM_FORMAT;
  bytes[1] = header.link;
  putUint16(bytes, 2, header.sender);
  putUint16(bytes, 4, header.recipient);
  bytes.set(header.clusterTag, 8);
  putUint32(bytes, KEY_ID_OFFSET, Number.parseInt(header.keyId, 16));
  bytes.set(header.session, SESSION_OFFSET);
  putUint64(bytes, COUNTER_OFFSET, header.counter);
  return bytes;
}

export type HeaderReading =
  | { readonly ok: true; readonly header: DatagramHeader }
  | {
      readonly ok: false;
      readonly reason: 'truncated' | 'unknown-format' | 'malformed-header';
      readonly format: number;
    };

const isRecipient = (id: number, isMulticast: boolean): id is DatagramHeader['recipient'] =>
  isMulticast ? id === GROUP_RECIPIENT : isNodeId(id);

/** Parses the header of an untrusted datagram. `isMulticast` says whether it was sent to a group. Never throws. */
export function decodeHeader(bytes: Uint8Array, isMulticast = false): HeaderReading {
  const format = bytes[0] ?? 0;
  if (bytes.length === 0) return { ok: false, reason: 'truncated', format };
  if (format !== DATAGRAM_FORMAT) return { ok: false, reason: 'unknown-format', format };
  if (bytes.length < ENVELOPE_BYTES) return { ok: false, reason: 'truncated', format };
  const sender = uint16At(bytes, 2);
  const recipient = uint16At(bytes, 4);
  const counterHigh = uint32At(bytes, COUNTER_OFFSET);
  if (
    !isNodeId(sender) ||
    !isRecipient(recipient, isMulticast) ||
    uint16At(bytes, 6) !== 0 ||
    counterHigh > COUNTER_HIGH_MAX
  ) {
    return { ok: false, reason: 'malformed-header', format };
  }
  return {
    ok: true,
    header: {
      link: bytes[1] ?? 0,
      sender,
      recipient,
      clusterTag: bytes.subarray(8, 12),
      keyId: hexadecimal(bytes.subarray(KEY_ID_OFFSET, KEY_ID_OFFSET + KEY_ID_BYTES)),
      session: bytes.subarray(SESSION_OFFSET, SESSION_OFFSET + SESSION_BYTES),
      counter: counterHigh * 2 ** 32 + uint32At(bytes, COUNTER_OFFSET + 4),
    },
  };
}

/** Returns the nonce for a counter: four zero bytes followed by the counter. */
export function nonceOf(counter: number): Uint8Array {
  const nonce = new Uint8Array(NONCE_BYTES);
  putUint64(nonce, 4, counter);
  return nonce;
}
