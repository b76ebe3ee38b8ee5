/** Provides another commit of this repository to the programs that compare two builds. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const REPOSITORY = join(import.meta.dirname, '..', '..');

export const git = (...words: string[]): string =>
  execFileSync('git', words, { cwd: REPOSITORY, encoding: 'utf8' }).trim();

export function exit(status: number, message: string): never {
  (status === 0 ? process.stdout : process.stderr).write(`${message}\n`);
  process.exit(status);
}

export function commitNamed(name: string): string {
  try {
    return git('rev-parse', '--verify', '--quiet', `${name}^{commit}`);
  } catch {
    return exit(2, `This repository has no commit ${name}. If the clone is shallow, run: git fetch --unshallow`);
  }
}

/** Returns a directory with the sources of `commit`, and with the dependencies of its own lock file. */
export function checkOut(commit: string): string {
  const cwd = join(REPOSITORY, '.cache', 'builds', commit);
  const marker = join(cwd, 'installed');
  if (existsSync(marker)) return cwd;
  mkdirSync(cwd, { recursive: true });
  const input = execFileSync('git', ['--git-dir', git('rev-parse', '--absolute-git-dir'), 'archive', commit], {
    maxBuffer: Infinity,
  });
  execFileSync('tar', ['-x'], { cwd, input });
  const install = ['install', '--frozen-lockfile', '--prefer-offline', '--prod', '--filter', '@nyx/crm...'];
  execFileSync('pnpm', install, { cwd, stdio: 'inherit' });
  writeFileSync(marker, '');
  return cwd;
}
