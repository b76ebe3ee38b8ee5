/** The client against mocks of what S3 stores and etcd are documented or reported to do. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, type TestContext } from 'vitest';
import { openWitness, proveStore, type StoreLocation } from '../src/index.ts';

/** Starts a server, and returns a function that opens a new client of it. */
async function serve({ onTestFinished }: TestContext, backend: StoreLocation['backend'], listener: RequestListener) {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/bucket`;
  return (timeoutMs = 60_000) => {
    const store = openWitness({ backend, url, fingerprint: null, caFile: null, region: null, timeoutMs }, 'a:b');
    onTestFinished(() => store.close());
    return store;
  };
}

type Treatment = 'checks' | 'refuses' | 'ignores';

/** How a mock treats each form of `If-Match`, and which writes it throttles. */
interface Habits {
  quoted?: Treatment;
  unquoted?: Treatment;
  throttles?: 'a second write within a second' | 'every write';
  isContended?: boolean;
}

async function mockS3(context: TestContext, habits: Habits) {
  const objects = new Map<string, { body: string; etag: string; atMs: number }>();
  const writes: { key: string; ifMatch: string | undefined; status: number }[] = [];
  const statusOf = (key: string, ifMatch: string | undefined): number => {
    const object = objects.get(key);
    const isRecent = performance.now() - (object?.atMs ?? Number.NEGATIVE_INFINITY) < 1000;
    if (habits.throttles === 'every write' || (habits.throttles && isRecent)) return 429;
    if (habits.isContended) return 409;
    if (ifMatch === undefined) return object ? 412 : 200;
    const treatment = (ifMatch.startsWith('"') ? habits.quoted : habits.unquoted) ?? 'checks';
    const matches = object?.etag === ifMatch.replaceAll('"', '');
    return treatment === 'ignores' || (treatment === 'checks' && matches) ? 200 : 412;
  };
  const open = await serve(context, 's3', async (request, response) => {
    const [key, body] = [request.url?.slice('/bucket/'.length) ?? '', await text(request)];
    if (request.method === 'PUT') {
      const ifMatch = request.headers['if-match'];
      const status = statusOf(key, ifMatch);
      writes.push({ key, ifMatch, status });
      if (status !== 200)
        return void response.writeHead(status).end(status === 409 ? '<Code>ConditionalRequestConflict</Code>' : '');
      objects.set(key, { body, etag: `v${writes.length}`, atMs: performance.now() });
    }
    const object = objects.get(key);
    if (object) response.setHeader('etag', `"${object.etag}"`).end(object.body);
    else response.writeHead(404).end('<Code>NoSuchKey</Code>');
  });
  objects.set('record', { body: 'both', etag: 'v0', atMs: Number.NEGATIVE_INFINITY });
  return { open, writes, record: () => objects.get('record')?.body };
}

const throttles = 'a second write within a second';

describe.concurrent('an S3 store', { timeout: 120_000 }, () => {
  it.for<Habits>([{ unquoted: 'ignores' }, { throttles }, { quoted: 'refuses' }, { quoted: 'refuses', throttles }])(
    'passes the proof and has one winner: %o',
    async (habits, context) => {
      const { open, writes, record } = await mockS3(context, habits);
      const store = open();
      await proveStore(store, 'test');
      writes.length = 0;
      expect(await store.swap('record', '"v0"', 'mine')).toBe(true);
      expect(writes).toEqual([{ key: 'record', ifMatch: habits.quoted ? 'v0' : '"v0"', status: 200 }]);
      expect([await store.swap('record', '"v0"', 'theirs'), record()]).toEqual([false, 'mine']);
    },
  );

  it.for<Habits>([
    { quoted: 'ignores' },
    { quoted: 'ignores', throttles },
    { quoted: 'refuses', unquoted: 'refuses' },
    { quoted: 'refuses', unquoted: 'ignores' },
    { quoted: 'refuses', unquoted: 'ignores', throttles },
  ])('fails the proof: %o', async (habits, context) => {
    const { open } = await mockS3(context, habits);
    await expect(proveStore(open(), 'test')).rejects.toMatchObject({ code: 'NYX_WITNESS_UNSAFE' });
  });

  it('that throttles every write neither passes nor refuses anything', async (context) => {
    const { open } = await mockS3(context, { throttles: 'every write' });
    await expect(proveStore(open(), 'test')).rejects.toThrow('limits the rate');
    await expect(open(5000).swap('record', '"v0"', 'mine')).rejects.toThrow('limits the rate');
  });

  it('that has throttled a proof throttles only the losing write of the next', async (context) => {
    const { open, writes } = await mockS3(context, { throttles });
    const store = open();
    await proveStore(store, 'test');
    writes.length = 0;
    await proveStore(store, 'test');
    expect(writes.filter(({ status }) => status === 429).length).toBeLessThanOrEqual(1);
  });

  it('gets an unquoted ETag from a new client only after that form has passed the proof', async (context) => {
    const habits: Habits = { quoted: 'refuses', unquoted: 'ignores' };
    const { open, record } = await mockS3(context, habits);
    await expect(open().swap('record', '"v0"', 'mine')).rejects.toMatchObject({ code: 'NYX_WITNESS_UNSAFE' });
    expect(record()).toBe('both');
    habits.unquoted = 'checks';
    expect([await open().swap('record', '"v0"', 'mine'), record()]).toEqual([true, 'mine']);
  });

  it('gets no more unquoted ETags after that form has failed a proof', async (context) => {
    const habits: Habits = { quoted: 'refuses' };
    const { open, record } = await mockS3(context, habits);
    const store = open();
    await proveStore(store, 'test');
    habits.unquoted = 'ignores';
    await expect(proveStore(store, 'test')).rejects.toMatchObject({ code: 'NYX_WITNESS_UNSAFE' });
    expect([await store.swap('record', '"stale"', 'mine'), record()]).toEqual([false, 'both']);
  });

  it('that reports a concurrent write causes no proof', async (context) => {
    const { open, writes } = await mockS3(context, { isContended: true });
    expect([await open().swap('record', '"v0"', 'mine'), writes.length]).toEqual([false, 1]);
  });
});

it('gets a new token after a reinstalled etcd has left a request unanswered', async (context) => {
  let token = 'first';
  const open = await serve(context, 'etcd', ({ url, headers }, response) => {
    if (url?.endsWith('authenticate') || headers.authorization === token)
      response.end(JSON.stringify({ header: {}, token }));
  });
  const store = open(3000);
  await store.read('record');
  token = 'second';
  await expect(store.read('record')).rejects.toMatchObject({ code: 'NYX_WITNESS_UNREACHABLE' });
  expect(await store.read('record')).toBeNull();
});
