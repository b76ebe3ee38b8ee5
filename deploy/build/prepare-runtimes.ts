/**
 * Verifies Node.js builds of known origin, and lays each out as DIRECTORY/ARCHITECTURE for `deploy/install`.
 *
 * Usage: `node deploy/build/prepare-runtimes.ts DIRECTORY RUNTIME...`
 *
 * RUNTIME is a tarball of the Node.js project, or a conda environment with conda-forge's package `nodejs`.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isCondaEnvironment, takeCondaRuntime } from './conda-runtime.ts';
import { isOfficialTarball, takeOfficialRuntime } from './official-runtime.ts';
import { architectureOf, DESCRIPTION_FILE, librariesIn, type Runtime } from './runtime.ts';

const TESTED = process.versions.node;
/** The oldest release on which the tests have passed. `@types/node` is no newer, so that the compiler rejects later APIs. */
const OLDEST = '26.10.0';
const isOlder = (version: string, than: string): boolean => version.localeCompare(than, 'en', { numeric: true }) < 0;
const majorOf = (version: string): number => Number.parseInt(version, 10);

/** The values of the field `e_machine` in an ELF header, which is at offset 18. */
const ELF_MACHINES = { amd64: 62, arm64: 183 };
const machineOf = (program: string): number | undefined => readFileSync(program)[18];

function take(source: string, directory: string): Runtime {
  if (!existsSync(source)) throw new Error(`${source} does not exist.`);
  if (isOfficialTarball(source)) return takeOfficialRuntime(source, directory);
  if (isCondaEnvironment(source)) return takeCondaRuntime(source, directory);
  throw new Error(
    `${source} is not a Node.js of known origin. A copy from npm is not accepted. ` +
      'Use a tarball node-vVERSION-linux-CPU.tar.xz of the Node.js project, or a conda-forge environment.',
  );
}

/**
 * Returns the `process.versions` of a runtime. A binary of another architecture cannot run here, so the answer comes
 * from the same release of the same supplier for this machine. The Node.js from npm can answer for the project's build.
 */
function versionsOf(
  { supplier, version }: Runtime,
  all: readonly Runtime[],
  directory: string,
): NodeJS.ProcessVersions {
  const native = architectureOf(process.arch);
  if (all.some((each) => each.architecture === native && each.supplier === supplier && each.version === version)) {
    const words = ['--print', 'JSON.stringify(process.versions)'];
    return JSON.parse(execFileSync(join(directory, native, 'bin/node'), words, { encoding: 'utf8' }));
  }
  if (supplier === 'nodejs' && version === TESTED) return process.versions;
  throw new Error(`The libraries of Node.js ${version} are unknown. Also pass the same release for ${native}.`);
}

/** Replaces `directory`. Throws, with a remedy, unless each source is a verified Node.js for an architecture of its own. */
export function prepareRuntimes(directory: string, sources: readonly string[]): void {
  rmSync(directory, { recursive: true, force: true });
  const runtimes = sources.map((source) => {
    const unpacked = join(directory, 'next');
    mkdirSync(unpacked, { recursive: true });
    const runtime = take(source, unpacked);
    const { architecture, version } = runtime;
    if (majorOf(version) !== majorOf(TESTED) || isOlder(version, OLDEST))
      throw new Error(`${source} has Node.js ${version}. Use Node.js ${majorOf(TESTED)}, at least ${OLDEST}.`);
    if (existsSync(join(directory, architecture)))
      throw new Error(`${source} is the second runtime for ${architecture}. Pass one for each architecture.`);
    if (isOlder(version, TESTED))
      process.stderr.write(`${source} has Node.js ${version}, which may lack security fixes of ${TESTED}.\n`);
    renameSync(unpacked, join(directory, architecture));
    return runtime;
  });
  for (const runtime of runtimes) {
    const { architecture, version } = runtime;
    if (machineOf(join(directory, architecture, 'bin/node')) !== ELF_MACHINES[architecture])
      throw new Error(`The Node.js for ${architecture} is not a program for that architecture. Download it again.`);
    const versions = versionsOf(runtime, runtimes, directory);
    if (versions.node !== version)
      throw new Error(`The Node.js named ${version} reports the version ${versions.node}. Download it again.`);
    // For a shared library, Node.js may report the version that it was compiled with, so conda's record wins.
    const libraries = { ...librariesIn(versions), ...runtime.libraries };
    writeFileSync(join(directory, architecture, DESCRIPTION_FILE), JSON.stringify({ ...runtime, libraries }));
  }
}

if (import.meta.main) {
  const [directory = '', ...sources] = process.argv.slice(2);
  try {
    prepareRuntimes(directory, sources);
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n`);
    process.exitCode = 1;
  }
}
