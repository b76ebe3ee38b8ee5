/** Tests the warning of a DRBD device's user that lacks its constraints. */
import { expect, test } from 'vitest';
import { checkDocument } from '../src/index.ts';

const DUMMY = '{ agent: "ocf:heartbeat:Dummy" }';
const volume = (id: string, name: string): string =>
  `${id}: { promotable: {}, primitive: { agent: "ocf:linbit:drbd", parameters: { drbd_resource: ${name} } } }`;
const user = (device: string): string => `{ agent: "ocf:heartbeat:iSCSILogicalUnit", parameters: { path: ${device} } }`;
const site = (device = '/dev/drbd0'): string => `site: { group: { files: ${user(device)}, web: ${DUMMY} } }`;
const ONE = [volume('data', 'r0'), site()];
const TWO = [volume('data', 'r0'), volume('logs', 'r1')];
const COLOCATION = '{ colocate: site, with: promoted data }';
const ORDER = '{ order: [promote data, site] }';

/** Returns the constraints that the warnings print. */
function advised(resources: readonly string[], constraints: readonly string[]): readonly string[] {
  const document = `cluster: test
nodes: { a: { id: 1, links: [10.0.0.1] } }
fencing: unfenced
resources: { other: ${DUMMY}, ping: { clone: {}, primitive: ${DUMMY} }, ${resources.join(', ')} }
constraints: [${constraints.join(', ')}]`;
  const { valid, problems } = checkDocument(document, 'nyx.yaml', {});
  expect(valid, JSON.stringify(problems)).toBe(true);
  const warnings = problems.filter(({ code }) => code === 'NYX_CONFIG_DRBD_CONSTRAINTS');
  return warnings.flatMap(({ remedy }) => remedy.match(/\{.*?\}/g) ?? []);
}

test.each<[string, string[], string[], string[]]>([
  ['without constraints', ONE, [], [COLOCATION, ORDER]],
  ['without the order', ONE, [COLOCATION], [ORDER]],
  ['without the colocation', ONE, [ORDER], [COLOCATION]],
  ['colocated with any role', ONE, ['{ colocate: site, with: data }', ORDER], [COLOCATION]],
  ['with a finite score', ONE, [COLOCATION.replace(' }', ', score: 500 }'), ORDER], [COLOCATION]],
  ['in the same rack', ONE, [COLOCATION.replace(' }', ', by: rack }'), ORDER], [COLOCATION]],
  ['ordered after the start', ONE, [COLOCATION, '{ order: [data, site] }'], [ORDER]],
  ['with an optional order', ONE, [COLOCATION, ORDER.replace(' }', ', kind: optional }')], [ORDER]],
  ['before the ordered member', ONE, [COLOCATION, '{ order: [promote data, web] }'], [ORDER]],
  ['that only shares a clone', ONE, ['{ colocate: [site, promoted data], with: ping }', ORDER], [COLOCATION]],
  [
    'that only shares a dependent',
    ONE,
    ['{ colocate: other, with: site }', '{ colocate: other, with: promoted data }', ORDER],
    [COLOCATION],
  ],
  [
    'tied to another volume than it names',
    [...TWO, site('/dev/drbd/by-res/r0/0')],
    [COLOCATION, ORDER].map((each) => each.replace('data', 'logs')),
    [COLOCATION, ORDER],
  ],
  ['half tied to one of two volumes', [...TWO, site()], [ORDER], [COLOCATION]],
  [
    'beside a second one in its group',
    [volume('data', 'r0'), site().replace(DUMMY, user('/dev/drbd1'))],
    [],
    [COLOCATION, ORDER],
  ],
  [
    'on one node',
    [volume('data', 'r0'), `site: { agent: "ocf:heartbeat:Dummy", parameters-on: { a: { state: /dev/drbd0 } } }`],
    [],
    [COLOCATION, ORDER],
  ],
])('a user %s gets the missing constraints, which end the warning', (_, resources, constraints, missing) => {
  expect(advised(resources, constraints)).toEqual(missing);
  expect(advised(resources, [...constraints, ...missing])).toEqual([]);
});

test.each([
  ['several', [...TWO, site()]],
  ['none', [site()]],
])('the advice has a placeholder if %s of the volumes may have the device', (_, resources) => {
  expect(advised(resources, [])).toEqual([COLOCATION, ORDER].map((each) => each.replace('data', 'VOLUME')));
});

test.each([
  ['the promoted role follows the user', ['{ colocate: promoted data, with: site }', ORDER]],
  ['a later member is colocated', ['{ colocate: web, with: promoted data }', ORDER]],
  ['both follow a third resource', ['{ colocate: [site, promoted data], with: other }', ORDER]],
  [
    'a chain ties them',
    [
      '{ colocate: site, with: other }',
      '{ colocate: other, with: promoted data }',
      '{ order: [promote data, other, site] }',
    ],
  ],
])('there is no warning if %s', (_, constraints) => {
  expect(advised(ONE, constraints)).toEqual([]);
});
