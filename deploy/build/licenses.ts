/**
 * Prints the licenses of all third-party code that is installed with Nyx: Node.js, the npm packages in its bundles, and
 * the packages installed next to the bundles.
 *
 * Usage: `node deploy/build/licenses.ts NODE_DIRECTORY METAFILE.json... PACKAGE_DIRECTORY...`
 *
 * METAFILE is the output of `esbuild --metafile`. Fails if a package has no license text, neither its own nor one in
 * `deploy/licenses`.
 */
import { globSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { bundledPackages, type Package } from './bundled-packages.ts';
import { licenseTextOf } from './license-texts.ts';
import { runtimeAt } from './runtime.ts';

const [nodeDirectory = '', ...paths] = process.argv.slice(2);
const node = { directory: nodeDirectory, name: 'Node.js', version: runtimeAt(nodeDirectory).version, license: 'MIT' };

const isLicense = (file: string): boolean => /^(?:licen[cs]e|copying)/iu.test(basename(file));

/** Returns the package's own license, followed by those of the code that it includes from other projects. */
function licenseText({ directory, name, version }: Package): string {
  const files = globSync('**', { cwd: directory, exclude: ['node_modules'] })
    .filter((file) => isLicense(file) && statSync(join(directory, file)).isFile())
    .toSorted();
  // The npm packages of a library for each CPU share one file.
  const keptAs = basename(name).replace(/-linux-\w+$/u, '');
  const textOf = (chosen: readonly string[]): string =>
    licenseTextOf(
      `${name} ${version}`,
      chosen.map((file) => join(directory, file)),
      keptAs,
    );
  const isOwn = (file: string): boolean => dirname(file) === '.';
  const included = files
    .filter((file) => !isOwn(file))
    .map((file) => `${'-'.repeat(80)}\n${dirname(file)} in ${name}\n\n${textOf([file])}`);
  return [textOf(files.filter(isOwn)), ...included].join('\n\n');
}

for (const each of [node, ...bundledPackages(paths)]) {
  const heading = `${each.name} ${each.version} (${each.license ?? 'see below'})`;
  process.stdout.write(`${'='.repeat(80)}\n${heading}\n\n${licenseText(each)}\n\n`);
}
