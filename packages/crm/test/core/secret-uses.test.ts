/** Tests that every use of a secret is found, so that it cannot be removed. */
import { readConfiguration, secretsNamed } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { expect, test } from 'vitest';
import type { Instance } from '../../src/replicated/state/instance.ts';
import { secretUses } from '../../src/status/secret-uses.ts';

const DOCUMENT = `cluster: web
nodes:
  alpha: { id: 1, links: [10.0.0.1] }
  beta: { id: 2, links: [10.0.0.2] }
fencing:
  power: { agent: fence_lab, targets: [alpha, beta], parameters: { password: { secret: bmc } } }
witness: { backend: etcd, url: "https://10.0.0.3:2379", credentials: { secret: store } }
resources:
  db:
    agent: ocf:site:Db
    parameters: { password: { secret: db }, again: { secret: db } }
    parameters-on: { beta: { password: { secret: db-beta } } }
alerts:
  chat: { to: mattermost, webhook: { secret: hook } }
  pager: { to: ocf, program: /bin/page, parameters: { token: { secret: pager } } }
`;

const instance = (state: Instance['state'], secret: string) =>
  ({ resource: 'old', state, startedWith: { secrets: { password: secret }, isAssumed: false } }) as unknown as Instance;

test('finds the secrets of the configuration, and those that a running resource needs for its stop', () => {
  const read = readConfiguration(DOCUMENT, 'nyx.yaml');
  assert(read.ok, JSON.stringify(read));
  const instances = [instance('started', 'running'), instance('started', 'running'), instance('stopped', 'ended')];
  const uses = secretUses({ instances }, read.configuration);
  expect(uses.map(({ secret }) => secret).sort()).toEqual([...secretsNamed(DOCUMENT), 'running'].sort());
  expect(uses).toContainEqual({ kind: 'fence-device', id: 'power', secret: 'bmc' });
});
