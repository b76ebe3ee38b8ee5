/**
 * pnpm gen recording COMMIT
 *
 * Records the files of a release in test/recorded/releases, as root. The code of COMMIT runs a cluster in a lab for a few
 * minutes. An existing recording is never replaced. See docs/internals/stored-formats.md.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { commitNamed, exit, exportCommit, git, REPOSITORY } from '../other-build/checkout.ts';
import { archiveOf, pack } from './recordings.ts';

/** Throws if a file names one of these directories of the recording machine. */
function refuseLocalPaths(directory: string, paths: readonly string[]): void {
  for (const name of globSync('**', { cwd: directory })) {
    if (!statSync(join(directory, name)).isFile()) continue;
    const bytes = readFileSync(join(directory, name));
    const content = name.endsWith('.gz') ? gunzipSync(bytes) : bytes;
    const found = paths.find((path) => content.includes(path));
    if (found !== undefined) throw new Error(`${name} contains the local path ${found}`);
  }
}

const [name] = process.argv.slice(2);
const commit = commitNamed(name ?? exit(2, 'Name the commit of the release: pnpm gen recording COMMIT'));
const release: string = JSON.parse(git('show', `${commit}:package.json`)).version;
if (existsSync(archiveOf(release))) exit(1, `${release} already has a recording, which must not change.`);

const scratch = mkdtempSync(join(tmpdir(), 'nyx-recording-'));
try {
  const [cwd, output] = [join(scratch, 'source'), join(scratch, 'output')];
  exportCommit(commit, cwd);
  execFileSync('pnpm', ['install', '--frozen-lockfile', '--prefer-offline'], { cwd, stdio: 'inherit' });
  // In the release's tree, the imports of these programs resolve to the release's code.
  cpSync(import.meta.dirname, join(cwd, 'test/recorded'), { recursive: true });
  mkdirSync(output);
  const words = ['test/recorded/run-cluster.ts', output, join(scratch, 'lab')];
  execFileSync(join(cwd, 'node_modules/.bin/node'), words, { cwd, stdio: 'inherit' });
  refuseLocalPaths(output, [scratch, REPOSITORY]);
  pack(output, release);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
