/** Provides another commit of this repository to the programs that compare two builds. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const REPOSITORY = join(import.meta.dirname, '..', '..');

export const git = (...words: string[]): string =>
  execFileSync('git', words, { cwd: REPOSITORY, encoding: 'utf8' }).trim();

export function exit(status: number, message: string): never {
  (status === 0 ? process.stdout : process.stderr).write(`${message}\n`);
  process.exit(status);
}

export const PIN_FILE = join(import.meta.dirname, 'pinned-commit');

const IS_REPOSITORY = existsSync(join(REPOSITORY, '.git'));

const adviceFor = (inRepository: string): string =>
  IS_REPOSITORY ? inRepository : 'This directory is not a Git repository. Use a clone.';

const UNSHALLOW = 'In a shallow clone, run: git fetch --unshallow';

/** Returns the hash of a commit, or `null` if this tree lacks it, or is not a repository. */
export function findCommit(name: string): string | null {
  if (!IS_REPOSITORY) return null;
  try {
    return git('rev-parse', '--verify', '--quiet', `${name}^{commit}`);
  } catch {
    return null;
  }
}

export const commitNamed = (name: string): string =>
  findCommit(name) ?? exit(2, `The commit ${name} is missing. ${adviceFor(UNSHALLOW)}`);

/** Returns the named commit, or by default the pinned one. If that is missing, exits with 3, which counts as skipped. */
export function commitToCompare(name: string | undefined): string {
  if (name !== undefined) return commitNamed(name);
  const pinned = readFileSync(PIN_FILE, 'utf8').trim();
  const advice = adviceFor(`${UNSHALLOW}. In a new repository, run: pnpm compare build --pin`);
  return findCommit(pinned) ?? exit(3, `Skipped: the pinned commit ${pinned.slice(0, 8)} is missing. ${advice}`);
}

/** Writes the sources of `commit` to a directory. */
export function exportCommit(commit: string, cwd: string): void {
  mkdirSync(cwd, { recursive: true });
  const input = execFileSync('git', ['--git-dir', git('rev-parse', '--absolute-git-dir'), 'archive', commit], {
    maxBuffer: Infinity,
  });
  execFileSync('tar', ['-x'], { cwd, input });
}

/** Returns a directory with the sources of `commit`, and with the dependencies of its own lock file. */
export function checkOut(commit: string): string {
  const cwd = join(REPOSITORY, '.cache', 'builds', commit);
  const marker = join(cwd, 'installed');
  if (existsSync(marker)) return cwd;
  exportCommit(commit, cwd);
  const install = ['install', '--frozen-lockfile', '--prefer-offline', '--prod', '--filter', '@nyx/crm...'];
  execFileSync('pnpm', install, { cwd, stdio: 'inherit' });
  writeFileSync(marker, '');
  return cwd;
}
