/** Provides the Debian packages of this source tree, and rebuilds them when a source file is newer. */
import { execFileSync } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const REPOSITORY = join(import.meta.dirname, '..', '..', '..');
/** How long a build may take on a busy machine. */
export const BUILD_DEADLINE_MS = 1_200_000;
/** The Debian packages that are needed to build the package, or to satisfy its dependencies on the test hosts. */
const NEEDED = ['debhelper', 'lintian', 'ipmitool', 'kmod', 'resource-agents'];

type PackageName = 'nyx-cluster' | 'nyx-witness';

const outputOf = (program: string, words: readonly string[]): string =>
  execFileSync(program, words, { cwd: REPOSITORY, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();

/** Returns why the package cannot be built and installed on this machine, or `null` if it can. */
export function skipReasonForPackage(): string | null {
  try {
    outputOf('dpkg', ['--status', ...NEEDED]);
    return null;
  } catch {
    return `one of ${NEEDED.join(', ')} is not installed (pnpm lab packages --install --software)`;
  }
}

/**
 * Returns the path of an up-to-date package, which is not compressed. If several processes call this, one builds and
 * the others wait.
 */
export function currentPackage(name: PackageName = 'nyx-cluster'): string {
  mkdirSync(join(REPOSITORY, '.cache'), { recursive: true });
  return withLock(join(REPOSITORY, '.cache', 'package.lock'), () => buildIfOutdated(name));
}

/** Runs a build while no other process has the lock file at `path`. */
export function withLock<Result>(path: string, build: () => Result): Result {
  const lock = openSync(path, 'w');
  try {
    // The lock belongs to the open file description, so it is held after `flock` exits and is released when this
    // process dies.
    execFileSync('flock', ['3'], { stdio: ['ignore', 'ignore', 'inherit', lock], timeout: BUILD_DEADLINE_MS });
    return build();
  } finally {
    closeSync(lock);
  }
}

/** Returns the command that gives a test host the package's files, without running its scripts. */
export const unpackCommand = (name?: PackageName): string =>
  `dpkg-deb --fsys-tarfile '${currentPackage(name)}' | tar -C / --keep-directory-symlink -x`;

function buildIfOutdated(name: PackageName): string {
  const sources = outputOf('git', [
    'ls-files',
    'packages',
    'deploy',
    'docs',
    'CHANGELOG.md',
    'package.json',
    'pnpm-lock.yaml',
  ]).split('\n');
  const changedMs = Math.max(...sources.map((path) => modifiedMs(join(REPOSITORY, path))));
  const architecture = outputOf('dpkg', ['--print-architecture']);
  if (modifiedMs(builtPackage(name, architecture)) <= changedMs)
    execFileSync(join(REPOSITORY, 'deploy/package'), ['--quick'], { stdio: 'pipe', timeout: BUILD_DEADLINE_MS });
  return builtPackage(name, architecture);
}

/** Returns the path of the package in `.cache/dist/`, or an empty string if there is none. */
function builtPackage(name: PackageName, architecture: string): string {
  const built = join(REPOSITORY, '.cache', 'dist');
  try {
    const found = readdirSync(built).find(
      (file) => file.startsWith(`${name}_`) && file.endsWith(`_${architecture}.deb`),
    );
    return found === undefined ? '' : join(built, found);
  } catch {
    return '';
  }
}

/** Returns the file's modification time, or 0 if the file does not exist. */
const modifiedMs = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
