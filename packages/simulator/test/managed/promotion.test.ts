/** Tests promotable clones: where the promoted instance runs, the order of operations, and clone notifications. */
import { listFailures, type OperationInFlight } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { OTHER_BUILD } from '../../src/managed/checkers/other-build.ts';
import { DATA, documentOf, SERVICE_MEMBERS } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { codedProblems, Scene, type SceneOptions } from './scene.ts';

interface Terms {
  readonly nodeCount?: number;
  readonly variants?: Readonly<Record<string, number>>;
}

const onData = ({ nodeCount = 2, variants = {} }: Terms = {}): string =>
  documentOf({
    nodes: Array.from({ length: nodeCount }, (_, index) => index + 1),
    resources: [...SERVICE_MEMBERS, DATA],
    stickiness: 100,
    variants,
    unmanaged: [],
    failureTimeout: 'never',
    fencing: 'devices',
    fenceAction: 'off',
  });

const started = (options: SceneOptions = {}): Scene =>
  Scene.started({
    document: onData(options.nodeCount === undefined ? {} : { nodeCount: options.nodeCount }),
    ...options,
  });

const nodesWith = (cluster: Scene, set: 'active' | 'promoted'): readonly string[] =>
  cluster.cluster.hosts.filter(({ agents }) => agents?.[set].has(DATA)).map(({ name }) => name);

/** Returns the operations from log line `from` on, without notifications. */
const workSince = (cluster: Scene, from: number): readonly string[] =>
  cluster.log.slice(from).filter((line) => !line.startsWith('notify'));

