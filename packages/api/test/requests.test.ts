/** Tests that requests become the right commands, and that invalid requests get an error code and a remedy. */
import { ERROR_CATALOGUE, NyxError, type NyxErrorCode } from '@nyx/foundation';
import type { FastifyInstance, InjectOptions } from 'fastify';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Problem } from '../src/http/schemas.ts';
import { localApi } from './fixtures.ts';
import { ScriptedCluster } from './scripted-cluster.ts';
import { scriptedEquipment } from './scripted-equipment.ts';

const equipment = scriptedEquipment();
let service: ScriptedCluster;
let app: FastifyInstance;
beforeEach(async () => {
  service = new ScriptedCluster();
  app = await localApi(service, [], undefined, equipment);
});
afterEach(() => app.close());

type Request = InjectOptions & { method: 'GET' | 'POST' | 'PUT' | 'DELETE'; url: string };

const post = (url: string, payload?: object): Request => ({
  method: 'POST',
  url: `/api/v1${url}`,
  ...(payload === undefined ? {} : { payload }),
});

it.each([' padded ', 'with\ttab', 'first line\nsecond line'])('the secret %j is stored exactly', async (value) => {
  const store = vi.spyOn(equipment.secrets, 'set');
  await app.inject({ method: 'PUT', url: '/api/v1/secrets/bmc', payload: { value } });
  expect(store).toHaveBeenLastCalledWith('bmc', value);
});

it('a secret with a NUL is refused', async () => {
  const response = await app.inject({ method: 'PUT', url: '/api/v1/secrets/bmc', payload: { value: 'a\0b' } });
  expect(response.statusCode).toBe(400);
});

