import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { watchdogDevice } from './watchdog-device.ts';

test('rejects a regular file, which would never reset the host', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-watchdog-'));
  const path = join(directory, 'watchdog');
  writeFileSync(path, '');
  await expect(watchdogDevice(path, 10_000).open(() => true)).rejects.toThrow('is not a character device');
  rmSync(directory, { recursive: true });
});

test('names the path when the device is missing', async () => {
  await expect(watchdogDevice('/dev/nyx-has-none', 10_000).open(() => true)).rejects.toThrow('/dev/nyx-has-none');
});

test('rejects a device that does not report its timeout', async () => {
  await expect(watchdogDevice('/dev/null', 10_000).open(() => true)).rejects.toThrow('does not report its timeout');
});
