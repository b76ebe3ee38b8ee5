/** Tests which requests the audit trail records, and what a record may contain. */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AuditListing } from '@nyx/contract';
import { hasSecret, NyxError, silentLog } from '@nyx/foundation';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ROUTE_TABLE } from '../src/access/route-table.ts';
import { AuditTrail } from '../src/audit/audit-trail.ts';
import { createApiClient } from '../src/client/index.ts';
import { formatInvitation } from '../src/http/invitation.ts';
import { request } from '../src/http/node-http.ts';
import { apiFixture } from './fixtures.ts';

const PASSWORD = 'a-secret-password';
const ADDRESS = '192.0.2.7';

async function auditFixture() {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  const logged: unknown[] = [];
  const clock = { ms: 0, nowMs: () => clock.ms };
  await fixture.start({
    tls: null,
    clock,
    log: { ...silentLog, log: (_, message, fields) => void logged.push({ message, ...fields }) },
  });
  const { socketPath } = fixture;
  const local = createApiClient({ socketPath, user: 'root' });
  await local.putUser('alice', PASSWORD, 'administrator');
  await local.putUser('vera', PASSWORD, 'viewer');
  const call = (route: string, token: string, body?: object, signal?: AbortSignal) =>
    new Promise<Record<string, string>>((resolve, reject) => {
      const [method, path] = route.split(' ');
      const headers = {
        'nyx-client-address': ADDRESS,
        authorization: `Bearer ${token}`,
        ...(body && { 'content-type': 'application/json' }),
      };
      request({ socketPath, method, path, headers, signal }, async (response) =>
        resolve(JSON.parse((await response.toArray()).join('') || '{}')),
      )
        .on('error', reject)
        .end(JSON.stringify(body));
    });
  const signIn = async (name: string, password = PASSWORD) =>
    (await call('POST /api/v1/session', '', { name, password })).token ?? '';
  const records = async () => (await local.audit.list({ limit: 1000 })).records;
  return { ...fixture, local, logged, clock, call, signIn, records };
}

const total = (records: AuditListing['records']): number => records.reduce((sum, { count }) => sum + count, 0);

it('checks and records a command without computing the status', async () => {
  const { local, service } = await auditFixture();
  const status = vi.spyOn(service, 'status');
  await local.configure({ document: 'cluster: nyx', origin: 'new.yaml' }, null);
  await local.standby(service.names().nodes.slice(0, 1), false, null);
  expect(status).not.toHaveBeenCalled();
});

it('records each change and each refusal of every route once, without text that may be a secret', async () => {
  const { call, signIn, records, logged, service } = await auditFixture();
  // Unlike a real cluster, the scripted one would accept unknown names.
  service.refusal = new NyxError('NYX_CLUSTER_UNKNOWN_USER', `There is no ${PASSWORD}.`);
  const [alice, vera] = [await signIn('alice'), await signIn('vera')];
  const routes = Object.entries(ROUTE_TABLE).filter(([, access]) => access !== 'public');
  const callers = [
    { token: PASSWORD, routes },
    { token: vera, routes: routes.filter(([, access]) => ['operator', 'administrator'].includes(access)) },
    { token: alice, routes: routes.filter(([route, access]) => !route.startsWith('GET') && access !== 'viewer') },
  ];
  let expected = total(await records());
  for (const { token, routes } of callers) {
    for (const [route] of routes) {
      const body = /^P/.test(route) ? { name: PASSWORD, password: PASSWORD, nodes: [PASSWORD] } : undefined;
      await call(route.replace(/:\w+/g, PASSWORD), token, body);
      expect(total(await records()), route).toBe(++expected);
    }
  }
  await call('GET /api/v1/status', vera);
  await call('POST /api/v1/configuration/check', vera, { document: 'a: 1' });
  expect(total(await records())).toBe(expected);
  const everything = JSON.stringify([await records(), logged]);
  for (const secret of [PASSWORD, alice, vera]) expect(everything).not.toContain(secret);
});

