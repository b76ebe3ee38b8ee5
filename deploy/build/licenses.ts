/**
 * Prints the licenses of all third-party code that is installed with Nyx: Node.js, the npm packages in its bundles, and
 * the packages installed next to the bundles.
 *
 * Usage: `node deploy/build/licenses.ts NODE_DIRECTORY METAFILE.json... PACKAGE_DIRECTORY...`
 *
 * METAFILE is the output of `esbuild --metafile`. Fails if a package declares no license.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundledPackages } from './bundled-packages.ts';
import { runtimeAt } from './runtime.ts';

const [nodeDirectory = '', ...paths] = process.argv.slice(2);
const node = { directory: nodeDirectory, name: 'Node.js', version: runtimeAt(nodeDirectory).version, license: 'MIT' };

for (const { directory, name, version, license } of [node, ...bundledPackages(paths)]) {
  const files = readdirSync(directory).filter((file) => /^(?:licen[cs]e|copying)/iu.test(file));
  if (license === undefined && files.length === 0) throw new Error(`${name} ${version} declares no license`);
  const text = files.map((file) => readFileSync(join(directory, file), 'utf8').trim()).join('\n\n');
  process.stdout.write(`${'='.repeat(80)}\n${name} ${version} (${license ?? 'see below'})\n\n${text}\n\n`);
}
