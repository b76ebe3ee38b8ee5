/**
 * The text form of an invitation: the certificate fingerprint of the inviting node, and the secret that authorizes the
 * join. The fingerprint lets the new host authenticate the node before sending it anything.
 */
import { NyxError } from '@nyx/foundation';

const PREFIX = 'nyxi_';
const FINGERPRINT_BYTES = 32;
export const INVITATION_SECRET_BYTES = 16;

export interface Invitation {
  /** The SHA-256 of the certificate in hexadecimal, with or without colons. */
  readonly fingerprint: string;
  readonly secret: string;
}

export function formatInvitation({ fingerprint, secret }: Invitation): string {
  const bytes = [Buffer.from(fingerprint.replaceAll(':', ''), 'hex'), Buffer.from(secret, 'base64url')];
  return PREFIX + Buffer.concat(bytes).toString('base64url');
}

/**
 * Parses an invitation. Throws `NYX_API_INVITATION_INVALID` if the text is invalid, for example because it was only
 * partly copied.
 */
export function parseInvitation(text: string): Invitation {
  const trimmed = text.replaceAll(/\s/g, '');
  const bytes = Buffer.from(trimmed.slice(PREFIX.length), 'base64url');
  const isWhole = trimmed.startsWith(PREFIX) && bytes.length === FINGERPRINT_BYTES + INVITATION_SECRET_BYTES;
  if (!isWhole || PREFIX + bytes.toString('base64url') !== trimmed) {
    throw new NyxError('NYX_API_INVITATION_INVALID', 'The invitation is incomplete or invalid.');
  }
  return {
    fingerprint: bytes.subarray(0, FINGERPRINT_BYTES).toString('hex'),
    secret: bytes.subarray(FINGERPRINT_BYTES).toString('base64url'),
  };
}
