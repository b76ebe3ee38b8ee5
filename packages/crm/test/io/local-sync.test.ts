import { chmodSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readConfiguration } from '@nyx/config';
import { assert, silentLog } from '@nyx/foundation';
import { expect, onTestFinished, test, vi } from 'vitest';
import { LocalFile } from '../../src/io/local-file.ts';
import { LocalSync } from '../../src/io/local-sync.ts';
import { document, TWO_NODES } from '../core/two-nodes.ts';

test('retries a failed update of the local file until it succeeds', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const reading = readConfiguration(document(), 'test');
  assert(reading.ok, 'the test configuration is valid');
  const full = new Error('no space left');
  const follow = vi.fn().mockRejectedValueOnce(full).mockRejectedValueOnce(full).mockResolvedValue('stays');
  const port = { watch: () => {} };
  const ring = { status: vi.fn(), reloadFiles: vi.fn() };
  const part = new LocalSync({
    self: 'alpha',
    file: { follow },
    ring,
    network: port,
    replication: port,
    clients: port,
    log: silentLog,
  });
  part.apply(reading.configuration, () => []);
  // Not all timers: the worker is shared, and a loop that another file has left running would never end.
  await vi.advanceTimersByTimeAsync(10 * 60_000);
  expect(follow).toHaveBeenCalledTimes(3);
  await part.followed();
});

test.each([
  ['a change of the resources', 'followed', document().replace('nginx', 'apache'), 0],
  ['a change of a link, but not the change after it', 'followed', document().replace('10.2.0.2', '10.2.0.3'), 1],
  ['any change after one that the file did not follow', 'stays', document().replace('nginx', 'apache'), 1],
])('reloads the ring only if it may be outdated: %s', async (_, outcome, second, reloads) => {
  const follow = vi
    .fn()
    .mockResolvedValueOnce('up-to-date')
    .mockResolvedValueOnce(outcome)
    .mockResolvedValue('followed');
  const membership = { configuration: { members: TWO_NODES }, absent: [] };
  const ring = { status: vi.fn().mockResolvedValue({ membership }), reloadFiles: vi.fn() };
  const port = { watch: () => {} };
  const ports = { network: port, replication: port, clients: port, log: silentLog };
  const part = new LocalSync({ self: 'alpha', file: { follow }, ring, ...ports });
  for (const text of [document(), second, second.replace('web:', 'proxy:')]) {
    const reading = readConfiguration(text, 'test');
    assert(reading.ok, 'the test configuration is valid');
    part.apply(reading.configuration, () => []);
    await part.followed();
  }
  expect(ring.reloadFiles).toHaveBeenCalledTimes(reloads);
});

test('makes a readable file private when it writes a new configuration, which may contain a secret', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-local-file-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, 'nyx.yaml');
  writeFileSync(path, 'old');
  chmodSync(path, 0o644);
  const answers = { digestOf: async (text: string) => text, mayFollow: async () => true, onDigest: () => {} };
  const file = new LocalFile({ path, text: 'old', log: silentLog, ...answers });
  onTestFinished(() => file.close());
  const documentRevision = { version: 1, at: '', by: '', reason: '', origin: '' };
  expect(await file.follow(['new', 'old'].map((text) => ({ document: text, documentRevision })))).toBe('followed');
  expect(statSync(path).mode & 0o777).toBe(0o600);
});
