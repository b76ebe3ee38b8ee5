import { expect, it, test } from 'vitest';
import { addressesHere, networkOf } from '../src/io/host-networks.ts';

it.each([
  ['10.0.1.7', 24, '10.0.1.0/24'],
  ['10.0.1.7', 32, '10.0.1.7/32'],
  ['192.168.45.7', 20, '192.168.32.0/20'],
  ['fe80::1:2', 64, 'fe80:0:0:0:0:0:0:0/64'],
  ['2001:db8::ff0f', 124, '2001:db8:0:0:0:0:0:ff00/124'],
])('%s with a prefix of %d bits is in %s', (address, prefixLength, network) => {
  expect(networkOf(address, prefixLength)).toBe(network);
});

test("lists this host's addresses with their interfaces", async () => {
  expect((await addressesHere())?.get('127.0.0.1')).toMatchObject({ name: 'lo', isUp: true, network: '127.0.0.0/8' });
});
