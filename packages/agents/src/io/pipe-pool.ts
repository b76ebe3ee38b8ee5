/**
 * Provides real pipes for the standard streams of agents.
 *
 * Node.js connects a child through socket pairs, and a shell script that writes to `/dev/stderr` fails on a socket.
 * Node.js can open only named pipes, so the pool creates them in advance, several per `mkfifo` call. Each pipe is
 * unlinked as soon as both ends are open, so a daemon left running by one agent never shares a pipe with a later
 * operation.
 */

import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, constants, existsSync, openSync, readdirSync, rmSync } from 'node:fs';
import { rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ensureOwnDirectorySync, openPipeForWriting, replaceFileSync } from '@nyx/foundation/files';
import type { HostProcesses, Pipe } from './start-process.ts';

const BATCH_COUNT = 16;
const REFILL_BELOW_COUNT = 6;

/** A pool of named pipes, used if the host provides no way to open anonymous pipes. */
export class PipePool {
  readonly #directory: string;
  readonly #openPipe: HostProcesses['openPipe'] | null;
  readonly #ready: string[] = [];
  #making: Promise<void> | null = null;

  /** The pool owns `directory` and removes any files that a previous pool left there. */
  constructor(directory: string, openPipe: HostProcesses['openPipe'] | null) {
    this.#directory = directory;
    this.#openPipe = openPipe;
    ensureOwnDirectorySync(directory);
    for (const name of readdirSync(directory)) rmSync(join(directory, name), { force: true });
  }

  /** Opens a pipe for a child's output, which the manager reads. */
  async openOutput(): Promise<Pipe> {
    if (this.#openPipe !== null) return this.#openPipe();
    const path = await this.#take();
    try {
      const readFd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
      try {
        return { readFd, writeFd: openPipeForWriting(path) };
      } catch (error) {
        closeSync(readFd);
        throw error;
      }
    } finally {
      rmSync(path, { force: true });
    }
  }

  /**
   * Returns a file descriptor from which a child reads `input` and then EOF. It is an unlinked file with mode 0600 and
   * not a pipe, because a script that reopens a pipe through `/dev/stdin` would wait forever for a writer.
   */
  openInput(input: string): number {
    const path = this.freshPath();
    try {
      replaceFileSync(path, input);
      return openSync(path, constants.O_RDONLY);
    } finally {
      rmSync(path, { force: true });
    }
  }

  /** Creates the first batch of pipes, so that the first agent does not have to wait for them. */
  async prepare(): Promise<void> {
    if (this.#openPipe === null && this.#ready.length === 0) await this.#make();
  }

  /** Removes the unused pipes. */
  async close(): Promise<void> {
    await this.#making?.catch(() => {});
    for (const path of this.#ready.splice(0)) rmSync(path, { force: true });
    // Removing the directory fails, harmlessly, if a newer pipe pool already has pipes in it.
    await rmdir(this.#directory).catch(() => {});
  }

  /**
   * Returns a random path. A counter could collide with a `mkfifo` that a killed manager left running in this
   * directory.
   */
  freshPath(): string {
    return join(this.#directory, randomUUID());
  }

  /** Removes the file that a child may have created at a {@link freshPath}. Returns true if it existed. */
  remove(path: string): boolean {
    const wasCreated = existsSync(path);
    rmSync(path, { force: true });
    return wasCreated;
  }

  async #take(): Promise<string> {
    if (this.#ready.length < REFILL_BELOW_COUNT) {
      const making = this.#make();
      if (this.#ready.length === 0) await making;
      // Ignore a failure to refill the pipe pool in the background. It is reported later, to the caller that finds the
      // pool empty.
      else making.catch(() => {});
    }
    const path = this.#ready.shift();
    return path ?? this.#take();
  }

  /** Creates a batch of pipes. Concurrent calls share the same batch. */
  #make(): Promise<void> {
    this.#making ??= this.#makeBatch().finally(() => {
      this.#making = null;
    });
    return this.#making;
  }

  async #makeBatch(): Promise<void> {
    const paths = Array.from({ length: BATCH_COUNT }, () => this.freshPath());
    await promisify(execFile)('mkfifo', ['-m', '600', ...paths]);
    this.#ready.push(...paths);
  }
}
