/**
 * Interface through which the state machines encrypt ("seal") and decrypt ("open") datagrams. They choose the key,
 * session and nonce, and the I/O layer supplies the cipher.
 */
import type { NodeId } from '@nyx/foundation';

/** Length of the random salt that a sender generates at startup. The salt is also its session ID. */
export const SESSION_BYTES = 16;
/** Length of a key's public ID, which is derived from the key by a one-way function. */
export const KEY_ID_BYTES = 4;
/** The length of the authentication tag that {@link SessionKey.seal} appends. */
export const TAG_BYTES = 16;

/**
 * The encryption key for one session of one sender, derived from a cluster key.
 *
 * `nonce` is 12 bytes and must never be reused with the same key. A single reuse breaks the cipher's guarantees.
 */
export interface SessionKey {
  /**
   * Encrypts the concatenation of `text` and returns header, ciphertext and tag in one buffer. The header is
   * authenticated but not encrypted.
   */
  seal(nonce: Uint8Array, header: Uint8Array, text: readonly Uint8Array[]): Uint8Array;
  /** Decrypts `sealed` (ciphertext and tag, without the header). Returns `null` if authentication fails. */
  open(nonce: Uint8Array, header: Uint8Array, sealed: Uint8Array): Uint8Array | null;
}

/** The cluster keys that this node has. */
export interface Keyring {
  /**
   * IDs of all keys, starting with the preferred encryption key. Never empty. Each ID is {@link KEY_ID_BYTES} bytes in
   * hexadecimal.
   */
  readonly keyIds: readonly string[];
  /** Four bytes derived from the cluster name. */
  readonly clusterTag: Uint8Array;
  /** Derives the key for `sender`'s session from the cluster key `keyId`, which must be in {@link keyIds}. */
  derive(keyId: string, sender: NodeId, session: Uint8Array): SessionKey;
  /** Returns a 16-byte digest, used to compare strings without sending them. */
  digest(text: string): Uint8Array;
}
