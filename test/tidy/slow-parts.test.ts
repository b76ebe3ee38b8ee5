import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { MINUTES, partsOf, RECIPES, testsOfChange } from '../slow-parts.ts';
import { filesOf } from '../suites.ts';
import { ROOT } from './repository.ts';

const files = filesOf('slow');
const OF_PACKAGE = ['package', 'upgrade', 'package-metadata', 'sbom', 'rpm-package'];
const namesOf = (paths: readonly string[]) => paths.map((path) => basename(path, '.test.ts'));

test('each file with an estimate exists', () => {
  expect(Object.keys(MINUTES).filter((file) => !existsSync(join(ROOT, file)))).toEqual([]);
});

test.each([3, 8, 10])('%d parts and the recipes contain each slow file once, however the files are listed', (count) => {
  const parts = partsOf(files, count);
  expect([...parts.flat(), RECIPES].toSorted()).toEqual(files);
  expect(partsOf(files.toReversed(), count)).toEqual(parts);
});

test.each([
  ['deploy/debian/nyx-cluster.preinst', OF_PACKAGE],
  ['package.json', OF_PACKAGE],
  ['test/namespaces/console/console.test.ts', ['console']],
  ['test/namespaces/operation/troubleshooting/scene.ts', ['troubleshooting']],
  ['packages/membership/test/fuzz.test.ts', ['fuzz']],
  ['test/namespaces/deleted.test.ts', []],
  ['README.md', []],
])('a change to %s adds the tests %j', (path, names) => {
  expect(namesOf(testsOfChange(files, [path]).added)).toEqual(names);
});

test('a large change keeps the tests of the package, and names each test that does not fit', () => {
  const { added, omitted } = testsOfChange(files, [...files, 'deploy/install']);
  expect(namesOf(added)).toEqual(expect.arrayContaining(OF_PACKAGE));
  expect(omitted).not.toEqual([]);
  expect([...added, ...omitted, RECIPES].toSorted()).toEqual(files);
});
