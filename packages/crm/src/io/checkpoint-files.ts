/**
 * Stores what a manager leaves for the next one (`member/checkpoint/checkpoint.ts`) in the run directory. Writes are
 * synchronous, because the directory is in memory and the manager must not act before they are complete.
 */

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage, type Log, type MonotonicClock } from '@nyx/foundation';
import { replaceFileSync } from '@nyx/foundation/files';
import type { CheckpointWrite, InheritedCheckpoint } from '../effects.ts';

const FORMAT = '1';
/** The format, the origin of the writer's monotonic clock on the host's monotonic clock, and the text. */
const CONTENT = /^(\S+) (\S+)\n(.*)$/s;
/** A name that ends in `.new` belongs to an unfinished write. */
const OPERATION_FILE = /^checkpoint-operation-(.+)(?<!\.new)$/;

export class CheckpointFiles {
  isDirectoryFull = false;
  readonly #directory: string;
  readonly #log: Log;
  /** The monotonic clock of each process has its own origin. */
  readonly #originMs: number;
  #isFailing = false;

  constructor(runDirectory: string, clock: MonotonicClock, log: Log) {
    this.#directory = runDirectory;
    this.#log = log;
    this.#originMs = Number(process.hrtime.bigint()) / 1e6 - clock.nowMs();
  }

  /** Reads the previous manager's files. One that is missing or has another format is `null`. */
  read(): InheritedCheckpoint {
    const note = this.#read('note');
    const clockShiftMs = note ? note.originMs - this.#originMs : 0;
    const operations = this.#operationIds().flatMap((id) => this.#read(`operation-${id}`)?.text ?? []);
    return { note: note?.text ?? null, state: this.#read('state')?.text ?? null, operations, clockShiftMs };
  }

  #operationIds(): readonly string[] {
    try {
      return readdirSync(this.#directory).flatMap((name) => OPERATION_FILE.exec(name)?.[1] ?? []);
    } catch {
      return [];
    }
  }

  #read(file: CheckpointWrite['file']): { readonly originMs: number; readonly text: string } | null {
    try {
      const [, format, origin, text = ''] = CONTENT.exec(readFileSync(this.#path(file), 'utf8')) ?? [];
      return format === FORMAT && Number.isFinite(Number(origin)) ? { originMs: Number(origin), text } : null;
    } catch {
      return null;
    }
  }

  /** Replaces a file. If that fails, it removes the file, so that the next manager never resumes from an outdated one. */
  write({ file, text }: CheckpointWrite): void {
    if (text === null) return this.#remove(file);
    // The removal has freed enough space to launch agents. Taking it back would make the node unfit after every other write.
    if (file === 'state' && this.#isFailing && this.isDirectoryFull) return this.#remove(file);
    try {
      replaceFileSync(this.#path(file), `${FORMAT} ${this.#originMs}\n${text}`);
      if (file === 'state') this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing) {
        const details = { path: this.#path(file), reason: errorMessage(error) };
        this.#log.log('warn', 'could not write to the run directory; a manager restart would end a failover', details);
      }
      this.#isFailing = true;
      this.#remove(file);
    }
  }

  #remove(file: CheckpointWrite['file']): void {
    try {
      rmSync(this.#path(file), { force: true });
    } catch {
      // The directory is read-only. The next manager cannot record a fence agent there either, so it starts none.
    }
  }

  #path(file: CheckpointWrite['file']): string {
    return join(this.#directory, `checkpoint-${file}`);
  }
}
