/** Takes Node.js from a tarball of the Node.js project, after checking it against the project's list of checksums. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { architectureOf, type Runtime, sha256Of } from './runtime.ts';

const TARBALL = /^(node-v(\d+\.\d+\.\d+)-linux-(x64|arm64))\.tar\.(?:xz|gz)$/u;

export const isOfficialTarball = (path: string): boolean => TARBALL.test(basename(path));

/**
 * Extracts `bin/node` and `LICENSE` into `directory`. The result names no libraries, because only the binary knows them.
 * Throws unless the file `SHASUMS256.txt` beside the tarball has its checksum.
 */
export function takeOfficialRuntime(tarball: string, directory: string): Runtime {
  const [name, top = '', version = '', cpu = ''] = TARBALL.exec(basename(tarball)) ?? [];
  const download = `https://nodejs.org/dist/v${version}`;
  const list = join(dirname(tarball), 'SHASUMS256.txt');
  if (!existsSync(list))
    throw new Error(`${list} is missing. Download it from ${download}/, and verify its signature.`);
  const sha256 = sha256Of(tarball);
  if (!readFileSync(list, 'utf8').split('\n').includes(`${sha256}  ${name}`))
    throw new Error(`${tarball} does not have the checksum that ${list} names. Download both again from ${download}/.`);
  const options = ['--strip-components=1', '--no-same-owner', `--directory=${directory}`];
  execFileSync('tar', ['--extract', `--file=${tarball}`, ...options, `${top}/bin/node`, `${top}/LICENSE`]);
  const archives = [{ component: 'node', url: `${download}/${name}`, sha256 }];
  return { supplier: 'nodejs', architecture: architectureOf(cpu), version, archives, libraries: {} };
}
