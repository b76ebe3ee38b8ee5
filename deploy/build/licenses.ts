/**
 * Prints the licenses of all third-party code that is installed with Nyx: Node.js, the npm packages in its bundles, and
 * the packages installed next to the bundles.
 *
 * Usage: `node deploy/build/licenses.ts NODE_DIRECTORY METAFILE.json... PACKAGE_DIRECTORY...`
 *
 * METAFILE is the output of `esbuild --metafile`. Fails if a package has no license text, neither its own nor one in
 * `deploy/licenses`.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { bundledPackages, type Package } from './bundled-packages.ts';
import { runtimeAt } from './runtime.ts';

const [nodeDirectory = '', ...paths] = process.argv.slice(2);
const node = { directory: nodeDirectory, name: 'Node.js', version: runtimeAt(nodeDirectory).version, license: 'MIT' };

/** Returns the package's license files, or else its file in `deploy/licenses`, which npm packages for each CPU share. */
function licenseText({ directory, name, version }: Package): string {
  const own = readdirSync(directory).filter((file) => /^(?:licen[cs]e|copying)/iu.test(file));
  const kept = join(import.meta.dirname, '../licenses', `${basename(name).replace(/-linux-\w+$/u, '')}.txt`);
  const files = own.length > 0 ? own.map((file) => join(directory, file)) : [kept].filter(existsSync);
  const text = files.map((file) => readFileSync(file, 'utf8').trim()).join('\n\n');
  if (text.trim() !== '') return text;
  throw new Error(`${name} ${version} has no license text. Copy it from the library's source to ${files[0] ?? kept}.`);
}

for (const each of [node, ...bundledPackages(paths)]) {
  const heading = `${each.name} ${each.version} (${each.license ?? 'see below'})`;
  process.stdout.write(`${'='.repeat(80)}\n${heading}\n\n${licenseText(each)}\n\n`);
}