it('names the user, the credential, the address and the object, in the log too', async () => {
  const { call, signIn, records, logged, local } = await auditFixture();
  await signIn('alice', 'a wrong guess');
  await signIn(PASSWORD);
  const alice = await signIn('alice');
  const { token = '' } = await call('POST /api/v1/tokens', alice, { name: 'vera', role: 'administrator' });
  await call('POST /api/v1/nodes/nyx-primary/standby', token);
  await call('POST /api/v1/audit', alice, { action: 'backup', result: 'ok' });
  await local.audit.record({ action: 'backup', result: 'ok' });
  const all = (await records()).slice(2);
  const failed = { action: 'signIn', credential: null, address: ADDRESS, result: 'NYX_API_SIGN_IN_FAILED' };
  expect(all).toMatchObject([
    { ...failed, user: 'alice', node: 'nyx-primary' },
    { ...failed, user: null },
    { action: 'signIn', user: 'alice', credential: { kind: 'session' }, result: 'ok' },
    { action: 'createToken', user: 'alice', credential: all[2]?.credential, object: { name: 'vera' } },
    { action: 'standbyNode', credential: { kind: 'token', id: 'vera' }, object: { name: 'nyx-primary' } },
    { action: 'recordLocalAction', result: 'NYX_API_INVALID_REQUEST' },
    { action: 'backup', user: 'root', address: null, result: 'ok' },
  ]);
  for (const { id, address, result } of all)
    expect(logged).toContainEqual(expect.objectContaining({ message: 'audit', id, address, result }));
  expect(JSON.stringify([all, logged])).not.toContain(token);
  expect(await local.audit.list({ user: 'alice', failed: true, limit: 1 })).toEqual({
    records: [all[5]],
    truncated: true,
    missingNodes: ['nyx-secondary'],
  });
});

it('stores a change while it runs, and its result although the client has disconnected', async () => {
  const { call, signIn, records, service, directory } = await auditFixture();
  const settled = Promise.withResolvers<typeof service.outcome>();
  const client = new AbortController();
  service.settle = () => {
    client.abort();
    return settled.promise;
  };
  await expect(
    call('POST /api/v1/daemon/stop?wait=settled', await signIn('alice'), {}, client.signal),
  ).rejects.toThrow();
  const file = join(directory, 'lib/audit/administrator.jsonl');
  await expect.poll(() => readFileSync(file, 'utf8')).toContain('stopDaemon');
  const results = async () =>
    (await records()).filter(({ action }) => action === 'stopDaemon').map(({ result }) => result);
  expect(await results()).toEqual(['started']);
  settled.resolve(service.outcome);
  await expect.poll(results).toEqual(['ok']);
});

it("limits a user's own changes for an hour, and marks them as self-service", async () => {
  const { call, signIn, service, clock } = await auditFixture();
  const signOut = async (name: string) => (await call('DELETE /api/v1/session', await signIn(name))).code;
  for (let count = 0; count < 10; count++) expect(await signOut('vera')).toBeUndefined();
  expect(await signOut('vera')).toBe('NYX_API_TOO_MANY_CHANGES');
  expect(await signOut('alice')).toBeUndefined();
  await call('PUT /api/v1/session/password', await signIn('vera'), { old: PASSWORD, new: PASSWORD });
  clock.ms += 3_600_000;
  expect(await signOut('vera')).toBeUndefined();
  expect(service.requesters.slice(2).map(({ isSelfService }) => isSelfService)).toEqual(Array(13).fill(true));
});

it('logs only the first few internal errors of a route', async () => {
  const { call, signIn, service, logged } = await auditFixture();
  const vera = await signIn('vera');
  service.configurationHistory = () => {
    throw new Error('a bug');
  };
  logged.length = 0;
  for (let count = 0; count < 10; count++) await call('GET /api/v1/configuration/versions', vera);
  expect(logged).toHaveLength(3);
});

it('refuses a request whose session ends while its record is being written', async () => {
  const { call, signIn, local } = await auditFixture();
  const alice = await signIn('alice');
  const begin = vi.spyOn(AuditTrail.prototype, 'begin');
  onTestFinished(() => begin.mockRestore());
  begin.mockImplementationOnce(() => local.endSessions('alice').then(() => 'id'));
  expect((await call('POST /api/v1/session/codes', alice, {})).code).toBe('NYX_API_UNAUTHENTICATED');
});

it('records the role, and that a password was set', async () => {
  const { call, signIn, records } = await auditFixture();
  await call('PUT /api/v1/users/vera', await signIn('alice'), { role: 'administrator', password: PASSWORD });
  expect((await records()).at(-1)?.object).toMatchObject({ name: 'vera', role: 'administrator', changed: 'password' });
});