describe('a promotable resource', () => {
  it('runs on every node and is promoted on one before its dependents start', () => {
    const cluster = started({ nodeCount: 3 });
    expect(nodesWith(cluster, 'active')).toEqual(['node-1', 'node-2', 'node-3']);
    const [promoted = ''] = nodesWith(cluster, 'promoted');
    cluster.expectService(promoted);
    expect(cluster.log.indexOf(`promote ${DATA} ${promoted}`)).toBeLessThan(
      cluster.log.indexOf(`start disk ${promoted}`),
    );
  });

  it('causes no warning when active on two nodes, and the status shows the role of each instance', () => {
    const cluster = started();
    const status = cluster.core('node-2').status();
    expect(codedProblems(status)).toEqual([]);
    expect(status.resources.find(({ id }) => id === DATA)).toMatchObject({
      state: 'started',
      node: 'node-1',
      activeOn: ['node-1', 'node-2'],
      instances: [
        { id: DATA, node: 'node-1', role: 'Promoted', failed: false },
        { id: DATA, node: 'node-2', role: 'Unpromoted', failed: false },
      ],
    });
  });

  it('is promoted elsewhere only after the node of the promoted instance is fenced', () => {
    const cluster = started();
    const before = cluster.log.length;
    cluster.lose('node-1');
    cluster.expectService('node-2');
    expect(workSince(cluster, before).slice(0, 3)).toEqual([
      'fenced node-1 by node-2',
      `promote ${DATA} node-2`,
      'start disk node-2',
    ]);
  });

  it('waits for a dead node with the only up-to-date data, and is promoted there once its disk is attached', () => {
    const cluster = Scene.started({
      document: onData().replace('"ocf:linbit:drbd"', '$&, parameters: { drbd_resource: r0 }'),
    });
    const reportDisk = (disk: string): void => {
      const copy = { name: 'r0', disk, connection: 'WFConnection', donePercent: null, differingKib: 0 };
      cluster.host('node-1').manager?.take({ type: 'copies', copies: [copy] });
    };
    cluster.ask('node-1', { type: 'claim-promotion', resource: DATA, node: 'node-1' });
    cluster.lose('node-1');
    expect(nodesWith(cluster, 'promoted')).toEqual([]);

    const before = cluster.log.length;
    cluster.boot('node-1');
    cluster.runUntil(() => workSince(cluster, before).includes(`start ${DATA} node-1`));
    reportDisk('Diskless');
    cluster.settle();
    expect(nodesWith(cluster, 'promoted')).toEqual([]);

    reportDisk('UpToDate');
    cluster.runUntil(() => cluster.placeOf('web') !== null);
    cluster.expectService('node-1');
  });

  it('stays promoted while the other node is lost and cannot be fenced', () => {
    let works = true;
    const cluster = started({ deviceWorks: () => works });
    works = false;
    const before = cluster.log.length;
    cluster.kill('node-2');
    cluster.runFor(20_000);
    expect(workSince(cluster, before)).toEqual([]);
    cluster.expectService('node-1');
    expect(
      cluster
        .core('node-1')
        .status()
        .resources.find(({ id }) => id === DATA)?.state,
    ).toBe('started');
  });

  it.each([
    ['the manager of its node restarts', (cluster: Scene) => cluster.restartManager('node-1')],
    [
      'an operator runs a cleanup',
      (cluster: Scene) => cluster.ask('node-2', { type: 'cleanup', resource: null, node: null }),
    ],
  ])('keeps its dependents running during a slow probe: %s', (_, lookAgain) => {
    const isProbe = ({ resource, operation, intervalMs }: OperationInFlight): boolean =>
      resource === DATA && operation === 'monitor' && intervalMs === 0;
    const cluster = started({ agent: (operation) => (isProbe(operation) ? { durationMs: 5000 } : null) });
    const before = cluster.log.length;
    lookAgain(cluster);
    cluster.runFor(2000);
    cluster.settle();
    expect(workSince(cluster, before)).toEqual([]);
  });

  it.each<readonly [string, (cluster: Scene) => void]>([
    ['an operator stops the service', (cluster) => cluster.ask('node-2', { type: 'stop', resource: 'service' })],
    [
      'its node is put in standby',
      (cluster) => cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: false }),
    ],
  ])('does not let a slow probe delay a stop that is needed regardless of the result: %s', (_, end) => {
    let isSlow = false;
    const isProbe = ({ resource, operation, intervalMs }: OperationInFlight): boolean =>
      isSlow && resource === DATA && operation === 'monitor' && intervalMs === 0;
    const cluster = started({ agent: (operation) => (isProbe(operation) ? { durationMs: 10_000 } : null) });
    isSlow = true;
    cluster.ask('node-2', { type: 'cleanup', resource: null, node: null });
    cluster.runFor(1000);
    const before = cluster.log.length;
    end(cluster);
    cluster.runFor(2000);
    expect(workSince(cluster, before)).toContain('stop disk node-1');
  });

  it('makes the node of the promoted instance win the two-node fence race, regardless of node ID', () => {
    const cluster = started();
    cluster.ask('node-1', { type: 'move', resource: DATA, node: 'node-2' });
    cluster.settle();
    cluster.cut('node-1');
    cluster.runUntil(() => cluster.fenced.length > 0, 30_000, 'a fenced node');
    expect(cluster.fenced).toEqual(['fenced node-1 by node-2']);
    cluster.expectService('node-2');
  });

  it('moves its promotion together with its dependents, demotes first, and stays on the new node', () => {
    const cluster = started();
    const before = cluster.log.length;
    const { acceptance } = cluster.ask('node-2', { type: 'move', resource: DATA, node: null });
    expect(acceptance?.summary).toBe(`${DATA} will move away from node-1`);
    cluster.settle();
    expect(workSince(cluster, before)).toEqual([
      'stop web node-1',
      'stop address node-1',
      'stop disk node-1',
      `demote ${DATA} node-1`,
      `promote ${DATA} node-2`,
      'start disk node-2',
      'start address node-2',
      'start web node-2',
    ]);
    const outcome = cluster.core('node-1').outcomeOf(acceptance?.seq ?? 0);
    expect(outcome.moved).toContainEqual(
      expect.objectContaining({ resource: DATA, from: 'node-1', to: 'node-2', promotion: true }),
    );
    cluster.runFor(20_000);
    expect(nodesWith(cluster, 'promoted')).toEqual(['node-2']);
  });

  it('is promoted on the node to which a dependent service is moved', () => {
    const cluster = started();
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.settle();
    expect(nodesWith(cluster, 'promoted')).toEqual(['node-2']);
    cluster.expectService('node-2');
  });

  it('stops on a node in standby and is promoted on the other node', () => {
    const cluster = started();
    expect(cluster.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: false }).refusal).toBeUndefined();
    cluster.settle();
    expect([nodesWith(cluster, 'active'), nodesWith(cluster, 'promoted')]).toEqual([['node-2'], ['node-2']]);
    const { refusal } = cluster.ask('node-1', { type: 'standby', nodes: 'all', stopServices: false });
    expect(refusal?.code).toBe('NYX_CLUSTER_SERVICE_STOPS');
    cluster.ask('node-1', { type: 'unstandby', nodes: 'all' });
    cluster.settle();
    expect([nodesWith(cluster, 'active'), nodesWith(cluster, 'promoted')]).toEqual([['node-1', 'node-2'], ['node-2']]);
  });

  it('is recovered in place if its promoted instance crashes, and a cleanup clears the fail count', () => {
    const cluster = started();
    cluster.host('node-1').agents?.crashResource(DATA);
    cluster.runUntil(() => listFailures(cluster.core('node-1').state).length > 0, 30_000, 'a failure');
    cluster.settle();
    cluster.expectService('node-1');
    expect(
      cluster
        .core('node-2')
        .status()
        .resources.find(({ id }) => id === DATA)?.failCounts,
    ).toEqual({ 'node-1': 1 });
    cluster.ask('node-2', { type: 'cleanup', resource: DATA, node: null });
    cluster.settle();
    expect(
      cluster
        .core('node-2')
        .status()
        .resources.find(({ id }) => id === DATA)?.failCounts,
    ).toEqual({});
    cluster.expectService('node-1');
  });

  it('explains why it is not promoted if no node has a promotion score', () => {
    const document = onData().replace(/ {2}- \{ locate: promoted.*\n/g, '');
    const cluster = Scene.started({ document, writesScores: true });
    expect(nodesWith(cluster, 'promoted')).toEqual([]);
    const status = cluster
      .core('node-1')
      .status()
      .resources.find(({ id }) => id === DATA);
    expect(status?.state).toBe('blocked');
    expect(status?.why).toContain('not promoted on any node');
  });
});

