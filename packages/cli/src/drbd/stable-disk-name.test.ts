import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { stableDiskName } from './stable-disk-name.ts';

const [SERIAL, WWN, PORT] = ['disk/by-id/ata-X_1', 'disk/by-id/wwn-0x5', 'disk/by-path/pci-0000:00:05.0'];

test.each([
  ['prefers the World Wide Name', 'sdb', [SERIAL, WWN, PORT], WWN],
  ['prefers the serial number to the port', 'sdb', [SERIAL, PORT], SERIAL],
  ['keeps a stable name', PORT, [WWN, PORT], PORT],
  ['replaces a name of the contents', 'disk/by-uuid/1', ['disk/by-uuid/1', 'disk/by-id/lvm-pv-uuid-1', PORT], PORT],
  ['takes no name of another disk', 'sdc', [WWN], null],
])('%s', async (_, given, links, expected) => {
  const devices = mkdtempSync(join(tmpdir(), 'nyx-dev-'));
  onTestFinished(() => rmSync(devices, { recursive: true }));
  for (const disk of ['sdb', 'sdc']) writeFileSync(join(devices, disk), '');
  for (const link of links.map((each) => join(devices, each))) {
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync('../../sdb', link);
  }
  expect(await stableDiskName(join(devices, given), devices)).toBe(expected && join(devices, expected));
});