it('keeps every kind of credential out of the responses, the records, the log and the commands of every route', async () => {
  const { call, signIn, records, logged, local, service } = await auditFixture();
  const alice = await signIn('alice');
  const credentials = [
    alice,
    (await local.createToken('leaked', 'viewer')).token,
    (await local.createSignInCode('alice')).code,
    formatInvitation({ fingerprint: 'ab'.repeat(32), secret: randomBytes(16).toString('base64url') }),
  ];
  const outputs: unknown[] = [];
  const accepted = service.commands.length;
  for (const value of credentials) {
    expect(hasSecret('note', value)).toBe(true);
    const paths = Object.keys(ROUTE_TABLE).filter((route) => route.includes(':') && !route.includes('/healthz'));
    for (const route of paths) outputs.push(await call(route.replace(/:\w+/g, value), alice));
    for (const [route, body] of [
      [`GET /${value}`],
      [`GET /api/v1/status?${value}=1`],
      [`POST /api/v1/nodes/nyx-primary/standby?reason=leaked+${value}`],
      [`PUT /api/v1/users/${value}`, { role: 'viewer', password: PASSWORD }],
      ['POST /api/v1/tokens', { name: value, role: 'viewer' }],
      ['POST /api/v1/tokens', { name: 'x', role: 'viewer', [value]: 1 }],
      ['POST /api/v1/maintenance', { on: true, nodes: [value] }],
      ['PUT /api/v1/configuration', { document: 'cluster: nyx\n', origin: value }],
    ] as const)
      outputs.push(await call(route, alice, body));
  }
  expect(service.commands.slice(accepted)).toEqual([]);
  const everything = JSON.stringify([outputs, await records(), logged]);
  for (const value of credentials) expect(everything).not.toContain(value.slice(20, 40));
});

it('records a request that changes nothing as unchanged, without a name that may be a secret', async () => {
  const { local, records, service } = await auditFixture();
  service.submit = async () => ({ seq: 1, version: 1, summary: '', isUnchanged: true });
  await local.revokeToken(PASSWORD);
  await local.withdrawInvitation(PASSWORD);
  await local.removeUser(PASSWORD);
  expect((await records()).slice(-3).map(({ result, object }) => [result, object])).toEqual([
    ['unchanged', { name: '?' }],
    ['unchanged', { id: '?' }],
    ['unchanged', { name: '?' }],
  ]);
  expect((await local.audit.list({ failed: true })).records).toEqual([]);
});

it("counts an operator's changes after the first hundred in an hour, and still records those of a colleague", async () => {
  const { call, signIn, records, local } = await auditFixture();
  for (const name of ['otto', 'olga']) await local.putUser(name, PASSWORD, 'operator');
  const [otto, olga] = [await signIn('otto'), await signIn('olga')];
  for (const token of [...Array(130).fill(otto), olga, olga, olga]) await call('POST /api/v1/cleanup', token);
  const changes = (await records()).filter(({ action }) => action !== 'signIn');
  const [ofOtto = [], ofOlga] = ['otto', 'olga'].map((name) => changes.filter(({ user }) => user === name));
  expect([ofOtto.length, total(ofOtto), ofOlga?.length]).toEqual([101, 130, 3]);
});

it('accepts changes that need no quorum only from root while the node may have missed a revocation', async () => {
  const { call, signIn, local, service } = await auditFixture();
  const alice = await signIn('alice');
  const confirm = ['nyx-secondary'];
  expect(await call('POST /api/v1/recovery', alice, { confirm })).toMatchObject({ changed: true });
  expect(await call('PUT /api/v1/secrets/bmc', alice, { value: 'first' })).toMatchObject({ changed: true });
  service.evidence = { ...service.evidence, needsRoot: true };
  const refusal = { code: 'NYX_API_FORBIDDEN' };
  const requests = {
    'POST /api/v1/recovery': { confirm },
    'PUT /api/v1/secrets/bmc': { value: 'second' },
    'DELETE /api/v1/secrets/bmc': undefined,
    'PUT /api/v1/certificate': { keyPem: 'key', certificatePem: 'certificate' },
    'DELETE /api/v1/certificate': undefined,
    'PUT /api/v1/ring/expected-votes': { votes: 1 },
  };
  for (const [route, body] of Object.entries(requests))
    expect(await call(route, alice, body), route).toMatchObject(refusal);
  expect(await local.setSecret('bmc', 'second')).toMatchObject({ changed: true });
  const commands = [{ type: 'recover', confirm }];
  expect(await call('POST /api/v1/plan/refusals', alice, { commands })).toMatchObject({ refusals: [refusal] });
  expect(await local.recover(confirm, null)).toMatchObject({ changed: true });
});

it('names the node that a configuration removes', async () => {
  const { call, signIn, records, service } = await auditFixture();
  const submit = service.submit.bind(service);
  service.submit = (...given) => {
    service.show({ ...service.status(), nodes: service.status().nodes.slice(0, 1) });
    return submit(...given);
  };
  await call('PUT /api/v1/configuration', await signIn('alice'), { document: 'cluster: nyx\n' });
  const record = (await records()).find(({ action }) => action === 'putConfiguration');
  expect(record?.object).toMatchObject({ removedNodes: 'nyx-secondary' });
});
