import { expect, test } from 'vitest';
import { implementationOf, requiresScript } from './implementation.ts';

const describeChoice = (type: string, parameters: Record<string, string>, rest: object = {}): string | null => {
  const implementation = implementationOf(
    { agent: `ocf:heartbeat:${type}`, resource: 'res', parameters, ...rest },
    '4.12',
  );
  return implementation?.kind === 'script' ? `script (${implementation.cause})` : (implementation?.kind ?? null);
};
const DISK = { device: '/dev/drbd0', directory: '/srv/nyx', fstype: 'ext4' };
const clone = {
  instance: 0,
  max: 2,
  nodeMax: 1,
  globallyUnique: false,
  notify: false,
  promotable: false,
  promotedMax: 0,
  promotedNodeMax: 0,
};

test.each<[string, Record<string, string>]>([
  ['Filesystem', DISK],
  [
    'Filesystem',
    { ...DISK, options: 'noatime,errors=remount-ro', run_fsck: 'no', force_unmount: 'safe', fast_stop: 'yes' },
  ],
  ['Filesystem', { device: '/srv/a', directory: '/srv/b', fstype: 'none', options: 'bind' }],
  ['IPaddr2', { ip: '192.168.2.235' }],
  [
    'IPaddr2',
    { ip: '192.168.2.235', cidr_netmask: '24', nic: 'enp2s0', iflabel: 'web', lvs_support: 'false', mac: '' },
  ],
  ['IPaddr2', { ip: '2001:db8::10', cidr_netmask: '64', nic: 'enp2s0' }],
  ['nginx', {}],
  ['nginx', { configfile: '/etc/nginx/site.conf', status10url: 'http://127.0.0.1/' }],
])('%s with %o uses the built-in agent', (type, parameters) => {
  expect(describeChoice(type, parameters)).toBe('built-in');
});

test.each<[string, Record<string, string>, string]>([
  ['Filesystem', { ...DISK, fstype: 'nfs' }, 'fstype'],
  ['Filesystem', { ...DISK, run_fsck: 'force' }, 'run_fsck'],
  ['Filesystem', { ...DISK, device: 'UUID=1234' }, 'device'],
  ['Filesystem', { ...DISK, options: 'noatime,loop' }, 'options'],
  ['Filesystem', { ...DISK, directory: '/' }, 'directory'],
  ['Filesystem', { directory: '/srv/nyx', fstype: 'ext4' }, 'device'],
  ['Filesystem', { device: '/srv/a', directory: '/srv/b', fstype: 'none', options: 'bind,ro' }, 'fstype'],
  ['IPaddr2', {}, 'ip'],
  ['IPaddr2', { ip: '192.168.2' }, 'ip'],
  ['IPaddr2', { ip: '192.168.2.256' }, 'ip'],
  ['IPaddr2', { ip: 'fe80::1', nic: 'enp2s0' }, 'ip'],
  ['IPaddr2', { ip: '192.168.2.235', cidr_netmask: '33' }, 'cidr_netmask'],
  ['IPaddr2', { ip: '192.168.2.235', nic: 'enp2s0:1' }, 'nic'],
  ['IPaddr2', { ip: '192.168.2.235', lvs_support: 'true' }, 'lvs_support'],
  ['IPaddr2', { ip: '192.168.2.235', constructor: 'x' }, 'constructor'],
  ['IPaddr2', { ip: '192.168.2.235', proto: 'kernel' }, 'proto'],
  ['nginx', { options: '-g "daemon off;"' }, 'options'],
  ['nginx', { trace_ra: '1' }, 'trace_ra'],
])('%s with %o uses the OCF script', (type, parameters, because) => {
  expect(describeChoice(type, parameters)).toBe(`script (${because})`);
});

test('uses the script if it is modified or missing, if built-in is false, and for cloned IP addresses', () => {
  const request = { agent: 'ocf:heartbeat:nginx', resource: 'res', parameters: {} };
  expect(implementationOf(request, 'changed')).toEqual({ kind: 'script', cause: 'changed' });
  expect(implementationOf(request, 'missing')).toEqual({ kind: 'script', cause: 'missing' });
  expect(describeChoice('nginx', {}, { meta: { 'built-in': 'false' } })).toBe('script (built-in)');
  expect(describeChoice('nginx', {}, { clone })).toBe('built-in');
  expect(describeChoice('IPaddr2', { ip: '192.168.2.235' }, { clone })).toBe('script (clone)');
  expect(describeChoice('IPaddr2', { ip: '192.168.2.235' }, { resource: 'res:1' })).toBe('script (clone)');
});

test('uses the script if a parameter is a secret, so that the secret is not on a command line', () => {
  expect(describeChoice('Filesystem', DISK, { secretParameters: ['device'] })).toBe('script (device)');
});

test('returns null for an agent that has only one implementation', () => {
  expect(implementationOf({ agent: 'ocf:heartbeat:Dummy', resource: 'res', parameters: {} }, '4.12')).toBeNull();
});

const PAGE = { status10url: 'http://127.0.0.1:8080/', status10regex: '.' };

test.each([
  ['start', 0, {}, false],
  ['stop', 0, {}, false],
  ['monitor', 0, {}, false],
  ['monitor', 10, PAGE, false],
  ['monitor', 10, {}, true],
  ['monitor', 10, { ...PAGE, status10regex: 'Welcome' }, true],
  ['monitor', 10, { ...PAGE, status10url: 'http://127.0.0.1.example.org/' }, true],
  ['monitor', 20, PAGE, true],
  ['validate-all', 10, PAGE, true],
])('%s of nginx at level %i with %j requires the script: %s', (action, checkLevel, parameters, expected) => {
  expect(requiresScript({ agent: 'ocf:heartbeat:nginx', action, checkLevel, parameters })).toBe(expected);
});
