/** Tests whom the client of the webhooks trusts, and how it uses a proxy. */
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { type AddressInfo, connect, type Server } from 'node:net';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { postJson } from '../src/builtin/post-json.ts';
import type { Delivery, WebhookAddress } from '../src/contract.ts';
import { AgentFixture } from './agent-fixture.ts';

const TIMEOUT_MS = 20_000;
const CREDENTIALS = 'nyx:open%40sesame@';
const AUTHORIZATION = `Basic ${btoa('nyx:open@sesame')}`;

let fixture: AgentFixture;
beforeAll(() => {
  fixture = new AgentFixture();
  const create = (words: string) =>
    execFileSync('openssl', `req -x509 -nodes -newkey ed25519 ${words}`.split(' '), {
      cwd: fixture.directory,
      stdio: 'pipe',
    });
  create('-subj /CN=company -keyout ca.key -out ca.crt');
  create('-subj /CN=chat -keyout chat.key -out chat.crt -CA ca.crt -CAkey ca.key -addext subjectAltName=IP:127.0.0.1');
});
afterAll(() => fixture.close());

const serverFor = (scheme: string, listener: RequestListener) =>
  scheme === 'http'
    ? createServer(listener)
    : createSecureServer({ key: fixture.read('chat.key'), cert: fixture.read('chat.crt') }, listener);

async function hostOf(server: Server): Promise<string> {
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const chat = async (scheme: string): Promise<string> =>
  `${scheme}://${await hostOf(serverFor(scheme, (_, response) => response.end()))}/hooks/opensesame`;

/** Starts a proxy that records its requests. It opens tunnels, and answers plain requests itself. */
async function proxyServer(scheme: string) {
  const requests: unknown[] = [];
  const server = serverFor(scheme, ({ url, headers }, response) => {
    requests.push([url, headers['proxy-authorization']]);
    response.end();
  });
  server.on('connect', ({ url = '', headers }, client) => {
    requests.push([url, headers['proxy-authorization']]);
    const target = connect(Number(url.split(':')[1]), '127.0.0.1', () => client.write('HTTP/1.1 200 OK\r\n\r\n'));
    client.on('error', () => target.destroy()).pipe(target);
    target.on('error', () => client.destroy()).pipe(client);
  });
  return { requests, proxy: `${scheme}://${CREDENTIALS}${await hostOf(server)}` };
}

/** Posts from a new process whose system has the company's CA, because a process reads the CAs only once. */
async function postWithCompanyCa(address: WebhookAddress): Promise<Delivery> {
  const module = JSON.stringify(import.meta.resolve('../src/builtin/post-json.ts'));
  const script = `const { postJson } = await import(${module});
    console.log(JSON.stringify(await postJson(${JSON.stringify(address)}, {}, ${TIMEOUT_MS})));`;
  const env = { SSL_CERT_FILE: fixture.path('ca.crt') };
  return JSON.parse((await promisify(execFile)(process.execPath, ['-e', script], { env })).stdout);
}

test('a server with a company CA gets the message only if the system trusts that CA', async () => {
  const webhook = await chat('https');
  expect(await postWithCompanyCa({ webhook })).toEqual({ delivered: true });
  expect(await postJson({ webhook }, {}, TIMEOUT_MS)).toMatchObject({
    reason: expect.stringContaining('update-ca-certificates'),
  });
});

test.each([
  ['https', 'http'],
  ['https', 'https'],
  ['http', 'http'],
  ['http', 'https'],
])('an %s webhook is reached through an %s proxy with a password', async (scheme, proxyScheme) => {
  const webhook = await chat(scheme);
  const { proxy, requests } = await proxyServer(proxyScheme);
  expect(await postWithCompanyCa({ webhook, proxy })).toEqual({ delivered: true });
  expect(requests).toEqual([[scheme === 'https' ? new URL(webhook).host : webhook, AUTHORIZATION]]);
});

test('the certificate of a server behind a proxy is verified', async () => {
  const { proxy } = await proxyServer('http');
  expect(await postJson({ webhook: await chat('https'), proxy }, {}, TIMEOUT_MS)).toMatchObject({
    reason: expect.stringContaining('is not trusted'),
  });
});

test.each([
  ['refuses', 'HTTP/1.1 407 Denied\r\n\r\n', TIMEOUT_MS, /^the proxy answered with status 407$/],
  ['is silent', '', 1000, /^the server did not answer in time$/],
  ['opens a tunnel to a silent server', 'HTTP/1.1 200 OK\r\n\r\n', 1000, /^the server did not answer in time$/],
])('a delivery fails and closes its connection if the proxy %s', async (_, answer, timeoutMs, reason) => {
  const server = createServer();
  const closed = once(server, 'connect').then(([, socket]) => {
    socket.resume().write(answer);
    return once(socket, 'end').finally(() => socket.destroy());
  });
  const address = { webhook: await chat('https'), proxy: `http://${CREDENTIALS}${await hostOf(server)}` };
  expect(await postJson(address, {}, timeoutMs)).toMatchObject({ reason: expect.stringMatching(reason) });
  await closed;
});

test.each(['proxy.example.org:3128', 'socks5://127.0.0.1:1080', ''])('the proxy %j is not bypassed', async (proxy) => {
  expect(await postJson({ webhook: await chat('http'), proxy }, {}, TIMEOUT_MS)).toEqual({
    delivered: false,
    reason: 'the proxy is not an http or https URL',
  });
});
