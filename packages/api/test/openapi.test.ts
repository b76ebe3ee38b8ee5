/** Tests that the API's responses match the OpenAPI document that it serves. */
import { readFileSync } from 'node:fs';
import { NyxError } from '@nyx/foundation';
import { Ajv2020 } from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';
import type { FastifyInstance, InjectOptions, LightMyRequestResponse } from 'fastify';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { RingFixture } from '../../membership/test/real-rings.ts';
import { localApi } from './fixtures.ts';
import * as recoveries from './recoveries.ts';
import { ScriptedCluster } from './scripted-cluster.ts';
import * as statuses from './statuses.ts';

interface OpenApiDocument {
  readonly components: { readonly schemas: Readonly<Record<string, object>> };
  readonly paths: Readonly<Record<string, Readonly<Record<string, OpenApiOperation>>>>;
}
interface OpenApiOperation {
  readonly operationId: string;
  readonly responses: Readonly<Record<string, { readonly content?: Readonly<Record<string, { schema: object }>> }>>;
}

const app = await localApi(new ScriptedCluster());
const served = await app.inject('/openapi.json');
await app.close();

/** The server filters nothing, so these tests allow only the documented fields and values. */
const document: OpenApiDocument = JSON.parse(served.body, (_, part) => {
  if (part?.['x-extensible-enum']) return { ...part, enum: part['x-extensible-enum'] };
  return part?.type === 'object' && part.properties ? { additionalProperties: false, ...part } : part;
});

/** Finds the OpenAPI operation for a concrete path: `/nodes/a/standby` matches `/nodes/{name}/standby`. */
function operationAt(method: string, url: string): OpenApiOperation {
  const path = url.split('?', 1)[0] ?? '';
  const matches = Object.keys(document.paths)
    .filter((template) => new RegExp(`^${template.replace(/\{[^}]+\}/g, '[^/]+')}$`).test(path))
    .sort((left, right) => Number(left.includes('{')) - Number(right.includes('{')));
  const operation = document.paths[matches[0] ?? '']?.[method.toLowerCase()];
  if (operation === undefined) throw new Error(`the document has no ${method} ${path}`);
  return operation;
}

function expectDescribed(
  request: InjectOptions & { method: string; url: string },
  response: LightMyRequestResponse,
): void {
  const { responses } = operationAt(request.method, request.url);
  const described = responses[response.statusCode] ?? responses.default;
  const type = String(response.headers['content-type'] ?? '').split(';', 1)[0] ?? '';
  if (response.body === '') {
    expect(described?.content).toBeUndefined();
    return;
  }
  const schema = described?.content?.[type]?.schema;
  expect(schema, `${request.method} ${request.url} answers ${response.statusCode} ${type}`).toBeDefined();
  const ajv = new Ajv2020({ strict: false, allErrors: true });
  addFormats.default(ajv);
  const validate = ajv.compile({ ...schema, components: document.components });
  validate(type.includes('json') ? response.json() : response.body);
  expect(validate.errors ?? []).toEqual([]);
}

/** The headers of a remote request. The tests keep the token of the latest session here. */
const OF_ALICE = { 'nyx-client-address': '192.0.2.1', authorization: '' };
const WITHDRAWAL = { method: 'DELETE' as const, url: '/api/v1/invitations/ID' };

