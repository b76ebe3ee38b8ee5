/**
 * Prints the software bill of materials (SBOM) of an installation, as CycloneDX 1.6 JSON. It has no timestamp or serial
 * number, so that the build is reproducible.
 *
 * Usage: `node deploy/build/sbom.ts PACKAGE_NAME NODE_DIRECTORY METAFILE.json... PACKAGE_DIRECTORY...`
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { bundledPackages, type Package, packageAt } from './bundled-packages.ts';
import { type Runtime, runtimeAt, type Supplier, sha256Of } from './runtime.ts';

/** The libraries of Node.js whose advisories are published for the npm package of the same name. */
const FROM_NPM = ['acorn', 'amaro', 'undici'];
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

const SUPPLIERS: Readonly<Record<Supplier, string>> = {
  nodejs: 'The Node.js project',
  'conda-forge': 'conda-forge',
  npm: 'A third party on npm (development build)',
};

const hashes = (content: string) => [{ alg: 'SHA-256', content }];

const purlOf = (type: 'npm' | 'generic', name: string, version: string): string =>
  `pkg:${type}/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;

function packageComponent({ name, version, license }: Package, type: 'npm' | 'generic') {
  const purl = purlOf(type, name, version);
  const licenses = license === undefined ? [] : [{ expression: license }];
  return { 'bom-ref': purl, type: 'library', name, version, purl, licenses };
}

function runtimeComponent({ supplier, archives }: Runtime, name: string, version: string) {
  const product = CPE_PRODUCTS[name];
  // Advisories name the upstream version, without suffixes such as V8's `-node.66`.
  const upstream = version.replace(/[-+].*/u, '');
  // A library without an archive of its own is compiled into Node.js.
  const origins = archives.filter(({ component }) => component === name);
  return {
    'bom-ref': `runtime/${name}`,
    type: 'library',
    name,
    version,
    purl: purlOf(FROM_NPM.includes(name) ? 'npm' : 'generic', name, version),
    ...(product !== undefined && { cpe: `cpe:2.3:a:${product}:${upstream}:*:*:*:*:*:*:*` }),
    supplier: { name: SUPPLIERS[supplier] },
    externalReferences: origins.map(({ url, sha256 }) => ({
      type: 'distribution',
      url,
      ...(sha256 !== undefined && { hashes: hashes(sha256) }),
    })),
  };
}

const [name = '', nodeDirectory = '', ...paths] = process.argv.slice(2);
const source = packageAt(join(import.meta.dirname, '../..'));
const built = execFileSync(join(source.directory, 'deploy/version'), { encoding: 'utf8' }).trim();
const nyx = { ...packageComponent({ ...source, name, version: built }, 'generic'), type: 'application' };
const runtime = runtimeAt(nodeDirectory);
const node = {
  ...runtimeComponent(runtime, 'node', runtime.version),
  type: 'application',
  description: 'Node.js. The hash is that of the installed file bin/node.',
  licenses: [{ expression: 'MIT' }],
  hashes: hashes(sha256Of(join(nodeDirectory, 'bin/node'))),
};
const libraries = Object.entries(runtime.libraries).map((library) => runtimeComponent(runtime, ...library));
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
