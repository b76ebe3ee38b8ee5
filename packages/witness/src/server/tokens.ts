/** One token per cluster, of the form NAME.SECRET. Only its digest is stored. Changes apply to a running server at once. */

import { hash, randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { readdir, unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { marked, NyxError } from '@nyx/foundation';
import { syncDirectory } from '@nyx/foundation/files';
import { createDurableDirectory, createFileOnce, onErrno } from './state-directory.ts';

const NAME = /^[A-Za-z0-9][\w-]{0,62}$/;
const refusal = (message: string, remedy: string) => new NyxError('NYX_WITNESS_SERVER_FAILED', message, { remedy });

export class ClusterTokens {
  readonly #directory: string;

  constructor(stateDirectory: string) {
    this.#directory = join(stateDirectory, 'tokens');
  }

  /** Returns a new token. Rejects if the cluster has one, because replacing it would lock that cluster out. */
  async create(name: string): Promise<string> {
    if (!NAME.test(name))
      throw refusal(`"${name}" is not a valid name`, 'Use up to 63 letters, digits, hyphens and underscores.');
    const token = `${name}.${randomBytes(32).toString('hex')}`;
    await createDurableDirectory(this.#directory);
    if (await createFileOnce(join(this.#directory, name), hash('sha256', token))) return token;
    throw refusal(
      `the cluster ${name} already has a token`,
      marked`To replace it, first run: [[nyx-witness remove ${name}]]`,
    );
  }

  async list(): Promise<readonly string[]> {
    const files: string[] = await readdir(this.#directory).catch(onErrno('ENOENT', []));
    return files.filter((name) => NAME.test(name)).sort();
  }

  /** Returns the cluster's name. Keeps its records, so that a new token for the same name finds them. */
  async revoke(nameOrToken: string): Promise<string> {
    const name = this.clusterOf(nameOrToken) ?? nameOrToken;
    if (!(await this.list()).includes(name)) {
      const problem = name.includes('.') ? 'no cluster has this token' : `the cluster ${name} has no token`;
      throw refusal(problem, marked`See: [[nyx-witness list]]`);
    }
    await unlink(join(this.#directory, name));
    await syncDirectory(this.#directory);
    return name;
  }

  /**
   * Returns the name of the token's cluster, or `null`. The time of comparing digests reveals nothing about a token. The file
   * is read synchronously, from the page cache, so that strangers cannot occupy the threads that write the records.
   */
  clusterOf(token: string): string | null {
    const [name = ''] = token.split('.');
    if (!NAME.test(name)) return null;
    try {
      return readFileSync(join(this.#directory, name), 'utf8') === hash('sha256', token) ? name : null;
    } catch (error) {
      return onErrno('ENOENT', null)(error as NodeJS.ErrnoException);
    }
  }
}
