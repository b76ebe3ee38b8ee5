/** Reads secrets. Each secret is a file, which only root should be able to read. */

import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { writeSecret } from '@nyx/config';
import { isIdentifier, NyxError, t } from '@nyx/foundation';
import { readSecretFile } from '@nyx/foundation/files';

const FINAL_NEWLINE = /\r?\n$/;

/** Returns the value that a secret's file with this text stands for. */
export const secretValue = (text: string): string => text.replace(FINAL_NEWLINE, '');

function secretPath(directory: string, name: string): string {
  if (!isIdentifier(name)) throw new NyxError('NYX_HOST_SECRET_MISSING', t`"${name}" is not a valid secret name`);
  return join(directory, name);
}

/**
 * Returns a function that reads a secret from `directory`. The value is the file's text without a trailing newline. The
 * function rejects with `NYX_HOST_SECRET_MISSING` or `NYX_HOST_SECRET_WRITABLE`.
 */
export function secretsIn(directory: string): (name: string) => Promise<string> {
  return async (name) => {
    const path = secretPath(directory, name);
    await stat(path).catch((cause: unknown) => {
      throw new NyxError('NYX_HOST_SECRET_MISSING', t`The secret "${name}" was not found at ${path}`, {
        data: { path },
        remedy: t`Set the value: [[${writeSecret(name)}]]`,
        cause,
      });
    });
    return secretValue((await readSecretFile(path)).text);
  };
}
