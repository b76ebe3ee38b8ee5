/** Builds the Debian package of the latest release from the Git history, once. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { findCommit, REPOSITORY } from '../../other-build/checkout.ts';
import { BUILD_DEADLINE_MS, withLock } from './nyx-package.ts';

export const RELEASE = { version: '1.0.0-rc.5', featureLevel: 1, commit: '129e4bbe6f24f972fd17fb9fc77100649e0caeff' };

/** A clone, unlike an exported tree, gives the package the version that users have. */
const BUILD = `git clone --quiet --shared --no-checkout "$0" .
git checkout --quiet --detach "$1"
npx -y pnpm@12 install --frozen-lockfile --prefer-offline
deploy/package --quick
install -m 644 .cache/dist/nyx-cluster_*.deb "$2.new"
mv "$2.new" "$2"`;

/** Returns why the package of the release cannot be built from this checkout, or `null` if it can. */
export const skipReasonForRelease = (): string | null =>
  findCommit(RELEASE.commit) === null
    ? `the Git history lacks ${RELEASE.version} (commit ${RELEASE.commit.slice(0, 9)})`
    : null;

/**
 * Returns the path of the release's uncompressed package `nyx-cluster`. It is kept beside the Debian roots of the test
 * hosts. The first call can take {@link BUILD_DEADLINE_MS}.
 */
export function releasedPackage(): string {
  const path = join(process.env.NYX_TEST_ROOTS ?? join(REPOSITORY, '.cache', 'roots'), `nyx-${RELEASE.commit}.deb`);
  mkdirSync(dirname(path), { recursive: true });
  withLock(`${path}.lock`, () => {
    if (existsSync(path)) return;
    const cwd = mkdtempSync(join(tmpdir(), 'nyx-release-'));
    try {
      const words = ['-euc', BUILD, REPOSITORY, RELEASE.commit, path];
      execFileSync('sh', words, { cwd, stdio: 'pipe', timeout: BUILD_DEADLINE_MS });
    } finally {
      rmSync(cwd, { recursive: true, force: true });
    }
  });
  return path;
}
