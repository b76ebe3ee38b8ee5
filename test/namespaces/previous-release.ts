/** Finds the previous release in the git history, and builds its Debian package with its own scripts and dependencies. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { BUILD_DEADLINE_MS } from './nyx-package.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..');

/**
 * Returns the last commit before package.json got its present version, or `null` if the clone is too shallow or there is no
 * history. Throws if a complete history has no such commit.
 */
export function previousReleaseCommit(repository = REPOSITORY): string | null {
  const git = (...words: string[]) => spawnSync('git', words, { cwd: repository, encoding: 'utf8' }).stdout.trim();
  const { version } = JSON.parse(readFileSync(join(repository, 'package.json'), 'utf8'));
  const [raised] = git('log', '--reverse', '--format=%H', `-S"version": "${version}"`, '--', 'package.json').split(
    '\n',
  );
  const commit = git('rev-parse', '--quiet', '--verify', raised ? `${raised}^` : 'HEAD');
  if (commit === '' && git('rev-parse', '--is-shallow-repository') === 'false')
    throw new Error(`the git history has no version before ${version}`);
  return commit || null;
}

/** Builds commit $0 into the file $1. Programs earlier in the PATH omit the checks and the compression, which take minutes. */
const BUILD = `work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/source" "$work/bin"
git archive "$0" | tar --extract --directory="$work/source"
cd "$work/source"
npx -y pnpm@12 install --frozen-lockfile --prefer-offline
for program in lintian npm; do ln -s /bin/true "$work/bin/$program"; done
printf '#!/bin/sh\\nexec /usr/bin/dh_builddeb -- -Znone\\n' | install /dev/stdin "$work/bin/dh_builddeb"
PATH=$work/bin:$PATH deploy/package
install -D -m 644 dist/nyx_*.deb "$1.$$"
mv "$1.$$" "$1"`;

/** Returns the path of the uncompressed package of `commit`, and builds it unless it is cached. */
export function packageOfCommit(commit: string): string {
  const built = join(REPOSITORY, '.cache', 'releases', `${commit}.deb`);
  if (!existsSync(built))
    execFileSync('sh', ['-euc', BUILD, commit, built], { cwd: REPOSITORY, stdio: 'pipe', timeout: BUILD_DEADLINE_MS });
  return built;
}
