/** Describes the Node.js that a package ships: who built it, from which files it was taken, and which libraries it has. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageAt } from './bundled-packages.ts';

export type Supplier = 'nodejs' | 'conda-forge' | 'npm';

/** A file that the supplier has published. */
export interface Archive {
  /** `node`, or a key of {@link Runtime.libraries}. */
  readonly component: string;
  /** A download address or a package URL. */
  readonly url: string;
  readonly sha256?: string;
}

export interface Runtime {
  readonly supplier: Supplier;
  /** Debian's name of the architecture. */
  readonly architecture: 'amd64' | 'arm64';
  readonly version: string;
  readonly archives: readonly Archive[];
  /** The version of each library, by its usual name. */
  readonly libraries: Readonly<Record<string, string>>;
}

/** The {@link Runtime} of a prepared directory, which also has `bin/node`, `LICENSE` and possibly `lib/`. */
export const DESCRIPTION_FILE = 'runtime.json';

/** The entries of `process.versions` that are not libraries inside Node.js. */
const NOT_LIBRARIES = ['node', 'modules', 'napi', 'unicode'];
const LIBRARY_NAMES: Readonly<Record<string, string>> = { ares: 'c-ares', uv: 'libuv', tz: 'tzdata' };

export const sha256Of = (path: string): string => createHash('sha256').update(readFileSync(path)).digest('hex');

export const architectureOf = (cpu: string): Runtime['architecture'] =>
  /arm64|aarch64/u.test(cpu) ? 'arm64' : 'amd64';

/** Returns the libraries that the `process.versions` of a Node.js names. */
export const librariesIn = (versions: NodeJS.ProcessVersions): Runtime['libraries'] =>
  Object.fromEntries(
    Object.entries(versions).flatMap(([key, version]) =>
      version && !NOT_LIBRARIES.includes(key) ? [[LIBRARY_NAMES[key] ?? key, version]] : [],
    ),
  );

/**
 * Describes a directory from `prepare-runtimes.ts`, or an npm package `node-linux-*`. That package may be for another
 * architecture, so its libraries are those of the Node.js that runs this program. Throws unless both are the same release.
 */
export function runtimeAt(directory: string): Runtime {
  const description = join(directory, DESCRIPTION_FILE);
  if (existsSync(description)) return JSON.parse(readFileSync(description, 'utf8'));
  const { name, version } = packageAt(directory);
  if (version !== process.versions.node) {
    throw new Error(
      `${directory} has Node.js ${version}, but the build runs on ${process.versions.node}. Use one version in package.json.`,
    );
  }
  const archives = [{ component: 'node', url: `pkg:npm/${name}@${version}` }];
  const libraries = librariesIn(process.versions);
  return { supplier: 'npm', architecture: architectureOf(name), version, archives, libraries };
}