const GOOD: readonly (InjectOptions & { method: 'GET' | 'POST' | 'PUT' | 'DELETE'; url: string })[] = [
  { method: 'GET', url: '/api/v1/status' },
  { method: 'GET', url: '/api/v1/nodes' },
  { method: 'GET', url: '/api/v1/views' },
  { method: 'GET', url: '/api/v1/addresses' },
  { method: 'GET', url: '/api/v1/status/trends' },
  { method: 'GET', url: '/api/v1/ring/trends' },
  { method: 'GET', url: '/api/v1/resources' },
  { method: 'GET', url: '/api/v1/events?format=json' },
  { method: 'GET', url: '/api/v1/configuration' },
  { method: 'GET', url: '/api/v1/configuration', headers: { accept: 'application/yaml' } },
  { method: 'POST', url: '/api/v1/configuration/validate-all', payload: { document: 'cluster: nyx\n' } },
  { method: 'POST', url: '/api/v1/configuration/plan', payload: { document: 'cluster: nyx\n' } },
  { method: 'GET', url: '/api/v1/configuration/entries' },
  { method: 'GET', url: '/api/v1/configuration/versions/4/changes' },
  {
    method: 'POST',
    url: '/api/v1/configuration/draft',
    payload: { base: 4, change: { noun: 'resource', verb: 'add', id: 'new', agent: 'lsb:new' } },
  },
  { method: 'PUT', url: '/api/v1/secrets/bmc', payload: { value: 'a password' } },
  { method: 'GET', url: '/api/v1/secrets' },
  { method: 'DELETE', url: '/api/v1/secrets/bmc' },
  { method: 'POST', url: '/api/v1/configuration/plan?base=1', payload: { document: 'cluster: nyx\n' } },
  { method: 'GET', url: '/api/v1/configuration/versions' },
  { method: 'GET', url: '/api/v1/configuration/versions/1' },
  { method: 'PUT', url: '/api/v1/configuration', payload: { document: 'cluster: nyx\n' } },
  { method: 'POST', url: '/api/v1/configuration/check', payload: { document: 'cluster: nyx\n' } },
  {
    method: 'POST',
    url: '/api/v1/simulate',
    payload: {
      assume: ['node nyx-primary lost'],
      failures: [],
      fencingFails: [],
      run: true,
    },
  },
  { method: 'GET', url: '/api/v1/resources/res_ip' },
  { method: 'POST', url: '/api/v1/plan/refusals', payload: { commands: [{ type: 'stop', resource: 'res_ip' }] } },
  { method: 'POST', url: '/api/v1/plan', payload: { type: 'restart', resource: 'res_ip' } },
  { method: 'POST', url: '/api/v1/invitations' },
  { method: 'GET', url: '/api/v1/invitations' },
  WITHDRAWAL,
  { method: 'POST', url: '/api/v1/join/preview', payload: { name: 'gamma', addresses: ['10.77.1.3/24'] } },
  { method: 'POST', url: '/api/v1/join', payload: { name: 'gamma', addresses: ['10.77.1.3/24'] } },
  { method: 'GET', url: '/api/v1/resources/res_ip/why' },
  { method: 'GET', url: '/api/v1/resources/res_ip/why-not?node=nyx-secondary' },
  { method: 'POST', url: '/api/v1/what-if', payload: { assume: ['node nyx-primary lost'] } },
  { method: 'POST', url: '/api/v1/nodes/nyx-primary/standby' },
  { method: 'POST', url: '/api/v1/nodes/nyx-primary/unstandby?wait=settled' },
  { method: 'POST', url: '/api/v1/nodes/standby', payload: { nodes: 'all', stopServices: true } },
  { method: 'POST', url: '/api/v1/nodes/unstandby', payload: { nodes: ['nyx-primary'] } },
  { method: 'POST', url: '/api/v1/nodes/nyx-secondary/fence', payload: { confirm: 'nyx-secondary' } },
  { method: 'POST', url: '/api/v1/nodes/nyx-secondary/power-on' },
  { method: 'POST', url: '/api/v1/nodes/nyx-secondary/fence-measurement', payload: { device: 'power-secondary' } },
  { method: 'POST', url: '/api/v1/nodes/nyx-secondary/failover-test' },
  {
    method: 'PUT',
    url: '/api/v1/nodes/nyx-secondary/failover-test/result',
    payload: { downtimeMs: 5300, slowest: { kind: 'start', subject: 'res_nginx', durationMs: 2100 }, rejoined: true },
  },
  { method: 'GET', url: '/api/v1/recovery' },
  { method: 'POST', url: '/api/v1/doctor' },
  { method: 'POST', url: '/api/v1/checks' },
  { method: 'POST', url: '/api/v1/resources/res_ip/reload' },
  { method: 'POST', url: '/api/v1/audit', payload: { action: 'backup', result: 'ok' } },
  { method: 'GET', url: '/api/v1/audit?failed=true&since=2026-01-01T00:00:00Z' },
  { method: 'GET', url: '/api/v1/agents' },
  { method: 'GET', url: '/api/v1/agents/ocf:heartbeat:IPaddr2' },
  { method: 'GET', url: '/api/v1/attributes' },
  { method: 'POST', url: '/api/v1/report', payload: { hours: 2 } },
  { method: 'GET', url: '/api/v1/incidents' },
  { method: 'GET', url: '/api/v1/incidents/1' },
  { method: 'GET', url: '/api/v1/alerts' },
  { method: 'POST', url: '/api/v1/alerts/chat/test' },
  { method: 'POST', url: '/api/v1/fence-devices/power/test' },
  { method: 'POST', url: '/api/v1/recovery', payload: { confirm: ['nyx-secondary'] } },
  { method: 'POST', url: '/api/v1/recovery/local-data', payload: { resources: ['res_ip'], confirm: [] } },
  { method: 'POST', url: '/api/v1/resources/nyx-service/move', payload: { node: 'nyx-secondary' } },
  { method: 'POST', url: '/api/v1/databases/res_ip/promote', payload: { node: 'nyx-secondary' } },
  { method: 'POST', url: '/api/v1/databases/res_ip/rebuild', payload: { node: 'nyx-secondary' } },
  { method: 'POST', url: '/api/v1/resources/res_ip/cleanup' },
  { method: 'POST', url: '/api/v1/resources/res_ip/stop' },
  { method: 'POST', url: '/api/v1/resources/res_ip/start' },
  { method: 'POST', url: '/api/v1/resources/res_ip/restart' },
  { method: 'POST', url: '/api/v1/maintenance', payload: { on: true, nodes: ['nyx-primary'] } },
  { method: 'POST', url: '/api/v1/acknowledgments/link-0k3f9a?reason=known' },
  { method: 'DELETE', url: '/api/v1/acknowledgments/link-0k3f9a' },
  { method: 'POST', url: '/api/v1/cleanup', payload: {} },
  { method: 'POST', url: '/api/v1/daemon/stop' },
  { method: 'POST', url: '/api/v1/handover', payload: { document: 'cluster: nyx', base: 1 } },
  { method: 'POST', url: '/api/v1/handover/plan', payload: { document: 'cluster: nyx', base: 1 } },
  { method: 'POST', url: '/api/v1/handover/steps', payload: { step: 'inspect' } },
  { method: 'POST', url: '/api/v1/handover/claims', payload: { resource: 'data', node: 'nyx-primary' } },
  { method: 'POST', url: '/api/v1/announce-restart', payload: { withinMs: 15_000 } },
  { method: 'GET', url: '/api/v1/ring' },
  { method: 'POST', url: '/api/v1/ring/rotate-key' },
  { method: 'POST', url: '/api/v1/ring/reload' },
  { method: 'PUT', url: '/api/v1/ring/expected-votes', payload: { votes: 3 } },
  { method: 'PUT', url: '/api/v1/registry/app.runs', payload: { type: 'u64', value: '7' } },
  { method: 'POST', url: '/api/v1/registry/app.runs/increment', payload: { by: 1 } },
  { method: 'GET', url: '/api/v1/registry/app.runs' },
  { method: 'GET', url: '/api/v1/registry' },
  { method: 'DELETE', url: '/api/v1/registry/app.runs' },
  { method: 'GET', url: '/api/v1/certificate' },
  { method: 'PUT', url: '/api/v1/certificate', payload: { keyPem: 'key', certificatePem: 'chain' } },
  { method: 'DELETE', url: '/api/v1/certificate' },
  { method: 'GET', url: '/api/v1/tokens' },
  { method: 'POST', url: '/api/v1/tokens', payload: { name: 'monitoring', role: 'viewer' } },
  { method: 'DELETE', url: '/api/v1/tokens/monitoring' },
  { method: 'PUT', url: '/api/v1/users/alice', payload: { password: 'correct horse', role: 'viewer' } },
  { method: 'GET', url: '/api/v1/users' },
  { method: 'POST', url: '/api/v1/session', payload: { name: 'alice', password: 'correct horse' } },
  { method: 'POST', url: '/api/v1/session/codes', payload: { name: 'alice' } },
  { method: 'GET', url: '/api/v1/session', headers: OF_ALICE },
  {
    method: 'PUT',
    url: '/api/v1/session/password',
    headers: OF_ALICE,
    payload: { old: 'correct horse', new: 'battery staple' },
  },
  { method: 'DELETE', url: '/api/v1/session', headers: OF_ALICE },
  { method: 'DELETE', url: '/api/v1/users/alice/sessions' },
  { method: 'DELETE', url: '/api/v1/users/alice' },
  { method: 'GET', url: '/healthz' },
  { method: 'GET', url: '/healthz/res_ip' },
  { method: 'GET', url: '/healthz/res_ip/unpromoted?unmonitored=last-known' },
  { method: 'GET', url: '/api/v1/resources/res_ip/logs?lines=5' },
  { method: 'GET', url: '/api/v1/drbd/layouts' },
  { method: 'GET', url: '/metrics' },
];

