/** Reads secrets. Each secret is a file that only root can read. */

import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { writeSecret } from '@nyx/config';
import { isIdentifier, NyxError, t } from '@nyx/foundation';

const GROUP_AND_OTHERS = 0o077;
const FINAL_NEWLINE = /\r?\n$/;

/** Returns the value that a secret's file with this text stands for. */
export const secretValue = (text: string): string => text.replace(FINAL_NEWLINE, '');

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
        remedy: t`Set the value: ${writeSecret(name)}`,
        cause,
      });
    });
    if ((facts.mode & GROUP_AND_OTHERS) !== 0) {
      throw new NyxError('NYX_HOST_SECRET_EXPOSED', t`${path} is accessible to users other than its owner`, {
        data: { path },
        remedy: t`Run chmod 600 ${path}, and change the secret if other users may have read it.`,
      });
    }
    return secretValue(await readFile(path, 'utf8'));
  };
}
