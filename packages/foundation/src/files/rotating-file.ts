/** A log file of bounded size whose writer never waits for the disk. */
import { closeSync, constants, openSync, writeFileSync } from 'node:fs';
import { appendFile, lstat, open, rename } from 'node:fs/promises';
import { dirname } from 'node:path';
import { ensureOwnDirectory } from './trusted-path.ts';

/** While the disk is slow, text beyond this length is dropped. */
const PENDING_MAX = 262_144;
const HUNG_AFTER_MS = 1000;
const APPEND =
  constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NOFOLLOW | constants.O_NONBLOCK;
const PRIVATE = 0o600;

/** Returns the path of the older generation of a {@link RotatingFile}. */
export const previousFileOf = (path: string): string => `${path}.1`;

/**
 * Appends text to a file, which replaces the previous file when it exceeds `bytesMax`. All files of a process take turns
 * to write, so a hung disk occupies one thread of the pool. Text that cannot be written is dropped. A symbolic link is not
 * followed.
 */
export class RotatingFile {
  static #lastTurn = Promise.resolve();
  readonly #path: string;
  readonly #bytesMax: number;
  #pending = '';
  #needsSync = false;
  #writingSinceMs: number | null = null;
  #writing = Promise.resolve();
  #failure: string | null = null;

  constructor(path: string, bytesMax: number) {
    this.#path = path;
    this.#bytesMax = bytesMax;
  }

  /** Why text was last dropped, or `null` if a write has succeeded since. */
  get failure(): string | null {
    return this.#failure;
  }

  /** Use `sync` rarely, because it competes with the writes that a failover waits for. */
  append(text: string, { sync = false } = {}): void {
    if (this.#pending.length < PENDING_MAX) this.#pending += text;
    else this.#failure = 'the disk is too slow';
    this.#needsSync ||= sync;
    if (this.#writingSinceMs === null) this.#writing = this.#write();
  }

  /** Resolves when all text has been written or dropped. Never rejects. */
  drained(): Promise<void> {
    return this.#writing;
  }

  /** Writes the pending text synchronously, unless the disk seems hung. Call it only when the process exits. */
  flushAtExit(): void {
    if (this.#pending === '' || performance.now() - (this.#writingSinceMs ?? 0) > HUNG_AFTER_MS) return;
    try {
      const descriptor = openSync(this.#path, APPEND, PRIVATE);
      writeFileSync(descriptor, this.#pending);
      closeSync(descriptor);
      this.#pending = '';
    } catch {
      // An unwritable log must not change the exit status.
    }
  }

  async #write(): Promise<void> {
    while (this.#pending !== '') {
      this.#writingSinceMs = performance.now();
      RotatingFile.#lastTurn = RotatingFile.#lastTurn.then(() => this.#writePending());
      await RotatingFile.#lastTurn;
    }
    this.#writingSinceMs = null;
  }

  async #writePending(): Promise<void> {
    await this.#makeRoom().catch(() => {});
    const written = appendFile(this.#path, this.#pending, { flag: APPEND, mode: PRIVATE, flush: this.#needsSync });
    this.#pending = '';
    this.#needsSync = false;
    this.#failure = await written.then(
      () => null,
      (error: Error) => error.message,
    );
  }

  async #makeRoom(): Promise<void> {
    const file = await lstat(this.#path).catch(() => null);
    if (file === null) await ensureOwnDirectory(dirname(this.#path));
    else if (file.size >= this.#bytesMax) await rename(this.#path, previousFileOf(this.#path));
  }
}

/**
 * Yields the JSON value of each line in both generations of a {@link RotatingFile}, oldest first. Reads in chunks, so that
 * other work continues in between.
 */
export async function* readRotatedJson(path: string): AsyncGenerator<unknown> {
  for (const generation of [previousFileOf(path), path]) {
    const file = await open(generation).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
    });
    for await (const line of file?.readLines() ?? []) {
      try {
        yield JSON.parse(line);
      } catch {
        // A full disk or a power failure has cut this line short.
      }
    }
  }
}
