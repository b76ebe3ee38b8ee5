import { readConfiguration } from '@nyx/config';
import { assumedModel } from '@nyx/crm/planning';
import { assert } from '@nyx/foundation';
import { modelPredictor, whatIf } from '@nyx/scheduler';
import { expect, test } from 'vitest';
import { isPeerBetter } from './initializing-node.ts';

const documentWith = (constraint: string): string => `cluster: web
nodes: { alpha: { id: 1, links: [10.0.0.1], attributes: { master-data: '10' } }, beta: { id: 2, links: [10.0.0.2], attributes: { master-data: '10' } } }
key-file: /etc/nyx/cluster.key
fencing: { power: { agent: fence_lab, targets: [alpha, beta] } }
resources:
  data: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: data } } }
  site: { group: { page: { agent: ocf:heartbeat:nginx } } }
  mail: { agent: ocf:heartbeat:Dummy }
constraints:
  - { colocate: site, with: promoted data }
  - { ${constraint} }
`;

test.each([
  ['the service only prefers the peer', 'locate: site, prefer: alpha', false],
  ['another service cannot run here', 'locate: mail, avoid: beta, score: must', false],
  ['the service cannot run here', 'locate: site, avoid: beta, score: must', true],
  ['its first volume cannot be promoted here', 'locate: promoted data, avoid: beta, score: must', true],
])('chooses the initializing host if %s', async (_, constraint, isLeft) => {
  const document = documentWith(constraint);
  const read = readConfiguration(document, 'test');
  assert(read.ok, 'the test configuration is valid');
  const api = {
    whatIf: async (texts: readonly string[]) => whatIf(modelPredictor(assumedModel(read.configuration, 0)), texts),
  };
  for (const service of ['site', 'page']) {
    expect(await isPeerBetter(api, document, service, { self: 'beta', peer: 'alpha' })).toBe(isLeft);
    expect(await isPeerBetter(api, document, service, { self: 'alpha', peer: 'beta' })).toBe(false);
  }
});
