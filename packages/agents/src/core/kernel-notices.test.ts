import { expect, test } from 'vitest';
import { readNetworkNotice, watchedPart } from './kernel-notices.ts';

test.each([
  [
    'Deleted 3: eth0    inet 192.168.2.235/24 scope global secondary eth0\\       valid_lft forever preferred_lft forever',
    { kind: 'address-removed', address: '192.168.2.235' },
  ],
  [
    'Deleted 3: eth0    inet6 2001:db8::10/64 scope global nodad \\       valid_lft forever preferred_lft forever',
    { kind: 'address-removed', address: '2001:db8::10' },
  ],
  [
    '3: eth0: <NO-CARRIER,BROADCAST,MULTICAST,UP> mtu 1500 qdisc noqueue state DOWN group default \\    link/ether 02:00:00:00:00:01',
    { kind: 'link', interfaceName: 'eth0', isUsable: false },
  ],
  [
    '3: eth0@if7: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 state UP group default \\    link/ether 02:00:00:00:00:01',
    { kind: 'link', interfaceName: 'eth0', isUsable: true },
  ],
  ['3: eth0: <BROADCAST,MULTICAST> mtu 1500 state DOWN', { kind: 'link', interfaceName: 'eth0', isUsable: false }],
  ['Deleted 3: eth0: <BROADCAST,UP> mtu 1500', { kind: 'link', interfaceName: 'eth0', isUsable: false }],
  ['3: eth0    inet 192.168.2.235/24 scope global secondary eth0', null],
])('%s', (line, notice) => {
  expect(readNetworkNotice(line)).toEqual(notice);
});

test("watches an address in the kernel's notation, on the interface name without its label", () => {
  const parameters = { ip: '2001:DB8:0::10', nic: 'eth0:web' };
  const part = { kind: 'address', address: '2001:db8::10', interfaceName: 'eth0' };
  expect(watchedPart({ agent: 'ocf:heartbeat:IPaddr2', parameters })).toEqual(part);
});

test('watches a mount at its directory, and no address or mount for a process-based resource', () => {
  const parameters = { directory: '/srv/nyx/' };
  expect(watchedPart({ agent: 'ocf:heartbeat:Filesystem', parameters })).toEqual({
    kind: 'mount',
    directory: '/srv/nyx',
  });
  expect(watchedPart({ agent: 'ocf:heartbeat:nginx', parameters: {} })).toBeNull();
});
