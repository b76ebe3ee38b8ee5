/**
 * The tokens of one node: who may use its API from elsewhere.
 *
 * A token is 256 random bits. It is shown once and kept nowhere.
 */
import { NyxError, type Random, type WallClock } from '@nyx/foundation';
import { Type } from 'typebox';
import { type CreatedToken, TokenName, TokenScope, type TokenSummary } from '../schemas.ts';
import { digestOfSecret, openListFile } from './list-file.ts';

const TOKEN_PREFIX = 'nyx_';
const TOKEN_BYTES = 32;
/** Each request with a token is compared with every one that is kept. */
const TOKENS_MAX = 256;

const StoredToken = Type.Object({
  name: TokenName,
  scope: TokenScope,
  created: Type.String(),
  sha256: Type.String({ pattern: '^[0-9a-f]{64}$' }),
});
/** A token as it is kept: by its digest. */
export type StoredToken = Type.Static<typeof StoredToken>;

const summaryOf = ({ name, scope, created }: StoredToken): TokenSummary => ({ name, scope, created });

export interface TokenStore {
  list(): readonly TokenSummary[];
  /** With the digests by which whoever lets callers in knows them. */
  stored(): readonly StoredToken[];
  /** Resolves once the token is on disk and lets its owner in. */
  create(name: string, scope: TokenScope): Promise<CreatedToken>;
  /** Resolves once the token is gone from the disk and is refused. */
  revoke(name: string): Promise<void>;
  /** Calls `listener` after each change, which is done once all listeners are. */
  onChange(listener: () => Promise<void>): void;
}

/** Opens the tokens at `path`; a file that is not there has none. Throws `NYX_API_STORED_FILE_INVALID`. */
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
          throw new NyxError('NYX_API_TOKEN_EXISTS', `This node already has a token ${name}.`, { data: { name } });
        }
        if (now.length >= TOKENS_MAX) {
          throw new NyxError(
            'NYX_API_TOKEN_EXISTS',
            `This node has ${TOKENS_MAX} tokens, which is the most it keeps.`,
            {
              remedy: 'Revoke one that is not used any more: nyxctl token revoke NAME',
            },
          );
        }
        return [...now, { name, scope, created, sha256: digestOfSecret(token) }];
      });
      return { name, scope, created, token };
    },
    revoke: (name) =>
      change((now) => {
        if (now.some((token) => token.name === name)) return now.filter((token) => token.name !== name);
        throw new NyxError('NYX_API_UNKNOWN_TOKEN', `This node has no token ${name}.`, { data: { name } });
      }),
    onChange,
  };
}
