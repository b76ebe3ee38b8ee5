import { chmodSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readConfiguration } from '@nyx/config';
import { assert, silentLog } from '@nyx/foundation';
import { expect, onTestFinished, test, vi } from 'vitest';
import { LocalFile } from '../../src/io/local-file.ts';
import { LocalSync } from '../../src/io/local-sync.ts';
import { document, TWO_NODES } from '../core/two-nodes.ts';

function read(text: string) {
  const reading = readConfiguration(text, 'test');
  assert(reading.ok, 'the test configuration is valid');
  return reading.configuration;
}

/** The ring runs with the settings of `document()`, and the manager with those of `ofManager`. */
function syncWith(follow: LocalFile['follow'], ofManager = document()) {
  const membership = { configuration: { members: TWO_NODES }, absent: [] };
  const ring = {
    status: vi.fn().mockResolvedValue({ membership }),
    reloadFiles: vi.fn(),
    runningSettings: vi.fn().mockResolvedValue(JSON.stringify(read(document()))),
  };
  const port = { watch: () => {} };
  const ports = { network: port, replication: port, clients: port, log: silentLog };
  const own = { self: 'alpha', configurationFile: { path: 'nyx.yaml' }, settings: read(ofManager) };
  const onProblems = vi.fn();
  const part = new LocalSync({ ...own, file: { follow }, ring, onProblems, ...ports });
  onTestFinished(() => part.close());
  return { part, ring, onProblems };
}

const OTHER_KEY = document().replace(/key-file: .*/, 'key-file: /etc/other.key');
const OTHER_LINK = document().replace('10.2.0.2', '10.2.0.3');

test.each([
  ['timing', 'a restart', `${document()}\ntiming: vm`, document(), /^Services keep running.*restart nyxd$/],
  ['watchdog', 'a restart of the ring', `${document()}\nwatchdog: {}`, `${document()}\nwatchdog: {}`, /restart nyxd$/],
  ['key-file', 'a restart of the manager', document(), OTHER_KEY, /restart nyxd$/],
  ['key-file', 'a copy of the key', OTHER_KEY, document(), /^Copy .* to \/etc\/other.key/],
  ['ring-port', 'open ports', `${document()}\nring-port: 334`, document(), /from 334 on.*maintenance on/],
  ['nodes', 'a reload', OTHER_LINK, document(), /nyxctl reload$/],
  ['nodes', 'a restart of all nodes', document().replaceAll('.0.2', '.0.3'), document(), /maintenance on/],
  ['nodes and timing', 'a restart of all nodes', `${OTHER_LINK}\ntiming: vm`, document(), /maintenance on/],
])('reports that the configured %s needs %s, whatever the file says', async (keys, _, current, ofManager, steps) => {
  const { part, onProblems } = syncWith(async () => 'up-to-date', ofManager);
  part.apply(read(current), () => []);
  const message = `the configuration of ${keys} is not yet in effect on alpha`;
  await expect
    .poll(() => onProblems.mock.lastCall?.[0])
    .toMatchObject([{ message, remedy: expect.stringMatching(steps) }]);
});

test('reports no setting that the ring is about to reload', async () => {
  const { part, ring, onProblems } = syncWith(async () => 'followed');
  ring.reloadFiles.mockImplementation(() => ring.runningSettings.mockResolvedValue(JSON.stringify(read(OTHER_LINK))));
  part.apply(read(OTHER_LINK), () => []);
  await expect.poll(() => onProblems.mock.calls).toEqual([[[]]]);
});

test('retries a failed update of the local file until it succeeds', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const full = new Error('no space left');
  const follow = vi.fn().mockRejectedValueOnce(full).mockRejectedValueOnce(full).mockResolvedValue('stays');
  const { part } = syncWith(follow);
  part.apply(read(document()), () => []);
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
  const { part, ring } = syncWith(follow);
  for (const text of [document(), second, second.replace('web:', 'proxy:')]) {
    part.apply(read(text), () => []);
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