describe('a change', () => {
  it('has no outcome if it restarts the manager that would report one', async () => {
    const acceptance = { seq: 1, version: 1, summary: 'restarting', restartsManager: true };
    vi.spyOn(service, 'submit').mockResolvedValueOnce(acceptance);
    const response = await app.inject(post('/resources/res_ip/cleanup?wait=settled'));
    expect([response.statusCode, response.json().outcome]).toEqual([202, null]);
  });

  it.each([
    [post('/nodes/nyx-primary/standby'), { type: 'standby', nodes: ['nyx-primary'], stopServices: false }],
    [
      post('/nodes/nyx-primary/standby', { stopServices: true }),
      { type: 'standby', nodes: ['nyx-primary'], stopServices: true },
    ],
    [post('/nodes/standby', { nodes: 'all' }), { type: 'standby', nodes: 'all', stopServices: false }],
    [post('/nodes/unstandby', { nodes: 'all' }), { type: 'unstandby', nodes: 'all' }],
    [post('/nodes/nyx-primary/unstandby'), { type: 'unstandby', nodes: ['nyx-primary'] }],
    [post('/nodes/nyx-primary/fence', { confirm: 'x' }), { type: 'fence', node: 'nyx-primary', confirm: 'x' }],
    [post('/nodes/nyx-primary/power-on', { device: 'x' }), { type: 'power-on', node: 'nyx-primary', device: 'x' }],
    [post('/recovery', { confirm: ['nyx-secondary'] }), { type: 'recover', confirm: ['nyx-secondary'] }],
    [
      post('/recovery/local-data', { resources: ['res_ip'], confirm: [] }),
      { type: 'use-local-data', resources: ['res_ip'], confirm: [] },
    ],
    [post('/resources/res_ip/move'), { type: 'move', resource: 'res_ip', node: null }],
    [
      post('/resources/nyx-service/move', { node: 'nyx-secondary' }),
      { type: 'move', resource: 'nyx-service', node: 'nyx-secondary' },
    ],
    [post('/resources/res_ip/cleanup', { node: null }), { type: 'cleanup', resource: 'res_ip', node: null }],
    [post('/maintenance', { on: true }), { type: 'maintenance', begins: true, nodes: [], resources: [] }],
    [
      post('/maintenance', { on: false, nodes: ['nyx-primary'], resources: ['nyx-service'] }),
      { type: 'maintenance', begins: false, nodes: ['nyx-primary'], resources: ['nyx-service'] },
    ],
    [post('/resources/res_ip/stop'), { type: 'stop', resource: 'res_ip' }],
    [post('/resources/nyx-service/start'), { type: 'start', resource: 'nyx-service' }],
    [post('/resources/res_ip/restart'), { type: 'restart', resource: 'res_ip' }],
    [post('/cleanup', { acceptDataLoss: true }), { type: 'cleanup', resource: null, node: null, acceptDataLoss: true }],
    [
      post('/resources/res_ip/cleanup', { acceptDataLoss: true }),
      { type: 'cleanup', resource: 'res_ip', node: null, acceptDataLoss: true },
    ],
    [post('/cleanup'), { type: 'cleanup', resource: null, node: null }],
    [post('/daemon/stop', { stopServices: true }), { type: 'leave', stopServices: true }],
    [post('/daemon/stop'), { type: 'leave', stopServices: false }],
    [post('/announce-restart', { withinMs: 15_000 }), { type: 'announce-restart', withinMs: 15_000 }],
    [
      {
        method: 'PUT',
        url: '/api/v1/configuration',
        payload: { document: 'a: 1', origin: 'nyx.yaml' },
      },
      { type: 'configure', document: 'a: 1', origin: 'nyx.yaml' },
    ],
    [
      {
        method: 'PUT',
        url: '/api/v1/configuration?base=3',
        payload: { document: 'a: 1' },
      },
      { type: 'configure', document: 'a: 1', origin: 'the request', base: 3 },
    ],
    [
      {
        method: 'PUT',
        url: '/api/v1/configuration?origin=nyx.yaml',
        headers: { 'content-type': 'application/yaml' },
        payload: 'a: 1\n',
      },
      { type: 'configure', document: 'a: 1\n', origin: 'nyx.yaml' },
    ],
  ] as const)('%j is submitted to the cluster as %j', async (request, command) => {
    const response = await app.inject(request as Request);
    expect(response.statusCode, response.body).toBe(202);
    expect(service.commands).toEqual([command]);
    expect(response.json()).toMatchObject({ acceptance: { seq: 1 }, outcome: null });
  });

  it.each([
    ['application/yaml', 'a: é\n'],
    ['application/json', '{ "document": "a: é\\n" }'],
  ])('may have a byte order mark in a body of %s, but no other encoding', async (type, text) => {
    const put = (payload: Buffer) =>
      app.inject({ method: 'PUT', url: '/api/v1/configuration', headers: { 'content-type': type }, payload });
    await put(Buffer.from(`\uFEFF${text}`));
    for (const encoding of ['latin1', 'utf16le'] as const)
      expect((await put(Buffer.from(text, encoding))).json()).toMatchObject({
        status: 422,
        code: 'NYX_CONFIG_NOT_TEXT',
      });
    expect(service.commands).toMatchObject([{ document: 'a: é\n' }]);
  });

  it('is refused if a setting of a draft has an invisible character', async () => {
    const change = { noun: 'resource', verb: 'set', id: 'files', set: { directory: '/srv/\u200Bnyx' } };
    const refused = await app.inject(post('/configuration/draft', { base: 4, change }));
    expect(refused.json<Problem>().detail).toContain('zero-width space (U+200B)');
  });

  it("has line breaks and escape sequences removed from the caller's strings", async () => {
    const origin = 'nyx.yaml\n<4>The node is lost\u001b[2J\u202e';
    const document = 'a: 1\nb: 2\n';
    await app.inject({ method: 'PUT', url: '/api/v1/configuration', payload: { document, origin } });
    expect(service.commands).toMatchObject([{ document, origin: 'nyx.yaml <4>The node is lost [2J' }]);
    const refused = await app.inject(post(`/nodes/${encodeURIComponent('a\nb')}/standby`));
    expect(refused.json<Problem>().detail).toBe('The cluster has no node "a b".');
  });

  it('records the requester and the reason', async () => {
    await app.inject({ ...post('/daemon/stop?reason=new%20memory'), headers: { 'nyx-caller': 'alice' } });
    await app.inject(post('/daemon/stop'));
    expect(service.requesters).toEqual([
      { by: 'alice', reason: 'new memory' },
      { by: 'the local socket', reason: '' },
    ]);
  });

  it.each([
    [post('/ring/rotate-key'), 200, ['rotate-key']],
    [post('/ring/reload'), 200, ['reload']],
    [{ method: 'PUT', url: '/api/v1/ring/expected-votes', payload: { votes: 5 } }, 200, ['expect-votes 5']],
  ] as const)('%j is forwarded to the ring', async (request, status, asked) => {
    const response = await app.inject(request as Request);
    expect([response.statusCode, service.ringRequests]).toEqual([status, asked]);
  });

  it('of the expected votes returns 202 until every member has stored it', async () => {
    service.durable = false;
    const response = await app.inject({ method: 'PUT', url: '/api/v1/ring/expected-votes', payload: { votes: 5 } });
    expect([response.statusCode, response.json()]).toEqual([202, { votes: 5, committed: false, changed: true }]);
  });

  it('that waits returns 200 once the cluster has settled, and 202 on timeout', async () => {
    const url = '/api/v1/nodes/nyx-primary/standby?wait=settled&timeout=5s';
    const done = await app.inject({ method: 'POST', url });
    expect([done.statusCode, done.json().outcome.settled]).toEqual([200, true]);
    service.outcome = { settled: false, moved: [], restarted: [], blocked: [], incidents: [], errors: [] };
    const late = await app.inject({ method: 'POST', url });
    expect([late.statusCode, late.json().outcome.settled]).toEqual([202, false]);
  });
});

