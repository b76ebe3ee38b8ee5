/** Tests clones: the number of instances, their placement, and ordering with other resources. */
import { type ClusterCommand, listFailures } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const DUMMY = '{ agent: "ocf:heartbeat:Dummy", operations: { monitor: { interval: 10s } } }';

const withClone = (clone: string, options: SceneOptions & { readonly more?: string } = {}): Scene => {
  const { more = '', nodeCount = 3, ...rest } = options;
  return Scene.started({ nodeCount, document: document(`  ${clone}\n${more}`, nodeCount), ...rest });
};

const nodesOf = (cluster: Scene, resource: string): readonly string[] =>
  cluster.cluster.hosts.filter(({ agents }) => agents?.active.has(resource)).map(({ name }) => name);

const cache = (settings = ''): string => `cache: { clone: { ${settings} }, primitive: ${DUMMY} }`;

describe('a clone', () => {
  it('runs one instance per node, and restarts only the instance that crashes', () => {
    const cluster = withClone(cache());
    expect(nodesOf(cluster, 'cache')).toEqual(['node-1', 'node-2', 'node-3']);
    const before = cluster.log.length;
    cluster.host('node-2').agents?.crashResource('cache');
    cluster.runUntil(() => listFailures(cluster.core('node-1').state).length > 0, 30_000, 'a failure');
    cluster.settle();
    expect(cluster.log.slice(before)).toEqual(['stop cache node-2', 'start cache node-2']);
  });

  it('of a group starts the members of each instance in order', () => {
    const group = `group: { store: ${DUMMY}, front: ${DUMMY} }`;
    const cluster = withClone(`cache: { clone: {}, ${group} }`, { isUnjudged: true });
    for (const node of ['node-1', 'node-2', 'node-3']) {
      const [store, front] = ['store', 'front'].map((member) => cluster.log.indexOf(`start ${member} ${node}`));
      expect([store, front, (store ?? -1) < (front ?? -1)]).toEqual([expect.any(Number), expect.any(Number), true]);
    }
  });

  it('of a group with fewer instances than nodes starts a newly added member in the running instance', () => {
    const pair = (members: string): string => `pair: { clone: { instances: 1 }, group: { ${members} } }`;
    const cluster = withClone(pair(`cache: ${DUMMY}`), { isUnjudged: true });
    const longer = document(`  ${pair(`cache: ${DUMMY}, front: ${DUMMY}`)}\n`, 3);
    cluster.ask('node-1', { type: 'configure', document: longer, origin: 'new.yaml' });
    cluster.settle();
    expect(nodesOf(cluster, 'cache')).toHaveLength(1);
    expect(nodesOf(cluster, 'front')).toEqual(nodesOf(cluster, 'cache'));
  });

  it('runs the configured number of instances, and replaces a lost instance after its node is fenced', () => {
    const cluster = withClone(cache('instances: 2'));
    const nodes = nodesOf(cluster, 'cache');
    expect(nodes).toHaveLength(2);
    const [lost = ''] = nodes;
    cluster.lose(lost);
    expect(nodesOf(cluster, 'cache')).toHaveLength(2);
    const next = cluster.log.findLastIndex((line) => line.startsWith('start cache'));
    expect(cluster.log.findIndex((line) => line.startsWith(`fenced ${lost}`))).toBeLessThan(next);
  });

  it.each([
    ['a clone', 'cache', cache('instances: 2')],
    ['a cloned group', 'pair', `pair: { clone: { instances: 2 }, group: { cache: ${DUMMY}, front: ${DUMMY} } }`],
  ])('moves one instance of %s to a free node, and does not restart the other', (_, resource, clone) => {
    const cluster = withClone(clone, { isUnjudged: true });
    for (let moves = 0; moves < 3; moves++) {
      const node = ['node-1', 'node-2', 'node-3'].find((each) => !nodesOf(cluster, 'cache').includes(each)) ?? '';
      const before = cluster.log.length;
      cluster.ask('node-1', { type: 'move', resource, node });
      cluster.settle();
      const changes = cluster.log.slice(before).filter((line) => line.includes(' cache '));
      expect(changes).toEqual([expect.stringMatching(/^stop cache /), `start cache ${node}`]);
    }
  });

  it('can be moved only if there is a free node', () => {
    const everywhere = withClone(cache());
    const move = { type: 'move', resource: 'cache', node: null } as const;
    expect(everywhere.ask('node-1', move).refusal?.message).toBe(
      'cannot move cache: it is already on every online node',
    );
    const few = withClone(cache('instances: 2'));
    const free = few.cluster.hosts.find(({ agents }) => !agents?.active.has('cache'))?.name ?? '';
    few.ask('node-1', { type: 'move', resource: 'cache', node: free });
    few.settle();
    expect(nodesOf(few, 'cache')).toContain(free);
    expect(nodesOf(few, 'cache')).toHaveLength(2);
  });

  it('does not affect the two-node fence race, which the node running the service wins', () => {
    const cluster = withClone(cache(), { nodeCount: 2 });
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.settle();
    cluster.cut('node-1');
    cluster.runUntil(() => cluster.fenced.length > 0, 30_000, 'a fenced node');
    expect(cluster.fenced).toEqual(['fenced node-1 by node-2']);
  });

  it('lets a dependent resource start once the instance on its node is running', () => {
    const cluster = withClone(cache(), {
      more: 'constraints:\n  - { order: [cache, service] }\n  - { colocate: service, with: cache }\n',
      agent: ({ resource, operation }, node) =>
        resource === 'cache' && operation === 'start' && node !== 'node-1' ? { durationMs: 15_000 } : null,
    });
    const started = (line: string): number => cluster.log.indexOf(line);
    cluster.expectService('node-1');
    expect(started('start disk node-1')).toBeGreaterThan(started('start cache node-1'));
  });

  it('can contain a group, which runs on every node and is shown in the status', () => {
    const cluster = withClone(`pair: { clone: {}, group: { cache: ${DUMMY} } }`);
    expect(nodesOf(cluster, 'cache')).toEqual(['node-1', 'node-2', 'node-3']);
    expect(
      cluster
        .core('node-1')
        .status()
        .resources.find(({ id }) => id === 'cache')?.group,
    ).toBe('pair');
  });
});

