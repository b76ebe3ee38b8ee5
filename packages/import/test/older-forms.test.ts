/** Imports what older clusters and their tools write: operation options, fencing plugins and sparse node lists. */

import { placedPrimitives } from '@nyx/config';
import { expect, it } from 'vitest';
import { hostNamesToImport, importCluster } from '../src/index.ts';
import { filesOf, imported, NOW_MS, pairs, primitive } from './old-cluster.ts';

const UNFENCED = { 'stonith-enabled': 'false' };

it('keeps the operation options that have an effect, and blocks on none', () => {
  const op = (id: string, attributes: string, parameters = {}): string =>
    `<op id="${id}" ${attributes}>${pairs('instance_attributes', id, parameters)}</op>`;
  const operations = [
    op('a', 'name="start" interval="0" start-delay="5" requires="fencing" description="x"', { mode: 'cold' }),
    op('b', 'name="stop" interval="0" timeout="7" enabled="false"'),
    op('c', 'name="monitor" interval="10" start-delay="1m" record-pending="true" depth="0"', { depth: '0' }),
    op('d', 'name="monitor" interval="24h" interval-origin="02:00"', { OCF_CHECK_LEVEL: '20', table: 't' }),
    op('e', 'name="monitor" interval="30" enabled="false"'),
  ];
  const resources = primitive(
    'db',
    'ocf:site:Db',
    { 'clone-max': '2' },
    `<operations>${operations.join('')}</operations>`,
  );
  const { blockers, changes, configuration } = imported({ options: UNFENCED, resources });
  expect(blockers).toBe('');
  expect(changes).toContain('parameter clone-max: this meta attribute is written as a parameter');
  expect(placedPrimitives(configuration)[0]?.primitive.operations).toMatchObject({
    start: { options: { startDelayMs: 5000, parameters: { mode: 'cold' } } },
    stop: { timeoutMs: null },
    monitors: [
      { options: { startDelayMs: 60_000 } },
      { checkLevel: 20, options: { intervalOriginMs: 7_200_000, parameters: { table: 't' } } },
    ],
  });
});

it.each([
  [
    'external/ipmi',
    { hostname: 'beta', ipaddr: '10.1.0.2', userid: 'u', passwd: 'hunter22', interface: 'lanplus', priv: 'OPERATOR' },
    {
      agent: 'fence_ipmilan',
      targets: ['beta'],
      parameters: { ip: '10.1.0.2', password: { secret: 'power-password' }, lanplus: '1', privlvl: 'operator' },
    },
  ],
  [
    'external/libvirt',
    { hostlist: 'alpha:vm1, beta', hypervisor_uri: 'qemu+ssh://10.1.0.9/system' },
    { agent: 'fence_virsh', targets: ['alpha', 'beta'], plugs: { alpha: 'vm1' }, parameters: { ip: '10.1.0.9' } },
  ],
  ['fence_site', { pcmk_host_map: 'beta:vm2', pcmk_host_argument: 'domain' }, { parameters: { domain: 'vm2' } }],
])('converts a fence device with the agent %s', (type, parameters, device) => {
  const { blockers, configuration } = imported({ resources: primitive('power', `stonith:${type}`, parameters) });
  expect([blockers, configuration.fencing.devices]).toMatchObject(['', [device]]);
});

it.each(['external/sbd', 'external/ssh', 'external/vcenter'])('blocks on %s only if fencing is enabled', (type) => {
  const resources = primitive('power', `stonith:${type}`);
  expect(imported({ resources }).blockers).toContain(type);
  expect(imported({ resources, options: UNFENCED }).blockers).toBe('');
});

const nodeList = (...links: readonly string[]): string =>
  `nodelist {\n${links.map((link) => `node {\nring0_addr: ${link}\n}\n`).join('')}}`;
const MULTICAST = 'totem {\ninterface {\nbindnetaddr: 192.168.0.0\n}\n}';
const ADDRESSES = nodeList('192.168.0.2', '192.168.0.1');

it.each([
  ['host names', nodeList('beta.example.org', 'alpha'), 0, true, true],
  ['addresses of the node names', ADDRESSES, 0, true, true],
  ['addresses that are node IDs', ADDRESSES, 0xc0a80000, false, true],
  ['no node list, and IDs without the high bit', MULTICAST, 0x40a80000, false, true],
  ['no node list', MULTICAST, 0, true, true],
  ['unrelated addresses', ADDRESSES, 0, false, false],
  ['unknown host names', nodeList('beta', 'alpha'), 0, false, false],
])('gives each node its own address or none, with %s', (_, corosync, idBase, resolves, isComplete) => {
  const cib = filesOf({ options: UNFENCED }).cib.replaceAll(/(?<=<node id=")\d/g, (id) => `${idBase + Number(id)}`);
  const names = resolves ? hostNamesToImport({ cib, corosync }).filter((name) => /^[ab]/.test(name)) : [];
  const addresses = new Map(names.map((name) => [name, `192.168.0.${name === 'alpha' ? 1 : 2}`]));
  const result = importCluster({ cib, corosync, addresses, beside: false, nowMs: NOW_MS });
  expect(result.isComplete).toBe(isComplete);
  expect(/alpha:.*192\.168\.0\.1.*beta:.*192\.168\.0\.2/s.test(result.document)).toBe(isComplete);
});
