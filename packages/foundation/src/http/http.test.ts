import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { serviceResponds } from '../service/index.ts';
import { readBoundedBody, requestFor, responseTo, statusOf } from './index.ts';

const CHUNKED = 'HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n';
const MIB = 1 << 20;

/** Answers with `start`, and then repeats `endless`. `closed` resolves when the client has closed the connection. */
async function serverSending(start: string, endless = '') {
  const closed = Promise.withResolvers<unknown>();
  const flood = endless.repeat(10_000);
  const server = createServer((socket) => {
    const write = (): void => {
      while (flood !== '' && !socket.destroyed && socket.write(flood));
    };
    socket.on('error', () => {}).on('drain', write);
    socket.on('close', closed.resolve).once('data', () => socket.write(start, write));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  const connected = once(server, 'connection').then(([socket]): Socket => socket);
  return { url, connected, closed: closed.promise, request: () => requestFor(url, { agent: false }) };
}

// These requests have no time limit, so only a size limit can end them.
test.each([
  ['interim responses', '', 'HTTP/1.1 103 Early Hints\r\n\r\n'],
  ['empty lines', '', '\r\n'],
  ['headers', 'HTTP/1.1 200 OK\r\n', 'a: b\r\n'],
  ['an upgrade', 'HTTP/1.1 101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: x\r\n\r\n', 'x'],
])('a request fails and is closed if the server sends %s without end', async (_, start, endless) => {
  const { request, closed } = await serverSending(start, endless);
  await expect(responseTo(request(), 1024 * MIB)).rejects.toThrow();
  await closed;
});

test.each([
  ['bytes', 'HTTP/1.1 200 OK\r\n\r\n', 'x'],
  ['the size of a chunk', CHUNKED, '0'],
])('a body is refused if the server sends %s without end', async (_, start, endless) => {
  const request = (await serverSending(start, endless)).request();
  expect(await readBoundedBody(await responseTo(request, MIB), MIB)).toBeNull();
  request.destroy();
});

test.each([
  [100, 'x'.repeat(100)],
  [10_000, null],
])('a body of %i one-byte pieces is read only if the pieces are few', async (count, expected) => {
  const server = await serverSending(CHUNKED);
  const request = server.request();
  const response = await responseTo(request, MIB);
  const socket = await server.connected;
  // Node.js merges the chunks that arrive together, so each one is sent only when the last has been read.
  let sent = 0;
  const sendNext = (): void => void socket.write(sent++ < count ? '1\r\nx\r\n' : '0\r\n\r\n');
  const body = readBoundedBody(response, MIB);
  response.on('data', sendNext);
  sendNext();
  expect(await body).toBe(expected);
  request.destroy();
});

test('a body that the time limit cuts off is not taken as complete', async () => {
  const request = (await serverSending(`${CHUNKED}1\r\nx\r\n`)).request();
  const body = readBoundedBody(await responseTo(request, MIB), MIB);
  request.destroy();
  await expect(body).rejects.toThrow();
});

test.each([
  ['never ends', '1\r\nx\r\n'],
  ['never begins', ''],
])('the status is read, and the connection closed, if the body %s', async (_, endless) => {
  const { request, closed } = await serverSending(CHUNKED, endless);
  expect(await statusOf(request())).toBe(200);
  await closed;
});

test.each([
  [true, CHUNKED, '1\r\nx\r\n'],
  [false, 'HTTP/1.1 200 OK\r\n', ''],
])('a client probe returns %s and closes its connection after %j', async (responds, start, endless) => {
  const { url, closed } = await serverSending(start, endless);
  expect(await serviceResponds(url)).toBe(responds);
  await closed;
});

test('a client probe fails without an exception if the password in its URL cannot be decoded', async () => {
  expect(await serviceResponds(new URL('http://user:100%@127.0.0.1:9/'))).toBe(false);
});