describe('clone instances', () => {
  /** The notifications sent to agents, in order, such as `node-1 pre promote`. */
  const notifications: string[] = [];
  const listening: SceneOptions = {
    agent(operation: OperationInFlight, node: string) {
      const { event } = operation.notify ?? {};
      if (operation.kind === 'notify' && event) notifications.push(`${node} ${event.type} ${event.operation}`);
      return null;
    },
  };

  it('are notified before and after each step of a switchover, with the old promoted node', () => {
    const seen: (readonly [string, unknown, unknown])[] = [];
    const cluster = started({
      agent(operation, node) {
        listening.agent?.(operation, node);
        const { lists } = operation.notify ?? {};
        if (lists && operation.operation === 'promote') {
          seen.push([node, lists.promoted.map((each) => each.node), lists.demote.map((each) => each.node)]);
        }
        return null;
      },
    });
    notifications.splice(0);
    seen.splice(0);
    cluster.ask('node-1', { type: 'move', resource: DATA, node: 'node-2' });
    cluster.settle();
    const rounds = ['pre demote', 'post demote', 'pre promote', 'post promote'];
    expect(notifications.toSorted()).toEqual(
      ['node-1', 'node-2'].flatMap((node) => rounds.map((round) => `${node} ${round}`)).toSorted(),
    );
    expect(notifications.map((line) => line.slice('node-1 '.length))).toEqual(
      rounds.flatMap((round) => [round, round]),
    );
    expect(seen).toEqual([['node-2', ['node-1'], ['node-1']]]);
  });

  it('are notified of the demotion and the stop of a fenced instance before another is promoted', () => {
    const cluster = started(listening);
    notifications.splice(0);
    cluster.lose('node-1');
    expect(notifications).toEqual([
      'node-2 post demote',
      'node-2 post stop',
      'node-2 pre promote',
      'node-2 post promote',
    ]);
    cluster.expectService('node-2');
  });

  it('are notified only of the stop of a fenced instance that was not promoted', () => {
    const cluster = started(listening);
    notifications.splice(0);
    cluster.lose('node-2');
    expect(notifications).toEqual(['node-1 post stop']);
  });

  it.each([
    ['during', 500],
    ['after', 5000],
  ])('learn at a restart of a promoted instance whose probe ends %s their stop', (_when, probeMs) => {
    let isArmed = false;
    const promoted: unknown[] = [];
    const cluster = started({
      agent({ kind, resource, notify }, node) {
        if (!isArmed || resource !== DATA) return null;
        if (kind === 'probe') return node === 'node-1' ? { durationMs: probeMs } : { exitCode: 1 };
        if (kind === 'start') promoted.push(notify?.lists.promoted.map((each) => each.node));
        return kind === 'stop' ? { durationMs: 1000 } : null;
      },
    });
    isArmed = true;
    cluster.ask('node-1', { type: 'cleanup', resource: null, node: null });
    cluster.settle();
    expect(promoted).toEqual([['node-1']]);
  });

  it('are notified of a promotion that outlives all managers, whose stored state had missed its dispatch', () => {
    const cluster = started({
      agent: (operation, node) =>
        listening.agent?.(operation, node) ?? (operation.kind === 'promote' ? { durationMs: 5000 } : null),
    });
    cluster.submit('node-1', { type: 'move', resource: DATA, node: 'node-2' });
    cluster.runUntil(() => cluster.log.includes(`promote ${DATA} node-2`));
    for (const node of ['node-1', 'node-2']) {
      cluster.restartManager(node);
      expect(cluster.onDisk(node)?.instances.filter(({ state }) => state === 'promoting')).toEqual([]);
    }
    notifications.splice(0);
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
    cluster.settle();
    expect(notifications.toSorted()).toEqual(['node-1 post promote', 'node-2 post promote']);
  });

  it('whose notify operation fails do not block other operations', () => {
    const cluster = started({ agent: ({ kind }) => (kind === 'notify' ? { exitCode: 1 } : null) });
    cluster.expectService('node-1');
    expect(cluster.core('node-1').status().failures).toEqual([]);
  });

  it('are all restarted when parameters change, including the promoted one', () => {
    const cluster = started();
    const before = cluster.log.length;
    cluster.ask('node-1', { type: 'configure', document: onData({ variants: { [DATA]: 7 } }), origin: 'changed.yaml' });
    cluster.settle();
    expect(
      workSince(cluster, before)
        .filter((line) => line.includes(DATA))
        .toSorted(),
    ).toEqual([
      `demote ${DATA} node-1`,
      `promote ${DATA} node-1`,
      `start ${DATA} node-1`,
      `start ${DATA} node-2`,
      `stop ${DATA} node-1`,
      `stop ${DATA} node-2`,
    ]);
    cluster.expectService('node-1');
  });
});

