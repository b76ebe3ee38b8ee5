/**
 * Encrypts outgoing datagrams. A random salt, generated once per process, identifies the session. One counter is shared
 * by all peers, groups, links and cluster keys, so a nonce is never reused with any key.
 */
import type { NodeId, Random } from '@nyx/foundation';
import { type DatagramHeader, encodeHeader, nonceOf } from './datagram-header.ts';
import { type Keyring, SESSION_BYTES, type SessionKey } from './keyring.ts';

export interface SealRequest {
  readonly recipient: DatagramHeader['recipient'];
  readonly link: number;
  readonly keyId: string;
  /** The plaintext, as a list of buffers to concatenate. */
  readonly text: readonly Uint8Array[];
}

export class Sealer {
  /** This process's random salt, which is also its session ID. */
  readonly session: Uint8Array;
  readonly #self: NodeId;
  #keyring: Keyring;
  readonly #keys = new Map<string, SessionKey>();
  #counter = 0;

  constructor(self: NodeId, keyring: Keyring, random: Random) {
    this.session = random.bytes(SESSION_BYTES);
    this.#self = self;
    this.#keyring = keyring;
  }

  /** Switches to a new set of cluster keys without resetting the counter. */
  replaceKeyring(keyring: Keyring): void {
    this.#keyring = keyring;
    this.#keys.clear();
  }

  /** Returns the complete datagram: header, ciphertext and tag. */
  seal(request: SealRequest): Uint8Array {
    this.#counter += 1;
    const header = encodeHeader({
      link: request.link,
      sender: this.#self,
      recipient: request.recipient,
      clusterTag: this.#keyring.clusterTag,
      keyId: request.keyId,
      session: this.session,
      counter: this.#counter,
    });
    return this.#key(request.keyId).seal(nonceOf(this.#counter), header, request.text);
  }

  #key(keyId: string): SessionKey {
    const known = this.#keys.get(keyId);
    if (known) return known;
    const key = this.#keyring.derive(keyId, this.#self, this.session);
    this.#keys.set(keyId, key);
    return key;
  }
}
