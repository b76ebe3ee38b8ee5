/**
 * Stores one node's API tokens, which grant remote access to its API.
 *
 * A token is 256 random bits. It is displayed once, and only its digest is stored.
 */
import { NyxError, type Random, type WallClock } from '@nyx/foundation';
import { Type } from 'typebox';
import { type CreatedToken, TokenName, TokenScope, type TokenSummary } from '../schemas.ts';
import { digestOfSecret, openListFile } from './list-file.ts';

const TOKEN_PREFIX = 'nyx_';
const TOKEN_BYTES = 32;
/** The number of tokens is limited because each request is compared with every stored token. */
const TOKENS_MAX = 256;

const StoredToken = Type.Object({
  name: TokenName,
  scope: TokenScope,
  created: Type.String(),
  sha256: Type.String({ pattern: '^[0-9a-f]{64}$' }),
});
/** A token in its stored form, with a digest instead of the secret. */
export type StoredToken = Type.Static<typeof StoredToken>;

const summaryOf = ({ name, scope, created }: StoredToken): TokenSummary => ({ name, scope, created });

export interface TokenStore {
  list(): readonly TokenSummary[];
  /** Returns the tokens with their digests, which the proxy needs to authenticate requests. */
  stored(): readonly StoredToken[];
  /** Creates a token, and resolves once it is on disk and accepted by the API. */
  create(name: string, scope: TokenScope): Promise<CreatedToken>;
  /** Revokes a token, and resolves once it is removed from disk and rejected by the API. */
  revoke(name: string): Promise<void>;
  /** Calls `listener` after each change. The change resolves only after all listeners have finished. */
  onChange(listener: () => Promise<void>): void;
}

/** Opens the token store at `path`; a missing file is an empty store. Throws `NYX_API_STORED_FILE_INVALID`. */
export async function openTokenStore(
  path: string,
  ports: { readonly random: Random; readonly wallClock: WallClock },
): Promise<TokenStore> {
  const form = { key: 'tokens', entry: StoredToken, entriesMax: TOKENS_MAX };
  const { entries, change, onChange } = await openListFile(path, form);
  return {
    list: () => entries().map(summaryOf),
    stored: entries,
    async create(name, scope) {
      const token = TOKEN_PREFIX + Buffer.from(ports.random.bytes(TOKEN_BYTES)).toString('base64url');
      const created = new Date(ports.wallClock.epochMs()).toISOString();
      await change((now) => {
        if (now.some((known) => known.name === name)) {
          throw new NyxError('NYX_API_TOKEN_EXISTS', `This node already has a token named ${name}.`, {
            data: { name },
          });
        }
        if (now.length >= TOKENS_MAX) {
          throw new NyxError('NYX_API_TOKEN_EXISTS', `This node already has the maximum of ${TOKENS_MAX} tokens.`, {
            remedy: 'Revoke an unused token: nyxctl token revoke NAME',
          });
        }
        return [...now, { name, scope, created, sha256: digestOfSecret(token) }];
      });
      return { name, scope, created, token };
    },
    revoke: (name) =>
      change((now) => {
        if (now.some((token) => token.name === name)) return now.filter((token) => token.name !== name);
        throw new NyxError('NYX_API_UNKNOWN_TOKEN', `This node has no token named ${name}.`, { data: { name } });
      }),
    onChange,
  };
}
