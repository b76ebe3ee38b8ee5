/** Tests the manager's side with a listener that dies, hangs or is hostile. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdirSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createApiClient } from '../src/client/index.ts';
import { ListenerControl } from '../src/io/listener-control.ts';
import { openListenerSockets } from '../src/io/listener-sockets.ts';
import { type ApiFixture, apiFixture } from './fixtures.ts';

const DEADLINE = { timeout: 30_000 };
let fixture: ApiFixture;
beforeEach(() => {
  fixture = apiFixture();
});
afterEach(() => fixture.remove());

const local = () => createApiClient({ socketPath: fixture.socketPath });
const problems = () => (fixture.reports.at(-1) ?? []).map(({ message }) => message).join();
const listenerPid = () => Number(String(execFileSync('pgrep', ['-f', `console=${fixture.directory}`])));

it('retries a port that is taken, and warns until it is free', async () => {
  const squatter = createServer().listen(0, '127.0.0.9');
  await once(squatter, 'listening');
  const { port } = squatter.address() as AddressInfo;
  const api = await fixture.start({ tls: () => ({ hosts: ['127.0.0.9'], port }) });
  expect(problems()).toContain('already in use');
  expect(api.certificate().address).toBeNull();
  squatter.close();
  await expect.poll(problems, DEADLINE).toBe('');
  expect(api.certificate().address).toBe(`127.0.0.9:${port}`);
});

it.skipIf(process.geteuid?.() !== 0)("does not call itself unreachable in another user's directory", async () => {
  const directory = `${fixture.directory}/foreign`;
  mkdirSync(directory);
  chownSync(directory, 65_534, 65_534);
  const api = await fixture.start({ directory });
  expect([problems(), api.certificate().address]).toEqual(['', expect.any(String)]);
});

it('serves the other addresses while one is missing', async () => {
  const api = await fixture.start({ tls: () => ({ hosts: ['192.0.2.77', '127.0.0.1'], port: 0 }) });
  expect(problems()).toContain('does not have that address');
  expect(api.certificate().address).toContain('127.0.0.1');
});

it('restarts a killed listener, and reports both changes', async () => {
  const api = await fixture.start();
  process.kill(listenerPid(), 'SIGKILL');
  await expect.poll(() => fixture.reports.map(({ length }) => length), DEADLINE).toEqual([1, 0]);
  expect(api.certificate().address).not.toBeNull();
});

it('answers root and shuts down while the listener hangs', async () => {
  const api = await fixture.start();
  process.kill(listenerPid(), 'SIGSTOP');
  expect((await local().certificate()).fingerprint).not.toBeNull();
  await api.close();
  await expect
    .poll(
      () =>
        Promise.resolve()
          .then(listenerPid)
          .catch(() => null),
      DEADLINE,
    )
    .toBeNull();
});

describe('a hostile listener', () => {
  const closed = (socket: Socket) => new Promise((resolve) => socket.resume().once('close', resolve));

  /** Connects in the role of the listener, and waits for the settings of one address. */
  async function impersonate() {
    const seen = { kills: 0, requests: 0 };
    const control = new ListenerControl({ ensureStarted() {}, kill: () => seen.kills++, remedy: '' }, () => {});
    const pem = { keyPem: '', certificatePem: '' };
    control.send({ hosts: ['::'], port: 2224, certificate: { cluster: pem, default: pem } });
    const handlers = { request: () => seen.requests++, control: (socket: Socket) => control.accept(socket) };
    onTestFinished((await openListenerSockets(fixture.directory, null, handlers)).close);
    const open = (name: string): Socket => {
      const socket = connect(join(fixture.directory, name)).on('error', () => {});
      onTestFinished(() => void socket.destroy());
      return socket;
    };
    const socket = open('control.sock');
    await once(socket, 'data');
    return { control, seen, socket, open };
  }

  it.each([
    ['text for the operator', 'Reboot\x1b[2J\n'],
    ['too many results', '2224 2224\n'],
    ['a reply without a request', '2224\n2224\n'],
    ['an endless line', '1'.repeat(100_000)],
  ])('is killed for %s', async (_, reply) => {
    const { control, seen, socket } = await impersonate();
    socket.write(reply);
    await closed(socket);
    control.check();
    expect([control.state.kind, seen.kills]).toEqual(['down', 1]);
  });

  it('is reported and then killed when it stops replying', async () => {
    const { control, seen, socket } = await impersonate();
    socket.write('2224\n');
    await expect.poll(() => control.state.kind, DEADLINE).toBe('up');
    for (let check = 0; check < 20; check++) control.check();
    expect([control.state.kind, seen.kills]).toEqual(['unresponsive', 0]);
    control.check();
    expect(seen.kills).toBe(1);
  });

  it('gets one control connection, and one request at a time on a limited number of connections', async () => {
    const { seen, open } = await impersonate();
    await closed(open('control.sock'));
    const pipelining = open('api.sock');
    pipelining.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n'.repeat(50));
    await closed(pipelining);
    expect(seen.requests).toBe(1);
    for (let count = 0; count < 512; count++) await once(open('api.sock'), 'connect');
    await closed(open('api.sock').end('GET / HTTP/1.1\r\nHost: x\r\n\r\n'));
    expect(seen.requests).toBe(1);
  });
});