it('an unmanaged clone whose parameters have changed is not probed in a loop', () => {
  // A probe uses the old parameters and finds the instance. A monitor uses the new ones and reports "not running", except
  // on node-2, where the instance therefore stays active.
  const cluster = started({
    agent: ({ kind }, node) => (kind === 'monitor' && node === 'node-2' ? { exitCode: 0 } : null),
  });
  const document = onData({ variants: { [DATA]: 1 } }).replace(`  ${DATA}: {`, '$& is-managed: false,');
  cluster.ask('node-1', { type: 'configure', document, origin: 'nyx.yaml' });
  cluster.settle();
  cluster.ask('node-1', { type: 'cleanup', resource: DATA, node: null });
  cluster.settle();
  expect(nodesWith(cluster, 'active')).toEqual(['node-1', 'node-2']);
});

describe.each(['disk', 'web'])('while %s is in maintenance mode', (resource) => {
  it.each<Parameters<Scene['ask']>[1]>([
    { type: 'standby', nodes: ['node-1'], stopServices: true },
    { type: 'leave', stopServices: true },
    { type: 'stop', resource: DATA },
    { type: 'restart', resource: DATA },
  ])('$type does not demote the instance under the mounted disk', (command) => {
    const cluster = started();
    cluster.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: [resource] });
    cluster.settle();
    const from = cluster.log.length;
    cluster.ask('node-1', command);
    cluster.settle();
    expect(workSince(cluster, from)).not.toContain(`demote ${DATA} node-1`);
    expect(nodesWith(cluster, 'promoted')).toEqual(['node-1']);
  });

  it('a standby moves the service when the maintenance ends', () => {
    const cluster = started();
    cluster.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: [resource] });
    cluster.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: true });
    cluster.settle();
    cluster.ask('node-1', { type: 'maintenance', begins: false, nodes: [], resources: [resource] });
    cluster.settle();
    cluster.expectService('node-2');
  });
});

