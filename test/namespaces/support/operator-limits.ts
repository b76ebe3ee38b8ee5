/** Calls every route that the route table opens to an operator, and checks what the node reveals and runs. */
import { expect, it } from 'vitest';
import { ROUTE_TABLE } from '../../../packages/api/src/access/route-table.ts';
import type { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import { DEADLINE_MS, outputOf } from './lab-fixture.ts';

const NODE = 'nyx-primary';
const CANARY = 'Canary';
const UNITS = Array.from({ length: 30 }, (_, index) => `r${index}: { agent: "systemd:getty@${index}" }`);
const GUESS = `cluster: nyx\nfencing: unfenced\nnodes: { a: { id: 1, links: [10.0.0.1] } }\nresources: { ${UNITS} }`;

/** The start of `leaky` fails with an error that quotes its parameter, and so does each delivery to `pager`. */
const withCanaries = (document: string): string => `${document
  .replace(/\bid: 1,/, `$& attributes: { bmc_password: ${CANARY}1 },`)
  .replace(
    /^resources:\n/m,
    `$&  leaky: { agent: ocf:heartbeat:Dummy, parameters: { state: "/missing/password=${CANARY}2" } }\n`,
  )}
# The password was ${CANARY}3.
alerts:
  chat: { to: webhook, webhook: "http://127.0.0.1:2/${CANARY}4" }
  pager:
    to: ocf
    program: /etc/nyx/pager
    recipients: ["https://pager/${CANARY}5"]
    parameters:
      token: |
        ${CANARY}6
`;
const PAGER = '#!/bin/sh\necho paging $token $CRM_alert_recipient failed >&2; exit 127';
const SYSTEMCTL = '#!/bin/sh\necho "$*" >>/run/starts; touch /run/getty@.service; echo UnitPath=/run';

/** The query or body of the routes that need one, by the end of their path. */
const INPUTS: Readonly<Record<string, string | object>> = {
  live: '?after=0',
  'why-not': `?node=${NODE}`,
  check: { document: GUESS },
  'what-if': { assume: ['cleanup leaky'] },
  simulate: { assume: ['cleanup leaky'], failures: [], fencingFails: [], run: true },
  plan: { type: 'maintenance', begins: true, nodes: [], resources: [] },
  refusals: { commands: [{ type: 'restart', resource: 'leaky' }] },
  maintenance: { on: false },
  'nodes/standby': { nodes: [NODE] },
  'nodes/unstandby': { nodes: [NODE] },
  move: { node: NODE },
};

const routesOf = (...access: readonly string[]): readonly string[] =>
  Object.keys(ROUTE_TABLE).filter((route) => access.includes(ROUTE_TABLE[route] ?? ''));
const QUERIES = routesOf('public', 'authenticated', 'viewer', 'viewer or peer').filter(
  (route) => route.startsWith('GET') || !/session|tokens|healthz/.test(route),
);

/** Returns a function that calls a route `count` times as a new operator, and returns the responses with their headers. */
async function operatorOf(session: ClusterSession, name: string) {
  const token = await outputOf(session, NODE, 'nyxctl', 'token', 'create', name, '--role', 'operator');
  const { version } = await session.lab.api(NODE).configuration();
  const values: Record<string, unknown> = { id: 'leaky', role: 'promoted', name: NODE, key: 'cluster.name', version };
  return async (route: string, { accept = 'application/json', count = 1 } = {}): Promise<string> => {
    const [method = '', path = ''] = route.replace('incidents/:id', 'incidents/1').split(' ');
    const input = Object.entries(INPUTS).find(([end]) => path.endsWith(`/${end}`))?.[1] ?? '';
    const url = `https://${NODE}:2224${path.replace(/:(\w+)/g, (_, key) => String(values[key]))}`;
    const request =
      typeof input === 'string'
        ? Array(count).fill(url + input)
        : ['--json', JSON.stringify(input), ...Array(count).fill(url)];
    const headers = ['-H', `Authorization: Bearer ${token}`, '-H', `Accept: ${accept}`];
    // A stream is read up to its first digest, which the status and the event of a configuration change both have.
    const isStream = accept === 'text/event-stream' || path.endsWith('/live');
    const script = isStream ? `sed '/"digest"/q' <(exec curl "$@"); kill $!` : 'curl "$@"';
    return outputOf(session, 'client', 'bash', '-c', script, '-', '-skiN', '-X', method, ...headers, ...request);
  };
}

export function testOperatorLimits(cluster: () => ClusterSession): void {
  const sh = (script: string) => outputOf(cluster(), NODE, 'sh', '-ec', script);
  const install = (node: string, path: string, text: string) =>
    cluster().lab.exec(node, ['sh', '-c', `cat >${path}; chmod 755 ${path}`], text);
  const apply = (document: string) =>
    cluster().lab.exec(
      NODE,
      ['sh', '-c', 'cat >/tmp/new.yaml; nyxctl config apply /tmp/new.yaml --yes 2>&1'],
      document,
    );

  it('runs systemctl for an operator only to list the units, and shares the result', async () => {
    const call = await operatorOf(cluster(), 'counted');
    await install(NODE, '/usr/local/sbin/systemctl', SYSTEMCTL);
    await sh('mkdir -p /run/systemd/system');
    const startMs = performance.now();
    for (const route of ['GET /api/v1/agents', 'POST /api/v1/configuration/check'])
      expect(await call(route, { count: 10 })).toMatch(/^HTTP\S+ 200/);
    expect(await call('GET /api/v1/agents/:id')).toContain('NYX_API_FORBIDDEN');
    const starts = (await sh('rm -r /run/systemd/system /usr/local/sbin/systemctl; cat /run/starts')).split('\n');
    expect(new Set(starts)).toEqual(new Set(['show --property=UnitPath']));
    expect(starts.length).toBeLessThanOrEqual(1 + (performance.now() - startMs) / 2000);
  });

  it('shows an operator no inline secret and no digest of one, on any route', async () => {
    const root = cluster().lab.api(NODE);
    const before = (await root.configuration()).document;
    for (const node of cluster().nodes) await install(node, '/etc/nyx/pager', PAGER);
    expect((await apply(withCanaries(before))).stdout).toContain('NYX_CONFIG_OPEN_PASSWORD');
    for (const error of ['/missing/password=', 'paging'])
      await expect.poll(async () => JSON.stringify(await root.status()), { timeout: DEADLINE_MS }).toContain(error);
    const call = await operatorOf(cluster(), 'curious');
    const { digest, document } = await root.configuration();
    expect(document.split(CANARY)).toHaveLength(7);
    const read = async (route: string, accept = 'application/json'): Promise<string> => {
      const response = await call(route, { accept });
      expect.soft(response, route).not.toMatch(new RegExp(`${CANARY}|${digest.slice(0, 12)}`));
      // A new route that rejects the request needs an entry in INPUTS.
      expect.soft(response, route).toMatch(/^HTTP\S+ (20.|404|409)|"unavailable"/);
      return response;
    };
    for (const route of QUERIES) await read(route);
    for (const path of ['status', 'events']) await read(`GET /api/v1/${path}`, 'text/event-stream');
    const [, redacted = ''] = (await read('GET /api/v1/configuration', 'application/yaml')).split('\r\n\r\n');
    expect((await apply(redacted)).stdout).toContain('NYX_CONFIG_REDACTED');
    for (const route of [
      'POST /api/v1/configuration/plan',
      'POST /api/v1/configuration/validate-all',
      'POST /api/v1/configuration/draft',
      'PUT /api/v1/secrets/:name',
    ])
      expect(await call(route)).toContain('NYX_API_FORBIDDEN');
    for (const route of routesOf('operator')) await read(route);
    await apply(before);
    expect((await root.configuration()).document).not.toContain(CANARY);
    expect(await read('GET /api/v1/configuration/versions/:version')).toContain('bmc_password: REDACTED');
  });
}
