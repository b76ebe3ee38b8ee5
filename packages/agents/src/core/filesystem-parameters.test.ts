import { expect, test } from 'vitest';
import { exclusiveDeviceOf } from './filesystem-parameters.ts';

test.each([
  [{ device: '/dev/drbd0', fstype: 'ext4', options: 'noatime' }, '/dev/drbd0'],
  [{ device: '/dev/sdb', fstype: 'btrfs' }, '/dev/sdb'],
  [{ device: '/dev/sdb' }, '/dev/sdb'],
  [{ device: '-U 12ab', fstype: 'xfs' }, '/dev/disk/by-uuid/12ab'],
  [{ device: '--uuid=12ab', fstype: 'xfs' }, '/dev/disk/by-uuid/12ab'],
  [{ device: '-Ldata', fstype: 'xfs' }, '/dev/disk/by-label/data'],
  [{ device: 'LABEL=data', fstype: 'xfs' }, '/dev/disk/by-label/data'],
  [{ device: '/dev/sdb', fstype: 'btrfs', options: 'noatime,subvol=www' }, null],
  [{ device: '/dev/sdb', fstype: 'gfs2' }, null],
  [{ device: '/srv/www', fstype: 'ext4', options: 'bind' }, null],
  [{ device: '/srv/image', fstype: 'ext4', options: 'loop,ro' }, null],
  [{ device: '//server/share', fstype: 'cifs' }, null],
  [{ device: 'server:/export' }, null],
])('the exclusive device of %o is %s', (parameters, device) => {
  expect(exclusiveDeviceOf(parameters)).toBe(device);
});