describe('instances of a unique clone', () => {
  it('each run once, can share a node, and move from a lost node after it is fenced', () => {
    const cluster = withClone(`worker: { clone: { instances: 4, per-node: 4 }, primitive: ${DUMMY} }`, {
      nodeCount: 2,
    });
    const names = ['worker:0', 'worker:1', 'worker:2', 'worker:3'];
    expect(names.map((name) => nodesOf(cluster, name).length)).toEqual([1, 1, 1, 1]);
    cluster.lose('node-2');
    expect(names.map((name) => nodesOf(cluster, name))).toEqual(names.map(() => ['node-1']));
    const status = cluster
      .core('node-1')
      .status()
      .resources.find(({ id }) => id === 'worker');
    expect(status?.instances?.map(({ id, node }) => `${id} ${node}`)).toEqual(names.map((name) => `${name} node-1`));
    cluster.ask('node-1', { type: 'cleanup', resource: 'worker', node: null });
    cluster.settle();
    expect(names.map((name) => nodesOf(cluster, name))).toEqual(names.map(() => ['node-1']));
  });
});

describe('a resource whose kind is changed', () => {
  const SHAPES = {
    single: `cache: ${DUMMY}`,
    clone: cache(),
    unique: cache('unique: true'),
    promotable: `cache: { promotable: {}, primitive: ${DUMMY} }\nconstraints: [{ locate: promoted cache, prefer: node-1 }]`,
  };
  const RUNNING = {
    single: ['cache'],
    clone: ['cache', 'cache'],
    unique: ['cache:0', 'cache:1'],
    promotable: ['cache', 'cache'],
  };
  const names = ['single', 'clone', 'unique', 'promotable'] as const;

  it.each(names.flatMap((from) => names.filter((to) => to !== from).map((to) => [from, to] as const)))(
    'runs only as the new kind: %s to %s',
    (from, to) => {
      const cluster = withClone(SHAPES[from], { nodeCount: 2, isUnjudged: true });
      const after = (command: ClusterCommand) => {
        const { refusal } = cluster.ask('node-1', command);
        cluster.settle();
        return refusal?.code;
      };
      const change = { type: 'configure', document: document(`  ${SHAPES[to]}\n`), origin: 'new.yaml' } as const;
      expect(after(change)).toBeUndefined();
      // An instance that is running already sets its score only in its next monitor.
      if (to === 'promotable') cluster.runUntil(() => cluster.log.some((line) => line.startsWith('promote cache')));
      cluster.settle();
      const all = (set: 'active' | 'promoted'): readonly string[] =>
        cluster.cluster.hosts
          .flatMap(({ agents }) => [...(agents?.[set] ?? [])])
          .filter((id) => id.startsWith('cache'));
      expect(all('active').toSorted()).toEqual(RUNNING[to]);
      expect(all('promoted')).toEqual(to === 'promotable' ? ['cache'] : []);
      const { resources, failures } = cluster.core('node-1').status();
      expect([resources.find(({ id }) => id === 'cache')?.state, failures]).toEqual(['started', []]);
    },
  );
});
