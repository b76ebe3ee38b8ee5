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

it.each([
  [ON_DATA, 'site+data job'],
  ['{ colocate: site, with: promoted data, score: 100 }', 'data site job'],
  ['{ order: [promote data, site] }', 'data site+data job'],
  [`${ON_DATA}, { order: [promote data, job] }`, 'data site+data job+data'],
  [`${ON_DATA}, { colocate: job, with: web }`, 'site+data job+site+data'],
  ['{ colocate: site, with: job }, { colocate: job, with: promoted data }', 'site+job+data'],
])('derives the services from %s', (constraints, expected) => {
  const read = readConfiguration(`${BASE}constraints: [${constraints}]\n`, 'test');
  assert(read.ok, JSON.stringify(read));
  expect(
    serviceLayout(read.configuration)
      .services.map(({ parts }) => parts.join('+'))
      .join(' '),
  ).toBe(expected);
});
