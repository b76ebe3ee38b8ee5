/**
 * Locks a replaced host out of the cluster: `join` and `restore` end by rotating the key that the old host still has.
 * A file on the new host lists the digests of that key, so a command that is run again finishes an interrupted rotation.
 * The manager reports that file to the cluster, which shows a problem until the key is rotated.
 */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { readConfiguration } from '@nyx/config';
import { isNyxError, marked, NyxError } from '@nyx/foundation';
import { keyDigest, RETIRED_KEYS_NAME } from '@nyx/membership/key-file';
import type { CommandContext } from '../command.ts';
import { CONFIGURATION_FILE, type FileToInstall, readOwn, STATE_DIRECTORY } from '../host/node-files.ts';

const RETIRED_KEYS_FILE = join(STATE_DIRECTORY, RETIRED_KEYS_NAME);
const RETRY_MS = 500;

/** The first line of a key file names its format, and each further line is a key. */
const digestsOf = (keyFileText: string): readonly string[] =>
  keyFileText
    .trimEnd()
    .split('\n')
    .slice(1)
    .map((key) => keyDigest(Buffer.from(key, 'hex')));

/** Returns the file that makes {@link retireKeys} replace the keys of this key file. */
export const retiredKeysFile = (keyFileText: string): FileToInstall => ({
  path: RETIRED_KEYS_FILE,
  text: `${digestsOf(keyFileText).join('\n')}\n`,
});

/** Whether this host's key file still has a key that a replaced host knows. */
export function hasRetiredKey(): boolean {
  if (!existsSync(RETIRED_KEYS_FILE)) return false;
  const read = readConfiguration(readOwn(CONFIGURATION_FILE), CONFIGURATION_FILE);
  const retired = readOwn(RETIRED_KEYS_FILE);
  return !read.ok || digestsOf(readOwn(read.configuration.keyFile)).some((digest) => retired.includes(digest));
}

/**
 * Rotates the cluster key if a replaced host knows it, and returns whether that was needed. Rejects with
 * `NYX_RING_KEY_NOT_REPLACED` if no attempt succeeds within `timeoutMs`, for example because a node is offline.
 */
export async function retireKeys(context: CommandContext, timeoutMs: number): Promise<boolean> {
  if (!hasRetiredKey()) return false;
  // A node that has just started may not take part yet, and hosts that are restored together rotate at the same time.
  for (const startMs = performance.now(); hasRetiredKey();) {
    try {
      await context.api().rotateKey();
      break;
    } catch (error) {
      if (!isNyxError(error) || error.code !== 'NYX_RING_KEY_NOT_REPLACED') throw error;
      if (performance.now() - startMs > timeoutMs) {
        const remedy = 'Keep the old host off. When all nodes are online, run this command again.';
        throw new NyxError(error.code, error.message, { remedy, cause: error });
      }
      await delay(RETRY_MS, undefined, { signal: context.signal });
    }
  }
  rmSync(RETIRED_KEYS_FILE, { force: true });
  const { terminal, program } = context;
  terminal.print('The cluster key was rotated, so no replaced host can join again. All sessions have ended.');
  terminal.print(
    marked`Make a new backup, and give the new CA certificate to remote clients: [[${program} certificate show]]`,
  );
  return true;
}
