import { expect, test } from 'vitest';
import { nodeOfHost } from './host-identity.ts';

const NODES = [
  { name: 'one.example.org', links: ['10.0.0.1', 'fd00::1'] },
  { name: 'two', links: ['10.0.0.2', 'fd00::2'] },
  { name: 'n.a', links: ['10.0.0.3', 'fd00::3'] },
  { name: 'n.b', links: ['10.0.0.4', 'fd00::4'] },
];

test.each([
  ['TWO.example.org', [], 'two'],
  ['one', [], 'one.example.org'],
  ['n.b', [], 'n.b'],
  ['n', [], undefined],
  ['other', ['10.0.0.9'], undefined],
  ['other', ['fd00:0000::0002'], 'two'],
  ['one', ['10.0.0.2', 'fd00::2'], 'two'],
  ['one', ['10.0.0.2'], undefined],
  ['two', ['10.0.0.1', '10.0.0.2'], 'two'],
  ['other', ['10.0.0.1', '10.0.0.2'], undefined],
])('the host %s with the addresses %j is the node %s', (hostName, addresses, node) => {
  expect(nodeOfHost(NODES, { hostName, addresses })?.name).toBe(node);
});

test('a running node never becomes another one', () => {
  const host = { hostName: 'two', addresses: ['10.0.0.2', 'fd00::2'] };
  expect(nodeOfHost(NODES, { ...host, runningAs: 'n.a' })?.name).toBe('n.a');
  expect(nodeOfHost(NODES, { ...host, runningAs: 'removed' })).toBeNull();
});
