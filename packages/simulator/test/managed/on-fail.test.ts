/**
 * Tests that the `on-fail` policies block, stop and standby stay in effect until a cleanup, even across manager
 * restarts.
 */
import { describe, expect, it } from 'vitest';
import { BlockedResourcesAreNotTouched } from '../../src/managed/checkers/blocked.ts';
import { DATA, documentOf } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const CLEANUP = { type: 'cleanup', resource: null, node: null } as const;

/** Returns a three-node cluster in which an operation of `single` has failed once, and the node where it failed. */
function failed(operation: string, policy: string): { readonly cluster: Scene; readonly node: string } {
  const own = operation === 'monitor' ? `, on-fail: ${policy} }` : ` }, ${operation}: { on-fail: ${policy} }`;
  const single = `  single: { agent: "ocf:heartbeat:Dummy", operations: { monitor: { interval: 10s${own} } }\n`;
  let isBroken = false;
  const cluster = Scene.started({
    nodeCount: 3,
    document: document(single, 3),
    deviceWorks: () => false,
    agent: ({ kind, resource }) =>
      isBroken && kind === operation && resource === 'single' ? { exitCode: 1, takesEffect: false } : null,
  });
  cluster.cluster.addChecker(
    new BlockedResourcesAreNotTouched(cluster.cluster, (each) => policy === 'block' && each === operation),
  );
  const node = cluster.placeOf('single') ?? '';
  if (operation === 'monitor') cluster.crash('single');
  else {
    isBroken = true;
    cluster.ask('node-1', { type: 'restart', resource: 'single' });
  }
  cluster.runUntil(() =>
    cluster.cluster.hosts.every(({ name }) =>
      cluster.onDisk(name)?.instances.some(({ failures }) => failures.length > 0),
    ),
  );
  cluster.settle();
  isBroken = false;
  return { cluster, node };
}

const INTERRUPTIONS: Readonly<Record<string, (cluster: Scene, node: string) => void>> = {
  'a restart of the manager': (cluster, node) => cluster.restartManager(node),
  'a restart of all managers': (cluster) => {
    for (const { name } of cluster.cluster.hosts) cluster.restartManager(name);
  },
  'a brief partition': (cluster, node) => {
    cluster.cut(node);
    cluster.runUntil(() => cluster.core(node).state.nodes.some(({ condition }) => condition === 'lost'));
    cluster.heal();
  },
};

describe.each([
  ['monitor', 'block'],
  ['start', 'block'],
  ['stop', 'block'],
  ['monitor', 'stop'],
  ['start', 'stop'],
  ['monitor', 'standby'],
])('a failed %s with on-fail %s', (operation, policy) => {
  it.each(Object.entries(INTERRUPTIONS))('stays in effect across %s, and ends with a cleanup', (_, interrupt) => {
    const { cluster, node } = failed(operation, policy);
    const before = cluster.log.length;
    interrupt(cluster, node);
    cluster.settle();
    if (policy === 'standby') expect(cluster.warnings(node)).toContain('NYX_CLUSTER_STANDBY_ON_FAIL');
    else expect(cluster.log.slice(before).filter((line) => line.includes('single'))).toEqual([]);
    cluster.ask(node, CLEANUP);
    cluster.settle();
    expect(cluster.placeOf('single')).not.toBeNull();
    expect(cluster.warnings(node)).not.toContain('NYX_CLUSTER_STANDBY_ON_FAIL');
  });
});

it('a blocked instance is not touched, and the promotion of another instance waits for the cleanup', () => {
  const text = documentOf({
    ...{ nodes: [1, 2], resources: [DATA], stickiness: 0, variants: {}, unmanaged: [] },
    ...{ failureTimeout: 'never', fencing: 'devices', fenceAction: 'off', onFail: { start: 'block' } },
  });
  let isBroken = true;
  const cluster = Scene.started({
    document: text,
    agent: ({ kind }, node) => (isBroken && kind === 'start' && node === 'node-2' ? { exitCode: 1 } : null),
  });
  expect(cluster.log.filter((line) => !line.startsWith('notify')).toSorted()).toEqual([
    'start data node-1',
    'start data node-2',
  ]);
  expect(cluster.core('node-1').state.blocked).toEqual([{ resource: DATA, why: expect.stringContaining('node-2') }]);
  isBroken = false;
  cluster.ask('node-1', CLEANUP);
  cluster.settle();
  expect(cluster.log.filter((line) => line.startsWith('promote'))).toHaveLength(1);
});

it.each(['stop', 'standby'])('on-fail %s applies and expires on a node with discovery disabled', (policy) => {
  const operations = `operations: { monitor: { interval: 1s, on-fail: ${policy} } }`;
  const single = `  single: { agent: "ocf:heartbeat:Dummy", stickiness: 0, failure-timeout: 8s, ${operations} }\n`;
  const never = 'constraints:\n  - { locate: single, prefer: node-2, score: 100, discovery: never }\n';
  const cluster = Scene.started({ document: document(single + never) });
  cluster.crash('single');
  cluster.runUntil(() => cluster.log.includes('stop single node-2'));
  cluster.settle();
  cluster.restartManager('node-2');
  cluster.settle();
  expect(cluster.placeOf('single')).toBe(policy === 'stop' ? null : 'node-1');
  cluster.runUntil(() => cluster.placeOf('single') === 'node-2', 15_000, 'the end of the failure');
});

it('removing a resource clears its failure, even while the manager of the affected node is down', () => {
  const { cluster, node } = failed('monitor', 'stop');
  const other = node === 'node-1' ? 'node-2' : 'node-1';
  const { document: text } = cluster.core(other).state.committed;
  for (const { name } of cluster.cluster.hosts) cluster.restartManager(name, name === node ? 3000 : 200);
  cluster.runFor(1500);
  cluster.ask(other, { type: 'configure', document: document('', 3), origin: 'nyx.yaml' });
  cluster.runUntil(() => cluster.host(node).manager !== null);
  cluster.settle();
  cluster.ask(other, { type: 'configure', document: text, origin: 'nyx.yaml' });
  cluster.settle();
  expect(cluster.placeOf('single')).not.toBeNull();
});
