import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { openWatchdogHost } from './watchdog-device.ts';

const directory = mkdtempSync(join(tmpdir(), 'nyx-watchdog-'));
const host = await openWatchdogHost(directory, false);
const opening = (device: string) => () => host.device({ device, timeoutMs: 10_000 }).open(() => true);

afterAll(() => rmSync(directory, { recursive: true }));

test('rejects a regular file, which would never reset the host', () => {
  writeFileSync(join(directory, 'file'), '');
  expect(opening(join(directory, 'file'))).toThrow('is not a character device');
});

test("rejects the lab's model outside the lab", () => {
  execFileSync('mkfifo', [join(directory, 'fifo')]);
  expect(opening(join(directory, 'fifo'))).toThrow('is not a character device');
});

test('names the path when the device is missing', () => {
  expect(opening('/dev/nyx-has-none')).toThrow('/dev/nyx-has-none');
});

test('rejects a device that does not report its timeout', () => {
  expect(opening('/dev/null')).toThrow('does not report its timeout');
});

test('a process that is stopped just before a feed is killed at the deadline', () => {
  const program = `
    const { openWatchdogHost } = await import(${JSON.stringify(join(import.meta.dirname, 'watchdog-device.ts'))});
    const { withDeadline } = await openWatchdogHost('/nonexistent', false);
    withDeadline(() => 60_000, () => console.log('in time'));
    withDeadline(() => 100, () => process.kill(process.pid, 'SIGSTOP') && console.log('late'));`;
  const options = { encoding: 'utf8', timeout: 60_000, killSignal: 'SIGKILL' } as const;
  const { stdout, signal, error } = spawnSync(process.execPath, ['--input-type=module', '-e', program], options);
  expect({ stdout, signal, error }).toEqual({ stdout: 'in time\n', signal: 'SIGKILL', error: undefined });
});