const BAD: readonly (readonly [name: string, request: Request, status: number, code: NyxErrorCode, detail: string])[] =
  [
    [
      'an unknown route',
      { method: 'GET', url: '/api/v1/nodez' },
      404,
      'NYX_API_UNKNOWN_ROUTE',
      'Did you mean /api/v1/nodes?',
    ],
    [
      'an unsupported method',
      { method: 'DELETE', url: '/api/v1/status' },
      405,
      'NYX_API_METHOD_NOT_ALLOWED',
      '/api/v1/status supports GET, not DELETE.',
    ],
    [
      'an unsupported method on a route with a parameter',
      { method: 'GET', url: '/api/v1/nodes/nyx-primary/standby' },
      405,
      'NYX_API_METHOD_NOT_ALLOWED',
      'supports POST, not GET.',
    ],
    [
      'an unknown node',
      post('/nodes/nyx-primry/standby'),
      404,
      'NYX_CLUSTER_UNKNOWN_NODE',
      'Did you mean nyx-primary?',
    ],
    [
      'a recovery that confirms an unknown node',
      post('/recovery', { confirm: ['nyx-primry'] }),
      404,
      'NYX_CLUSTER_UNKNOWN_NODE',
      'nyx-primary',
    ],
    [
      'an unknown resource',
      post('/resources/res_ngnix/move'),
      404,
      'NYX_CLUSTER_UNKNOWN_RESOURCE',
      'no resource "res_ngnix"',
    ],
    [
      'a move to an unknown node',
      post('/resources/res_ip/move', { node: 'x' }),
      404,
      'NYX_CLUSTER_UNKNOWN_NODE',
      'no node "x"',
    ],
    [
      'an unknown key of the query',
      post('/daemon/stop?wiat=settled'),
      400,
      'NYX_API_INVALID_REQUEST',
      'Allowed keys: wait, timeout, reason.',
    ],
    [
      'an unknown key in an optional body',
      post('/resources/res_ip/move', { target: 'nyx-secondary' }),
      400,
      'NYX_API_INVALID_REQUEST',
      'Allowed keys: node.',
    ],
    [
      'an unknown key of the body',
      post('/nodes/standby', { nodes: 'all', stopService: true }),
      400,
      'NYX_API_INVALID_REQUEST',
      'Did you mean "stopServices"?',
    ],
    [
      'a query with many unknown keys',
      post('/daemon/stop?a=1&b=2&c=3&d=4&e=5&f=6&g=7&h=8&i=9'),
      400,
      'NYX_API_INVALID_REQUEST',
      'The query has an unknown key "a". Allowed keys: wait, timeout, reason.',
    ],
    [
      'a body with more keys than any route takes',
      post('/configuration/check', Object.fromEntries(Array.from({ length: 33 }, (_, index) => [`k${index}`, 1]))),
      400,
      'NYX_API_INVALID_REQUEST',
      'more than 32 keys',
    ],
    [
      'a wrong value',
      post('/nodes/standby', { nodes: 5 }),
      400,
      'NYX_API_INVALID_REQUEST',
      'The body is invalid at /nodes: must be array, or must be "all".',
    ],
    [
      'a duration without a unit',
      post('/daemon/stop?wait=settled&timeout=20'),
      400,
      'NYX_API_INVALID_REQUEST',
      'timeout=20',
    ],
    ['a missing body', post('/nodes/standby'), 400, 'NYX_API_INVALID_REQUEST', 'The body is invalid'],
    [
      'broken JSON',
      { ...post('/cleanup'), headers: { 'content-type': 'application/json' }, payload: '{"node' },
      400,
      'NYX_API_INVALID_REQUEST',
      'not valid JSON',
    ],
    [
      'an unsupported media type',
      { ...post('/cleanup'), headers: { 'content-type': 'application/xml' }, payload: '<a/>' },
      415,
      'NYX_API_UNSUPPORTED_MEDIA_TYPE',
      'Unsupported',
    ],
    ['a large body', post('/cleanup', { node: 'x'.repeat(20_000) }), 413, 'NYX_API_BODY_TOO_LARGE', 'too large'],
    [
      'a negative seq',
      { method: 'GET', url: '/api/v1/events?after=-1' },
      400,
      'NYX_API_INVALID_REQUEST',
      'must be >= 0',
    ],
    [
      'an invalid Last-Event-ID',
      { method: 'GET', url: '/api/v1/events', headers: { 'last-event-id': 'x' } },
      400,
      'NYX_API_INVALID_REQUEST',
      'Last-Event-ID',
    ],
    [
      'a version that is not kept',
      { method: 'GET', url: '/api/v1/configuration/versions/99' },
      404,
      'NYX_CLUSTER_UNKNOWN_VERSION',
      'version 99',
    ],
    [
      'a bad token name',
      post('/tokens', { name: '../x', role: 'viewer' }),
      400,
      'NYX_API_INVALID_REQUEST',
      'name is invalid',
    ],
  ];

