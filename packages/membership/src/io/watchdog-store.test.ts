import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { WatchdogStore } from './watchdog-store.ts';

const DEVICE = { path: '/dev/watchdog7', driver: 'iTCO_wdt', timeoutMs: 3000 };
const scratch = mkdtempSync(join(tmpdir(), 'nyx-watchdog-store-'));
const emptyDisk = (): string => mkdtempSync(join(scratch, 'disk-'));
const storeOn = (disk: string, self = 'one') => new WatchdogStore({ self, runDirectory: disk, stateDirectory: disk });

afterAll(() => rmSync(scratch, { recursive: true }));

/** Writes the samples, followed by a stall. Returns a copy of the disk as a reset before that stall would leave it. */
async function diskAtReset(samplesMs: number[], disk = emptyDisk()): Promise<string> {
  const copy = emptyDisk();
  const unfedMs = (): number => {
    cpSync(disk, copy, { recursive: true });
    return samplesMs.shift() ?? 60_000;
  };
  await expect(storeOn(disk).measure(DEVICE, unfedMs, new AbortController().signal)).rejects.toThrow('too slow');
  return copy;
}

it('a measured reset time has a margin, and holds only for its node, driver and timeout', async () => {
  const disk = await diskAtReset([2800, 2900]);
  expect(storeOn(disk).measuredResetMs(DEVICE)).toBe(4000);
  expect(storeOn(disk, 'two').measuredResetMs(DEVICE)).toBeNull();
  expect(storeOn(disk).measuredResetMs({ ...DEVICE, driver: 'Software Watchdog' })).toBeNull();
  expect(storeOn(disk).measuredResetMs({ ...DEVICE, timeoutMs: 2000 })).toBeNull();
});

it('the slowest of several resets counts', async () => {
  expect(storeOn(await diskAtReset([2900], await diskAtReset([5900]))).measuredResetMs(DEVICE)).toBe(6900);
});

it('an early power loss, a slow disk or a restart of the ring leaves no measurement', async () => {
  expect(storeOn(await diskAtReset([1000])).measuredResetMs(DEVICE)).toBeNull();
  const slow = emptyDisk();
  const restarted = await diskAtReset([2900], slow);
  expect(storeOn(slow).measuredResetMs(DEVICE)).toBeNull();
  storeOn(restarted).saveOrder({ device: DEVICE.path, timeoutMs: 3000, detectionMs: 700, isReset: true });
  expect(storeOn(restarted).measuredResetMs(DEVICE)).toBeNull();
});
