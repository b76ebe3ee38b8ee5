/**
 * Stores the cluster state as a log (`storage/state-log.ts`) in a preallocated file (`storage/state-file.ts`), so that it
 * can be written on a full disk. An acknowledged write is never lost: a record counts only once it is fully flushed.
 */

import { type FileHandle, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { t, toEnglish } from '@nyx/foundation';
import { ensureOwnDirectory, openForUpdate, overwrite, replaceFile, syncDirectory } from '@nyx/foundation/files';
import type { StoredEntry } from '../reporting/catalog.ts';
import {
  areaBytesFor,
  areaStart,
  compactionWrites,
  fileBytes,
  type Layout,
  labelErasure,
  newStateFile,
  readStateFile,
  TEST_WRITE,
} from '../storage/state-file.ts';
import { type LogWrite, type Recovered, StateLog, unreadable } from '../storage/state-log.ts';

interface OpenFile {
  readonly file: FileHandle;
  readonly layout: Layout;
}

export class StateStore {
  readonly #directory: string;
  readonly #path: string;
  readonly #log = new StateLog();
  #file: FileHandle | null = null;
  /** `null` if the next state needs a new file. */
  #layout: Layout | null = null;
  /** False after a torn or failed write, whose remains could be mistaken for records. The next state then compacts the log. */
  #canAppend = false;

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
    const nothing = { state: null, tornBytes: 0, damagedBytes: 0, convertedBecause: null };
    if (bytes.length === 0) return nothing;
    const { layout, log } = readStateFile(bytes, this.#path);
    const recovered = this.#log.recover(log, this.#path);
    this.#layout = layout;
    this.#canAppend = recovered?.tornBytes === 0;
    return recovered ?? nothing;
  }

  /** Opens the file for writing. Returns `null` if a new file is needed. */
  async #writable(): Promise<OpenFile | null> {
    if (this.#layout && !this.#file) {
      const file = await openForUpdate(this.#path);
      try {
        // An enlargement can fail after it has replaced the file.
        if ((await file.stat()).size !== fileBytes(this.#layout)) this.#layout = null;
        // A manager that was killed may have left its last label, or the file's name, only in the page cache.
        await file.datasync();
        await syncDirectory(this.#directory);
      } catch (error) {
        await file.close();
        throw error;
      }
      this.#file = file;
    }
    return this.#layout && this.#file && { file: this.#file, layout: this.#layout };
  }

  /** Resolves once the state is flushed to disk. Calls must not overlap. */
  async writeState(text: string): Promise<void> {
    if (await this.#append(this.#log.state(text))) return;
    const log = this.#log.rewritten(text);
    this.#canAppend = false;
    await this.#replaceBy(log);
    this.#log.replaced(log);
    this.#canAppend = true;
  }

  /** The entries are recovered only if a state is written after them. If they cannot be appended, that write stores them. */
  async writeJournal(entries: readonly StoredEntry[]): Promise<void> {
    await this.#append(this.#log.journal(entries));
  }

  /**
   * Writes and flushes one block of the reserved space, and leaves the log as it is. Rejects with the file system's
   * error. It must not overlap with a write.
   */
  async test(): Promise<void> {
    const open = await this.#writable();
    if (open) return overwrite(open.file, TEST_WRITE);
    // The state file must not be created here, because its presence means that this node has a state.
    await ensureOwnDirectory(this.#directory);
    await replaceFile(`${this.#path}.test`, TEST_WRITE.bytes);
    await rm(`${this.#path}.test`);
  }

  /** Returns false, without a write, if the log must be compacted first. */
  async #append(write: LogWrite): Promise<boolean> {
    if (!this.#canAppend) return false;
    this.#canAppend = false;
    const open = await this.#writable();
    if (!open || write.atByte + write.bytes.length > open.layout.areaBytes) return false;
    await overwrite(open.file, { ...write, atByte: areaStart(open.layout) + write.atByte });
    this.#log.flushed(write);
    this.#canAppend = true;
    return true;
  }

  /** Atomically replaces the log. The file is enlarged early, so a full disk can postpone that. */
  async #replaceBy(log: Buffer): Promise<void> {
    const open = await this.#writable();
    if (open && open.layout.areaBytes >= areaBytesFor(log)) return this.#compact(open, log);
    try {
      await this.#create(log);
    } catch (error) {
      const kept = await this.#writable();
      if (!kept || kept.layout.areaBytes < log.length) throw error;
      await this.#compact(kept, log);
    }
  }

  async #create(log: Buffer): Promise<void> {
    const layout = { generation: 0, areaBytes: areaBytesFor(log) };
    await this.close();
    await ensureOwnDirectory(this.#directory);
    await replaceFile(this.#path, newStateFile(layout, log));
    this.#layout = layout;
    this.#file = await openForUpdate(this.#path);
  }

  async #compact({ file, layout }: OpenFile, log: Buffer): Promise<void> {
    const next = { ...layout, generation: layout.generation + 1 };
    for (const write of compactionWrites(next, log)) await overwrite(file, write);
    this.#layout = next;
    // Otherwise, damage to the new label would silently bring back an old state.
    await overwrite(file, labelErasure(layout));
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
    const file = this.#file;
    this.#file = null;
    await file?.close();
  }
}
