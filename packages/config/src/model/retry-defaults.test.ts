import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { readConfiguration } from '../read-configuration.ts';
import { placedPrimitive } from './effective-meta.ts';
import { allowsRetry } from './retry-defaults.ts';

const BASE = `cluster: test
nodes: { alpha: { id: 1, links: [10.0.0.1] }, beta: { id: 2, links: [10.0.0.2] } }
key-file: /etc/nyx/cluster.key
fencing: unfenced
resources:
  data: { promotable: {}, primitive: { agent: "ocf:linbit:drbd", parameters: { drbd_resource: r0 } } }
  volumes: { agent: "ocf:heartbeat:LVM-activate" }
`;
const ON_DRBD = 'constraints: [{ colocate: volumes, with: promoted data }, { colocate: it, with: volumes }]';
const REDIS = 'promotable: {}, primitive: { agent: "ocf:heartbeat:redis" }';
const mount = (parameters: string): string => `agent: "ocf:heartbeat:Filesystem", parameters: { ${parameters} }`;

it.each<readonly [string, boolean, string, string?]>([
  ['an application', true, 'agent: "systemd:app"'],
  ['DRBD', true, 'promotable: {}, primitive: { agent: "ocf:linbit:drbd", parameters: { drbd_resource: r1 } }'],
  ['another promotable clone', false, REDIS],
  ['a clone that asks for it', true, `${REDIS}, retry: true`],
  ['a clone under defaults that ask for it', true, REDIS, 'defaults: { retry: true }'],
  ['a SAN disk', false, mount('device: /dev/mapper/shared, fstype: xfs')],
  ['a SAN disk beside DRBD', false, mount('device: /dev/disk/by-id/wwn-0x6001, fstype: xfs'), ON_DRBD],
  ['a SAN disk on one node', false, `${mount('device: /dev/drbd0')}, parameters-on: { beta: { device: /dev/sdb } }`],
  ['a cluster file system', false, mount('device: /dev/vg/lv, fstype: gfs2')],
  ['a mount unit', false, 'agent: "systemd:srv.mount"'],
  ['shared LVM', false, 'agent: "ocf:heartbeat:LVM-activate"'],
  ['an iSCSI login beside DRBD', false, 'agent: "ocf:heartbeat:iscsi"', ON_DRBD],
  ['LVM on DRBD', true, 'agent: "ocf:heartbeat:LVM-activate"', ON_DRBD],
  ['a logical volume on DRBD', true, mount('device: /dev/vg/lv, fstype: ext4'), ON_DRBD],
  ['a DRBD device', true, mount('device: /dev/drbd/by-res/r0/0, fstype: ext4')],
  ['NFS', true, mount('device: "filer:/export", fstype: nfs')],
  ['a bind mount', true, mount('device: /srv/a, fstype: ext4, options: "rw,bind"')],
  ['tmpfs', true, mount('device: tmpfs, fstype: tmpfs')],
])('retries for %s: %s', (_, expected, resource, rest = '') => {
  const reading = readConfiguration(`${BASE}  it: { ${resource} }\n${rest}\n`, 'nyx.yaml');
  assert(reading.ok, JSON.stringify(reading));
  const placed = placedPrimitive(reading.configuration, 'it');
  expect(placed && allowsRetry(reading.configuration, placed)).toBe(expected);
});
