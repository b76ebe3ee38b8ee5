/** Reads and adds secrets. Each secret is a file that only root can read. It is read on every use and never cached. */

import { access, constants, lstat, readFile, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isIdentifier, NyxError, t } from '@nyx/foundation';
import { createFile, ensureOwnDirectory } from '@nyx/foundation/files';

const GROUP_AND_OTHERS = 0o077;
const FINAL_NEWLINE = /\r?\n$/;

function secretPath(directory: string, name: string): string {
  if (!isIdentifier(name)) throw new NyxError('NYX_HOST_SECRET_MISSING', t`"${name}" is not a valid secret name`);
  return join(directory, name);
}

/**
 * Returns a function that reads a secret from `directory`. The value is the file's text without a trailing newline. The
 * function rejects with `NYX_HOST_SECRET_MISSING` or `NYX_HOST_SECRET_EXPOSED`.
 */
export function secretsIn(directory: string): (name: string) => Promise<string> {
  return async (name) => {
    const path = secretPath(directory, name);
    const facts = await stat(path).catch((cause: unknown) => {
      throw new NyxError('NYX_HOST_SECRET_MISSING', t`The secret "${name}" was not found at ${path}`, {
        data: { path },
        cause,
      });
    });
    if ((facts.mode & GROUP_AND_OTHERS) !== 0) {
      throw new NyxError('NYX_HOST_SECRET_EXPOSED', t`${path} is accessible to users other than its owner`, {
        data: { path },
        remedy: t`Run chmod 600 ${path}, and change the secret if other users may have read it.`,
      });
    }
    return (await readFile(path, 'utf8')).replace(FINAL_NEWLINE, '');
  };
}

const exists = async (path: string): Promise<boolean> => (await lstat(path).catch(() => null)) !== null;

const notWritten =
  (path: string) =>
  (cause: NodeJS.ErrnoException): never => {
    throw new NyxError('NYX_WITNESS_NOT_ADDED', t`${path} cannot be written (${String(cause.code)})`, {
      remedy: 'Make the directory writable on that node, or put the credentials in that file yourself, with mode 0600.',
    });
  };

/**
 * Resolves to true if the secret can be created, and to false if it already has this value. Otherwise rejects with a `NyxError`.
 * Writes nothing.
 */
export async function checkNewSecret(directory: string, name: string, value: string): Promise<boolean> {
  const path = secretPath(directory, name);
  if (!(await exists(path))) {
    await access((await exists(directory)) ? directory : dirname(directory), constants.W_OK).catch(notWritten(path));
    return true;
  }
  const stored = await secretsIn(directory)(name);
  if (stored === value.replace(FINAL_NEWLINE, '') || stored.trim() === value) return false;
  throw new NyxError('NYX_WITNESS_NOT_ADDED', t`${path} already exists with different content`, {
    remedy: 'Pass --secret with a new name. Or delete the file on that node, if it is not in use.',
  });
}

/** Like {@link checkNewSecret}, but also creates the secret. Never replaces a file or writes through a link at its path. */
export async function addSecret(directory: string, name: string, value: string): Promise<boolean> {
  if (!(await checkNewSecret(directory, name, value))) return false;
  const path = secretPath(directory, name);
  await ensureOwnDirectory(directory).catch(notWritten(path));
  await createFile(path, value).catch(notWritten(path));
  return true;
}
