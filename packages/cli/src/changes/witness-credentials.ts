/** Obtains the credentials for `witness add`, and chooses the secret that will hold them. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { WitnessLocation } from '@nyx/config';
import { marked } from '@nyx/foundation';
import { MIB, readInputFile } from '../arguments/input-file.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { readOwn } from '../host/node-files.ts';
import type { Terminal } from '../terminal/terminal.ts';

const PROMPTS = {
  nyx: marked`Token (from \`nyx-witness token\`): `,
  etcd: 'USER:PASSWORD for etcd (empty if it needs none): ',
  s3: 'ACCESS_KEY:SECRET_KEY for the bucket: ',
} as const;

interface CredentialsRequest {
  readonly backend: WitnessLocation['backend'];
  /** The witness that the cluster has now. */
  readonly current: Pick<WitnessLocation, 'backend' | 'secret'> | undefined;
  /** The values of `--secret` and `--credentials-file`. */
  readonly secret: string | null;
  readonly file: string | null;
  /** The directory of this node's secrets. */
  readonly directory: string;
}

/**
 * An empty answer keeps the saved credentials. New ones get an unused name unless the operator gave one, because the nodes need
 * the old secret until both have switched. Both results are `null` for an etcd without authentication. Throws a `UsageError`
 * if another store gets no credentials, or if they would replace a secret.
 */
export async function readCredentials(
  terminal: Pick<Terminal, 'askSecret' | 'note'>,
  { backend, current, secret, file, directory }: CredentialsRequest,
): Promise<{ readonly secret: string | null; readonly credentials: string | null }> {
  const savedIn = (name: string): string | null =>
    existsSync(join(directory, name)) ? readOwn(join(directory, name)).trim() : null;
  const kept = secret ?? (current ? (current.backend === backend ? current.secret : null) : 'witness');
  const saved = kept === null || file !== null ? null : savedIn(kept);
  if (saved) terminal.note(`Enter nothing to keep the credentials in the secret ${kept}.`);
  const credentials =
    (file === null ? await terminal.askSecret(PROMPTS[backend]) : readInputFile(file, MIB)).trim() || saved;
  if (!credentials) {
    if (backend === 'etcd') return { secret: null, credentials: null };
    throw new UsageError('The witness needs credentials.', 'Type them when asked, or pass them on standard input.');
  }
  if (secret !== null && (savedIn(secret) ?? credentials) !== credentials)
    throw new UsageError(
      `The secret ${secret} already has another value.`,
      'Pass --secret with a new name, or omit it.',
    );
  if (secret !== null || credentials === saved) return { secret: kept, credentials };
  for (let number = 1; ; number++) {
    const name = number === 1 ? 'witness' : `witness-${number}`;
    if ((savedIn(name) ?? credentials) === credentials) return { secret: name, credentials };
  }
}
