import { expect, test } from 'vitest';
import { recordedDrbdState } from '../../test/recorded-drbd.ts';
import { parseDrbdState } from './drbd-state.ts';

const state = (lines: string): string => `${lines}\nexists -\n`;

const IN_SYNC = { disk: 'UpToDate', peerDisk: 'UpToDate', connection: 'Connected', donePercent: null, differingKib: 0 };
const ALONE = { connection: 'Connecting', peerDisk: undefined };

test.each<[string, object]>([
  ['up-to-date', { primary: true }],
  ['new', { disk: 'Inconsistent', peerDisk: 'Inconsistent', differingKib: 12_248 }],
  ['sync-source', { primary: true, peerDisk: 'Inconsistent', donePercent: 21, differingKib: 9608 }],
  ['sync-target', { disk: 'Inconsistent', donePercent: 21, differingKib: 9560 }],
  ['sync-paused', { disk: 'Inconsistent', donePercent: 22, differingKib: 9488, paused: true }],
  ['two-volumes', { disk: 'Inconsistent', donePercent: 58, differingKib: 10_136 }],
  ['verify-source', { primary: true, verifying: true }],
  ['verify-target', { verifying: true }],
  ['differing', { primary: true, differingKib: 256 }],
  ['diskless', { disk: 'Diskless' }],
  ['peer-diskless', { primary: true, peerDisk: 'Diskless', differingKib: 16 }],
  ['attach-failed', { ...ALONE, disk: 'Diskless', connection: 'StandAlone' }],
  ['consistent', { ...ALONE, disk: 'Consistent' }],
  ['outdated', { ...ALONE, disk: 'Outdated' }],
  ['peer-outdated', { ...ALONE, primary: true, peerDisk: 'Outdated', differingKib: 256 }],
  ['frozen', { ...ALONE, primary: true, frozen: true }],
  ['suspended-by-user', { primary: true }],
  ['split-brain', { connection: 'StandAlone', peerDisk: 'Outdated', differingKib: 32 }],
])('parses the recorded output of DRBD 8.4: %s', (sample, expected) => {
  expect(parseDrbdState(recordedDrbdState(sample))).toEqual([{ name: 'data', ...IN_SYNC, ...expected }]);
});

const AHEAD = { primary: true, connection: 'Connecting', peerDisk: 'Outdated' };

test.each<[string, object]>([
  ['primary-healthy', { primary: true }],
  ['secondary-healthy', {}],
  ['first-host-waiting', { ...ALONE, disk: 'Inconsistent', differingKib: 12_248 }],
  ['initial-sync-source', { primary: true, peerDisk: 'Inconsistent', donePercent: 16, differingKib: 10_252 }],
  ['initial-sync-target', { disk: 'Inconsistent', donePercent: 16, differingKib: 10_252 }],
  ['sync-source', { primary: true, peerDisk: 'Inconsistent', donePercent: 69, differingKib: 3736 }],
  ['sync-target', { disk: 'Inconsistent', donePercent: 83, differingKib: 2040 }],
  ['verifying', { primary: true, verifying: true }],
  ['verified-with-differences', { primary: true, differingKib: 256 }],
  ['primary-diskless', { primary: true, disk: 'Diskless' }],
  ['primary-peer-diskless', { primary: true, peerDisk: 'Diskless', differingKib: 352 }],
  ['alone-after-blackout', { ...ALONE, disk: 'Consistent' }],
  ['secondary-link-cut', ALONE],
  ['primary-frozen', { ...ALONE, primary: true, frozen: true, differingKib: 256 }],
  ['primary-resumed-without-handler', { ...ALONE, primary: true, differingKib: 48 }],
  ['primary-link-cut', { ...AHEAD, differingKib: 48 }],
  ['primary-after-failover', { ...AHEAD, differingKib: 244 }],
  ['primary-forced', { ...AHEAD, differingKib: 180 }],
  ['primary-peer-fenced', { ...AHEAD, differingKib: 72 }],
  ['primary-peer-in-standby', { ...AHEAD, differingKib: 228 }],
  ['primary-wrong-node-id', { ...AHEAD, differingKib: 148 }],
  ['primary-split-brain', { ...AHEAD, connection: 'StandAlone', differingKib: 128 }],
  ['secondary-split-brain', { connection: 'StandAlone', peerDisk: 'Outdated', differingKib: 256 }],
])('parses the recorded output of DRBD 9.2: %s', (sample, expected) => {
  expect(parseDrbdState(recordedDrbdState(sample, '9.2'))).toEqual([{ name: 'data', ...IN_SYNC, ...expected }]);
});

