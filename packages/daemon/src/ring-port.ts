/** Remembers the ports on which this node has run, so that only an explicit `ring-port` changes them (decision 0119). */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setsRingPort } from '@nyx/config';
import { type Log, NyxError } from '@nyx/foundation';
import { replaceFile } from '@nyx/foundation/files';
import type { DaemonOptions } from './command-line.ts';
import { isBootstrapped, type LocalConfiguration, nodeNameIn } from './local-configuration.ts';

const recordIn = (stateDirectory: string): string => join(stateDirectory, 'ring-port');

const recordedPort = async (stateDirectory: string): Promise<number | null> =>
  Number(await readFile(recordIn(stateDirectory), 'utf8').catch(() => '')) || null;

/** Throws `NYX_HOST_CONFIGURATION_UNUSABLE` if the default would move a member of a cluster to other ports. */
export async function refuseImplicitPortChange(
  { configurationFile, stateDirectory }: Pick<DaemonOptions, 'configurationFile' | 'stateDirectory'>,
  { configuration: { ports }, document }: Pick<LocalConfiguration, 'configuration' | 'document'>,
): Promise<void> {
  const last = await recordedPort(stateDirectory);
  if (last === ports.ring || setsRingPort(document) || !isBootstrapped(stateDirectory)) return;
  // The name is recorded after the port. If both are missing, the disk has refused them, which must not prevent a start.
  if (last === null && !existsSync(nodeNameIn(stateDirectory))) return;
  throw new NyxError(
    'NYX_HOST_CONFIGURATION_UNUSABLE',
    `${configurationFile} has no ring-port, so this node would move from ${last === null ? 'an unknown port' : `port ${last}`} to UDP port ${ports.ring}.`,
    { remedy: `Add the port that the other nodes use to the file: ring-port: ${last ?? 'PORT'}` },
  );
}

/** Records the port with which the ring starts, and logs a change. Rejects with the file system's error. */
export async function recordRingPort(stateDirectory: string, port: number, log: Log): Promise<void> {
  const last = await recordedPort(stateDirectory);
  if (last === port) return;
  if (last !== null)
    log.log('warn', `ring-port has changed from ${last} to ${port}; this node reaches only peers with the same port`);
  await replaceFile(recordIn(stateDirectory), `${port}\n`);
}
