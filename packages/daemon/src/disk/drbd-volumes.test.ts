/** Tests parsing of DRBD volumes and counters from DRBD 8.4 and 9 output. */
import { expect, test } from 'vitest';
import { recordedDrbdState } from '../../test/recorded-drbd.ts';
import { parseDrbdVolumes } from './drbd-volumes.ts';

/** Not recorded: written from drbdsetup(8) of DRBD 9. */
const NINE = `exists resource name:r0 role:Primary suspended:no write-ordering:flush
exists connection name:r0 peer-node-id:1 conn-name:beta connection:Connected role:Secondary congested:no
exists device name:r0 volume:0 minor:0 disk:UpToDate client:no quorum:yes size:1048508 read:1032 written:4112 al-writes:1 bm-writes:0 upper-pending:0 lower-pending:2 al-suspended:no blocked:no
exists device name:r0 volume:1 minor:1 disk:Inconsistent client:no quorum:no size:400 read:0 written:0
exists peer-device name:r0 peer-node-id:1 conn-name:beta volume:0 replication:Established peer-disk:UpToDate received:5088 sent:56 out-of-sync:0 pending:0 unacked:3
exists device name:other volume:0 minor:2 disk:UpToDate
exists -
`;

test("reports each volume's state, its resource's role and its peer devices", () => {
  expect(parseDrbdVolumes(NINE, ['r0'])).toMatchObject([
    {
      resource: 'r0',
      volume: '0',
      role: 'Primary',
      disk: 'UpToDate',
      quorate: true,
      counters: { written: 4112, 'al-writes': 1, 'lower-pending': 2 },
      copies: [{ nodeId: '1', role: 'Secondary', disk: 'UpToDate', counters: { received: 5088, unacked: 3 } }],
    },
    { volume: '1', disk: 'Inconsistent', quorate: false, copies: [] },
  ]);
});

test('parses the recorded output of DRBD 8.4, which has no quorum', () => {
  const copies = [{ nodeId: '0', role: 'Primary', disk: 'UpToDate' }];
  expect(parseDrbdVolumes(recordedDrbdState('two-volumes'), ['data'])).toMatchObject([
    { volume: '0', role: 'Secondary', disk: 'UpToDate', quorate: null, counters: { size: 12_248 }, copies },
    { volume: '1', disk: 'Inconsistent', copies },
  ]);
});
