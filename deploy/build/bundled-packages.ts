/** Finds the npm packages that are installed with Nyx, for the list of licenses and the bill of materials. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Package {
  readonly directory: string;
  readonly name: string;
  readonly version: string;
  readonly license?: string;
}

export const packageAt = (directory: string): Package => ({
  ...JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')),
  directory,
});

const directoriesIn = (metafile: string): readonly string[] =>
  Object.keys(JSON.parse(readFileSync(metafile, 'utf8')).inputs).flatMap(
    (file) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/u.exec(file)?.[0] ?? [],
  );

/**
 * Returns each version of each package once, sorted by name. A path is either the output of `esbuild --metafile`, which
 * ends in `.json`, or the directory of a package that is installed next to the bundles.
 */
export function bundledPackages(paths: readonly string[]): readonly Package[] {
  const isMetafile = (path: string): boolean => path.endsWith('.json');
  if (!paths.some(isMetafile)) throw new Error('missing argument: the esbuild metafiles of the bundles');
  const directories = new Set(paths.flatMap((path) => (isMetafile(path) ? directoriesIn(path) : [path])));
  const packages = new Map([...directories].map(packageAt).map((each) => [`${each.name} ${each.version}`, each]));
  return [...packages].toSorted(([left], [right]) => (left < right ? -1 : 1)).map(([, each]) => each);
}
