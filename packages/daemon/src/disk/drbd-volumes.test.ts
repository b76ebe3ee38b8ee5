/** Tests parsing of DRBD volumes and counters from DRBD 8.4 and 9 output. */
import { expect, test } from 'vitest';
import { recordedDrbdState } from '../../test/recorded-drbd.ts';
import { parseDrbdVolumes } from './drbd-volumes.ts';

test("reports each volume's state, its resource's role and its peer devices, as recorded from DRBD 9.2", () => {
  const volumesIn = (sample: string, name = 'data') => parseDrbdVolumes(recordedDrbdState(sample, '9.2'), [name]);
  expect(volumesIn('primary-healthy')).toMatchObject([
    {
      resource: 'data',
      volume: '0',
      role: 'Primary',
      disk: 'UpToDate',
      quorate: true,
      counters: { written: 2056, 'al-writes': 2, 'lower-pending': 0 },
      copies: [{ nodeId: '0', role: 'Secondary', disk: 'UpToDate', counters: { sent: 10_431, unacked: 0 } }],
    },
  ]);
  expect(volumesIn('primary-without-quorum')).toMatchObject([
    { quorate: false, copies: [{ nodeId: '2' }, { nodeId: '0' }] },
  ]);
  expect(volumesIn('primary-healthy', 'other')).toEqual([]);
});

test('parses the recorded output of DRBD 8.4, which has no quorum', () => {
  const copies = [{ nodeId: '0', role: 'Primary', disk: 'UpToDate' }];
  expect(parseDrbdVolumes(recordedDrbdState('two-volumes'), ['data'])).toMatchObject([
    { volume: '0', role: 'Secondary', disk: 'UpToDate', quorate: null, counters: { size: 12_248 }, copies },
    { volume: '1', disk: 'Inconsistent', copies },
  ]);
});
