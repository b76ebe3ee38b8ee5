/** A change cannot give a floating address a second user, and an existing conflict blocks nothing else. */
import { expect, test } from 'vitest';
import { checkDocument, readConfiguration, readStartConfiguration, type ValidationEnvironment } from '../src/index.ts';

const address = (parameters: string, more = ''): string =>
  `{ agent: ocf:heartbeat:IPaddr2, parameters: { ${parameters} }${more} }`;
const SAME = address('ip: 192.168.2.9');
const OTHER = address('ip: 192.168.2.10');

const documentWith = (first: string, second: string, constraints = ''): string => `cluster: nyx
nodes: { a: { id: 1, links: [10.0.1.1] }, b: { id: 2, links: [10.0.1.2] } }
fencing: unfenced
resources:
  web: { group: { first: ${first} } }
  second: ${second}
  mail: { agent: ocf:heartbeat:Dummy }
constraints: [${constraints}]
`;

const conflictsIn = (text: string, surroundings: ValidationEnvironment = {}) =>
  checkDocument(text, 'nyx.yaml', surroundings)
    .problems.filter(({ severity, code }) => severity === 'error' || code === 'NYX_CONFIG_DUPLICATE_ADDRESS')
    .map(({ severity, message }) => `${severity}: ${message}`);

const unique = `{ clone: { unique: true }, primitive: ${address('ip: 192.168.2.8, unique_clone_address: "true"')} }`;

test.each([
  ['the same address', SAME, SAME, ''],
  ['another prefix and interface', SAME, address('ip: 192.168.2.9, cidr_netmask: 32, nic: eth1'), ''],
  ['another agent', SAME, SAME.replace('IPaddr2', 'IPaddr'), ''],
  [
    'another spelling',
    address('ip: "fd01::9"'),
    '{ agent: ocf:heartbeat:IPv6addr, parameters: { ipv6addr: "FD01:0::9/64" } }',
    '',
  ],
  ['an override', SAME, address('ip: 192.168.2.10', ', parameters-on: { b: { ip: 192.168.2.9 } }'), ''],
  ['the address of a clone instance', SAME, unique, ''],
  ['an optional separation', SAME, SAME, '{ separate: second, from: web, score: 100 }'],
  ['a colocation', SAME, SAME, '{ colocate: second, with: web }'],
])('a second resource is refused with %s', (_, first, second, constraints) => {
  expect(conflictsIn(documentWith(first, second, constraints))).toEqual([
    expect.stringMatching(/^error: second has the floating address .*, which first has too$/),
  ]);
});

test.each([
  ['another address', SAME, OTHER, ''],
  ['a mandatory separation', SAME, SAME, '{ separate: first, from: second }'],
  ['a separation of what they run with', SAME, SAME, '{ colocate: second, with: mail }, { separate: mail, from: web }'],
  ['no common node', SAME, SAME, '{ locate: web, avoid: a, score: must }, { locate: second, avoid: b, score: must }'],
  ['a network namespace', SAME, address('ip: 192.168.2.9, network_namespace: blue'), ''],
  ['the loopback interface', SAME, address('ip: 192.168.2.9, nic: lo'), ''],
  ['LVS support', SAME, address('ip: 192.168.2.9, lvs_support: "true"'), ''],
  [
    'a link-local address on another link',
    address('ip: "fe80::9", nic: eth0'),
    address('ip: "fe80::9", nic: eth1'),
    '',
  ],
])('a second resource is accepted with %s', (_, first, second, constraints) => {
  expect(conflictsIn(documentWith(first, second, constraints))).toEqual([]);
});

const stored = documentWith(SAME, SAME);

test('an existing conflict is only a warning at a start and in another change', () => {
  expect(readConfiguration(stored, '').ok).toBe(true);
  expect(readStartConfiguration(stored, '')).toMatchObject({
    warnings: expect.arrayContaining([expect.objectContaining({ code: 'NYX_CONFIG_DUPLICATE_ADDRESS' })]),
  });
  expect(conflictsIn(`${stored}timing: vm\n`, { previous: stored })).toEqual([expect.stringMatching(/^warning/)]);
});

test.each([
  ['adds a third user', stored, stored.replace('{ agent: ocf:heartbeat:Dummy }', SAME), 'mail'],
  ['removes the separation', documentWith(SAME, SAME, '{ separate: web, from: second }'), stored, 'second'],
  ['changes the earlier resource', documentWith(OTHER, SAME), stored, 'first'],
])('a change that %s is refused', (_, previous, text, resource) => {
  expect(conflictsIn(text, { previous })).toEqual([expect.stringContaining(`error: ${resource} has`)]);
});

test('an address that a node has is refused, unless it is a floating address already', () => {
  const addressesOfNodes = new Map([['b', ['192.168.2.9', '192.168.2.122']]]);
  const previous = documentWith(SAME, OTHER);
  expect(conflictsIn(previous.replace('first:', 'renamed:'), { previous, addressesOfNodes })).toEqual([]);
  expect(conflictsIn(previous.replace('2.10', '2.122'), { previous, addressesOfNodes })).toEqual([
    expect.stringMatching(/^error: b already has the address .192\.168\.2\.122./),
  ]);
});
