/**
 * Reads and installs the files that make a host a cluster node: the configuration, the cluster key and the secrets.
 * Installation is all-or-nothing and never overwrites a file.
 */

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { SECRETS_DIRECTORY } from '@nyx/config';
import { isIdentifier, isNyxError, marked, NyxError } from '@nyx/foundation';
import {
  createDirectories,
  createFile,
  ensureOwnDirectory,
  isOwnFile,
  openForUpdate,
  readSecretFile,
} from '@nyx/foundation/files';
import type { HostFiles } from '@nyx/secrets';
import { readDocumentFile } from '../arguments/document-file.ts';

export const CONFIGURATION_FILE = '/etc/nyx/nyx.yaml';
export const KEY_FILE = '/etc/nyx/cluster.key';
export const STATE_DIRECTORY = '/var/lib/nyx';
export const STATE_FILE = join(STATE_DIRECTORY, 'manager', 'state.log');
export const API_DIRECTORY = join(STATE_DIRECTORY, 'api');
export const OUTAGES_FILE = join(API_DIRECTORY, 'outages.json');
export const HOST_DIRECTORIES = { secretsDirectory: SECRETS_DIRECTORY, stateDirectory: STATE_DIRECTORY };

/** Shell command that removes a host's cluster configuration, key, secrets and state. */
export const RESET_NODE_COMMAND = `systemctl stop nyxd; rm -rf ${CONFIGURATION_FILE} ${KEY_FILE} ${SECRETS_DIRECTORY} ${STATE_DIRECTORY}`;

export interface FileToInstall {
  readonly path: string;
  readonly text: string | Buffer;
}

/** Returns the files to install for the given secrets (name to value). */
export const secretFiles = (secrets: Readonly<HostFiles['secrets']>): readonly FileToInstall[] =>
  Object.entries(secrets).map(([name, value]) => {
    if (!isIdentifier(name)) throw new NyxError('NYX_HOST_SECRET_MISSING', `"${name}" is not a valid secret name`);
    const text = typeof value === 'string' ? value : Buffer.from(value.base64, 'base64');
    return { path: join(SECRETS_DIRECTORY, name), text };
  });

/** Returns the text of this host's configuration file, or `null` if there is none. */
export const ownDocument = (): string | null =>
  existsSync(CONFIGURATION_FILE) ? readDocumentFile(CONFIGURATION_FILE) : null;

const unreadable = (path: string, cause: unknown): NyxError =>
  new NyxError('NYX_CLI_FILE_UNREADABLE', `Cannot read ${path}: ${(cause as Error).message}.`, { cause });

/** Returns the text of a local file. Throws `NYX_CLI_FILE_UNREADABLE`. */
export function readOwn(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (cause) {
    throw unreadable(path, cause);
  }
}

/** Like {@link readOwn}, for a secret or the cluster key. Refuses a file that other users can write or have planted. */
export async function readOwnSecret(path: string): Promise<string> {
  const { text } = await readSecretFile(path).catch((cause: unknown) => {
    throw isNyxError(cause) ? cause : unreadable(path, cause);
  });
  return text;
}

/** True if a manager has stored a cluster's state on this host. */
export const hasClusterState = (): boolean => existsSync(STATE_FILE);

/**
 * A trailing newline is not significant: a manually typed secret has one, but the cluster distributes secrets without
 * it.
 */
const withoutLastBreak = (text: string): string => text.replace(/\r?\n$/, '');

/** Returns true, and makes the file private, if it already exists with this content and is not another user's. */
async function adoptFile({ path, text }: FileToInstall): Promise<boolean> {
  const file = (await isOwnFile(path)) && (await openForUpdate(path).catch(() => null));
  if (!file) return false;
  try {
    if (withoutLastBreak(await file.readFile('utf8')) !== withoutLastBreak(String(text))) return false;
    await file.chmod(0o600);
    return true;
  } finally {
    await file.close();
  }
}

async function installFile({ path, text }: FileToInstall): Promise<void> {
  try {
    const isPrivate = path.startsWith(SECRETS_DIRECTORY) || dirname(path).startsWith(`${STATE_DIRECTORY}/`);
    await (isPrivate ? ensureOwnDirectory : createDirectories)(dirname(path));
    await createFile(path, text);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') {
      throw new NyxError('NYX_CLI_FILE_NOT_WRITTEN', `Cannot write ${path}: ${(cause as Error).message}.`, {
        cause,
      });
    }
    throw new NyxError('NYX_CLI_FILE_EXISTS', `${path} already exists with different content or another owner.`, {
      remedy: marked`If nothing on this host uses the file, move it aside and run the command again: [[mv --backup=numbered ${path} ${path}.old]]`,
    });
  }
}

/**
 * Installs the files in order, readable only by their owner. An existing file with the same content is kept. If one
 * file fails, the files written before it are removed. Throws `NYX_CLI_FILE_EXISTS` or `NYX_CLI_FILE_NOT_WRITTEN`.
 */
export async function installFiles(files: readonly FileToInstall[]): Promise<void> {
  const laid: string[] = [];
  try {
    for (const file of files) {
      if (await adoptFile(file)) continue;
      await installFile(file);
      laid.push(file.path);
    }
  } catch (error) {
    for (const path of laid) rmSync(path, { force: true });
    throw error;
  }
}