// The remaining samples are not recorded. They are written from drbdsetup(8) of DRBD 9.

test('does not report a DRBD 9 resource suspended for lack of quorum as frozen by fencing', () => {
  const lines = [
    'resource name:r0 role:Secondary suspended:quorum force-io-failures:no may_promote:no promotion_score:0',
    'connection name:r0 peer-node-id:1 conn-name:beta connection:Connecting role:Unknown',
    'device name:r0 volume:0 minor:0 backing_dev:/dev/sdb disk:Outdated client:no open:no quorum:no',
    'peer-device name:r0 peer-node-id:1 conn-name:beta volume:0 replication:Off peer-disk:DUnknown peer-client:no out-of-sync:64',
    'path name:r0 peer-node-id:1 conn-name:beta local:ipv4:10.77.1.1:7788 peer:ipv4:10.77.1.2:7788 established:no',
  ];
  const text = lines.map((line) => `2026-01-02T03:04:05.000006+00:00 exists ${line}`).join('\n');
  expect(parseDrbdState(state(text))).toEqual([
    { name: 'r0', disk: 'Outdated', connection: 'Connecting', donePercent: null, differingKib: 64 },
  ]);
});

test("reports the worst state among a resource's volumes and connections", () => {
  const [copy] = parseDrbdState(
    state(`exists resource name:r0 role:Primary
exists connection name:r0 conn-name:beta connection:Connected role:Secondary
exists connection name:r0 conn-name:gamma connection:StandAlone role:Unknown
exists device name:r0 volume:0 minor:0 disk:UpToDate
exists device name:r0 volume:1 minor:1 disk:Diskless`),
  );
  expect(copy).toMatchObject({ disk: 'Diskless', connection: 'StandAlone' });
});

test('ignores unparsable lines and resources that are still being set up', () => {
  expect(parseDrbdState('')).toEqual([]);
  const [resource, device] = ['exists resource name:r0 role:Secondary', 'exists device name:r0 volume:0 disk:UpToDate'];
  expect(parseDrbdState(state(resource))).toEqual([]);
  expect(parseDrbdState(state(`${resource}\n${device}`))).toEqual([]);
  expect(parseDrbdState('exists resource\nnonsense: name:r0\nexists widget name:r0\n')).toEqual([]);
});

test('does not report an intentionally diskless client as having lost its disk', () => {
  const text = (client: string): string =>
    `exists resource name:r0\nexists connection name:r0 connection:Connected\nexists device name:r0 disk:Diskless client:${client}`;
  expect(parseDrbdState(text('no'))).toMatchObject([{ disk: 'Diskless' }]);
  expect(parseDrbdState(text('yes'))).toEqual([]);
});

test.each([
  ['fencing', true],
  ['user,fencing', undefined],
])('reports a resource as frozen only if fencing suspended its I/O: %s', (reasons, frozen) => {
  const [copy] = parseDrbdState(
    state(`exists resource name:r0 role:Primary suspended:${reasons}
exists connection name:r0 connection:Connecting role:Unknown
exists device name:r0 volume:0 minor:0 disk:UpToDate`),
  );
  expect(copy?.frozen).toBe(frozen);
});

test.each([
  [['b peer-disk:UpToDate', 'b peer-disk:Inconsistent'], 'Inconsistent'],
  [['b peer-disk:Outdated', 'c peer-disk:UpToDate'], 'UpToDate'],
  [['b peer-disk:Outdated', 'c peer-disk:DUnknown'], undefined],
  [['b peer-disk:Diskless peer-client:yes'], undefined],
])('reports the worst volume of the best peer that should have a disk: %s', (peers, peerDisk) => {
  const own = ['resource name:r0', 'connection name:r0', 'device name:r0'];
  const lines = [...own, ...peers.map((peer) => `peer-device name:r0 conn-name:${peer}`)];
  const copies = parseDrbdState(lines.map((line) => `exists ${line}`).join('\n'));
  expect(copies.map((copy) => copy.peerDisk)).toEqual([peerDisk]);
});
