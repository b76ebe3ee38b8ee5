/**
 * Tests what the console's port exposes to unauthenticated clients, and to an attacker with a stolen read-only token.
 */
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { type ClientHttp2Session, connect } from 'node:http2';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { Log } from '@nyx/foundation';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createApiClient } from '../src/client/index.ts';
import { apiFixture } from './fixtures.ts';

const fixture = apiFixture();
const logged: string[] = [];
const log: Log = { log: (...line) => void logged.push(JSON.stringify(line)), child: () => log };
const browsers: ClientHttp2Session[] = [];
let port = '';
let token = '';

beforeAll(async () => {
  mkdirSync(join(fixture.directory, 'console'));
  writeFileSync(join(fixture.directory, 'console', 'index.html'), '<title>Nyx</title>');
  const api = await fixture.start({ log, tls: () => ({ hosts: ['::'], port: 0 }) });
  port = api.certificate().address?.split(':').at(-1) ?? '';
  ({ token } = await createApiClient({ socketPath: fixture.socketPath }).createToken('monitoring', 'viewer'));
});
afterAll(async () => {
  for (const browser of browsers) browser.destroy();
  await fixture.remove();
});

async function ask(method: string, path: string, more: Record<string, string> = {}, host = '127.0.0.1') {
  const browser = connect(`https://${host}:${port}`, { rejectUnauthorized: false, servername: 'localhost' });
  browsers.push(browser);
  const stream = browser.request({ ':method': method, ':path': path, ...more }, { endStream: true });
  const [headers] = await once(stream, 'response');
  return { status: headers[':status'], headers, body: (await stream.toArray()).join('') };
}

const hasIpv6 = Object.values(networkInterfaces()).some((own) => own?.some(({ address }) => address === '::1'));

it.each(hasIpv6 ? ['127.0.0.1', '[::1]'] : ['127.0.0.1'])(
  'the page at %s runs no foreign scripts, cannot be framed and sends no referrer',
  async (host) => {
    const { status, headers } = await ask('GET', '/', {}, host);
    expect([status, headers['referrer-policy']]).toEqual([200, 'no-referrer']);
    expect(headers['content-security-policy'].split('; ')).toEqual(
      expect.arrayContaining([
        "default-src 'none'",
        "script-src 'self'",
        "frame-ancestors 'none'",
        "trusted-types 'none'",
      ]),
    );
  },
);

it.each(['/../lib/tokens.json', '/assets/..%2f..%2flib/tokens.json'])('does not serve %s', async (path) => {
  expect((await ask('GET', path)).status).toBe(401);
});

it.each([
  ['get', '/api/v1/status'],
  ['Put', '/api/v1/session/password'],
])(
  'rejects %s %s, whose lowercase method would bypass revocation and the password rate limit',
  async (method, path) => {
    const { status, body } = await ask(method, path, { authorization: `Bearer ${token}` });
    expect([status, JSON.parse(body).detail]).toEqual([400, 'The HTTP method must be in uppercase.']);
  },
);

it('ignores a token in a URL or cookie, and never repeats it in responses or logs', async () => {
  const { token } = await createApiClient({ socketPath: fixture.socketPath }).createToken('careless', 'administrator');
  const answers = [
    await ask('GET', `/api/v1/status?access_token=${token}`),
    await ask('GET', '/api/v1/status', { cookie: `token=${token}` }),
    await ask('POST', `/api/v1/cleanup?token=${token}`, { authorization: `Bearer ${token}` }),
  ];
  expect(answers.map(({ status }) => status)).toEqual([401, 401, 400]);
  expect(logged.join()).toContain('cleanupAll');
  expect(JSON.stringify([answers, logged])).not.toContain(token);
});

it('rejects a read-only token on every route that changes the cluster', async () => {
  const { paths } = JSON.parse((await ask('GET', '/openapi.json')).body);
  const changing = Object.entries<object>(paths).flatMap(([path, operations]) =>
    Object.keys(operations).flatMap((method) => (method === 'get' ? [] : [[method.toUpperCase(), path] as const])),
  );
  const open: string[] = [];
  for (const [method, path] of [...changing, ['GET', '/api/v1/tokens'], ['GET', '/api/v1/users']] as const) {
    const { body } = await ask(method, path.replace(/\{\w+\}/, 'any'), { authorization: `Bearer ${token}` });
    if (!body.includes('NYX_API_FORBIDDEN')) open.push(`${method} ${path.replace('/api/v1/', '')}`);
  }
  expect(open.sort()).toEqual([
    'DELETE session',
    'POST configuration/check',
    'POST plan',
    'POST plan/refusals',
    'POST session',
    'POST simulate',
    'POST what-if',
    'PUT session/password',
  ]);
  expect(fixture.service.commands.filter(({ type }) => type !== 'create-token')).toEqual([]);
});
