/**
 * The records of one cluster, each in a file with a random first line. The version is the digest of the file, so it is never
 * reused, even after a deletion, and a damaged file still has a version by which the cluster can replace it.
 */
import { hash, randomUUID } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { replaceFile } from '@nyx/foundation/files';
import type { VersionedText } from '../client/store.ts';
import { createDurableDirectory, readOptionalFile } from './state-directory.ts';

const RECORDS_MAX = 64;
const QUEUE_LENGTH_MAX = 32;

export class ClusterRecords {
  readonly #directory: string;
  #queue: Promise<unknown> = Promise.resolve();
  #queueLength = 0;

  constructor(stateDirectory: string, cluster: string) {
    this.#directory = join(stateDirectory, 'records', cluster);
  }

  get isBusy(): boolean {
    return this.#queueLength >= QUEUE_LENGTH_MAX;
  }

  read(key: string): Promise<VersionedText | null> {
    return this.#serially(() => this.#load(key));
  }

  /** Resolves to `written` only when the record is on disk. Rejects with the file system's error. */
  swap(key: string, version: string | null, text: string): Promise<'written' | 'conflict' | 'full'> {
    return this.#serially(async () => {
      if (((await this.#load(key))?.version ?? null) !== version) return 'conflict';
      if (version === null) {
        await createDurableDirectory(dirname(this.#directory));
        await createDurableDirectory(this.#directory);
        if ((await readdir(this.#directory)).length >= RECORDS_MAX) return 'full';
      }
      await replaceFile(this.#pathOf(key), `${randomUUID()}\n${text}`);
      return 'written';
    });
  }

  #pathOf(key: string): string {
    return join(this.#directory, `${key}.record`);
  }

  async #load(key: string): Promise<VersionedText | null> {
    const file = await readOptionalFile(this.#pathOf(key));
    return file === null ? null : { text: file.slice(file.indexOf('\n') + 1), version: `"${hash('sha256', file)}"` };
  }

  /** Reads also wait their turn, so that they do not see a write before it is durable. */
  #serially<Result>(operation: () => Promise<Result>): Promise<Result> {
    this.#queueLength++;
    const result = this.#queue.then(operation).finally(() => this.#queueLength--);
    this.#queue = result.catch(() => {});
    return result;
  }
}