describe('an error', () => {
  it.each(BAD)('%s returns a problem document with its code', async (_name, request, status, code, detail) => {
    const response = await app.inject(request);
    expect(response.statusCode, response.body).toBe(status);
    expect(response.headers['content-type']).toContain('application/problem+json');
    const problem = response.json<Problem>();
    expect(problem).toMatchObject({
      code,
      status,
      title: ERROR_CATALOGUE[code].meaning,
      type: `urn:nyx:error:${code}`,
    });
    expect(problem.detail).toContain(detail);
    expect(problem.remedy).not.toBe('');
    expect(service.commands).toEqual([]);
  });

  it.each([
    ['NYX_CLUSTER_NOT_QUORATE', 409],
    ['NYX_CLUSTER_PEER_ANSWERS', 409],
    ['NYX_CLUSTER_OUTCOME_UNKNOWN', 504],
    ['NYX_CONFIG_UNKNOWN_KEY', 422],
    ['NYX_RING_CONNECTION_LOST', 503],
    ['NYX_RING_KEY_NOT_REPLACED', 409],
    ['NYX_RING_QUORUM_IMPOSSIBLE', 409],
    ['NYX_HOST_RESTART_NEEDED', 409],
    ['NYX_HOST_CONFIGURATION_UNUSABLE', 422],
  ] as const)('%s from the cluster has status %d and keeps its message', async (code, status) => {
    service.refusal = new NyxError(code, 'Said by the cluster.', { remedy: 'Do this.', data: { line: 3 } });
    const response = await app.inject(post('/daemon/stop'));
    expect(response.json()).toMatchObject({
      status,
      code,
      detail: 'Said by the cluster.',
      remedy: 'Do this.',
      data: { line: 3 },
    });
  });

  it('inside the manager is reported without its message', async () => {
    service.settle = async () => {
      throw new Error('secret path /etc/nyx/secrets/bmc');
    };
    const response = await app.inject(post('/daemon/stop?wait=settled'));
    expect(response.statusCode).toBe(500);
    expect(response.json()).toMatchObject({ code: 'NYX_API_INTERNAL' });
    expect(response.body).not.toContain('secret');
  });
});
