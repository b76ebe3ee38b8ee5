/** Tables for the built-in Filesystem agent, in every state of the mount table and with every program failing. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { filesystemAgent } from '../../src/builtin/filesystem-agent.ts';
import type { Mount } from '../../src/host/mount-table.ts';
import { FAILS, type HostModel, runOn } from './modeled-host.ts';

const directory = realpathSync(mkdtempSync(join(tmpdir(), 'nyx-modeled-')));
afterAll(() => rmSync(directory, { recursive: true }));

/** Returns a mount table with the root and these pairs of a source and a mount point. */
function mounted(...mounts: readonly (readonly [string, string])[]): HostModel {
  const lines = [['/dev/root', '/'], ...mounts].map(([source, point]) => `1 1 8:1 / ${point} rw - ext4 ${source} rw\n`);
  return { kernel: { '/proc/self/mountinfo': lines.join(''), '/proc/filesystems': 'nodev\ttmpfs\n\text4\n' } };
}

const FILES = {
  '/dev/sdb': '/dev/sdb',
  '/dev/link': '/dev/sdb',
  '/dev/sdc': '/dev/sdc',
  '/dev/null': '/dev/null',
  '/dev/top': '/',
};
const OWN = ['/dev/sdb', directory] as const;
const [FOREIGN, NESTED] = [
  ['/dev/sdc', directory],
  ['tmpfs', `${directory}/below`],
] as const;
const [FLUSH, MOUNT, UMOUNT] = [
  'blockdev --flushbufs /dev/sdb',
  `mount -t ext4 /dev/sdb ${directory}`,
  `umount ${directory}`,
];
const BIND = { device: '/source', fstype: 'none', options: 'bind' };
const FAILING = { reactions: { mount: FAILS, umount: FAILS } };
const recorded = (source: string): HostModel => ({
  call: { devices: { mountsOf: (_, table: readonly Mount[]) => table.filter((each) => each.source === source) } },
});

test.each<[string, string, Record<string, string>, HostModel, RegExp, readonly string[]]>([
  ['start', 'a block device', {}, mounted(['/dev/sdc', `${directory}-other`]), /^0$/, [FLUSH, MOUNT]],
  ['start', 'a bind mount', BIND, {}, /^0$/, [`mount -o bind /source ${directory}`]],
  ['start', 'its mount', {}, mounted(OWN), /^0$/, []],
  ['start', 'a mount below', {}, mounted(NESTED), /^script: another file system/, []],
  ['start', 'no device', { device: '/dev/gone' }, {}, /^script: there is no block device/, []],
  ['start', 'a character device', { device: '/dev/null' }, {}, /^script: there is no block device/, []],
  ['start', 'no directory', { directory: `${directory}/missing` }, {}, /^script: .* cannot be created/, []],
  ['start', 'a link to the root', { directory: '/dev/top' }, {}, /^script: .* root directory/, []],
  ['start', 'a failing mount', {}, FAILING, /^1 it failed/, [FLUSH, MOUNT]],
  ['start', 'a failing bind mount', BIND, FAILING, /^1 it failed/, [`mount -o bind /source ${directory}`]],
  [
    'start',
    'an unknown type',
    { fstype: 'ext' },
    FAILING,
    /^script: the kernel has not loaded/,
    [FLUSH, MOUNT.replace('ext4', 'ext')],
  ],
  ['monitor', 'no mount', {}, {}, /^7$/, []],
  ['monitor', 'its mount', {}, mounted(OWN), /^0$/, []],
  ['monitor', 'a link as the device', { device: '/dev/link' }, mounted(OWN), /^0$/, []],
  ['monitor', 'a link as the source', {}, mounted(['/dev/link', directory]), /^0$/, []],
  ['monitor', 'a device that has disappeared', { device: '/dev/gone' }, mounted(['/dev/gone', directory]), /^0$/, []],
  ['monitor', 'a renamed device', {}, { ...mounted(FOREIGN), ...recorded('/dev/sdc') }, /^0$/, []],
  ['monitor', 'another device', {}, mounted(FOREIGN), /^script: .* instead of/, []],
  [
    'monitor',
    'two missing devices',
    { device: '/dev/gone' },
    mounted(['/dev/lost', directory]),
    /^script: .* instead of/,
    [],
  ],
  ['monitor', 'a bind mount', BIND, mounted(FOREIGN), /^0$/, []],
  ['stop', 'no mount', {}, {}, /^0$/, []],
  [
    'stop',
    'its mount',
    {},
    { ...mounted(OWN), ...recorded('/dev/sdb'), reactions: { umount: mounted() } },
    /^0$/,
    [UMOUNT],
  ],
  ['stop', 'a failing umount', {}, { ...mounted(OWN), ...FAILING }, /^script: it failed/, [UMOUNT]],
  ['stop', 'stacked mounts', {}, mounted(OWN), /^script: several file systems/, [UMOUNT]],
  ['stop', 'a mount below', {}, mounted(OWN, NESTED), /^script: another file system/, []],
  [
    'stop',
    'a second mount',
    {},
    { ...mounted(OWN, ['/dev/sdb', '/other']), ...recorded('/dev/sdb') },
    /^script: .* second time/,
    [],
  ],
])('a %s with %s', async (action, _, changes, host, outcome, log) => {
  const parameters = { device: '/dev/sdb', directory, fstype: 'ext4', ...changes };
  const result = await runOn({ files: FILES, ...mounted(), ...host }, filesystemAgent, action, parameters);
  expect(result).toEqual({ outcome: expect.stringMatching(outcome), log });
});
