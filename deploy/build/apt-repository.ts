/** Builds a signed apt repository with aptly, and the files with which a host uses it. See sources.list(5). */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

/** The names of the packages in each suite. A host that follows `releases` never gets a candidate from `apt upgrade`. */
const SUITES = { releases: /_[\d.]+_/u, candidates: /_/u };

/**
 * Writes `apt/` and one `nyx-SUITE.sources` for each suite into `directory`, which will be hosted at `url`. All versions
 * among `packages` stay installable, so that a cluster can add a node of its own version, or downgrade.
 */
export function writeAptRepository(directory: string, packages: readonly string[], url: string, key: string): void {
  const rootDir = mkdtempSync(join(tmpdir(), 'nyx-aptly-'));
  const settings = join(rootDir, 'aptly.conf');
  const aptly = (...words: readonly string[]) =>
    execFileSync('aptly', [`-config=${settings}`, ...words], { stdio: 'pipe' });
  try {
    writeFileSync(settings, JSON.stringify({ rootDir, gpgProvider: 'gpg2', architectures: ['amd64', 'arm64'] }));
    for (const [suite, names] of Object.entries(SUITES)) {
      const members = packages.filter((path) => names.test(basename(path)));
      aptly('repo', 'create', `-distribution=${suite}`, '-component=main', suite);
      if (members.length > 0) aptly('repo', 'add', suite, ...members);
      aptly('publish', 'repo', '-batch', `-gpg-key=${key}`, '-origin=Nyx', '-label=Nyx', '-skip-contents', suite);
      writeFileSync(
        join(directory, `nyx-${suite}.sources`),
        `Types: deb\nURIs: ${url}/apt\nSuites: ${suite}\nComponents: main\nSigned-By: /etc/apt/keyrings/nyx.asc\n`,
      );
    }
    cpSync(join(rootDir, 'public'), join(directory, 'apt'), { recursive: true });
  } finally {
    rmSync(rootDir, { recursive: true, force: true });
  }
}
