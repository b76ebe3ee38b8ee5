import { expect, it } from 'vitest';
import { arrivalInterfaces } from './addresses.ts';

const having = (...cidrs: string[]) => cidrs.map((cidr) => ({ address: cidr.replace(/\/.*/, ''), cidr }));
const INTERFACES = {
  lo: having('127.0.0.1/8', '10.9.0.1/32', '10.0.0.9/32'),
  eth0: having('10.0.0.1/24', 'fd00::1/64'),
  'eth0:1': having('10.1.0.1/24'),
  eth1: having('10.2.0.1/24'),
  eth2: having('10.2.0.11/24'),
};

it.each([
  ['a shared subnet', '10.0.0.1', '10.0.0.2', 'eth0'],
  ['IPv6', 'fd00::1', 'fd00::2', 'eth0'],
  ['a labeled address', '10.1.0.1', '10.1.0.2', 'eth0'],
  ['a routed link', '10.0.0.1', '10.5.0.2', null],
  ['a routed address on lo', '10.9.0.1', '10.9.0.2', null],
  ["an address on lo in another interface's subnet", '10.0.0.9', '10.0.0.2', null],
  ['two interfaces in one subnet', '10.2.0.1', '10.2.0.2', null],
  ['a missing interface', '10.3.0.1', '10.3.0.2', null],
])('a link is bound to an interface only if that is unambiguous: %s', (_, local, peer, name) => {
  expect(arrivalInterfaces(local, INTERFACES)(peer)).toBe(name);
});
