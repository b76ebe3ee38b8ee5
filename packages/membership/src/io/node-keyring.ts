/**
 * Keyring implementation using Node.js crypto: AES-256-GCM with keys derived by HKDF-SHA-256.
 *
 * A session key is derived from the cluster key, the cluster name, the sender and the sender's random salt. Two
 * clusters that accidentally share a key therefore still cannot read each other's traffic.
 */
import { createCipheriv, createDecipheriv, createHash, createSecretKey, hkdfSync, type KeyObject } from 'node:crypto';
import { assert, type NodeId } from '@nyx/foundation';
import { KEY_ID_BYTES, type Keyring, type SessionKey, TAG_BYTES } from '../core/protection/keyring.ts';

/** Length of a cluster key. */
export const SHARED_KEY_BYTES = 32;
const CIPHER = 'aes-256-gcm';
const DIGEST_BYTES = 16;
/** Buffers up to this size are allocated cheaply from Node.js's buffer pool. */
const JOINED_BYTES_MAX = 4000;

class NodeSessionKey implements SessionKey {
  readonly #key: KeyObject;

  constructor(bytes: ArrayBuffer) {
    this.#key = createSecretKey(new Uint8Array(bytes));
  }

  seal(nonce: Uint8Array, header: Uint8Array, text: readonly Uint8Array[]): Uint8Array {
    const cipher = createCipheriv(CIPHER, this.#key, nonce, { authTagLength: TAG_BYTES });
    cipher.setAAD(header);
    const sealed = joinedIfShort(text).map((part) => cipher.update(part));
    cipher.final();
    return Buffer.concat([header, ...sealed, cipher.getAuthTag()]);
  }

  open(nonce: Uint8Array, header: Uint8Array, sealed: Uint8Array): Uint8Array | null {
    if (sealed.length < TAG_BYTES) return null;
    const decipher = createDecipheriv(CIPHER, this.#key, nonce, { authTagLength: TAG_BYTES });
    decipher.setAAD(header);
    decipher.setAuthTag(sealed.subarray(sealed.length - TAG_BYTES));
    const text = decipher.update(sealed.subarray(0, sealed.length - TAG_BYTES));
    try {
      decipher.final();
    } catch {
      return null;
    }
    return text;
  }
}

/** Concatenates short parts, because copying is cheaper than an extra cipher call. */
function joinedIfShort(text: readonly Uint8Array[]): readonly Uint8Array[] {
  if (text.length === 1) return text;
  const length = text.reduce((sum, part) => sum + part.length, 0);
  return length <= JOINED_BYTES_MAX ? [Buffer.concat(text, length)] : text;
}

class NodeKeyring implements Keyring {
  readonly keyIds: readonly string[];
  readonly clusterTag: Uint8Array;
  readonly #cluster: string;
  readonly #keys: ReadonlyMap<string, Uint8Array>;

  constructor(cluster: string, keys: readonly Uint8Array[]) {
    this.#cluster = cluster;
    this.#keys = new Map(keys.map((key) => [keyIdOf(key), key]));
    this.keyIds = [...this.#keys.keys()];
    this.clusterTag = createHash('sha256').update(`nyx cluster ${cluster}`).digest().subarray(0, 4);
  }

  derive(keyId: string, sender: NodeId, session: Uint8Array): SessionKey {
    const key = this.#keys.get(keyId);
    assert(key, 'a session key must be derived from a cluster key that is in the keyring');
    const info = `nyx session ${sender} ${this.#cluster}`;
    return new NodeSessionKey(hkdfSync('sha256', key, session, info, SHARED_KEY_BYTES));
  }

  digest(text: string): Uint8Array {
    return createHash('sha256').update(text).digest().subarray(0, DIGEST_BYTES);
  }
}

/** Returns a cluster key's public ID: eight hexadecimal digits that reveal nothing about the key. */
export function keyIdOf(key: Uint8Array): string {
  return Buffer.from(hkdfSync('sha256', key, new Uint8Array(0), 'nyx key id', KEY_ID_BYTES)).toString('hex');
}

/**
 * Creates the keyring for `cluster`. Each key has {@link SHARED_KEY_BYTES} bytes, and the first is preferred for
 * encryption.
 */
export function createNodeKeyring(cluster: string, keys: readonly Uint8Array[]): Keyring {
  assert(keys.length > 0, 'a keyring must hold at least one key');
  for (const key of keys) assert(key.length === SHARED_KEY_BYTES, `a cluster key must have ${SHARED_KEY_BYTES} bytes`);
  return new NodeKeyring(cluster, keys);
}
