/** Divides the slow suite into parts, and selects the slow tests for a change. All paths are relative to the repository. */
import { matchesGlob } from 'node:path';

const inLab = (name: string): string => `test/namespaces/${name}.test.ts`;

/** This file has a rotation of its own, so it is in no part. */
export const RECIPES = inLab('recipes/recipes');

/** Estimates for the longer files of any suite, on two cores, beside two other files. */
export const MINUTES: Readonly<Record<string, number>> = {
  [inLab('operation/troubleshooting')]: 14,
  [inLab('packaging/ansible')]: 9,
  [inLab('packaging/upgrade')]: 8,
  [inLab('packaging/upgrade-from-release')]: 7,
  [inLab('operation/tour')]: 7,
  [inLab('recipes/database-upgrade')]: 5,
  [inLab('operation/adoption')]: 7,
  [inLab('console/console-reference')]: 6,
  [inLab('console/console')]: 5,
  [inLab('systemd/hosts')]: 5,
  [inLab('operation/joining')]: 5,
  [inLab('systemd/patching')]: 4,
  [inLab('systemd/standby')]: 4,
  [inLab('recipes/web-application')]: 4,
  [inLab('packaging/package')]: 4,
  [inLab('witness/witness')]: 4,
  [inLab('failover/host-faults')]: 4,
  [inLab('console/console-large')]: 4,
  [inLab('operation/getting-started')]: 4,
  'packages/agents/test/builtin-parity.test.ts': 4,
  [inLab('recipes/database-add')]: 4,
  [inLab('packaging/fence-agent-metadata')]: 4,
  'packages/agents/test/mariadb-driver.test.ts': 3,
  [inLab('operation/replacing')]: 3,
  [inLab('operation/doctor')]: 3,
  [inLab('recipes/applications')]: 3,
  [inLab('console/console-tasks')]: 3,
  [inLab('console/console-faults')]: 3,
  [inLab('operation/pending-settings')]: 3,
  [inLab('witness/witness-guide')]: 3,
  [inLab('failover/vm-cluster')]: 3,
  'packages/simulator/test/managed/no-disturbance.test.ts': 3,
  [inLab('recipes/recipes')]: 2,
  [inLab('failover/clones')]: 2,
  [inLab('operation/report')]: 2,
  [inLab('operation/backup')]: 2,
  [inLab('packaging/package-metadata')]: 3,
  [inLab('systemd/unit-stops')]: 2,
  [inLab('operation/former-node')]: 2,
  [inLab('witness/witness-stores')]: 2,
  [inLab('recipes/apache-recipe')]: 2,
  'packages/simulator/test/seeds.test.ts': 2,
  'packages/simulator/test/cluster-scripts.test.ts': 2,
  [inLab('witness/watchdog')]: 1.5,
  [inLab('operation/operations')]: 1.5,
  [inLab('failover/promotion')]: 1.5,
  [inLab('systemd/systemd')]: 1.5,
  'packages/simulator/test/command.test.ts': 1.5,
  'test/model/witness.test.ts': 1.5,
  [inLab('failover/failover')]: 1,
  'packages/api/test/sessions.test.ts': 1,
  'packages/cli/test/automation.test.ts': 1,
  'packages/cli/test/commands.test.ts': 1,
  'packages/crm/test/agent-programs/replication.test.ts': 1,
  'test/tidy/tidy.test.ts': 1,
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
  '{deploy/**,package.json}': [
    'packaging/package',
    'packaging/upgrade',
    'packaging/package-metadata',
    'packaging/sbom',
    'packaging/rpm-package',
  ],
  'deploy/ansible/**': ['packaging/ansible'],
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
