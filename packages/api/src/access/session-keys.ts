/**
 * The Ed25519 keys that sign sessions.
 *
 * Each manager generates a key when it starts, and never stores the private half. It announces its recent public keys to
 * the other managers. Every node stores the public keys, so a session survives a restart and the loss of its node.
 */
import { createPublicKey, generateKeyPairSync, sign, verify } from 'node:crypto';
import type { ClusterService } from '@nyx/contract';
import { hasNewerFormat, type Log } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { Value } from 'typebox/value';
import { readStoredFile, writeStoredFile } from '../storage/stored-file.ts';

/** A session ends early if the manager that signed it restarts this many times. */
const KEYS_PER_NODE = 16;
const NODES_MAX = 64;
const MEMBERSHIP_VALID_MS = 1000;
const KEY_ID_LENGTH = 8;
const FORMAT = 1;

/** The format of both the file and an announcement. Nodes and keys are listed newest first. */
const KeyList = Type.Object({
  formatVersion: Type.Literal(FORMAT),
  nodes: Type.Array(
    Type.Object({
      name: Type.String(),
      keys: Type.Array(Type.String({ pattern: '^[A-Za-z0-9_-]{43}$' }), { maxItems: KEYS_PER_NODE }),
    }),
  ),
});
type NodeKeys = Static<typeof KeyList>['nodes'][number];

const format = (nodes: readonly NodeKeys[]): string => JSON.stringify({ formatVersion: FORMAT, nodes });

/** An unreadable list counts as empty. Users then have to sign in again, and nothing else is lost. */
function parse(text: string | null): readonly NodeKeys[] {
  try {
    const list: unknown = JSON.parse(text ?? '');
    return Value.Check(KeyList, list) ? list.nodes : [];
  } catch {
    return [];
  }
}

/** The part of a ring process group that the exchange of keys needs. */
export interface KeyGroup {
  readonly events: AsyncIterable<
    { readonly type: 'configuration' } | { readonly type: 'message'; readonly payload: Uint8Array }
  >;
  multicast(payload: Uint8Array): Promise<void>;
}

/** Returns this node's name and the configured nodes. */
type Membership = () => { readonly seenBy: string; readonly nodes: readonly { readonly name: string }[] };

type MembershipSource = Pick<ClusterService, 'status' | 'users'>;

/** Computing the status for each verification would be too slow. Removing a node also changes the users. */
function cachedMembership(service: MembershipSource): Membership {
  let cached: ReturnType<Membership> | null = null;
  const forget = (): void => {
    cached = null;
  };
  service.users.onChange(forget);
  return () => {
    if (cached === null) setTimeout(forget, MEMBERSHIP_VALID_MS).unref();
    cached ??= service.status();
    return cached;
  };
}

export class SessionKeys {
  readonly #pair = generateKeyPairSync('ed25519');
  readonly #publicKey = this.#pair.publicKey.export({ format: 'jwk' }).x ?? '';
  readonly #membership: Membership;
  readonly #save: (text: string) => Promise<void>;
  readonly #own: NodeKeys;
  #peers: readonly NodeKeys[];

  /** `stored` is the last text that an earlier instance passed to `save`, which must not reject. */
  constructor(membership: Membership, stored: string | null, save: (text: string) => Promise<void>) {
    this.#membership = membership;
    this.#save = save;
    const name = membership().seenBy;
    const known = parse(stored);
    const earlier = known.find((node) => node.name === name)?.keys ?? [];
    this.#own = { name, keys: [this.#publicKey, ...earlier].slice(0, KEYS_PER_NODE) };
    this.#peers = known.filter((node) => node.name !== name);
  }

  /** Keeps the public keys in the file at `path`. Never rejects: sign-in must also work with a failed disk. */
  static async open(path: string, service: MembershipSource, log: Log): Promise<SessionKeys> {
    const warn = (error: Error): void =>
      log.log('warn', 'Users will have to sign in again after the manager restarts', { reason: error.message });
    const stored = await readStoredFile(path).catch(() => null);
    const isNewer = hasNewerFormat(stored ?? '', FORMAT);
    if (isNewer) warn(new Error(`${path} has the format of a later release`));
    const save = async (text: string) => (isNewer ? undefined : writeStoredFile(path, text).catch(warn));
    const keys = new SessionKeys(cachedMembership(service), stored, save);
    await keys.#store();
    return keys;
  }

  /** Returns the signature together with the ID of its key. */
  sign(bytes: Uint8Array): string {
    return `${this.#publicKey.slice(0, KEY_ID_LENGTH)}~${sign(null, bytes, this.#pair.privateKey).toString('base64url')}`;
  }

  /** True if this node or a configured peer made the signature. A removed node may still have its key in memory. */
  verify(bytes: Uint8Array, signature: string): boolean {
    const [id, value = ''] = signature.split('~');
    for (const node of [this.#own, ...this.#peers]) {
      const x = node.keys.find((key) => key.slice(0, KEY_ID_LENGTH) === id);
      if (x === undefined) continue;
      const key = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' });
      if (!verify(null, bytes, key, Buffer.from(value, 'base64url'))) continue;
      if (node === this.#own || this.#membership().nodes.some(({ name }) => name === node.name)) return true;
    }
    return false;
  }

  /** Exchanges public keys with the other managers in the group. Rejects when the ring connection is lost. */
  async exchange(group: KeyGroup): Promise<void> {
    for await (const event of group.events) {
      if (event.type === 'configuration') {
        await group.multicast(Buffer.from(format([this.#own])));
        continue;
      }
      const [peer] = parse(Buffer.from(event.payload).toString());
      if (peer === undefined || peer.name === this.#own.name) continue;
      // Every membership change repeats the announcements, and a failover should not compete with a needless write.
      if (this.#peers.some(({ name, keys }) => name === peer.name && keys[0] === peer.keys[0])) continue;
      this.#peers = [peer, ...this.#peers.filter(({ name }) => name !== peer.name)].slice(0, NODES_MAX);
      await this.#store();
    }
  }

  #store(): Promise<void> {
    return this.#save(format([this.#own, ...this.#peers]));
  }
}
