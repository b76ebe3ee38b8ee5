import { neededInterfaces, readConfiguration } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { downInterfaces } from '../src/io/down-interfaces.ts';

const listed = (ifname: string, flags: readonly string[], local: string, prefixlen = 24) => ({
  ifname,
  flags,
  mtu: 1500,
  addr_info: [{ local, prefixlen }],
});
const INTERFACES = [
  listed('eth0', ['UP', 'LOWER_UP'], '192.0.2.1'),
  listed('eth1', [], '198.51.100.1'),
  listed('eth2', ['NO-CARRIER', 'UP'], '203.0.113.1'),
  listed('eth3', [], '192.0.2.2'),
  listed('eth4', [], '2001:db8::1', 64),
];
const address = (parameters: string, more = ''): string =>
  `agent: ocf:heartbeat:IPaddr2, parameters: { ${parameters} }${more}`;

test.each([
  ['its interface is down', address('ip: 192.0.2.9, nic: "eth1:web"'), '', ['eth1']],
  ['its interface has no carrier', address('ip: 203.0.113.9, nic: eth2'), '', []],
  ['its interface does not exist yet', address('ip: 192.0.2.9, nic: vlan7'), '', []],
  ['the interface of its network is down', address('ip: 198.51.100.9'), '', ['eth1']],
  ['one interface of its network is up', address('ip: 192.0.2.9'), '', []],
  ['its agent is IPv6addr', 'agent: ocf:heartbeat:IPv6addr, parameters: { ipv6addr: "2001:db8::9/64" }', '', ['eth4']],
  ['the node has another nic', address('ip: 192.0.2.9, nic: eth1', ', parameters-on: { a: { nic: eth0 } }'), '', []],
  ['it is in another namespace', address('ip: 192.0.2.9, nic: eth1, network_namespace: inner'), '', []],
  ['it never runs on the node', address('ip: 192.0.2.9, nic: eth1'), '{ locate: www, avoid: a, score: must }', []],
])('the interfaces that keep an address from starting if %s', (_, resource, constraint, expected) => {
  const read = readConfiguration(
    `cluster: shop
nodes: { a: { id: 1, links: [10.0.1.1] }, b: { id: 2, links: [10.0.1.2] } }
quorum: { two-node: true }
fencing: unfenced
resources: { www: { ${resource} } }
constraints: [${constraint}]`,
    'nyx.yaml',
  );
  assert(read.ok, read.ok ? '' : read.errors.map(({ rendered }) => rendered).join());
  expect(downInterfaces(neededInterfaces(read.configuration, 'a'), INTERFACES).map(({ name }) => name)).toEqual(
    expected,
  );
});
