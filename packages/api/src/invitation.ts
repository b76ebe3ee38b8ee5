/**
 * An invitation as one text: the fingerprint of the certificate of whoever invites, and the secret that lets its bearer in. So a new
 * host knows whom it talks to before it trusts anybody.
 */
import { NyxError } from '@nyx/foundation';

const PREFIX = 'nyxi_';
const FINGERPRINT_BYTES = 32;
export const INVITATION_SECRET_BYTES = 16;

export interface Invitation {
  /** SHA-256 of the certificate in hexadecimal; colons may stand between its bytes. */
  readonly fingerprint: string;
  readonly secret: string;
}

export function formatInvitation({ fingerprint, secret }: Invitation): string {
  const bytes = [Buffer.from(fingerprint.replaceAll(':', ''), 'hex'), Buffer.from(secret, 'base64url')];
  return PREFIX + Buffer.concat(bytes).toString('base64url');
}

/** Throws `NYX_API_INVITATION_INVALID` for a text that is none, such as one that was copied in part. */
export function parseInvitation(text: string): Invitation {
  const trimmed = text.replaceAll(/\s/g, '');
  const bytes = Buffer.from(trimmed.slice(PREFIX.length), 'base64url');
  const isWhole = trimmed.startsWith(PREFIX) && bytes.length === FINGERPRINT_BYTES + INVITATION_SECRET_BYTES;
  if (!isWhole || PREFIX + bytes.toString('base64url') !== trimmed) {
    throw new NyxError('NYX_API_INVITATION_INVALID', 'This is no whole invitation.');
  }
  return {
    fingerprint: bytes.subarray(0, FINGERPRINT_BYTES).toString('hex'),
    secret: bytes.subarray(FINGERPRINT_BYTES).toString('base64url'),
  };
}
