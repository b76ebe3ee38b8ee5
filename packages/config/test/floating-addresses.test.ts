/** A new configuration is refused if the agent could not start one of its floating addresses. */
import { expect, test } from 'vitest';
import { readConfiguration, readNewConfiguration } from '../src/index.ts';

const documentWith = (agent: string, settings: string): string => `cluster: nyx
nodes: { a: { id: 1, links: [10.0.1.1, "fd00::1"] }, b: { id: 2, links: [10.0.1.2, "fd00::2"] } }
fencing: unfenced
resources: { site: { group: { address: { agent: ocf:heartbeat:${agent}, ${settings} } } } }`;

test.each([
  ['IPaddr2', 'parameters: { ip: 192.168.2.236, cidr_netmask: 24 }', []],
  ['IPaddr2', 'parameters: { ip: 192.168.2.236, cidr_netmask: 255.255.254.0 }', []],
  ['IPaddr2', 'parameters: { ip: "fe80::9", cidr_netmask: 64 }', []],
  ['IPaddr2', 'parameters: { ip: { secret: address }, cidr_netmask: "" }', []],
  ['IPv6addr', 'parameters: { ipv6addr: "fd01::9/64" }', []],
  ['Dummy', 'parameters: { ip: 192.168.2.2366 }', []],
  ['IPaddr2', 'parameters: { ip: 192.168.2.2366 }', ['ADDRESS']],
  ['IPaddr', 'parameters: { ip: 192.168.2 }', ['ADDRESS']],
  ['IPaddr2', 'parameters: { ip: 192.168.2.236/24 }', ['ADDRESS']],
  ['IPaddr2', 'parameters: { ip: 224.0.0.1 }', ['ADDRESS']],
  ['IPv6addr', 'parameters: { ipv6addr: 192.168.2.236 }', ['ADDRESS']],
  ['IPaddr2', 'parameters: { ip: 192.168.2.236, cidr_netmask: 244 }', ['ADDRESS']],
  ['IPaddr2', 'parameters: { ip: 192.168.2.236, cidr_netmask: 255.0.255.0 }', ['ADDRESS']],
  ['IPaddr2', 'parameters: { ip: 10.0.0.9, cidr_netmask: 0 }, parameters-on: { b: { nic: eth1 } }', ['ADDRESS']],
  ['IPaddr2', 'parameters: { ip: 10.0.0.9 }, parameters-on: { b: { ip: 10.0.1.999 } }', ['ADDRESS']],
  ['IPaddr2', 'parameters: { ip: 10.0.0.9 }, parameters-on: { b: { cidr_netmask: 64 } }', ['ADDRESS']],
  ['IPaddr2', 'parameters: { ip: "fd01::9", cidr_netmask: 64 }, parameters-on: { b: { ip: 10.0.0.9 } }', ['ADDRESS']],
  ['IPaddr2', 'parameters: { ip: 10.0.1.2 }', ['DUPLICATE_ADDRESS']],
  ['IPv6addr', 'parameters-on: { a: { ipv6addr: "FD00:0::2" } }', ['DUPLICATE_ADDRESS']],
])('%s with `%s` has the errors %j', (agent, settings, expected) => {
  const result = readNewConfiguration(documentWith(agent, settings), 'nyx.yaml');
  const errors = result.ok ? [] : result.errors.filter(({ severity }) => severity === 'error');
  expect(errors.map(({ code }) => code.replace('NYX_CONFIG_', ''))).toEqual(expected);
});

test('a committed configuration with a malformed address stays readable', () => {
  expect(readConfiguration(documentWith('IPaddr2', 'parameters: { ip: 192.168.2.2366 }'), '').ok).toBe(true);
});
