/**
 * Creates and reads the cluster key file, and checks its permissions.
 *
 * The first line is `nyx-key 1`. Each further line is one key in hexadecimal, starting with the key used for
 * encryption. During a key rotation the file has two keys. See docs/internals/membership/protection.md.
 */
import { createHash, randomBytes } from 'node:crypto';
import type { Stats } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { marked, NyxError, restrictAccess } from '@nyx/foundation';
import { exposureOf, isRefusedPath, replaceFile, withPlainFile } from '@nyx/foundation/files';
import { SHARED_KEY_BYTES } from './node-keyring.ts';

const FORMAT_LINE = 'nyx-key 1';
const FILE_BYTES_MAX = 4096;
const KEY_LINE = /^[0-9a-f]{64}$/;

/** Generates a random cluster key. */
export function generateKey(): Uint8Array {
  return new Uint8Array(randomBytes(SHARED_KEY_BYTES));
}

/** Returns the contents of a key file with these keys. */
export function formatKeyFile(keys: readonly Uint8Array[]): string {
  return `${[FORMAT_LINE, ...keys.map((key) => Buffer.from(key).toString('hex'))].join('\n')}\n`;
}

/** The file in the state directory that lists the digests of the keys which a replaced host has, one per line. */
export const RETIRED_KEYS_NAME = 'retired-keys';

/** Returns a digest that identifies a key, and reveals nothing about it. */
export const keyDigest = (key: Uint8Array): string =>
  createHash('sha256').update('nyx key digest').update(key).digest('hex').slice(0, 16);

/**
 * Replaces the key file atomically and durably, so a power failure leaves either the old or the new file. Does not
 * block, because a slow disk would stall the ring and get this node fenced. Rejects with file system errors.
 */
export function replaceKeyFile(path: string, keys: readonly Uint8Array[]): Promise<void> {
  return replaceFile(path, formatKeyFile(keys));
}

/**
 * Returns the keys in the file at `path`, starting with the encryption key. Throws a {@link NyxError} with the path and
 * a fix if the file is missing, writable by other users, planted by one, or malformed. The manager reports a readable one.
 */
export async function readKeyFile(path: string): Promise<readonly Uint8Array[]> {
  const file = await openKeyFile(path);
  try {
    checkStatus(path, await file.stat());
    return parseKeyFile(path, await file.readFile('utf8'));
  } finally {
    await file.close();
  }
}

async function openKeyFile(path: string): Promise<FileHandle> {
  try {
    return await withPlainFile(path, (file) => open(file, 'r'));
  } catch (cause) {
    if (isRefusedPath(cause)) {
      const message = `The cluster key ${path} is not a regular file, or another user may have linked it there.`;
      const remedy = 'Remove it, and copy the key file from another node.';
      throw new NyxError('NYX_RING_KEY_UNREADABLE', message, { data: { path }, remedy });
    }
    const code = (cause as NodeJS.ErrnoException).code ?? '';
    if (code === 'ENOENT') {
      throw new NyxError('NYX_RING_KEY_MISSING', `The cluster key ${path} does not exist.`, {
        data: { path },
        remedy: marked`Copy the key file from another node. If this is a new cluster, first run on one node: [[nyxctl key generate ${path}]]`,
      });
    }
    throw new NyxError('NYX_RING_KEY_UNREADABLE', `Cannot read the cluster key ${path} (${code}).`, {
      data: { path, reason: code },
      cause,
    });
  }
}

function checkStatus(path: string, stats: Stats): void {
  if (exposureOf(stats) !== 'writable') return;
  const mode = (stats.mode & 0o777).toString(8).padStart(4, '0');
  const message = `Users other than root can change the cluster key ${path} (owner ${stats.uid}, mode ${mode}).`;
  throw new NyxError('NYX_RING_KEY_WRITABLE', message, {
    data: { path, mode, owner: stats.uid },
    remedy:
      marked`Run \`${restrictAccess(path)}\`, and compare the file with that of another node. ` +
      marked`Once nyxd runs, replace the key: [[nyxctl key rotate]]`,
  });
}

/** Returns the keys in `text`. Throws `NYX_RING_KEY_MALFORMED`, whose message names `path` and shows no key. */
export function parseKeyFile(path: string, text: string): readonly Uint8Array[] {
  const lines = text.trimEnd().split('\n');
  const malformed = (message: string): NyxError =>
    new NyxError('NYX_RING_KEY_MALFORMED', message, {
      data: { path },
      remedy: marked`Copy the key file from another node. If this is a new cluster, first run on one node: [[nyxctl key generate ${path} --force]]`,
    });
  if (text.length > FILE_BYTES_MAX)
    throw malformed(`The cluster key ${path} has ${text.length} bytes, but a key file has at most ${FILE_BYTES_MAX}.`);
  if (lines[0] !== FORMAT_LINE)
    throw malformed(`The cluster key ${path} does not begin with the line "${FORMAT_LINE}".`);
  const keyLines = lines.slice(1);
  if (keyLines.length === 0) throw malformed(`The cluster key ${path} contains no key.`);
  keyLines.forEach((line, index) => {
    const digits = SHARED_KEY_BYTES * 2;
    if (!KEY_LINE.test(line)) {
      throw malformed(
        `The cluster key ${path} has ${line.length} characters in line ${index + 2}, ` +
          `where ${digits} hexadecimal digits are expected.`,
      );
    }
  });
  return keyLines.map((line) => new Uint8Array(Buffer.from(line, 'hex')));
}
