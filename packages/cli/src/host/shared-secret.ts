/**
 * Provides the secret with which the two replicas of a volume or a database authenticate each other. It is one of the
 * cluster's secrets (decision 0090), so it reaches the other host, and any later one, whatever happens to the cluster key.
 */
import { createHmac } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ApiClient } from '@nyx/api/client';
import { readConfiguration, SECRETS_DIRECTORY } from '@nyx/config';
import { assert, NyxError } from '@nyx/foundation';
import { readOwnSecret } from './node-files.ts';

/** DRBD accepts at most 63 characters, and MariaDB's replication 32. */
const LENGTHS = { drbd: 48, database: 32 };

interface Request {
  readonly secret: string;
  readonly kind: keyof typeof LENGTHS;
  readonly isInUse: boolean;
  /** What to do if this host lacks a secret that the replicas already use. */
  readonly remedy: string;
}

/** Returns the value of a secret. Creates it only for replicas that are not in use yet. */
export async function sharedSecret(
  api: ApiClient,
  document: string,
  { secret, kind, isInUse, remedy }: Request,
): Promise<string> {
  const path = join(SECRETS_DIRECTORY, secret);
  if (existsSync(path)) return (await readOwnSecret(path)).trim();
  if (isInUse || (await api.secrets()).some((each) => each.name === secret))
    throw new NyxError('NYX_HOST_SECRET_MISSING', `This host does not have the secret ${secret}.`, { remedy });
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  // Random values would differ if both hosts ran the command at the same time.
  const key = await readOwnSecret(read.configuration.keyFile);
  const digest = createHmac('sha256', key).update(secret).digest('hex');
  const value = digest.slice(0, LENGTHS[kind]);
  await api.setSecret(secret, value);
  return value;
}
