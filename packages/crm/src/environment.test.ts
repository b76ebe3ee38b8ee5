import { type ClusterModel, DEFAULT_OPTIONS, type Schedule, schedule } from '@nyx/scheduler';
import { expect, test } from 'vitest';
import { cachingEnvironment, readDocument } from './environment.ts';

const model = (nowMs: number, quorate = true): ClusterModel => ({
  nowMs,
  quorate,
  options: DEFAULT_OPTIONS,
  nodes: [],
  fenceDevices: [],
  resources: [],
  constraints: { locations: [], colocations: [], orders: [] },
  history: [],
  failCounts: [],
  inFlight: [],
});

test('reuses a cached plan until its input changes or its recheck time passes', () => {
  const asked: number[] = [];
  const environment = cachingEnvironment((given): Schedule => {
    asked.push(given.nowMs);
    return { ...schedule(given), recheckAtMs: given.nowMs + 10 };
  });
  const first = environment.schedule(model(0));
  expect(environment.schedule(model(9))).toBe(first);
  expect(environment.schedule(model(9, false))).not.toBe(first);
  expect(environment.schedule(model(9))).toBe(first);
  environment.schedule(model(10));
  expect(asked).toEqual([0, 9, 10]);
});

test('a configuration keeps its digest across releases, so an upgrade does not make local files differ', () => {
  const text = `cluster: pinned
nodes:
  alpha: { id: 1, links: [10.0.0.1] }
  beta: { id: 2, links: [10.0.0.2] }
quorum: { two-node: true }
fencing:
  power: { agent: fence_dummy, targets: [alpha, beta] }
resources:
  service: { group: { web: { agent: ocf:heartbeat:Dummy } } }
  data: { promotable: {}, primitive: { agent: ocf:heartbeat:Stateful } }
constraints:
  - { colocate: service, with: promoted data }
  - { order: [promote data, service] }
  - { locate: service, prefer: alpha }
`;
  const digest = 'dfcd39a82cdf9f0e39a984af6ec5f7471d48624ce635a52c36b22cfd12424c0f';
  expect(readDocument(text, 'nyx.yaml')).toMatchObject({ digest });
  const changed = readDocument(
    text.replace('Dummy', 'Dummy, operations: { migrate-to: { timeout: 5min } }'),
    'nyx.yaml',
  );
  expect(changed.ok && changed.digest !== digest).toBe(true);
});
