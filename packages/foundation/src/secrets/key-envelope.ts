/**
 * Encrypts a new cluster key, or the values of secrets, for one node, using X25519, HKDF-SHA-256 and AES-256-GCM.
 *
 * Ring traffic is already encrypted with the cluster key. This second layer protects against an attacker who records the
 * traffic and has or later obtains that key, such as the owner of a removed host.
 */
import {
  createCipheriv,
  createDecipheriv,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  hkdfSync,
  type KeyObject,
} from 'node:crypto';

const CIPHER = 'aes-256-gcm';
const KEY_BYTES = 32;
const TAG_BYTES = 16;
/** A fixed nonce is safe: each key pair is used for one rotation or exchange, and each derived key encrypts one message. */
const NONCE = new Uint8Array(12);

export interface EnvelopeKeys {
  readonly publicKey: string;
  readonly privateKey: KeyObject;
}

export function generateEnvelopeKeys(): EnvelopeKeys {
  const { publicKey, privateKey } = generateKeyPairSync('x25519');
  return { publicKey: publicKey.export({ type: 'spki', format: 'der' }).toString('base64'), privateKey };
}

function sharedKey(own: KeyObject, other: string, context: string): Uint8Array {
  const publicKey = createPublicKey({ key: Buffer.from(other, 'base64'), type: 'spki', format: 'der' });
  const secret = diffieHellman({ privateKey: own, publicKey });
  return new Uint8Array(hkdfSync('sha256', secret, new Uint8Array(0), `nyx key rotation ${context}`, KEY_BYTES));
}

/** Encrypts `key` for `recipient`. `context` identifies the purpose, and the recipient must use the same value. */
export function sealKey(key: Uint8Array, own: EnvelopeKeys, recipient: string, context: string): string {
  const cipher = createCipheriv(CIPHER, sharedKey(own.privateKey, recipient, context), NONCE);
  return Buffer.concat([cipher.update(key), cipher.final(), cipher.getAuthTag()]).toString('base64');
}

/** Decrypts a key. Throws unless `sender` encrypted it for this recipient. */
export function openKey(sealed: string, own: EnvelopeKeys, sender: string, context: string): Uint8Array {
  const bytes = Buffer.from(sealed, 'base64');
  const decipher = createDecipheriv(CIPHER, sharedKey(own.privateKey, sender, context), NONCE, {
    authTagLength: TAG_BYTES,
  });
  decipher.setAuthTag(bytes.subarray(-TAG_BYTES));
  return new Uint8Array(Buffer.concat([decipher.update(bytes.subarray(0, -TAG_BYTES)), decipher.final()]));
}
