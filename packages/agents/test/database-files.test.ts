import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OCF_EXIT } from '../src/core/ocf-exit-code.ts';
import type { DriverCall } from '../src/database/driver.ts';
import { LocalDatabase } from '../src/database/local-database.ts';
import { postgresqlDriver } from '../src/database/postgresql/postgresql-driver.ts';
import { fileStatus, Unresponsive } from '../src/host/host-files.ts';

/** More than libuv has threads. */
const BLOCKED_CALLS = 64;

/** Makes every file call of this process wait, as a busy disk would. Returns the function that ends this. */
function holdFileCalls(directory: string): () => Promise<void> {
  const fifo = join(directory, 'fifo');
  execFileSync('mkfifo', [fifo]);
  const readers = Array.from({ length: BLOCKED_CALLS }, async () => (await open(fifo, 'r')).close());
  return async () => {
    const writer = openSync(fifo, 'r+');
    await Promise.all(readers);
    closeSync(writer);
  };
}

test.each([
  { action: 'stop', exitCode: OCF_EXIT.success },
  { action: 'monitor', exitCode: OCF_EXIT.notRunning },
])('the $action of a database waits for a disk that a built-in agent has given up on', async ({ action, exitCode }) => {
  const datadir = mkdtempSync(join(tmpdir(), 'nyx-database-files-'));
  onTestFinished(() => rmSync(datadir, { recursive: true }));
  const server = postgresqlDriver.open({ resource: 'postgresql', nodeName: 'node-1', parameters: { datadir } });
  const database = new LocalDatabase(server, { onFacts() {}, onProgress() {} });
  const call: DriverCall = {
    ...{ peer: null, isMixed: false, rejoins: false, startRefusal: null, promotable: null },
    timeoutMs: 60_000,
    signal: AbortSignal.timeout(60_000),
    programs: { runAsResource: () => Promise.reject(new Error('no server is to start')) },
  };

  const release = holdFileCalls(datadir);
  const answer = database.run(action, call);
  const hostError = await fileStatus(datadir).catch((error: unknown) => error);
  await release();

  expect(hostError).toBeInstanceOf(Unresponsive);
  expect(await answer).toEqual({ exitCode, exitReason: '' });
});