it('keeps the service running after a restart of nyxd, until the probe has set the promotion score again', () => {
  const cluster = started({
    agent: ({ kind, resource }) => (kind === 'probe' && resource === DATA ? { durationMs: 5000 } : null),
  });
  const setScore = (owner: string): void =>
    cluster.write(owner, { scope: 'transient', owner, name: `master-${DATA}`, value: '10000', delayMs: null });
  setScore('node-1');
  setScore('node-2');
  cluster.ask('node-1', { type: 'announce-restart', withinMs: 10_000 });
  cluster.settle();
  const before = cluster.log.length;
  cluster.restartRing('node-1', 1000);
  cluster.runFor(4500);
  setScore('node-1');
  cluster.settle();
  expect(workSince(cluster, before).filter((line) => /^(stop|demote)/.test(line))).toEqual([]);
  cluster.expectService('node-1');
});

describe.skipIf(OTHER_BUILD)('a monitor that changes the scores one by one', () => {
  const BY = { resource: DATA, timeoutMs: 20_000 };
  function score(scene: Scene, owner: string, value: string): void {
    const changes = [{ scope: 'transient', owner, name: `master-${DATA}`, value, delayMs: null }] as const;
    scene.host('node-1').manager?.take({ type: 'write-attributes', writeId: `${owner}-${value}`, changes, by: BY });
  }
  const end = (scene: Scene) => scene.host('node-1').manager?.take({ type: 'writer-ended', resource: DATA });

  function halfWritten(): Scene {
    const scene = started();
    const before = scene.log.length;
    score(scene, 'node-2', '50000');
    scene.runFor(5000);
    expect(workSince(scene, before)).toEqual([]);
    return scene;
  }

  it('moves nothing if its last score favors the primary', () => {
    const scene = halfWritten();
    const before = scene.log.length;
    score(scene, 'node-1', '50001');
    end(scene);
    scene.runFor(1000);
    scene.settle();
    expect(workSince(scene, before)).toEqual([]);
  });

  it.each<[string, number, (scene: Scene) => void]>([
    ['when it has ended', 2000, end],
    ['at its timeout', BY.timeoutMs, () => {}],
    ['when its manager has restarted', 5000, (scene) => scene.restartManager('node-1')],
    ['at once if it withdraws the score of the primary', 2000, (scene) => score(scene, 'node-1', '-INFINITY')],
  ])('moves the primary %s', (_, withinMs, act) => {
    const scene = halfWritten();
    act(scene);
    scene.runUntil(() => nodesWith(scene, 'promoted')[0] === 'node-2', withinMs);
  });
});

it('shows the crash of a promoted instance as one fault, although its demotion then finds it stopped', () => {
  const scene = Scene.started({
    document: document('', 2).replace(
      /^resources:[\s\S]*/m,
      'resources:\n  data: { promotable: {}, primitive: { agent: ocf:heartbeat:Stateful } }\n',
    ),
    agent: ({ kind }) => (kind === 'demote' ? { exitCode: 7 } : null),
  });
  const node = scene.log.find((line) => line.startsWith('promote'))?.split(' ')[2] ?? '';
  scene.host(node).agents?.crashResource('data');
  scene.runUntil(() => scene.log.includes(`stop data ${node}`));
  scene.settle();
  const { failures, verdict, resources } = scene.core(node).status();
  expect(resources[0]?.failCounts).toEqual({ [node]: 2 });
  expect(failures).toMatchObject([{ operation: 'monitor' }]);
  expect(verdict.problems.filter(({ failure }) => failure)).toMatchObject([
    { summary: `data has failed on ${node}.`, failure: { operation: 'monitor' } },
  ]);
});
