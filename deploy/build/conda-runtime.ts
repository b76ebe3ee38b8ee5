/**
 * Takes conda-forge's Node.js and the shared libraries that it needs from a conda environment. The files are copied
 * unchanged: they find each other by relative paths, so the host needs no conda.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, readFileSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { licenseTextOf } from './license-texts.ts';
import { type Archive, architectureOf, type Runtime, sha256Of } from './runtime.ts';

/** The record of an installed package in `conda-meta`. */
interface CondaPackage {
  readonly name: string;
  readonly version: string;
  readonly build: string;
  readonly channel: string;
  readonly subdir: string;
  readonly license: string;
  readonly sha256: string;
  readonly depends: readonly string[];
  readonly extracted_package_dir: string;
  readonly paths_data: {
    readonly paths: readonly { readonly _path: string; readonly sha256?: string; readonly sha256_in_prefix?: string }[];
  };
}

const CREATE = 'Create the environment again as docs/internals/releasing.md describes.';
/** The libraries of glibc, which come from the host. */
const GLIBC = /^(?:lib(?:c|m|dl|pthread|rt)|ld-linux-[\w-]+)\.so\.\d+$/u;
/** The minor version of the oldest glibc 2 that the packages accept: see deploy/debian/control. */
const GLIBC_MINOR = 28;
const COMPONENT_NAMES: Readonly<Record<string, string>> = {
  nodejs: 'node',
  libbrotlicommon: 'brotli',
  libbrotlidec: 'brotli',
  libbrotlienc: 'brotli',
  libnghttp2: 'nghttp2',
  libsqlite: 'sqlite',
  libzlib: 'zlib',
};

export const isCondaEnvironment = (path: string): boolean => existsSync(join(path, 'conda-meta'));

const componentOf = ({ name }: CondaPackage): string => COMPONENT_NAMES[name] ?? name;

const archiveOf = (each: CondaPackage): Archive => ({
  component: componentOf(each),
  url: `pkg:conda/${each.name}@${each.version}?build=${each.build}&channel=conda-forge&subdir=${each.subdir}`,
  sha256: each.sha256,
});

/** Returns the package that installed a file. Throws unless it is conda-forge's, fits the hosts, and has this content. */
function verifiedOwnerOf(file: string, prefix: string, packages: readonly CondaPackage[]): CondaPackage {
  const path = relative(prefix, file);
  const owner = packages.find(({ paths_data }) => paths_data.paths.some(({ _path }) => _path === path));
  if (owner === undefined || !/(?:^|\/)conda-forge(?:\/|$)/u.test(owner.channel))
    throw new Error(`${file} is not from a package of conda-forge. ${CREATE}`);
  const record = owner.paths_data.paths.find(({ _path }) => _path === path);
  if (sha256Of(file) !== (record?.sha256_in_prefix ?? record?.sha256))
    throw new Error(`${file} has changed since conda installed it. ${CREATE}`);
  const glibcMinor = Number(/__glibc >=2\.(\d+)/u.exec(owner.depends.join('\n'))?.[1] ?? 0);
  if (glibcMinor > GLIBC_MINOR)
    throw new Error(
      `${owner.name} needs glibc 2.${glibcMinor}, but Nyx supports 2.${GLIBC_MINOR}. Use an older build.`,
    );
  return owner;
}

/** Returns the shared libraries that a binary of any architecture names, as paths in the environment. */
function librariesNeededBy(file: string): readonly string[] {
  const env = { ...process.env, LC_ALL: 'C' };
  return [...execFileSync('readelf', ['--dynamic', file], { encoding: 'utf8', env }).matchAll(/\(NEEDED\).*\[(.+)\]/gu)]
    .map(([, name = '']) => name)
    .filter((name) => !GLIBC.test(name))
    .map((name) => `lib/${name}`);
}

/**
 * conda writes the path of the environment into OpenSSL. On a node, OpenSSL would then miss the system's CAs, and run
 * as root with the configuration and the modules of any user who can create that path.
 */
function requireSystemPaths(libcrypto: string): void {
  if (!readFileSync(libcrypto).includes('OPENSSLDIR: "/etc/ssl"'))
    throw new Error(`${libcrypto} does not use /etc/ssl. Create the environment again with --relocate-prefix /etc.`);
}

function licenseOf(each: CondaPackage, prefix: string): string {
  const { name, version, license, extracted_package_dir, paths_data } = each;
  if (!existsSync(extracted_package_dir))
    throw new Error(`The license of ${name} is missing, because conda's cache no longer has the package. ${CREATE}`);
  const installed = paths_data.paths.filter(({ _path }) => _path.startsWith('share/licenses/'));
  const files = [
    ...globSync(join(extracted_package_dir, 'info/licenses/**')).toSorted(),
    ...installed.map(({ _path }) => join(prefix, _path)),
    // The packages of GCC's libraries have only the exception to the license.
    ...(license.startsWith('GPL-3.0') ? ['/usr/share/common-licenses/GPL-3'] : []),
  ].filter((file) => statSync(file).isFile());
  const text = licenseTextOf(`${name} ${version}`, files, componentOf(each));
  return `${'-'.repeat(80)}\n${name} ${version} from conda-forge (${license})\n\n${text}`;
}

/**
 * Copies `bin/node` and its libraries into `directory`, and writes their `LICENSE`. The result names only the shared
 * libraries. Throws if a file is missing, modified or from another channel, if a package has no license text, or if
 * OpenSSL is bound to the environment.
 */
export function takeCondaRuntime(environment: string, directory: string): Runtime {
  const prefix = realpathSync(environment);
  const packages: readonly CondaPackage[] = globSync(join(prefix, 'conda-meta/*.json')).map((path) =>
    JSON.parse(readFileSync(path, 'utf8')),
  );
  const owners = new Set<CondaPackage>();
  const paths = new Set(['bin/node']);
  for (const path of paths) {
    if (!existsSync(join(prefix, path))) throw new Error(`${environment} has no ${path}. ${CREATE}`);
    const file = realpathSync(join(prefix, path));
    owners.add(verifiedOwnerOf(file, prefix, packages));
    if (path.startsWith('lib/libcrypto.')) requireSystemPaths(file);
    cpSync(file, join(directory, path));
    for (const library of librariesNeededBy(file)) paths.add(library);
  }
  const [node, ...libraries] = [...owners] as [CondaPackage, ...CondaPackage[]];
  writeFileSync(join(directory, 'LICENSE'), [...owners].map((each) => licenseOf(each, prefix)).join('\n\n'));
  return {
    supplier: 'conda-forge',
    architecture: architectureOf(node.subdir),
    version: node.version,
    archives: [...owners].map(archiveOf),
    libraries: Object.fromEntries(libraries.map((each) => [componentOf(each), each.version])),
  };
}
