/**
 * Calls every route with every kind of credential. The requests go straight to the listener's socket, as those of a
 * compromised listener would, and the expected roles come from the API reference.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ROUTE_TABLE } from '../src/access/route-table.ts';
import { formatPeerToken } from '../src/access/session-token.ts';
import { createApiClient, parseInvitation } from '../src/client/index.ts';
import { apiFixture, systemPorts } from './fixtures.ts';

const ROLES = ['viewer', 'operator', 'administrator'] as const;
const PASSWORD = 'correct horse';
const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  public: ['anonymous', 'guess', 'invitation', 'peer', ...ROLES],
  authenticated: ['invitation', 'peer', ...ROLES],
  invitation: ['invitation'],
  'viewer or peer': ['peer', ...ROLES],
  viewer: ROLES,
  operator: ['operator', 'administrator'],
  administrator: ['administrator'],
  root: [],
};

const page = readFileSync(new URL('../../../docs/reference/api.md', import.meta.url), 'utf8');
const DOCUMENTED = [...page.matchAll(/^\| `([A-Z]+ \/[^`]*)` \| ([^|]*) \|/gm)]
  .map(([, route = '', access = '']): [string, string] => [route.replaceAll(/\{(\w+)\}/g, ':$1'), access])
  .concat([
    ['GET /openapi.json', 'public'],
    ['HEAD /healthz/:id', 'public'],
    ['HEAD /healthz/:id/:role', 'public'],
    ['OPTIONS /healthz/:id', 'public'],
    ['OPTIONS /healthz/:id/:role', 'public'],
    ['GET /caller', 'authenticated'],
    ['GET /api/v1/backup', 'root'],
    ['GET /api/v1/files', 'root'],
    ['POST /api/v1/files/push', 'root'],
  ]);

const fixture = apiFixture();
const credentials: [kind: string, token: string][] = [
  ['anonymous', ''],
  ['guess', 'nyx_guess'],
];
beforeAll(async () => {
  await fixture.start();
  const local = createApiClient({ socketPath: fixture.socketPath, user: 'root' });
  for (const role of ROLES) {
    await local.putUser(role, PASSWORD, role);
    credentials.push([role, (await local.signIn({ name: role, password: PASSWORD })).token]);
    credentials.push([role, (await local.createToken(role, role)).token]);
  }
  credentials.push(['invitation', parseInvitation((await local.invite()).invitation).secret]);
  credentials.push(['peer', formatPeerToken('nyx-secondary', Math.floor(Date.now() / 1000) + 3600, systemPorts)]);
});
afterAll(() => fixture.remove());

async function statusOf(route: string, token: string, query = '?unheard=1'): Promise<number | undefined> {
  const [method, pattern = ''] = route.split(' ');
  const sent = request({
    socketPath: join(dirname(fixture.socketPath), 'listener', 'api.sock'),
    agent: false,
    method,
    // The unknown key makes an authorized request fail with 400 before it changes anything.
    path: `${pattern.replaceAll(/:\w+/g, '1')}${query}`,
    headers: { authorization: `Bearer ${token}`, 'nyx-caller': 'root' },
  });
  const [response] = (await once(sent.end(), 'response')) as [IncomingMessage];
  response.destroy();
  return response.statusCode;
}

it('documents the same table that it enforces', () => {
  expect(Object.fromEntries(DOCUMENTED)).toEqual(ROUTE_TABLE);
});

it.each(DOCUMENTED)('%s admits exactly: %s', async (route, access) => {
  for (const [kind, token] of credentials) {
    const refusals = ALLOWED.authenticated?.includes(kind) ? [403] : [401, 429];
    expect(await statusOf(route, token), kind).toBeOneOf(ALLOWED[access]?.includes(kind) ? [400] : refusals);
  }
});

it("leaves the fence devices out of an operator's cleanup", async () => {
  for (const [kind, token] of credentials.filter(([each]) => ALLOWED.operator?.includes(each))) {
    expect(await statusOf('POST /api/v1/cleanup', token, '')).toBe(202);
    expect('skipsFenceDevices' in (fixture.service.commands.at(-1) ?? {})).toBe(kind === 'operator');
  }
});

it('lets only an administrator acknowledge a security warning', async () => {
  for (const [kind, token] of credentials.filter(([each]) => ALLOWED.operator?.includes(each))) {
    const acknowledge = (id: string) => statusOf(`POST /api/v1/acknowledgments/${id}`, token, '?reason=known');
    expect(await acknowledge('link-0k3f9a')).toBe(202);
    for (const id of ['security-0k3f9a', '%73ecurity-0k3f9a'])
      expect(await acknowledge(id)).toBe(kind === 'operator' ? 403 : 202);
  }
});
