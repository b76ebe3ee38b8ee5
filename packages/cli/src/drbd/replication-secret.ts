/**
 * Provides the secret with which the two replicas of a DRBD volume authenticate each other. It is one of the cluster's
 * secrets (decision 0090), so it reaches the other host, and any later one, whatever happens to the cluster key.
 */
import { createHmac } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ApiClient } from '@nyx/api/client';
import { readConfiguration, SECRETS_DIRECTORY } from '@nyx/config';
import { assert, NyxError } from '@nyx/foundation';
import { readOwnSecret } from '../host/node-files.ts';

/** DRBD accepts at most 63 characters. */
const SECRET_LENGTH = 48;

/** Returns the shared secret of the DRBD resource `name`. Creates it only for a volume that is not in use yet. */
export async function replicationSecret(
  api: ApiClient,
  document: string,
  name: string,
  isInUse: boolean,
): Promise<string> {
  const secret = `drbd-${name}`;
  const path = join(SECRETS_DIRECTORY, secret);
  if (existsSync(path)) return (await readOwnSecret(path)).trim();
  if (isInUse || (await api.secrets()).some((each) => each.name === secret))
    throw new NyxError('NYX_HOST_SECRET_MISSING', `This host does not have the secret ${secret}.`, {
      remedy: `Copy /etc/drbd.d/${name}.res from the other host with mode 600, enter this host's disk in it, and repeat the command.`,
    });
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  // Random values would differ if both hosts ran the command at the same time.
  const key = await readOwnSecret(read.configuration.keyFile);
  const digest = createHmac('sha256', key).update(secret).digest('hex');
  const value = digest.slice(0, SECRET_LENGTH);
  await api.setSecret(secret, value);
  return value;
}
