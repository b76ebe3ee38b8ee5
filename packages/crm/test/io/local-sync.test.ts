import { readConfiguration } from '@nyx/config';
import { assert, silentLog } from '@nyx/foundation';
import { expect, onTestFinished, test, vi } from 'vitest';
import { LocalSync } from '../../src/io/local-sync.ts';
import { document } from '../core/two-nodes.ts';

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
  await vi.runAllTimersAsync();
  expect(follow).toHaveBeenCalledTimes(3);
  await part.followed();
});
