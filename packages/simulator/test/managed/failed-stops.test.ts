/** Tests when a failed stop causes fencing, and when it only blocks the resource. */
import { expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const pinned = (resource: string): string => `{ locate: ${resource}, avoid: node-2, score: must }`;

/** Returns a cluster in which node-1 runs everything and cannot stop `mail`. */
function started(constraints: readonly string[]): Scene {
  const all = ['{ locate: mail, prefer: node-1 }', '{ locate: backup, prefer: node-1 }', ...constraints];
  const cluster = Scene.started({
    document: document(`  mail: { agent: ocf:heartbeat:Dummy }
  backup: { agent: ocf:heartbeat:Dummy }
constraints: [${all.join(', ')}]
`),
    agent: ({ resource, operation }) =>
      resource === 'mail' && operation === 'stop' ? { exitCode: 1, takesEffect: false } : null,
  });
  expect(['mail', 'backup'].map((resource) => cluster.placeOf(resource))).toEqual(['node-1', 'node-1']);
  return cluster;
}

const CAUSES = {
  crash: (cluster: Scene) => cluster.crash('mail'),
  stop: (cluster: Scene) => cluster.ask('node-2', { type: 'stop', resource: 'mail' }),
  standby: (cluster: Scene) => cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: true }),
};

it.each([
  ['fences', 'the peer can run it', 'crash', [pinned('backup')]],
  ['blocks', 'it is banned from the peer', 'crash', [pinned('mail')]],
  ['blocks', 'it is banned from the peer of a node in standby', 'standby', [pinned('mail')]],
  ['blocks', 'its colocation excludes the peer', 'crash', [pinned('backup'), '{ colocate: mail, with: backup }']],
  ['fences', 'it keeps another resource from moving', 'standby', [pinned('mail'), '{ order: [backup, mail] }']],
  ['fences', 'an operator stopped it', 'stop', []],
  ['blocks', 'an operator stopped it and fencing would end another resource', 'stop', [pinned('backup')]],
] as const)('the failed stop of a resource %s if %s', (outcome, _, cause, constraints) => {
  const cluster = started(constraints);
  CAUSES[cause](cluster);
  cluster.runFor(12_000);
  cluster.settle();
  expect(cluster.fenced).toEqual(outcome === 'fences' ? ['fenced node-1 by node-2'] : []);
  expect(cluster.warnings('node-2').includes('NYX_CLUSTER_STOP_BLOCKED')).toBe(outcome === 'blocks');
});

it('a resource that is blocked by its failed stop cannot be moved', () => {
  const cluster = started([pinned('mail')]);
  cluster.crash('mail');
  cluster.runUntil(() => cluster.warnings('node-2').includes('NYX_CLUSTER_STOP_BLOCKED'));
  const { refusal } = cluster.ask('node-2', { type: 'move', resource: 'mail', node: null });
  expect(refusal?.message).toBe('cannot move mail: it is unmanaged');
});

it.each([null, 'node-2'])('a resource under a dependent in maintenance mode cannot be moved (to %s)', (node) => {
  const cluster = started(['{ order: [backup, mail] }']);
  cluster.ask('node-2', { type: 'maintenance', begins: true, nodes: [], resources: ['mail'] });
  cluster.settle();
  const { refusal } = cluster.ask('node-2', { type: 'move', resource: 'backup', node });
  expect(refusal?.code).toBe('NYX_CLUSTER_MOVE_REFUSED');
});

it.each([['stop'], ['demote and stop']])(
  'a promoted instance that fails to %s is fenced after one attempt',
  (failing) => {
    const cluster = Scene.started({
      document: document(`  data: { promotable: {}, primitive: { agent: ocf:heartbeat:Stateful } }
constraints: [{ locate: promoted data, prefer: node-1, score: 100 }, { locate: promoted data, prefer: node-2 }]
`),
      agent: ({ resource, operation }, node) =>
        resource === 'data' && node === 'node-1' && failing.includes(operation)
          ? { exitCode: 1, takesEffect: false }
          : null,
    });
    cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: true });
    cluster.runUntil(() => cluster.host('node-2').agents?.promoted.has('data') === true, 30_000);
    expect(cluster.fenced).toEqual(['fenced node-1 by node-2']);
    expect(cluster.log.filter((line) => line === 'stop data node-1')).toHaveLength(1);
  },
);

it.each(['stop', 'standby'])('a blocked stop is not repeated after a failure with on-fail: %s', (policy) => {
  let stops = 0;
  const cluster = Scene.started({
    document:
      document(`  mail: { agent: ocf:heartbeat:Dummy, operations: { monitor: { interval: 1s, on-fail: ${policy} }, stop: { on-fail: block } } }
`),
    agent: ({ resource, operation }) => {
      if (resource !== 'mail' || operation !== 'stop') return null;
      stops++;
      return { exitCode: 1, takesEffect: false };
    },
  });
  cluster.crash('mail');
  cluster.runFor(5000);
  expect(stops).toBe(1);
  expect(cluster.warnings('node-2').includes('NYX_CLUSTER_STANDBY_ON_FAIL')).toBe(policy === 'standby');
});
