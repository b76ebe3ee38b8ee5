/** The API tokens that releases before feature level 4 stored on each node. They stay valid until they are imported. */
import { type ClusterService, roleOf, Scope, type StoredToken, TokenName } from '@nyx/crm/contract';
import { isNyxError } from '@nyx/foundation';
import { Type } from 'typebox';
import { openListFile } from './list-file.ts';
import type { Sessions } from './sessions.ts';

/** The creators of these tokens are unknown. An existing user as the owner would be named for actions of others. */
const OWNER = 'legacy-tokens';
const IMPORT_INTERVAL_MS = 5000;

const FORM = {
  key: 'tokens',
  entriesMax: 256,
  entry: Type.Object({
    name: TokenName,
    scope: Scope,
    created: Type.String(),
    sha256: Type.String({ pattern: '^[0-9a-f]{64}$' }),
  }),
};

export interface LegacyTokens {
  /** The tokens that the cluster has not imported yet. */
  pending(): readonly StoredToken[];
  /** Deletes the token if the cluster cannot import it yet. Resolves to false if the cluster has to revoke it. */
  revoke(name: string): Promise<boolean>;
  onChange(listener: () => Promise<void>): void;
  close(): void;
}

/** Reads the file, and keeps trying to import its tokens. Throws `NYX_API_STORED_FILE_INVALID`. */
export async function openLegacyTokens(
  path: string,
  service: ClusterService,
  sessions: Sessions,
): Promise<LegacyTokens> {
  const file = await openListFile(path, FORM);
  const pending = (): StoredToken[] =>
    file
      .entries()
      .filter(({ sha256 }) => !service.users.grants().imported.includes(sha256))
      .map(({ name, scope, created, sha256 }) => ({
        name,
        created,
        sha256,
        user: OWNER,
        role: roleOf({ scope }),
        expires: null,
        parent: null,
      }));
  const importAll = async (): Promise<void> => {
    const tokens = pending();
    const requester = { by: service.status().seenBy, reason: '' };
    if (tokens.length > 0)
      await service.submit({ type: 'import-tokens', tokens, sessionSecret: sessions.newSecret() }, requester);
    await file.change(() => []);
  };
  // An import that has timed out may still be committed. Deleting the entry is therefore enough only below level 4.
  const revoke = async (name: string): Promise<boolean> => {
    try {
      await importAll();
      return false;
    } catch (error) {
      if (!isNyxError(error) || error.code !== 'NYX_CLUSTER_OLDER_MEMBER') throw error;
      await file.change((entries) => entries.filter((entry) => entry.name !== name));
      return true;
    }
  };
  // An import must not read a token whose deletion is being written.
  let last: Promise<unknown> = Promise.resolve();
  const inTurn = <Result>(work: () => Promise<Result>): Promise<Result> => {
    const result = last.then(work);
    last = result.catch(() => {});
    return result;
  };
  let isClosed = false;
  const tryImport = (): void => {
    if (isClosed || file.entries().length === 0) return;
    inTurn(importAll).catch(() => setTimeout(tryImport, IMPORT_INTERVAL_MS).unref());
  };
  tryImport();
  return {
    pending,
    revoke: async (name) => pending().some((token) => token.name === name) && inTurn(() => revoke(name)),
    onChange: file.onChange,
    close() {
      isClosed = true;
    },
  };
}
