/** Tests `nyxctl registry` and the registry's REST routes against a real ring. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ApiClient, createApiClient } from '@nyx/api/client';
import type { Registry } from '@nyx/membership/client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { RingFixture } from '../../membership/test/real-rings.ts';
import { nyxctlFixture, runHere } from './nyxctl-fixture.ts';

const fixture = nyxctlFixture();
const rings = new RingFixture(1);
let registry: Registry;
/** While this is pending, the API's requests do not reach the ring. */
let ringAvailable = Promise.resolve();
let local: ApiClient;
let url: string;
let fingerprint: string;

beforeAll(async () => {
  ({ registry } = await (await rings.start(0, { socketPath: fixture.ringSocketPath })).client());
  // The fixture's own API socket stays closed, as it is while the manager is down.
  const socketPath = join(fixture.directory, 'remote.sock');
  const api = await fixture.startApi({
    socketPath,
    tls: () => ({ hosts: ['127.0.0.1'], port: 0 }),
    registry: () => ringAvailable.then(() => registry),
  });
  local = createApiClient({ socketPath, user: 'root' });
  await local.certificate();
  url = `https://${api.certificate().address}`;
  fingerprint = api.certificate().fingerprint ?? '';
});
afterAll(async () => {
  await rings.close();
  await fixture.remove();
});

async function remoteOptions(): Promise<readonly string[]> {
  const file = join(fixture.directory, 'token');
  writeFileSync(file, (await local.createToken('writer', 'administrator')).token, { mode: 0o600 });
  return ['--url', url, '--token-file', file, '--fingerprint', fingerprint];
}

describe('nyxctl registry', () => {
  it.each([
    ['without a manager', async () => fixture.sockets],
    ['with --url', remoteOptions],
  ])('reads and writes keys %s', async (_name, connection) => {
    const options = await connection();
    const run = (...words: string[]) => runHere(...options, 'registry', ...words);
    const longest = 'app.'.padEnd(255, '/');
    await run('set', 'app.n', 'i64', '--', '-5');
    expect((await run('inc', 'app.n', '--by=-2')).stdout).toBe('app.n (i64) = -7\n');
    expect((await run('get', 'app.n')).stdout).toBe('-7\n');
    expect((await run('set', longest, 'str', 'a\n\u001b[2J')).stdout).not.toContain('\u001b');
    expect(JSON.parse((await run('list', 'app.', '--json')).stdout).entries).toEqual([
      { key: longest, type: 'str', value: 'a\n\u001b[2J' },
      { key: 'app.n', type: 'i64', value: '-7' },
    ]);
    expect((await run('remove', '--prefix', 'app.')).code).toBe(0);
    for (const [code, ...words] of [
      ['UNKNOWN_KEY', 'get', 'app.n'],
      ['READ_ONLY', 'set', 'stats.mine', 'u8', '1'],
      ['READ_ONLY', 'remove', 'config.cluster'],
      ['INVALID', 'get', 'a b'],
    ]) {
      expect(await run(...words)).toMatchObject({ code: 4, stderr: expect.stringContaining(`REGISTRY_${code}`) });
    }
  });

  it.each([
    [['registry', 'watch', 'stats.uptime-ms'], /^changed stats.uptime-ms \(dbl\) = \d+, was \(dbl\) = \d+$/],
    [['quorum', '--watch', '--json'], /"quorate":/],
  ])('%j keeps printing until Ctrl-C', async (words, line) => {
    const watching = fixture.watch(...words);
    await expect.poll(watching.lineCount).toBeGreaterThan(1);
    expect(watching.lastLine()).toMatch(line);
    expect(await watching.interrupt()).toBe(0);
  });
});

describe('the registry over REST', () => {
  it('lets a read-only user read and watch, but not write', async () => {
    const { token } = await local.createToken('reader', 'viewer');
    const reader = createApiClient({ url, token, fingerprint }).registry;
    const watch = await reader.watch('job.');
    const { changed: _, ...entry } = await registry.set('job.n', 'u8', 1);
    for (const write of [
      () => reader.set('job.n', 'u8', 2),
      () => reader.increment('job.n'),
      () => reader.delete('job.n'),
    ]) {
      await expect(write()).rejects.toMatchObject({ code: 'NYX_API_FORBIDDEN' });
    }
    expect(await reader.get('job.n')).toEqual(entry);
    expect((await watch[Symbol.asyncIterator]().next()).value).toEqual({
      missed: 0,
      changes: [{ kind: 'added', key: 'job.n', old: null, new: { type: 'u8', value: 1 } }],
    });
    watch.close();
  });

  it('tells a client that did not read how many changes it missed', async () => {
    const watch = await local.registry.watch('big.');
    const count = 500;
    await Promise.all(
      Array.from({ length: count }, (_, index) => registry.set('big.a', 'str', String(index).padEnd(4096))),
    );
    let [missed, received] = [0, 0];
    for await (const update of watch) {
      missed += update.missed;
      received += update.changes.length;
      if (missed + received === count) break;
    }
    expect(missed).toBeGreaterThan(0);
  });

  it.each(['list', 'watch'] as const)(
    'limits the %s requests of one caller, and serves other callers',
    async (call) => {
      const { token } = await local.createToken(`greedy-${call}`, 'viewer');
      const greedy = createApiClient({ url, token, fingerprint }).registry;
      const gate = Promise.withResolvers<void>();
      ringAvailable = gate.promise;
      const requests = Array.from({ length: 17 }, () => greedy[call]('job.'));
      await expect(Promise.race(requests)).rejects.toMatchObject({ code: 'NYX_CLUSTER_TOO_MANY_QUERIES' });
      requests.push(local.registry[call]('job.'));
      gate.resolve();
      const served = (await Promise.allSettled(requests)).filter((result) => result.status === 'fulfilled');
      expect(served).toHaveLength(17);
      for (const { value } of served) if ('close' in value) value.close();
    },
  );

  it('releases the watch of a client that disconnects', async () => {
    for (let index = 0; index < 70; index += 1) {
      await expect.poll(async () => (await local.registry.watch('job.')).close()).toBeUndefined();
    }
  });
});
