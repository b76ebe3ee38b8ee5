/** The private files that can differ between the hosts of a cluster, as a backup has them. */
import { isUtf8 } from 'node:buffer';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readSecretFile } from '@nyx/foundation/files';
import { type Static, Type } from 'typebox';
import { Check } from 'typebox/value';
import { SecretVersion } from '../core/secret-versions.ts';
import { SecretStore } from './secret-store.ts';

/** The files of a node's own site certificate, in the API's directory. */
const CERTIFICATE_FILES = ['certificate.pem', 'key.pem'] as const;

/** This is a stored format. A change needs a new format number of the backup, and a migration. */
const HostFiles = Type.Object({
  /** The text of each secret's file, by name. A file that was written by hand can have bytes that are not UTF-8. */
  secrets: Type.Record(Type.String(), Type.Union([Type.String(), Type.Object({ base64: Type.String() })])),
  /** The versions of those that a command has set or removed. The others were written by hand, or are outdated. */
  secretVersions: Type.Array(SecretVersion),
  /** The texts by file name. */
  certificate: Type.Partial(Type.Record(Type.Enum(CERTIFICATE_FILES), Type.String()), { additionalProperties: false }),
  /** DRBD's files in base64, by absolute path. Their comments can be in any encoding. */
  drbd: Type.Record(Type.String({ pattern: '^/' }), Type.String(), { additionalProperties: false }),
});
export type HostFiles = Static<typeof HostFiles>;

export const isHostFiles = (value: unknown): value is HostFiles => Check(HostFiles, value);

export interface HostDirectories {
  readonly secretsDirectory: string;
  readonly stateDirectory: string;
}

export const versionsFileIn = (stateDirectory: string): string => join(stateDirectory, 'secret-versions.json');

async function openStore({ secretsDirectory, stateDirectory }: HostDirectories): Promise<SecretStore> {
  const store = new SecretStore(secretsDirectory, versionsFileIn(stateDirectory));
  // Without their versions, the values count as written by hand.
  await store.load().catch(() => store.refresh());
  return store;
}

/** Reads the files that exist. `read` rejects with the file system's error. */
async function readAll<Content>(names: readonly string[], read: (name: string) => Promise<Content>) {
  const texts = new Map<string, Content>();
  for (const name of names) {
    await read(name).then(
      (text) => texts.set(name, text),
      (error: NodeJS.ErrnoException) => (error.code === 'ENOENT' ? null : Promise.reject(error)),
    );
  }
  return Object.fromEntries(texts);
}

const privateIn = (directory: string) => async (name: string) => (await readSecretFile(join(directory, name))).text;

async function secretIn(directory: string, name: string): Promise<HostFiles['secrets'][string]> {
  const { text, bytes } = await readSecretFile(join(directory, name));
  return isUtf8(bytes) ? text : { base64: bytes.toString('base64') };
}

/**
 * Reads this host's files, whether or not the manager is running. Rejects with `NYX_HOST_SECRET_WRITABLE` if another user can
 * have written a secret or a key, or with the file system's error.
 */
export async function readHostFiles(directories: HostDirectories, drbdPaths: readonly string[]): Promise<HostFiles> {
  const entries = (await openStore(directories)).entries();
  const names = entries.map(({ name }) => name);
  return {
    secrets: await readAll(names, (name) => secretIn(directories.secretsDirectory, name)),
    secretVersions: entries.flatMap(({ state, ...version }) => (state === 'current' ? [version] : [])),
    certificate: await readAll(CERTIFICATE_FILES, privateIn(join(directories.stateDirectory, 'api'))),
    drbd: await readAll(drbdPaths, (path) => readFile(path, 'base64')),
  };
}

/** Records that the files which a restore has written have these versions. The manager must not be running. */
export async function restoreSecretVersions(
  directories: HostDirectories,
  versions: HostFiles['secretVersions'],
): Promise<void> {
  await (await openStore(directories)).adopt(versions);
}
