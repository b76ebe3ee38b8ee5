/**
 * Tests how much memory clients can make the listener retain. The tests write HTTP/2 frames (RFC 9113) by hand, because no
 * library would send them this way.
 */
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { connect, type TLSSocket } from 'node:tls';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { createApiClient } from '../src/client/index.ts';
import { apiFixture } from './fixtures.ts';

const MIB = 2 ** 20;
const FRAME = { data: 0, headers: 1, settings: 4, ping: 6, unknown: 0xee } as const;
const END_HEADERS = 4;
const INITIAL_WINDOW_SIZE = 4;
const PING_PAYLOAD = Buffer.from('all read');

const fixture = apiFixture();
const clients: { destroy(): void }[] = [];
let port = 0;
let idleBytes = 0;
let authorization = '';

beforeAll(async () => {
  mkdirSync(join(fixture.directory, 'console'));
  writeFileSync(join(fixture.directory, 'console', 'index.html'), Buffer.alloc(MIB));
  const api = await fixture.start({
    listener: { program: new URL('./measured-listener-program.ts', import.meta.url), account: null },
  });
  port = Number(api.certificate().address?.split(':').at(-1));
  authorization = `Bearer ${(await createApiClient({ socketPath: fixture.socketPath }).createToken('stolen', 'viewer')).token}`;
  await ask(route('GET', '/healthz'), '');
  idleBytes = await retainedBytes();
});
afterEach(() => {
  for (const client of clients.splice(0)) client.destroy();
});
afterAll(async () => {
  await fixture.remove();
});

async function retainedBytes(): Promise<number> {
  const [data] = await once(createConnection(join(fixture.socketPath, '../listener/memory.sock')), 'data');
  return Number(String(data));
}

function frame(type: number, flags: number, stream: number, payload: Buffer): Buffer {
  const head = Buffer.alloc(9);
  head.writeUIntBE(payload.length, 0, 3);
  head.set([type, flags], 3);
  head.writeUInt32BE(stream, 5);
  return Buffer.concat([head, payload]);
}

/** Literal fields without indexing (RFC 7541, 6.2.2), each shorter than 127 bytes. */
const fields = (headers: Record<string, string>): Buffer =>
  Buffer.concat(
    Object.entries({ ':authority': 'x:1', ...headers }).map(([name, value]) =>
      Buffer.from([0, name.length, ...Buffer.from(name), value.length, ...Buffer.from(value)]),
    ),
  );

const route = (method: string, path: string) => ({ ':method': method, ':scheme': 'https', ':path': path });

/**
 * Opens an HTTP/2 connection with a zero flow-control window, so that the listener cannot send response bodies and no
 * stream ends.
 */
async function open(): Promise<TLSSocket> {
  const socket = connect({ host: '127.0.0.1', port, ALPNProtocols: ['h2'], rejectUnauthorized: false });
  clients.push(socket.on('error', () => {}));
  await once(socket, 'secureConnect');
  socket.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  socket.write(frame(FRAME.settings, 0, 0, Buffer.from([0, INITIAL_WINDOW_SIZE, 0, 0, 0, 0])));
  return socket;
}

/** Resolves when the listener has read everything that was written, or has closed the connection. */
function drained(socket: TLSSocket): Promise<void> {
  socket.write(frame(FRAME.ping, 0, 0, PING_PAYLOAD));
  return new Promise((resolve) => {
    socket.on('data', (bytes: Buffer) => bytes.includes(PING_PAYLOAD) && resolve()).once('close', () => resolve());
  });
}

it.each([
  ['a sign-in', () => route('POST', '/api/v1/session')],
  ['a request with a token', () => ({ ...route('POST', '/api/v1/configuration/check'), authorization })],
  ['a refused request', () => route('POST', '/api/v1/daemon/stop')],
  ['a request for a page', () => route('GET', '/')],
  ['a request with an unknown expectation', () => ({ ...route('POST', '/'), expect: 'more' })],
  ['a CONNECT', () => ({ ':method': 'CONNECT' })],
])('the body of %s does not retain the buffers that its bytes arrived in', async (_, headers) => {
  const socket = await open();
  socket.write(frame(FRAME.headers, END_HEADERS, 1, fields(headers())));
  const padded = Buffer.concat([
    frame(FRAME.data, 0, 1, Buffer.from(' ')),
    frame(FRAME.unknown, 0, 0, Buffer.alloc(16_000)),
  ]);
  for (let count = 0; count < 1000; count++) socket.write(padded);
  await drained(socket);
  expect((await retainedBytes()) - idleBytes).toBeLessThan(2 * MIB);
});

it('responses without a token wait for each other on a connection, and continue when a stalled one is reset', async () => {
  const session = connectHttp2(`https://127.0.0.1:${port}`, { rejectUnauthorized: false, servername: 'localhost' });
  clients.push(session);
  const [unread, other] = [session.request(route('GET', '/')), session.request(route('GET', '/'))];
  let receivedBytes = 0;
  other.on('data', (bytes: Buffer) => {
    receivedBytes += bytes.length;
  });
  // Wait for many round trips. If the listener did not queue its writes, the second response would arrive completely in
  // this time.
  for (let count = 0; count < 50; count++) await new Promise((resolve) => session.ping(resolve));
  expect(receivedBytes).toBeLessThan(MIB / 2);
  const ended = once(other, 'end');
  unread.on('error', () => {}).destroy();
  await ended;
  expect(receivedBytes).toBe(MIB);
});

/**
 * Returns the response status, or `null` if the listener resets the stream. If `isWhole` is false, the request body never
 * ends.
 */
function ask(headers: Record<string, string>, body: string | Buffer, isWhole = true): Promise<number | null> {
  const session = connectHttp2(`https://127.0.0.1:${port}`, { rejectUnauthorized: false, servername: 'localhost' });
  clients.push(session.on('error', () => {}));
  const stream = session.request(headers, { endStream: false }).on('error', () => {});
  if (isWhole) stream.end(body);
  else stream.write(body);
  return new Promise((resolve) => {
    stream.once('response', (answer) => resolve(answer[':status'] ?? null)).once('close', () => resolve(null));
  });
}

it('a request without a token is refused as soon as its body exceeds 16 KiB', async () => {
  expect(await ask(route('POST', '/api/v1/session'), Buffer.alloc(16 * 1024 + 1), false)).toBe(413);
});

it('a request without a token is reset if its body does not end, while one with a token may take longer', async () => {
  const withToken = ask({ ...route('POST', '/api/v1/configuration/check'), authorization }, ' ', false);
  const without = ask(route('POST', '/api/v1/session'), ' ', false);
  expect(await Promise.race([withToken.then(() => 'with a token'), without])).toBeNull();
});

it('headers of more than 16 KiB are refused', async () => {
  expect(await ask({ ...route('GET', '/healthz'), cookie: 'x'.repeat(17 * 1024) }, '')).toBeNull();
});

it('the bodies of one token share a limit, which is released when the requests end', async () => {
  const check = { ...route('POST', '/api/v1/configuration/check'), authorization, 'content-type': 'text/x-unknown' };
  const unfinished = Array.from({ length: 20 }, () => ask(check, Buffer.alloc(MIB), false));
  expect(await Promise.race(unfinished)).toBe(429);
  for (const client of clients.splice(0)) client.destroy();
  await expect.poll(() => ask(check, Buffer.alloc(MIB)), { timeout: 20_000 }).toBe(415);
});
