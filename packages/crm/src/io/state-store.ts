/**
 * Stores the cluster state in an append-only log (format: `storage/state-log.ts`) and compacts the log when it grows. An
 * acknowledged write is never lost: a record counts only once it is fully flushed, and an incomplete last record is
 * truncated.
 */

import { type FileHandle, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { t, toEnglish } from '@nyx/foundation';
import { ensureOwnDirectory, openForUpdate, replaceFile } from '@nyx/foundation/files';
import type { StoredEntry } from '../reporting/catalog.ts';
import { type LogWrite, type Recovered, StateLog, unreadable } from '../storage/state-log.ts';

export class StateStore {
  readonly #directory: string;
  readonly #path: string;
  readonly #log = new StateLog();
  #file: FileHandle | null = null;
  #hasLog = false;

  private constructor(directory: string) {
    this.#directory = directory;
    this.#path = join(directory, 'state.log');
  }

  /**
   * Opens the state directory, which is created on the first write. Throws `NYX_CLUSTER_STATE_UNREADABLE` if this
   * release cannot read the log. An unwritable disk does not prevent startup; each write fails until the disk recovers.
   */
  static async open(directory: string): Promise<{ store: StateStore; recovered: Recovered }> {
    const store = new StateStore(directory);
    const recovered = await store.#recover();
    return { store, recovered };
  }

  async #recover(): Promise<Recovered> {
    const bytes = await readFile(this.#path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return Buffer.alloc(0);
      throw unreadable(t`${this.#path} cannot be read: ${error.message}`, error);
    });
    const recovered = this.#log.recover(bytes, this.#path);
    this.#hasLog = recovered !== null;
    return recovered ?? { state: null, tornBytes: bytes.length, damagedBytes: 0, convertedBecause: null };
  }

  /** Opens the log for writing, and creates it if necessary. */
  async #writable(): Promise<FileHandle> {
    if (this.#file) return this.#file;
    if (!this.#hasLog) {
      await ensureOwnDirectory(this.#directory);
      await replaceFile(this.#path, StateLog.header());
      this.#hasLog = true;
    }
    this.#file = await openForUpdate(this.#path);
    // Truncate a partial record left by a crash, so that it is never mistaken for a valid one.
    await this.#file.truncate(this.#log.sizeBytes);
    return this.#file;
  }

  /** Resolves once the state is flushed to disk. Calls must not overlap. */
  async writeState(text: string): Promise<void> {
    const write = this.#log.state(text);
    const compacted = this.#log.rewritten();
    await (compacted ? this.#replaceBy(compacted) : this.#append(write));
  }

  /** The entries are recovered only if a state is written after them. */
  async writeJournal(entries: readonly StoredEntry[]): Promise<void> {
    await this.#append(this.#log.journal(entries));
  }

  async #append(write: LogWrite): Promise<void> {
    const file = await this.#writable();
    await writeAll(file, write);
    await file.datasync();
    this.#log.flushed(write);
  }

  /** Atomically replaces the log with a new file. */
  async #replaceBy(bytes: Buffer): Promise<void> {
    await replaceFile(this.#path, bytes);
    await this.#file?.close();
    this.#file = await openForUpdate(this.#path);
    this.#log.replaced(bytes);
  }

  /** Saves a diverged configuration history. Returns the path of the saved configuration file. */
  async writeDiverged(name: string, text: string, document: string): Promise<string> {
    const directory = join(this.#directory, 'diverged');
    await ensureOwnDirectory(directory);
    const path = join(directory, name);
    await replaceFile(`${path}.json`, toEnglish(text));
    await replaceFile(path, document);
    return path;
  }

  async close(): Promise<void> {
    await this.#file?.close();
    this.#file = null;
  }
}

/** Writes all bytes. A nearly full disk returns a short write, and reports the error only on the next write. */
async function writeAll(file: FileHandle, { bytes, atByte }: LogWrite): Promise<void> {
  for (let done = 0; done < bytes.length; ) {
    const { bytesWritten } = await file.write(bytes, done, bytes.length - done, atByte + done);
    if (bytesWritten === 0) throw new Error(`only ${done} of ${bytes.length} bytes could be written`);
    done += bytesWritten;
  }
}
