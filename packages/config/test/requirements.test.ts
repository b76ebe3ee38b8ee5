/** Tests which `requires` values are rejected, and which ones a cluster honors. */
import { expect, test } from 'vitest';
import { checkDocument, readConfiguration, weakRequirementOf } from '../src/index.ts';

const DEVICES = '{ power: { agent: fence_lab, targets: [a, b, c] } }';
const THREE_NODES = 'a: { id: 1, links: [10.0.0.1] }, b: { id: 2, links: [10.0.0.2] }, c: { id: 3, links: [10.0.0.3] }';

const documentOf = (resources: string, more = '', fencing = DEVICES): string =>
  `cluster: test\nnodes: { ${THREE_NODES} }\nfencing: ${fencing}\nresources: { ${resources} }\n${more}\n`;
const withTwoNodes = (document: string): string => document.replace(/, c: .*? }/, '').replace(', c]', ']');

const DUMMY = 'agent: "ocf:heartbeat:Dummy"';
const mount = (parameters: string): string => `agent: "ocf:heartbeat:Filesystem", parameters: { ${parameters} }`;
const EXT4 = mount('fstype: ext4');

const problemsOf = (document: string): readonly string[] =>
  checkDocument(document, 'new.yaml', {}).problems.map(({ severity, code }) => `${severity} ${code}`);

function honored(document: string): string | null {
  const read = readConfiguration(document, 'stored.yaml');
  if (!read.ok) throw new Error(read.errors.map(({ rendered }) => rendered).join('\n'));
  return weakRequirementOf(read.configuration, 'x');
}

test.each([
  ['on a local file system', documentOf(`x: { ${EXT4}, requires: quorum }`)],
  ['on a mount whose last option is rw', documentOf(`x: { ${mount('options: "ro,rw"')}, requires: nothing }`)],
  [
    'on a mount that is local on one node',
    documentOf(`x: { ${mount('fstype: nfs')}, parameters-on: { b: { fstype: xfs } }, requires: quorum }`),
  ],
  ['in a timed setting', documentOf(`x: { ${EXT4}, when: { weekdays 6: { requires: nothing } } }`)],
  ['from a group', documentOf(`g: { group: { x: { ${EXT4} } }, requires: quorum }`)],
  ['from the defaults', documentOf(`x: { ${EXT4} }`, 'defaults: { requires: nothing }')],
  ['from a template', documentOf('x: { template: t }', `templates: { t: { ${EXT4}, requires: quorum } }`)],
  ['on a promotable clone', documentOf(`x: { promotable: {}, primitive: { ${DUMMY} }, requires: quorum }`)],
])('an unsafe value %s is rejected when new, and ignored when stored', (_, document) => {
  expect(problemsOf(document)).toEqual(['error NYX_CONFIG_UNSAFE_REQUIRES']);
  expect(honored(document)).toBeNull();
});

test.each([
  [
    'the value of another resource does not apply',
    null,
    documentOf(`x: { ${DUMMY} }, y: { ${DUMMY}, requires: nothing }`),
  ],
  [
    'an own value overrides an unsafe default',
    null,
    documentOf(`x: { ${EXT4}, requires: fencing }`, 'defaults: { requires: nothing }'),
  ],
  [
    'a member inherits the value of its group',
    'quorum',
    documentOf(`g: { group: { x: { ${DUMMY} } }, requires: quorum }`),
  ],
  ['a network file system needs no fencing', 'quorum', documentOf(`x: { ${mount('fstype: nfs4')}, requires: quorum }`)],
  [
    'a read-only mount needs no fencing',
    'nothing',
    documentOf(`x: { ${mount('fstype: ext4, options: "noatime,ro"')}, requires: nothing }`),
  ],
  [
    'a cluster without fencing allows any value',
    'nothing',
    documentOf(`x: { ${EXT4}, requires: nothing }`, 'options: { accept-data-loss: true }', 'unfenced'),
  ],
  ['two nodes honor `nothing`', 'nothing', withTwoNodes(documentOf(`x: { ${DUMMY}, requires: nothing }`))],
])('a safe configuration is accepted: %s', (_, expected, document) => {
  expect(problemsOf(document)).toEqual([]);
  expect(honored(document)).toBe(expected);
});

test('with two nodes, `quorum` waits for fencing and the check says so', () => {
  const document = withTwoNodes(documentOf(`x: { ${DUMMY} }`, 'defaults: { requires: quorum }'));
  expect(problemsOf(document)).toEqual(['warning NYX_CONFIG_WITHOUT_EFFECT']);
  expect(honored(document)).toBeNull();
});
