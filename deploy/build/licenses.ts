/**
 * Prints the licenses of all third-party code that is installed with Nyx: the npm packages in its bundles, and the
 * packages installed next to the bundles.
 *
 * Usage: `node deploy/build/licenses.ts METAFILE.json... PACKAGE_DIRECTORY...`
 *
 * METAFILE is the output of `esbuild --metafile`. Fails if a package declares no license.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
}

const given = process.argv.slice(2);
const metafiles = given.filter((path) => path.endsWith('.json'));
if (metafiles.length === 0) throw new Error('missing argument: the esbuild metafiles of the bundles');
const inputsOf = (metafile: string): readonly string[] =>
  Object.keys(JSON.parse(readFileSync(metafile, 'utf8')).inputs);

const packageOf = (file: string): string[] => {
  const [directory] = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/u.exec(file) ?? [];
  return directory === undefined ? [] : [directory];
};

function licenseOf(directory: string): readonly [title: string, text: string] {
  const { name, version, license } = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as Manifest;
  const files = readdirSync(directory).filter((file) => /^(?:licen[cs]e|copying)/iu.test(file));
  if (license === undefined && files.length === 0) throw new Error(`${name} ${version} declares no license`);
  const texts = files.map((file) => readFileSync(join(directory, file), 'utf8').trim());
  return [`${name} ${version} (${license ?? 'see below'})`, texts.join('\n\n')];
}

const directories = new Set([
  ...metafiles.flatMap(inputsOf).flatMap(packageOf),
  ...given.filter((path) => !metafiles.includes(path)),
]);
const licenses = new Map([...directories].filter((each) => existsSync(join(each, 'package.json'))).map(licenseOf));
for (const [title, text] of [...licenses].toSorted(([left], [right]) => (left < right ? -1 : 1))) {
  process.stdout.write(`${'='.repeat(80)}\n${title}\n\n${text}\n\n`);
}
