/** Divides the slow suite into parts, and selects the slow tests for a change. All paths are relative to the repository. */
import { matchesGlob } from 'node:path';

const inLab = (name: string): string => `test/namespaces/${name}.test.ts`;

/** This file has a rotation of its own, so it is in no part. */
export const RECIPES = inLab('recipes');

/** How long the longer files of any suite take on two cores, beside two other files. */
export const MINUTES: Readonly<Record<string, number>> = {
  [inLab('troubleshooting')]: 20,
};
const DEFAULT_MINUTES = 0.5;

export const minutesOfFile = (file: string): number => MINUTES[file] ?? DEFAULT_MINUTES;

const totalOf = (files: readonly string[]): number => files.reduce((sum, file) => sum + minutesOfFile(file), 0);

/** Returns `count` parts that take about equally long. The order of `files` does not matter. */
export function partsOf(files: readonly string[], count: number): readonly (readonly string[])[] {
  const parts = Array.from({ length: count }, (): string[] => []);
  for (const file of files.toSorted().toSorted((one, other) => minutesOfFile(other) - minutesOfFile(one))) {
    const shortest = parts.reduce((one, other) => (totalOf(other) < totalOf(one) ? other : one));
    if (file !== RECIPES) shortest.push(file);
  }
  return parts;
}

/** The tests of files that no other suite runs. `package.json` has the version of Node.js. */
const SUBJECTS: Readonly<Record<string, readonly string[]>> = {
  '{deploy/**,package.json}': ['package', 'upgrade', 'package-metadata', 'sbom', 'rpm-package'],
  'deploy/ansible/**': ['ansible'],
};

/** Three files run at a time, so this adds about a third as much to CI. */
const ADDED_MINUTES_MAX = 18;

/**
 * Returns those of `files` that test the `changed` paths, split into those that CI has time for and the rest. The tests of
 * `deploy` come first, then the changed tests from short to long. A directory belongs to the test of the same name.
 */
export function testsOfChange(
  files: readonly string[],
  changed: readonly string[],
): { readonly added: readonly string[]; readonly omitted: readonly string[] } {
  const hasChanged = (glob: string): boolean => changed.some((path) => matchesGlob(path, glob));
  const bySubject = Object.entries(SUBJECTS).flatMap(([glob, names]) => (hasChanged(glob) ? names.map(inLab) : []));
  const themselves = files
    .filter((file) => file !== RECIPES && hasChanged(file.replace('.test.ts', '{$&,/**}')))
    .toSorted((one, other) => minutesOfFile(one) - minutesOfFile(other));
  const added: string[] = [];
  const omitted: string[] = [];
  for (const file of new Set([...bySubject, ...themselves])) {
    if (files.includes(file)) (totalOf([...added, file]) <= ADDED_MINUTES_MAX ? added : omitted).push(file);
  }
  return { added, omitted };
}
