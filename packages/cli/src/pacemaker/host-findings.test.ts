/** Tests the reading of Corosync's link status and of DRBD's configuration. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { drbdPoliciesIn } from '@nyx/config';
import { expect, it } from 'vitest';
import { deadLinksIn } from './host-findings.ts';

it('a link is dead if a peer is disconnected on it', () => {
  const link = (id: number, state: string): string =>
    `LINK ID ${id} udp\n\taddr\t= 10.0.${id}.1\n\tstatus:\n\t\tnodeid:          1:\tlocalhost\n\t\tnodeid:          2:\t${state}\n`;
  expect(deadLinksIn(`Local node ID 1, transport knet\n${link(0, 'connected')}${link(2, 'disconnected')}`)).toEqual([
    2,
  ]);
});

it.skipIf(!existsSync('/usr/sbin/drbdadm')).each([
  ['', 'dont-care'],
  ['common { net { fencing resource-only; } }', 'resource-only'],
])('a DRBD resource has its own policy, or else after "%s" it has %s', (common, inherited) => {
  const resource = (minor: number, options: string): string =>
    `resource r${minor} { ${options} device minor ${minor}; disk /dev/sdb${minor}; meta-disk internal;
      on ${hostname()} { address 127.0.0.1:778${minor}; } on peer { address 127.0.0.2:778${minor}; } }`;
  const input = `global { usage-count no; } ${common} ${resource(0, '')} ${resource(1, 'net { fencing resource-and-stonith; } handlers { fence-peer "/bin/own password"; }')}`;
  const dump = execFileSync('/usr/sbin/drbdadm', ['-c', '-', 'dump'], { input, encoding: 'utf8', stdio: 'pipe' });
  expect(drbdPoliciesIn(dump)).toEqual([
    { name: 'r0', fencing: inherited, handler: null, unsupported: [] },
    { name: 'r1', fencing: 'resource-and-stonith', handler: '/bin/own', unsupported: [] },
  ]);
});

const THIRD = 'on c { node-id 2; address 10.0.0.3:7788; disk none; } connection-mesh { hosts a b c; }';

it.skipIf(!existsSync('/usr/sbin/drbdadm')).each([
  ['two hosts', '', 'options { on-no-quorum io-error; } # quorum all;\n', []],
  ['a diskless third host', '', THIRD, ['third-host']],
  ['a tiebreaker', '', `${THIRD} options { quorum majority; }`, ['third-host', 'quorum']],
  ['a quorum that is a number', '', 'options { quorum 1; }', ['quorum']],
  ['an inherited quorum', 'common { options { quorum all; } }', '', ['quorum']],
  ['an inherited quorum that is turned off', 'common { options { quorum all; } }', 'options { quorum off; }', []],
])("finds what is unsupported in a file and in drbdadm's dump of it: %s", (_, common, settings, unsupported) => {
  const input = `global { usage-count no; disable-ip-verification; } ${common}
    resource r0 { device minor 0; disk /dev/sdb; meta-disk internal;
      on a { node-id 0; address 10.0.0.1:7788; } on b { node-id 1; address 10.0.0.2:7788; } ${settings} }`;
  const env = { PATH: '/sbin:/bin', __DRBD_NODE__: 'a', DRBD_DRIVER_VERSION_OVERRIDE: '9.2.18' };
  const dump = execFileSync('/usr/sbin/drbdadm', ['-c', '-', 'dump'], { input, env, encoding: 'utf8', stdio: 'pipe' });
  for (const text of [input, dump]) expect(drbdPoliciesIn(text)).toMatchObject([{ name: 'r0', unsupported }]);
});
