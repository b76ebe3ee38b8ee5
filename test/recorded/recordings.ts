/** Packs and unpacks the recordings: the files that a cluster of each release has stored, and their content. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';

const DIRECTORY = join(import.meta.dirname, 'releases');
const SUFFIX = '.tar.zst';

/** The nodes of each recorded cluster. A recording has a directory for each, which stands for the root of that host. */
export const NODES = ['nyx-primary', 'nyx-secondary'] as const;

/** The password of the recorded users. Like the keys and tokens of a recording, it has never protected anything. */
export const PASSWORD = 'recorded passwörd';

export const archiveOf = (release: string): string => join(DIRECTORY, release + SUFFIX);

export const recordedReleases = (): readonly string[] =>
  readdirSync(DIRECTORY)
    .map((name) => basename(name, SUFFIX))
    .toSorted();

/** Throws if the release already has a recording. */
export function pack(directory: string, release: string): void {
  // The POSIX format keeps the exact modification times, by which Nyx recognizes the secrets that it has written.
  const words = ['--create', '--format=posix', '--sort=name', '--numeric-owner', '--directory', directory, '.'];
  const tar = execFileSync('tar', words, { maxBuffer: Infinity });
  const params = { [constants.ZSTD_c_compressionLevel]: 19, [constants.ZSTD_c_windowLog]: 25 };
  writeFileSync(archiveOf(release), zstdCompressSync(tar, { params }), { flag: 'wx' });
}

export function unpack(release: string, directory: string): void {
  mkdirSync(directory, { recursive: true });
  const input = zstdDecompressSync(readFileSync(archiveOf(release)));
  execFileSync('tar', ['--extract', '--no-same-owner', '--directory', directory], { input });
}
