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
  documentOf(`x: { ${EXT4}, requires: quorum }`),
  documentOf(`x: { ${mount('options: "ro,rw"')}, requires: nothing }`),
  documentOf(`x: { ${mount('fstype: nfs')}, parameters-on: { b: { fstype: xfs } }, requires: quorum }`),
  documentOf(`x: { ${EXT4}, when: { weekdays 6: { requires: nothing } } }`),
  documentOf(`g: { group: { x: { ${EXT4} } }, requires: quorum }`),
  documentOf(`x: { ${EXT4} }`, 'defaults: { requires: nothing }'),
  documentOf('x: { template: t }', `templates: { t: { ${EXT4}, requires: quorum } }`),
  documentOf(`x: { promotable: {}, primitive: { ${DUMMY} }, requires: quorum }`),
])('an unsafe value is rejected when new, and ignored when stored (%#)', (document) => {
  expect(problemsOf(document)).toEqual(['error NYX_CONFIG_UNSAFE_REQUIRES']);
  expect(honored(document)).toBeNull();
});

test.each([
  [null, documentOf(`x: { ${DUMMY} }, y: { ${DUMMY}, requires: nothing }`)],
  [null, documentOf(`x: { ${EXT4}, requires: fencing }`, 'defaults: { requires: nothing }')],
  ['quorum', documentOf(`g: { group: { x: { ${DUMMY} } }, requires: quorum }`)],
  ['quorum', documentOf(`x: { ${mount('fstype: nfs4')}, requires: quorum }`)],
  ['nothing', documentOf(`x: { ${mount('fstype: ext4, options: "noatime,ro"')}, requires: nothing }`)],
  ['nothing', documentOf(`x: { ${EXT4}, requires: nothing }`, '', 'unfenced')],
  ['nothing', withTwoNodes(documentOf(`x: { ${DUMMY}, requires: nothing }`))],
])('a safe configuration is accepted, and the weak requirement of the resource is %s (%#)', (expected, document) => {
  expect(problemsOf(document)).toEqual([]);
  expect(honored(document)).toBe(expected);
});

test('with two nodes, `quorum` waits for fencing and the check says so', () => {
  const document = withTwoNodes(documentOf(`x: { ${DUMMY} }`, 'defaults: { requires: quorum }'));
  expect(problemsOf(document)).toEqual(['warning NYX_CONFIG_WITHOUT_EFFECT']);
  expect(honored(document)).toBeNull();
});
