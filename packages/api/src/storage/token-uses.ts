/**
 * Remembers when this node last accepted each API token, and whose the ended tokens were.
 *
 * A monitoring system uses its token every few seconds, so the times are not replicated, and are written to the disk only
 * at long intervals. A listing asks the other nodes for theirs.
 */
import { type ClusterService, type StoredToken, TokenUse } from '@nyx/contract';
import type { Log } from '@nyx/foundation';
import { Type } from 'typebox';
import { openListFile } from './list-file.ts';

/** A power failure loses the uses of at most this time, but never the first use of a token. */
const SAVE_DELAY_MS = 600_000;
/** The number of revoked tokens that the audit trail can still name. */
const ENDED_MAX = 256;

const Entry = Type.Object({ ...TokenUse.properties, user: Type.String(), sha256: Type.String() });
const FORM = { key: 'tokens', entry: Entry, entriesMax: 100_000 };

type Known = TokenUse & Pick<StoredToken, 'user' | 'sha256'>;
type Users = ClusterService['users'];

export class TokenUses {
  readonly #users: Users;
  readonly #write: (entries: readonly Known[]) => Promise<void>;
  /** By digest, oldest first. */
  readonly #known: Map<string, Known>;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;
  #written: Promise<void> = Promise.resolve();

  /** `write` must not reject. */
  constructor(users: Users, stored: readonly Known[] = [], write = async (_: readonly Known[]) => {}) {
    this.#users = users;
    this.#write = write;
    this.#known = new Map(stored.map((entry) => [entry.sha256, entry]));
    users.onChange(() => this.#noteNewTokens());
    this.#noteNewTokens();
  }

  /** Never rejects. If the file is unusable, it stays as it is, and the uses are kept only in memory. */
  static async open(path: string, users: Users, log: Log): Promise<TokenUses> {
    const warn = (error: unknown): undefined =>
      void log.log('warn', 'Cannot store the uses of API tokens', { reason: String(error) });
    const file = await openListFile(path, FORM).catch(warn);
    return new TokenUses(users, file?.entries(), async (entries) => file?.change(() => entries).catch(warn));
  }

  /** Records a use at the ISO 8601 time `at`, unless a later one is known. */
  note({ name, user, created, sha256 }: StoredToken, at: string): void {
    const before = this.lastUseOf(sha256);
    if (before !== null && before >= at) return;
    this.#known.set(sha256, { name, user, created, sha256, lastUsed: at });
    if (before === null) this.#save();
    else this.#timer ??= setTimeout(() => this.#save(), SAVE_DELAY_MS).unref();
  }

  lastUseOf(sha256: string): string | null {
    return this.#known.get(sha256)?.lastUsed ?? null;
  }

  /** Returns the token with this digest, even if it has expired or was revoked. */
  find(sha256: string): Known | undefined {
    return this.#known.get(sha256);
  }

  /** Returns the uses of the current tokens, for the other nodes. */
  shared(): TokenUse[] {
    return this.#users
      .grants()
      .tokens.map(({ name, created, sha256 }) => ({ name, created, lastUsed: this.lastUseOf(sha256) }));
  }

  /** Takes over the uses that another node knows, so that they stay known while that node is offline. */
  merge(uses: readonly TokenUse[]): void {
    const tokens = new Map(this.#users.grants().tokens.map((token) => [token.name, token]));
    for (const { name, created, lastUsed } of uses) {
      const token = tokens.get(name);
      if (token?.created === created && lastUsed !== null) this.note(token, lastUsed);
    }
  }

  /** Resolves once the uses so far are on the disk. */
  async close(): Promise<void> {
    if (this.#timer) this.#save();
    this.#isClosed = true;
    await this.#written;
  }

  /** After its revocation, a client may send a token to a node that has never accepted it. */
  #noteNewTokens(): void {
    const added = this.#users.grants().tokens.filter(({ sha256 }) => !this.#known.has(sha256));
    for (const { name, user, created, sha256 } of added)
      this.#known.set(sha256, { name, user, created, sha256, lastUsed: null });
    if (added.length > 0) this.#save();
  }

  #save(): void {
    if (this.#isClosed) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const current = new Set(this.#users.grants().tokens.map(({ sha256 }) => sha256));
    const ended = [...this.#known.keys()].filter((sha256) => !current.has(sha256));
    for (const sha256 of ended.slice(0, -ENDED_MAX)) this.#known.delete(sha256);
    this.#written = this.#write([...this.#known.values()]);
  }
}
