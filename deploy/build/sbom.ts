/**
 * Prints the software bill of materials (SBOM) of an installation, as CycloneDX 1.6 JSON. It has no timestamp or serial
 * number, so that the build is reproducible.
 *
 * Usage: `node deploy/build/sbom.ts NODE_DIRECTORY METAFILE.json... PACKAGE_DIRECTORY...`
 *
 * The Node.js in NODE_DIRECTORY may be for another architecture, so the versions of its libraries come from the Node.js
 * that runs this program. Fails unless both are the same release.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundledPackages, type Package, packageAt } from './bundled-packages.ts';

/** The entries of `process.versions` that are not libraries inside Node.js. */
const NOT_LIBRARIES = ['node', 'modules', 'napi', 'unicode'];
/** The libraries of Node.js whose advisories are published for the npm package of the same name. */
const FROM_NPM = ['acorn', 'amaro', 'undici'];
const LIBRARY_NAMES: Readonly<Record<string, string>> = { ares: 'c-ares', uv: 'libuv', tz: 'tzdata' };
/** The `vendor:product` by which the National Vulnerability Database identifies a component. */
const CPE_PRODUCTS: Readonly<Record<string, string>> = {
  node: 'nodejs:node.js',
  brotli: 'google:brotli',
  'c-ares': 'c-ares:c-ares',
  icu: 'unicode:international_components_for_unicode',
  libuv: 'libuv:libuv',
  llhttp: 'llhttp:llhttp',
  nghttp2: 'nghttp2:nghttp2',
  openssl: 'openssl:openssl',
  sqlite: 'sqlite:sqlite',
  undici: 'nodejs:undici',
  v8: 'google:v8',
  zlib: 'zlib:zlib',
  zstd: 'facebook:zstandard',
};

const purlOf = (type: 'npm' | 'generic', name: string, version: string): string =>
  `pkg:${type}/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;

function packageComponent({ name, version, license }: Package, type: 'npm' | 'generic') {
  const purl = purlOf(type, name, version);
  const licenses = license === undefined ? [] : [{ expression: license }];
  return { 'bom-ref': purl, type: 'library', name, version, purl, licenses };
}

function runtimeComponent(name: string, version: string) {
  const product = CPE_PRODUCTS[name];
  // Advisories name the upstream version, without suffixes such as V8's `-node.66`.
  const upstream = version.replace(/[-+].*/u, '');
  return {
    'bom-ref': `runtime/${name}`,
    type: 'library',
    name,
    version,
    purl: purlOf(FROM_NPM.includes(name) ? 'npm' : 'generic', name, version),
    ...(product !== undefined && { cpe: `cpe:2.3:a:${product}:${upstream}:*:*:*:*:*:*:*` }),
  };
}

function nodeComponent({ directory, version, license }: Package) {
  if (version !== process.versions.node) {
    throw new Error(
      `${directory} has Node.js ${version}, but the build runs on ${process.versions.node}. Use one version in package.json.`,
    );
  }
  const binary = readFileSync(join(directory, 'bin/node'));
  return {
    ...runtimeComponent('node', version),
    type: 'application',
    description: 'Node.js, installed as /usr/lib/nyx/bin/node',
    licenses: [{ expression: license }],
    hashes: [{ alg: 'SHA-256', content: createHash('sha256').update(binary).digest('hex') }],
  };
}

const [nodeDirectory = '', ...paths] = process.argv.slice(2);
const source = packageAt(join(import.meta.dirname, '../..'));
const built = execFileSync(join(source.directory, 'deploy/version'), { encoding: 'utf8' }).trim();
const nyx = { ...packageComponent({ ...source, version: built }, 'generic'), type: 'application' };
const node = nodeComponent(packageAt(nodeDirectory));
const libraries = Object.entries(process.versions).flatMap(([key, version]) =>
  version && !NOT_LIBRARIES.includes(key) ? [runtimeComponent(LIBRARY_NAMES[key] ?? key, version)] : [],
);
const packages = bundledPackages(paths).map((each) => packageComponent(each, 'npm'));
const bill = {
  bomFormat: 'CycloneDX',
  specVersion: '1.6',
  version: 1,
  metadata: { component: nyx },
  // The list is flat because some scanners ignore nested components.
  components: [node, ...libraries, ...packages],
  dependencies: [
    { ref: nyx['bom-ref'], dependsOn: [node, ...packages].map((each) => each['bom-ref']) },
    { ref: node['bom-ref'], dependsOn: libraries.map((each) => each['bom-ref']) },
  ],
};
process.stdout.write(`${JSON.stringify(bill, null, 2)}\n`);
