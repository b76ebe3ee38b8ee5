import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { readConfiguration } from '../read-configuration.ts';
import { serviceLayout } from './service-layout.ts';

const BASE = `cluster: test
nodes: { alpha: { id: 1, links: [10.0.0.1] }, beta: { id: 2, links: [10.0.0.2] } }
key-file: /etc/nyx/cluster.key
fencing: unfenced
resources:
  data: { promotable: {}, primitive: { agent: "ocf:pacemaker:Stateful" } }
  site: { group: { files: { agent: "ocf:heartbeat:Dummy" }, web: { agent: "ocf:heartbeat:Dummy" } } }
  job: { agent: "ocf:heartbeat:Dummy" }
`;
const ON_DATA = '{ colocate: site, with: promoted data }';

function servicesOf(resources: string, constraints: string): string {
  const read = readConfiguration(`${BASE}${resources}constraints: [${constraints}]\n`, 'test');
  assert(read.ok, JSON.stringify(read));
  return serviceLayout(read.configuration)
    .services.map(({ parts }) => parts.join('+'))
    .join(' ');
}

it.each([
  [ON_DATA, 'site+data job'],
  ['{ colocate: site, with: promoted data, score: 100 }', 'data site job'],
  ['{ order: [promote data, site] }', 'data site+data job'],
  [`${ON_DATA}, { order: [promote data, job] }`, 'data site+data job+data'],
  [`${ON_DATA}, { colocate: job, with: web }`, 'site+data job+site+data'],
  ['{ colocate: site, with: job }, { colocate: job, with: promoted data }', 'site+job+data'],
  [`${ON_DATA}, { colocate: promoted data, with: site }`, 'site+data job'],
])('derives the services from %s', (constraints, expected) => {
  expect(servicesOf('', constraints)).toBe(expected);
});

const ADDRESS = 'agent: "ocf:heartbeat:IPaddr2", parameters: { ip: 10.0.0.9 }';
const ON_PRIMARY = '{ colocate: ip, with: promoted data }';

it.each([
  ['a primary', '', ON_PRIMARY, 'data+ip site job'],
  ['a primary that a job needs', '', `${ON_PRIMARY}, { order: [ip, job] }`, 'data+ip site job+ip+data'],
  ['a primary, with a probe', ', clients: "tcp://10.0.0.9:1"', ON_PRIMARY, 'site job ip+data'],
  ['any instance', '', '{ colocate: ip, with: data }', 'site job ip+data'],
  ['a disk under a site', '', `${ON_PRIMARY}, ${ON_DATA}`, 'site+data job ip+data'],
  ['a disk under a job', '', `${ON_PRIMARY}, { colocate: job, with: ip }`, 'site job+ip+data'],
])('places the address of %s', (_rule, settings, constraints, expected) => {
  expect(servicesOf(`  ip: { ${ADDRESS}${settings} }\n`, constraints)).toBe(expected);
});
