import { describe, expect, test } from 'vitest';
import { readConfiguration } from '../read-configuration.ts';
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { keepsLinks, localDifferences } from './local-differences.ts';

const NODES = 'nodes: { one: { id: 1, links: [10.0.0.1] }, two: { id: 2, links: [10.0.0.2] } }';
const document = (more = '', nodes = NODES): string => `cluster: a\n${nodes}\nfencing: unfenced\n${more}`;

function read(text: string): ClusterConfiguration {
  const result = readConfiguration(text, 'a file');
  if (!result.ok) throw new Error(result.errors.map(({ rendered }) => rendered).join('\n'));
  return result.configuration;
}

describe('localDifferences classifies a change of', () => {
  test.each([
    ['nothing', document(), false, []],
    [
      'the node order',
      document('', 'nodes: { two: { id: 2, links: [10.0.0.2] }, one: { id: 1, links: [10.0.0.1] } }'),
      false,
      [],
    ],
    ['a resource', document('resources: { r: { agent: ocf:heartbeat:nginx } }\n'), false, []],
    ['an address', document('', NODES.replace('10.0.0.2', '10.0.0.9')), true, []],
    [
      'the number of links',
      document('', NODES.replace('0.1]', '0.1, 10.1.0.1]').replace('0.2]', '0.2, 10.1.0.2]')),
      true,
      [],
    ],
    ['a name', document('', NODES.replace('two', 'three')), true, []],
    ['timing and quorum', document('timing: fast\nquorum: { wait-for-all: false }\n'), true, ['timing']],
    ['votes', document('', NODES.replace('0.1]', '0.1], votes: 2')), true, []],
    ['the transport', document('transport: multicast\n'), true, []],
    ['the link policy', document('link-policy: active\n'), false, ['link-policy']],
    ["the ring's port", document('ring-port: 5505\n'), false, ['ring-port']],
    ["the API's port", document('listener: { port: 2225 }\n'), false, []],
    ['the key', document('key-file: /etc/other.key\n'), false, ['key-file']],
  ])('%s', (_, text, ring, restart) => {
    expect(localDifferences(read(document()), read(text))).toMatchObject({ ring, restart });
  });
});

describe('all nodes can apply a node list change at once', () => {
  const two = (...links: readonly string[]): string =>
    `nodes: { one: { id: 1, links: [${links.map((net) => `${net}.1`)}] }, two: { id: 2, links: [${links.map((net) => `${net}.2`)}] } }`;
  const before = read(document('', two('10.0.0', '10.1.0')));
  test.each([
    ['if one link is unchanged', two('10.0.0', '10.2.0'), true],
    ['if a link is added', two('10.0.0', '10.1.0', '10.2.0'), true],
    ['but not if every link changes', two('10.2.0', '10.3.0'), false],
    ['but not if the links are swapped', two('10.1.0', '10.0.0'), false],
    [
      'if only one node remains',
      'nodes: { one: { id: 1, links: [10.9.0.1] }, new: { id: 3, links: [10.9.0.3] } }',
      true,
    ],
  ])('%s', (_, nodes, may) => {
    expect(keepsLinks(before, read(document('', nodes)))).toBe(may);
  });

  test('if all addresses of one node change, only while that node is off', () => {
    const after = read(document('', two('10.0.0', '10.1.0').replaceAll('.0.2', '.0.7')));
    expect([[], ['one'], ['two']].map((gone) => keepsLinks(before, after, gone))).toEqual([false, false, true]);
  });
});