describe('the OpenAPI document', () => {
  it('gives every operation a unique ID', () => {
    const ids = Object.values(document.paths).flatMap((path) => Object.values(path).map((one) => one.operationId));
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids).not.toContain(undefined);
  });

  it.each([
    ['field', { addedLater: true }],
    ['state', { state: 'added-later' }],
  ])('lets a later release add a %s, which these tests would notice', (_, addition) => {
    const status = statuses.healthyStatus();
    const later = { ...status, nodes: status.nodes.map((node) => ({ ...node, ...addition })) };
    const isValid = ({ components }: OpenApiDocument) =>
      new Ajv2020({ strict: false, validateFormats: false }).validate(
        { $ref: '#/components/schemas/StatusView', components },
        later,
      );
    expect([isValid(served.json()), isValid(document)]).toEqual([true, false]);
  });

  it('closes no response, and opens no request', () => {
    const { paths, components } = served.json<OpenApiDocument>();
    const operations = Object.values(paths).flatMap((path) => Object.values(path));
    const outputs = JSON.stringify([components, operations.map(({ responses }) => responses)]);
    const inputs = JSON.stringify(operations.map((operation) => ({ ...operation, responses: null })));
    expect(outputs.match(/"additionalProperties":false|"enum":\["/g)).toBeNull();
    expect(inputs.match(/\$ref|x-extensible-enum/g)).toBeNull();
  });
});

describe('the API reference page', () => {
  it('lists exactly the operations of the API', () => {
    const page = readFileSync(new URL('../../../docs/reference/api.md', import.meta.url), 'utf8');
    const listed = [...page.matchAll(/^\| `([A-Z]+ \/[^`]*)`/gm)].map((match) => match[1]);
    const all = Object.entries(document.paths).flatMap(([path, operations]) =>
      Object.keys(operations).map((method) => `${method.toUpperCase()} ${path}`),
    );
    expect(listed.sort()).toEqual(all.sort());
  });
});

describe('responses', () => {
  let app: FastifyInstance;
  const service = new ScriptedCluster();
  const rings = new RingFixture(1);
  beforeAll(async () => {
    const { registry } = await (await rings.start(0)).client();
    app = await localApi(service, [], async () => registry);
    service.append('failure', 'res_ip failed on nyx-secondary.', {
      resource: 'res_ip',
      data: { operation: 'monitor' },
    });
    service.outcome = {
      settled: true,
      moved: [{ resource: 'res_ip', from: 'nyx-primary', to: null, promotion: false, removed: false }],
      restarted: [{ resource: 'res_filesystem', on: 'nyx-primary' }],
      blocked: [{ resource: 'res_nginx', why: 'It needs a node.', wasBefore: false }],
      incidents: [],
      errors: [],
    };
  });
  afterAll(() => Promise.all([app.close(), rings.close()]));

  it.each(GOOD)('$method $url succeeds and matches the document', async (request) => {
    const response = await app.inject(request);
    expect(response.statusCode, response.body).toBeLessThan(300);
    const session = /nyxs_[^"]+/.exec(response.body);
    if (response.body.includes('nyxi_')) WITHDRAWAL.url = `/api/v1/invitations/${response.json().id}`;
    if (session) OF_ALICE.authorization = `Bearer ${session[0]}`;
    expectDescribed(request, response);
  });

  it.each(GOOD)('$method $url rejects unknown keys', async (request) => {
    const before = service.commands.length;
    const url = `${request.url}${request.url.includes('?') ? '&' : '?'}unheard=1`;
    const payload = { ...(request.payload as object | undefined), unheard: 1 };
    for (const mistaken of [{ ...request, url }, ...(request.method === 'GET' ? [] : [{ ...request, payload }])]) {
      const response = await app.inject({ ...mistaken, headers: {} });
      expect([response.statusCode, response.json().detail]).toEqual([400, expect.stringContaining('key "unheard"')]);
    }
    expect(service.commands.length).toBe(before);
  });

  it('cover every operation of the document', () => {
    const asked = new Set(GOOD.map(({ method, url }) => operationAt(method, url).operationId));
    // `followCluster` is not called, because its response never ends.
    const all = Object.values(document.paths).flatMap((path) => Object.values(path).map((one) => one.operationId));
    expect([...asked, 'followCluster'].sort()).toEqual([...new Set(all)].sort());
  });

  it.each(Object.entries(statuses))('the status %s matches the document', async (_name, make) => {
    service.show(make());
    const request = { method: 'GET', url: '/api/v1/status' } as const;
    expectDescribed(request, await app.inject(request));
    service.show(statuses.healthyStatus());
  });

  it.each(Object.entries(recoveries))('the recovery report %s matches the document', async (_name, make) => {
    service.evidence = make();
    const request = { method: 'GET', url: '/api/v1/recovery' } as const;
    expectDescribed(request, await app.inject(request));
  });

  it.each(GOOD.filter(({ method }) => method !== 'GET'))(
    'an error from $method $url matches the document',
    async (request) => {
      service.refusal = new NyxError('NYX_CLUSTER_NOT_QUORATE', 'One vote of three.', {
        data: { votes: 1, absent: ['b'] },
      });
      const response = await app.inject(request);
      service.refusal = null;
      expectDescribed(request, response);
    },
  );
});
