import { expect, test } from 'vitest';
import { addressDigits, gatewayOn, networksWith } from './route-tables.ts';

const ROUTES = `Iface	Destination	Gateway 	Flags	RefCnt	Use	Metric	Mask		MTU	Window	IRTT
eth0	00000000	0102A8C0	0003	0	0	0	00000000	0	0	0
eth1	0000A8C0	00000000	0001	0	0	0	0000FFFF	0	0	0
eth0	0002A8C0	00000000	0001	0	0	0	00FFFFFF	0	0	0
eth2	0003A8C0	00000000	0001	0	0	0	00FFFFFF	0	0	0
eth3	0003A8C0	00000000	0001	0	0	100	00FFFFFF	0	0	0
`;
const NONE = '0'.repeat(32);
const IPV6_ROUTES = `20010db8000000000000000000000000 40 ${NONE} 00 ${NONE} 00000100 00000003 00000000 00000001     eth0
20010db8000000000000000000000001 80 ${NONE} 00 ${NONE} 00000000 00000002 00000000 80200001     eth0
${NONE} 00 ${NONE} 00 fe800000000000000000000000000001 00000400 00000001 00000000 00000003     eth0
${NONE} 00 ${NONE} 00 ${NONE} ffffffff 00000001 00000000 00200200       lo
`;

test.each([
  ['192.168.2.235', null, ['eth1/16', 'eth0/24']],
  ['192.168.9.1', null, ['eth1/16']],
  ['192.168.3.1', null, ['eth1/16', 'eth2/24', 'eth3/24']],
  ['192.168.2.235', 'eth1', ['eth1/16']],
])('finds the networks that contain %s on the interface %s', (address, name, expected) => {
  const found = networksWith(ROUTES, address, name);
  expect(found.map(({ interfaceName, prefixLength }) => `${interfaceName}/${prefixLength}`)).toEqual(expected);
});

test('does not treat a route through a gateway as a local network', () => {
  expect(networksWith(ROUTES, '10.0.0.1', null)).toEqual([]);
  expect(networksWith(IPV6_ROUTES, '2001:db9::1', null)).toEqual([]);
  expect(gatewayOn(ROUTES, 'eth0')).toBe('192.168.2.1');
  expect(gatewayOn(ROUTES, 'eth1')).toBeNull();
});

test('matches an IPv6 address in any notation', () => {
  expect(networksWith(IPV6_ROUTES, '2001:DB8:0::10', null)).toMatchObject([
    { interfaceName: 'eth0', prefixLength: 64 },
  ]);
  expect(addressDigits('2001:db8::ffff:1.2.3.4')).toBe('20010db8000000000000ffff01020304');
  expect(addressDigits('::1')).toBe(`${'0'.repeat(31)}1`);
  expect(addressDigits('1.2.3.4')).toBe('01020304');
});
