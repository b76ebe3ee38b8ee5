/** The Debian package of this source tree, as hosts install it; built where a source is newer. */
import { execFileSync } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const REPOSITORY = join(import.meta.dirname, '..', '..');
/** How long a build may take on a busy machine. */
export const BUILD_DEADLINE_MS = 1_200_000;
/** The Debian packages without which none can be built, or whose programs its dependencies promise. */
const NEEDED = ['debhelper', 'lintian', 'fence-agents', 'ipmitool', 'kmod', 'resource-agents'];

const outputOf = (program: string, words: readonly string[]): string =>
  execFileSync(program, words, { cwd: REPOSITORY, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();

/** Why no package can be built and installed here, or `null`. */
export function reasonAgainstPackage(): string | null {
  try {
    outputOf('dpkg', ['--status', ...NEEDED]);
    return null;
  } catch {
    return `one of ${NEEDED.join(', ')} is not installed (pnpm lab packages --install --software)`;
  }
}

/** The path of the package. Takes some minutes where it has to be built. Of concurrent callers, one builds it and the others wait. */
export function currentPackage(): string {
  mkdirSync(join(REPOSITORY, '.cache'), { recursive: true });
  const lock = openSync(join(REPOSITORY, '.cache', 'package.lock'), 'w');
  try {
    // The lock belongs to the open file, so it outlasts `flock` and ends with this process at the latest.
    execFileSync('flock', ['3'], { stdio: ['ignore', 'ignore', 'inherit', lock], timeout: BUILD_DEADLINE_MS });
    return buildIfOutdated();
  } finally {
    closeSync(lock);
  }
}

function buildIfOutdated(): string {
  const sources = outputOf('git', ['ls-files', 'packages', 'deploy', 'package.json', 'pnpm-lock.yaml']).split('\n');
  const changedMs = Math.max(...sources.map((path) => modifiedMs(join(REPOSITORY, path))));
  const architecture = outputOf('dpkg', ['--print-architecture']);
  if (modifiedMs(builtPackage(architecture)) <= changedMs)
    execFileSync(join(REPOSITORY, 'deploy/package'), { stdio: 'pipe', timeout: BUILD_DEADLINE_MS });
  return builtPackage(architecture);
}

/** Empty where there is none. */
function builtPackage(architecture: string): string {
  const built = join(REPOSITORY, 'dist');
  try {
    const name = readdirSync(built).find((file) => file.startsWith('nyx_') && file.endsWith(`_${architecture}.deb`));
    return name === undefined ? '' : join(built, name);
  } catch {
    return '';
  }
}

/** 0 where there is no such file: one that was deleted has no time of its own. */
const modifiedMs = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
