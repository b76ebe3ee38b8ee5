/** Signs and verifies the checksums of a version with GnuPG. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sha256Of } from './runtime.ts';

const LIST = 'SHA256SUMS';

const gpg = (words: readonly string[], input = ''): string =>
  execFileSync('gpg', ['--batch', ...words], { input, encoding: 'utf8', stdio: 'pipe' });

const signature = (key: string, text: string): string =>
  gpg(['--local-user', key, '--digest-algo', 'SHA256', '--armor', '--detach-sign'], text);

/** Returns the public key in ASCII armor. Throws unless `key` is the full fingerprint of a key that can sign now. */
export function publicKeyOf(key: string): string {
  if (!/^[\dA-F]{40}$/iu.test(key))
    throw new Error('--key needs the 40 digits of a fingerprint. See: gpg --list-secret-keys');
  try {
    signature(key, 'test');
  } catch (error) {
    throw new Error(`gpg cannot sign with the key ${key}. See: gpg --list-secret-keys\n${(error as Error).message}`);
  }
  return gpg(['--armor', '--export-options', 'export-minimal', '--export', key]);
}

/** Returns the lines of `SHA256SUMS` for the files that are below `directory` now. */
const checksumsOf = (directory: string): readonly string[] =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => ![LIST, `${LIST}.asc`].includes(file) && statSync(join(directory, file)).isFile())
    .toSorted()
    .map((file) => `${sha256Of(join(directory, file))}  ${file}`);

/** Writes `SHA256SUMS` for all files below `directory`, and its signature `SHA256SUMS.asc`. */
export function signChecksums(directory: string, key: string): void {
  const list = `${checksumsOf(directory).join('\n')}\n`;
  writeFileSync(join(directory, LIST), list);
  writeFileSync(join(directory, `${LIST}.asc`), signature(key, list));
}

/**
 * Returns the paths of the Debian packages that `key` has signed in `directory`. Throws if any file was changed, added or
 * removed: the directory may have come back from the web server, and a new release must not vouch for an intruder's file.
 */
export function verifiedPackages(directory: string, key: string): readonly string[] {
  const list = join(directory, LIST);
  const words = ['--batch', '--status-fd=1', '--verify', `${list}.asc`, list];
  const { status, stdout } = spawnSync('gpg', words, { encoding: 'utf8' });
  if (status !== 0 || !new RegExp(`^\\[GNUPG:\\] VALIDSIG .*\\b${key}\\b`, 'imu').test(stdout))
    throw new Error(`${list} is not signed with the key ${key}. Restore the directory from a trusted copy.`);
  const [signed, present] = [readFileSync(list, 'utf8').trimEnd().split('\n'), checksumsOf(directory)];
  const pathOf = (line: string): string => join(directory, line.replace(/^\w+ {2}/u, ''));
  const changed = [...signed, ...present].find((line) => !signed.includes(line) || !present.includes(line));
  if (changed !== undefined)
    throw new Error(`${pathOf(changed)} has changed since its release. Restore the directory from a trusted copy.`);
  return signed.filter((line) => line.endsWith('.deb')).map(pathOf);
}
