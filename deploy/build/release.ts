/**
 * `pnpm release`: adds the version of this commit to a directory that a static web server can host. It uploads nothing.
 * See docs/internals/releasing.md.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { writeAptRepository } from './apt-repository.ts';
import { publishedUrl } from './publisher.ts';
import { publicKeyOf, signChecksums, verifiedPackages } from './signing.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..');
/** The Debian package of each program that a release needs. */
const TOOLS = { dh: 'debhelper', rpmbuild: 'rpm', aptly: 'aptly', gpg: 'gnupg', git: 'git' };

const USAGE = `Usage: deploy/pnpm release --key FINGERPRINT [--output DIRECTORY] RUNTIME...

Build the packages, their bills of materials and checksums, and a signed apt repository.

  RUNTIME             the Node.js for one architecture: a tarball of the Node.js project, with its
                      SHASUMS256.txt beside it, or a conda-forge environment
  --key FINGERPRINT   the GnuPG key that signs the release
  --output DIRECTORY  the directory to publish, with the earlier versions (dist/release)`;

const outputOf = (program: string, ...words: readonly string[]): string =>
  execFileSync(program, words, { cwd: REPOSITORY, encoding: 'utf8', stdio: 'pipe' });

/** Runs a build script, which explains its own errors. */
function build(script: string, words: readonly string[], env = process.env): void {
  const { status } = spawnSync(join(REPOSITORY, script), words, { env, stdio: 'inherit' });
  if (status !== 0) throw new Error(`${script} failed. Nothing was released.`);
}

function requireTools(): void {
  const missing = Object.entries(TOOLS).flatMap(([program, name]) =>
    spawnSync('sh', ['-c', `command -v ${program}`]).status === 0 ? [] : name,
  );
  if (missing.length > 0) throw new Error(`Build tools are missing. Run: apt-get install ${missing.join(' ')}`);
}

/** The packages contain files from `node_modules`, so it matters which program wrote them. */
function requirePinnedPnpm(): void {
  const versionIn = (path: string) => /\bpnpm@([\d.]+)/u.exec(readFileSync(join(REPOSITORY, path), 'utf8'))?.[1];
  const [pinned, used] = ['deploy/pnpm', 'node_modules/.modules.yaml'].map(versionIn);
  if (used !== pinned)
    throw new Error(
      `A release needs pnpm ${pinned}, but ${used} installed the dependencies. Run deploy/pnpm release in a fresh clone.`,
    );
}

/** The packages would include untracked and ignored files among the documents, so those count as changes too. */
function requireCommit(): void {
  const changes =
    outputOf('git', 'status', '--porcelain') ||
    outputOf('git', 'status', '--porcelain', '--ignored', 'docs', 'deploy/ansible');
  if (changes !== '') throw new Error(`A release is built from a commit. Commit or remove these changes:\n${changes}`);
  if (outputOf('git', 'rev-parse', '--is-shallow-repository').trim() === 'true')
    throw new Error('The version depends on the whole history, but this clone is shallow. Run: git fetch --unshallow');
}

/** Writes the files of this version into `directory`. */
function buildVersion(directory: string, runtimes: readonly string[]): void {
  build('deploy/package', runtimes, { ...process.env, NYX_OUTPUT: directory });
  const packages = globSync(join(directory, '*.deb'));
  for (const path of packages) {
    const bill = `./usr/share/doc/${basename(path).replace(/_.*/u, '')}/sbom.cdx.json`;
    const text = outputOf('sh', '-c', 'dpkg-deb --fsys-tarfile "$0" | tar --extract --to-stdout "$1"', path, bill);
    writeFileSync(path.replace(/deb$/u, 'cdx.json'), text);
  }
  build('deploy/package-rpm', packages);
  mkdirSync(join(directory, 'untested-rpm'));
  for (const name of globSync('*.rpm', { cwd: directory }))
    renameSync(join(directory, name), join(directory, 'untested-rpm', name));
  writeFileSync(join(directory, 'CHANGELOG.md'), readFileSync(join(REPOSITORY, 'CHANGELOG.md')));
}

/** Changes `output` only after everything has been built and signed. */
function release(output: string, key: string, runtimes: readonly string[]): void {
  const publisher = readFileSync(join(REPOSITORY, 'deploy/publisher'), 'utf8');
  const url = publishedUrl(publisher);
  requireTools();
  requireCommit();
  requirePinnedPnpm();
  const publicKey = publicKeyOf(key);
  const version = outputOf(join(REPOSITORY, 'deploy/version')).trim();
  const published = join(output, 'versions', version);
  if (existsSync(published))
    throw new Error(`${published} exists, and a version must never change. If it was not uploaded, delete it.`);
  const earlier = globSync('versions/*', { cwd: output }).flatMap((each) => verifiedPackages(join(output, each), key));
  const [dropped] = globSync('apt/pool/**/*.deb', { cwd: output }).filter(
    (each) => !each.includes(`_${version}_`) && !earlier.some((path) => basename(path) === basename(each)),
  );
  if (dropped !== undefined)
    throw new Error(
      `The version of ${dropped} is missing from ${output}/versions. Restore it, or delete that file too.`,
    );

  const isNew = mkdirSync(output, { recursive: true }) !== undefined;
  // Inside `output`, no rename crosses file systems.
  const staging = mkdtempSync(join(output, '.staging-'));
  const [files, index] = [join(staging, 'version'), join(staging, 'index')];
  try {
    mkdirSync(index);
    buildVersion(files, runtimes);
    signChecksums(files, key);
    writeAptRepository(index, [...earlier, ...verifiedPackages(files, key)], url, key);
    writeFileSync(join(index, 'nyx.asc'), publicKey);
    writeFileSync(join(index, 'publisher'), publisher);
    mkdirSync(join(output, 'versions'), { recursive: true });
    for (const name of readdirSync(index)) {
      rmSync(join(output, name), { recursive: true, force: true });
      renameSync(join(index, name), join(output, name));
    }
    renameSync(files, published);
  } finally {
    rmSync(isNew && !existsSync(published) ? output : staging, { recursive: true, force: true });
  }
  if (version.includes('.g'))
    console.log('This is a development build, because this commit did not date the changelog.');
  console.log(`Version ${version} is ready. Upload ${output} to ${url}.`);
}

try {
  // The web server must be able to read the files.
  process.umask(0o022);
  const { values, positionals } = parseArgs({
    options: { key: { type: 'string' }, output: { type: 'string' }, help: { type: 'boolean' } },
    allowPositionals: true,
  });
  // pnpm runs scripts in the repository's root. An absolute path is also never taken for an architecture.
  const fromCaller = (path: string): string => resolve(process.env.INIT_CWD ?? '', path);
  if (values.help) console.log(USAGE);
  else if (values.key === undefined || positionals.length === 0) throw new Error(USAGE);
  else release(fromCaller(values.output ?? join(REPOSITORY, 'dist/release')), values.key, positionals.map(fromCaller));
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}
