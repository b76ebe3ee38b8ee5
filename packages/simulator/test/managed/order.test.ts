/** Tests that order constraints, restarts and notifications hold while plans change during slow operations. */
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const DUMMY = '{ agent: ocf:heartbeat:Dummy }';
const GUEST = '{ agent: ocf:heartbeat:Dummy, live-migration: true }';
const SLOW_MS = 3000;
const DB = `db: ${DUMMY}`;
const APP = `app: { group: { worker: ${DUMMY}, front: ${DUMMY} } }`;
const promotable = (settings = ''): string =>
  `data: { promotable: { ${settings} }, primitive: { agent: ocf:heartbeat:Stateful } }`;
const PROMOTED_ON_2 = [
  'locate: promoted data, prefer: node-2, score: 500',
  'locate: promoted data, prefer: node-3, score: 200',
];

/** Returns a settled cluster of three nodes in which the operations in `slow`, such as `stop db`, take seconds. */
function started(resources: readonly string[], constraints: readonly string[], slow: readonly string[]) {
  const lines = resources.map((resource) => `  ${resource}\n`).join('');
  const notifications: string[] = [];
  const cluster = Scene.started({
    nodeCount: 3,
    document: document(`${lines}constraints: [${constraints.map((each) => `{ ${each} }`).join(', ')}]\n`, 3),
    agent: ({ operation, resource, notify }, node) => {
      if (notify?.event) notifications.push(`${notify.event.type}-${notify.event.operation} ${node}`);
      return slow.includes(`${operation} ${resource}`) ? { durationMs: SLOW_MS } : null;
    },
  });
  const from = cluster.log.length;
  notifications.length = 0;
  const changes = (): string[] =>
    cluster.log.slice(from).filter((line) => /^(?!notify).* (db|data|worker|front) /.test(line));
  const untilBegun = (line: string): void => cluster.runUntil(() => changes().includes(line), 30_000, line);
  return { cluster, changes, untilBegun, notifications };
}

const STOP_APP = ['stop front node-1', 'stop worker node-1'];
const START_APP = ['start worker node-1', 'start front node-1'];
const migrationOf = (id: string) => [`migrate_to ${id} node-2`, `migrate_from ${id} node-3`, `stop ${id} node-2`];
const APART = ['locate: app, prefer: node-1', 'locate: db, prefer: node-2', 'locate: db, avoid: node-1'];

describe('a dependent', () => {
  it('waits for the stop of its prerequisite that an operator has called off', () => {
    const { cluster, changes, untilBegun } = started([DB, APP], [...APART, 'order: [db, app]'], ['stop db']);
    cluster.ask('node-1', { type: 'stop', resource: 'db' });
    untilBegun('stop db node-2');
    cluster.ask('node-1', { type: 'start', resource: 'db' });
    cluster.settle();
    expect(changes()).toEqual([...STOP_APP, 'stop db node-2', 'start db node-2', ...START_APP]);
  });

  it.each(['no manager', 'node-1', 'node-3'])(
    'restarts after its prerequisite is lost, if %s restarts',
    (restarted) => {
      const { cluster, changes, untilBegun } = started([DB, APP], [...APART, 'order: [db, app]'], ['stop front']);
      cluster.kill('node-2');
      untilBegun('stop front node-1');
      cluster.runUntil(() => cluster.fenced.length > 0);
      if (restarted !== 'no manager') cluster.restartManager(restarted, 2 * SLOW_MS);
      untilBegun('start front node-1');
      expect(changes()).toEqual([...STOP_APP, 'start db node-3', ...START_APP]);
    },
  );

  it('waits for the recovery of a prerequisite whose failure expires during the stop of the dependent', () => {
    const db = 'db: { agent: ocf:heartbeat:Dummy, failure-timeout: 1s, operations: { monitor: { interval: 1s } } }';
    const { cluster, changes, untilBegun } = started([db, APP], [...APART, 'order: [db, app]'], ['stop front']);
    cluster.crash('db');
    untilBegun('start front node-1');
    expect(changes()).toEqual([...STOP_APP, 'stop db node-2', 'start db node-2', ...START_APP]);
  });

  it('is named in the status while its lost prerequisite waits for its stop', () => {
    const { cluster, untilBegun } = started([DB, APP], [...APART, 'order: [db, app]'], ['stop front']);
    cluster.kill('node-2');
    untilBegun('stop front node-1');
    cluster.runUntil(() => cluster.fenced.length > 0);
    cluster.runFor(100);
    const { resources } = cluster.core('node-1').status();
    expect(resources.find(({ id }) => id === 'db')?.why).toContain('waits for its dependent front to stop on node-1');
  });

  it('restarts when a promotion moves between two other nodes', () => {
    const constraints = ['locate: app, prefer: node-1', ...PROMOTED_ON_2, 'order: [promote data, app]'];
    const { cluster, changes } = started([promotable(), APP], constraints, []);
    cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: true });
    cluster.settle();
    expect(changes()).toEqual([
      ...STOP_APP,
      'demote data node-2',
      'stop data node-2',
      'promote data node-3',
      ...START_APP,
    ]);
  });

  it('stops before a demotion although a node without a manager has not probed the prerequisite', () => {
    const constraints = [
      'locate: app, prefer: node-1',
      ...PROMOTED_ON_2,
      'order: [{ any: [promote data] }, app]',
      'locate: promoted data, prefer: node-1, score: 100',
    ];
    const { cluster, changes, untilBegun } = started([promotable(), APP], constraints, ['monitor data']);
    cluster.lose('node-3');
    cluster.boot('node-3');
    cluster.runUntil(() => cluster.host('node-3').manager !== null);
    cluster.runFor(SLOW_MS / 2);
    cluster.restartManager('node-3', 2 * SLOW_MS);
    cluster.runFor(100);
    cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: true });
    untilBegun('demote data node-2');
    expect(changes().filter((line) => /^(stop|demote)/.test(line))).toEqual([...STOP_APP, 'demote data node-2']);
  });

  it('keeps running while one alternative of `any` stays up, and restarts when both are interrupted', () => {
    const constraints = [...APART, 'locate: queue, prefer: node-2', 'order: [{ any: [db, queue] }, app]'];
    const { cluster, changes } = started([DB, APP, `queue: ${DUMMY}`], constraints, []);
    cluster.ask('node-1', { type: 'restart', resource: 'db' });
    cluster.settle();
    expect(changes()).toEqual(['stop db node-2', 'start db node-2']);
    cluster.lose('node-2');
    expect(changes().slice(2)).toEqual([...STOP_APP, 'start db node-3', ...START_APP]);
  });

  it('restarts when its node returns unfenced, if its prerequisite has stopped meanwhile', () => {
    const constraints = [...APART, 'order: [db, app]'];
    const { cluster, changes, untilBegun } = started([DB, APP], constraints, []);
    cluster.ask('node-1', { type: 'announce-restart', withinMs: 30_000 });
    cluster.restartRing('node-1', 10_000);
    cluster.runFor(SLOW_MS);
    cluster.crash('db');
    cluster.ask('node-2', { type: 'cleanup', resource: 'db', node: 'node-2' });
    untilBegun('start front node-1');
    expect(changes()).toEqual([...STOP_APP, 'start db node-2', ...START_APP]);
  });

  it.each([
    ['stays', `worker: ${DUMMY}`, 'locate: worker, prefer: node-1', []],
    ['migrates too', `worker: ${GUEST}`, 'colocate: worker, with: db', migrationOf('worker')],
  ])('is not restarted by a live migration of its prerequisite if it %s', (_, worker, constraint, expected) => {
    const constraints = ['locate: db, prefer: node-2', constraint, 'order: [db, worker]'];
    const slow = ['migrate_to db', 'migrate_from db', 'stop db'];
    const { cluster, changes } = started([`db: ${GUEST}`, worker], constraints, slow);
    cluster.ask('node-1', { type: 'move', resource: 'db', node: 'node-3' });
    cluster.settle();
    expect(changes().toSorted()).toEqual([...migrationOf('db'), ...expected].toSorted());
  });

  it('is not restarted if its prerequisite is moved again during a live migration', () => {
    const constraints = ['locate: db, prefer: node-2', 'locate: worker, prefer: node-1', 'order: [db, worker]'];
    const resources = [`db: ${GUEST}`, `worker: ${DUMMY}`];
    const { cluster, changes, untilBegun } = started(resources, constraints, ['migrate_from db', 'stop db']);
    cluster.ask('node-1', { type: 'move', resource: 'db', node: 'node-3' });
    untilBegun('migrate_from db node-3');
    cluster.ask('node-1', { type: 'standby', nodes: ['node-3'], stopServices: true });
    cluster.settle();
    expect(cluster.placeOf('db')).toBe('node-2');
    expect(changes().filter((line) => line.startsWith('start') || line.includes('worker'))).toEqual([]);
  });

  it('keeps running if a member in maintenance mode holds up the restart of its prerequisite', () => {
    const db = (value: number): string =>
      `db: { agent: ocf:heartbeat:Dummy, parameters: { fake: v${value} }, operations: { monitor: [] } }`;
    const app = (value: number): string => `app: { group: { ${db(value)}, worker: ${DUMMY}, front: ${DUMMY} } }`;
    const { cluster, changes } = started([app(1)], [], []);
    cluster.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: ['worker'] });
    cluster.ask('node-1', { type: 'configure', document: document(`  ${app(2)}\n`, 3), origin: 'changed.yaml' });
    cluster.settle();
    expect(changes()).toEqual([]);
  });

  it('in maintenance mode keeps a prerequisite that another one displaces by staying too', () => {
    const resources = [DB, `data: ${DUMMY}`, `worker: ${DUMMY}`];
    const constraints = ['locate: [db, data, worker], prefer: node-1', 'order: [[db, data], worker]'];
    const { cluster, changes } = started(resources, constraints, []);
    cluster.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: ['worker'] });
    const apart = ['order: [[db, data], worker]', 'locate: db, avoid: node-1, score: must', 'separate: data, from: db'];
    const lines = resources.map((resource) => `  ${resource}\n`).join('');
    const changed = document(`${lines}constraints: [${apart.map((each) => `{ ${each} }`).join(', ')}]\n`, 3);
    cluster.ask('node-1', { type: 'configure', document: changed, origin: 'changed.yaml' });
    cluster.settle();
    expect(changes()).toEqual([]);
  });

  it('stops before its prerequisite although the same change removes it', () => {
    const { cluster, untilBegun } = started([DB, APP], [...APART, 'order: [db, app]'], ['stop front']);
    const changed = document('  db: { agent: ocf:heartbeat:Dummy, target-role: Stopped }\n', 3);
    cluster.ask('node-1', { type: 'configure', document: changed, origin: 'changed.yaml' });
    untilBegun('stop db node-2');
    expect(['worker', 'front'].map((resource) => cluster.placeOf(resource))).toEqual([null, null]);
  });

  it('does not delay the recovery of another dependent of the same prerequisite', () => {
    const resources = [DB, `worker: ${DUMMY}`, `front: ${DUMMY}`];
    const constraints = ['locate: [worker, front], prefer: node-1', 'order: [db, [worker, front]]'];
    const { cluster, untilBegun } = started(resources, constraints, ['start worker']);
    cluster.ask('node-1', { type: 'restart', resource: 'worker' });
    untilBegun('start worker node-1');
    cluster.ask('node-1', { type: 'restart', resource: 'front' });
    untilBegun('start front node-1');
    expect(cluster.placeOf('worker')).toBeNull();
  });
});

describe('a removed group', () => {
  it('stops in order although its last member is still starting', () => {
    const { cluster, changes, untilBegun } = started([APP], ['locate: app, prefer: node-1'], ['start front']);
    cluster.ask('node-1', { type: 'restart', resource: 'front' });
    untilBegun('start front node-1');
    cluster.ask('node-1', { type: 'configure', document: document('', 3), origin: 'new.yaml' });
    cluster.settle();
    expect(changes().slice(-2)).toEqual(STOP_APP);
  });
});

describe('a clone', () => {
  const clone = (id: string, settings = ''): string => `${id}: { clone: { ${settings} }, primitive: ${DUMMY} }`;

  it('that is ordered starts no instance while a start continues without its manager', () => {
    const { cluster, changes, untilBegun } = started([clone('data', 'ordered: true')], [], ['start data']);
    cluster.ask('node-2', { type: 'restart', resource: 'data' });
    untilBegun('start data node-1');
    cluster.restartManager('node-1', 2 * SLOW_MS);
    cluster.runFor(SLOW_MS / 2);
    expect(changes().at(-1)).toBe('start data node-1');
    cluster.settle();
    expect(changes().filter((line) => line.startsWith('start'))).toHaveLength(3);
  });

  it('starts after its prerequisite although `serialize` lists the two in the opposite order', () => {
    const stack = `cache: { clone: {}, group: { store: ${DUMMY}, front: ${DUMMY} } }`;
    const orders = ['order: [cache, data]', 'order: [data, cache], kind: serialize'];
    const { log } = started([stack, clone('data')], orders, ['start store']).cluster;
    const starts = log.filter((line) => /^start (front|data) node-1/.test(line));
    expect(starts).toEqual(['start front node-1', 'start data node-1']);
  });

  it('that lacks its interleaved prerequisite on one node does not restart the clone after it', () => {
    const clones = [clone('pair', 'instances: 2'), clone('cache'), clone('data', 'interleave: false')];
    const { log } = started(clones, ['order: [pair, cache, data]'], []).cluster;
    expect(log.filter((line) => line.includes(' data '))).toHaveLength(3);
  });

  it.each([
    ['interleave: true', ['node-3']],
    ['interleave: false', ['node-1', 'node-2', 'node-3']],
  ])('with %s restarts on %j, with notifications, when its prerequisite is recovered on node-3', (setting, nodes) => {
    const clones = [clone('cache'), clone('data', `notify: true, ${setting}`)];
    const { cluster, changes, notifications } = started(clones, ['order: [cache, data]'], []);
    cluster.host('node-3').agents?.crashResource('cache');
    cluster.runUntil(() => changes().length > 0, 30_000);
    cluster.settle();
    const expected = ['start', 'stop'].flatMap((operation) => nodes.map((node) => `${operation} data ${node}`));
    expect(changes().toSorted()).toEqual(expected);
    expect(notifications).toEqual(expect.arrayContaining(['pre-stop node-3', 'post-start node-3']));
  });

  it.each(['true', 'false'])('runs only beside its interleaved prerequisite, with symmetrical: %s', (symmetrical) => {
    const constraints = [
      'locate: cache, avoid: node-1, score: must',
      `order: [cache, data], symmetrical: ${symmetrical}`,
      'colocate: db, with: data',
      'locate: db, prefer: node-1, score: 5000',
    ];
    const { cluster } = started([DB, clone('data', 'instances: 2'), clone('cache')], constraints, []);
    const starts = cluster.log.filter((line) => line.startsWith('start data'));
    expect(starts.toSorted()).toEqual(['start data node-2', 'start data node-3']);
    expect(['node-2', 'node-3']).toContain(cluster.placeOf('db'));
  });

  it('keeps a colocated dependent from starting on a node where the start of its instance is blocked', () => {
    const constraints = ['order: [cache, db]', 'colocate: db, with: cache', 'locate: db, prefer: node-1, score: 10'];
    const { cluster } = started([DB, clone('cache', 'instances: 2')], constraints, []);
    cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: true });
    cluster.ask('node-2', { type: 'stop', resource: 'db' });
    cluster.settle();
    cluster.ask('node-2', { type: 'unstandby', nodes: ['node-1'] });
    cluster.restartManager('node-3', 2 * SLOW_MS);
    cluster.runFor(100);
    cluster.ask('node-2', { type: 'start', resource: 'db' });
    cluster.runFor(SLOW_MS);
    expect(cluster.placeOf('db')).not.toBe('node-1');
    cluster.runUntil(() => cluster.placeOf('db') !== null);
  });

  it('without `interleave` is promoted only beside an instance of the clone that its promotion is colocated with', () => {
    const constraints = [
      'locate: promoted data, prefer: node-1, score: 100',
      'locate: promoted data, prefer: node-3, score: 9000',
      'locate: cache, prefer: node-1, score: 500',
      'colocate: promoted data, with: cache, influence: false',
    ];
    const { log } = started([clone('cache', 'instances: 1'), promotable('interleave: false')], constraints, []).cluster;
    expect(log.filter((line) => line.startsWith('promote'))).toEqual(['promote data node-1']);
  });

  it('that is ordered after a promotion also starts on the nodes without a promoted instance', () => {
    const constraints = [...PROMOTED_ON_2, 'locate: data, avoid: node-1, score: must', 'order: [promote data, cache]'];
    const { log } = started([promotable(), clone('cache')], constraints, ['promote data']).cluster;
    const lines = log.filter((line) => /^promote | cache /.test(line));
    expect(lines[0]).toBe('promote data node-2');
    expect(lines.slice(1).toSorted()).toEqual(['start cache node-1', 'start cache node-2', 'start cache node-3']);
  });
});

it.each(['colocate: db, with', 'separate: db, from'])('a promotion does not chase `%s: unpromoted data`', (tie) => {
  const db = 'db: { agent: ocf:heartbeat:Dummy, stickiness: 500 }';
  const constraints = [
    `${tie}: unpromoted data`,
    'locate: [data, db], avoid: node-3, score: must',
    ...['node-1', 'node-2'].map((node) => `locate: promoted data, prefer: ${node}, score: 100`),
  ];
  const { cluster, changes } = started([promotable(), db], constraints, []);
  expect(cluster.log.filter((line) => line.startsWith('demote'))).toEqual([]);
  expect(cluster.placeOf('db')).not.toBeNull();
  cluster.runFor(SLOW_MS);
  expect(changes()).toEqual([]);
});

it.each([
  ['promote data', promotable()],
  ['data', `data: ${DUMMY}`],
])('`%s` stays in place while its dependent cannot stop because of a blocked resource', (step, data) => {
  const front = 'front: { agent: ocf:heartbeat:Dummy, operations: { stop: { on-fail: block } } }';
  const constraints = [
    `locate: ${step.replace('promote', 'promoted')}, prefer: node-2, score: 500`,
    'locate: [worker, front], prefer: node-1',
    `order: [${step}, worker, front]`,
  ];
  const lines = [data, `worker: ${DUMMY}`, front].map((each) => `  ${each}\n`).join('');
  const cluster = Scene.started({
    nodeCount: 3,
    document: document(`${lines}constraints: [${constraints.map((each) => `{ ${each} }`).join(', ')}]\n`, 3),
    agent: ({ operation, resource }) => (operation === 'stop' && resource === 'front' ? { exitCode: 1 } : null),
  });
  const from = cluster.log.length;
  cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: true });
  cluster.runFor(SLOW_MS);
  expect(cluster.log.slice(from)).toEqual(['stop front node-1']);
});

it('a stop waits for the stop before it although the manager of that node exits meanwhile', () => {
  const { cluster, changes, untilBegun } = started([DB, APP], [...APART, 'order: [stop db, stop app]'], ['stop db']);
  cluster.ask('node-1', { type: 'stop', resource: 'db' });
  untilBegun('stop db node-2');
  cluster.restartManager('node-2', SLOW_MS);
  cluster.runFor(100);
  cluster.ask('node-1', { type: 'stop', resource: 'app' });
  cluster.runFor(SLOW_MS / 2);
  expect(changes()).toEqual(['stop db node-2']);
  cluster.runFor(SLOW_MS);
  cluster.settle();
  expect(changes()).toEqual(['stop db node-2', ...STOP_APP]);
});

describe('a post-notification', () => {
  it.each(['node-1', 'node-3'])('reaches every instance although the manager of %s exits meanwhile', (restarted) => {
    const { cluster, untilBegun, notifications } = started([promotable('notify: true')], PROMOTED_ON_2, [
      'promote data',
    ]);
    cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: true });
    untilBegun('promote data node-3');
    cluster.restartManager(restarted, 2 * SLOW_MS);
    cluster.runFor(3 * SLOW_MS);
    cluster.settle();
    const posts = notifications.filter((line) => line.startsWith('post-promote'));
    expect(posts.toSorted()).toEqual(['post-promote node-1', 'post-promote node-3']);
  });

  describe.each([
    ['kept', 0],
    ['replaced', 50],
  ])('of a recovery in a partition whose state is %s', (_, peerReports) => {
    const [node, peer] = ['node-2', 'node-1'];
    const resource = `  ${promotable('notify: true')}\nconstraints: [{ locate: promoted data, prefer: ${node} }]\n`;

    it.each(['demote', 'post-demote'])('reaches both instances if the nodes rejoin during the %s', (moment) => {
      const seen: string[] = [];
      let isPartitioned = false;
      const cluster = Scene.started({
        document: document(resource),
        deviceWorks: () => false,
        agent: ({ operation, notify }, on) => {
          const name = notify?.event ? `${notify.event.type}-${notify.event.operation}` : operation;
          seen.push(`${name} ${on}`);
          return isPartitioned && name === moment ? { durationMs: SLOW_MS } : null;
        },
      });
      seen.length = 0;
      isPartitioned = true;
      cluster.cut(node);
      cluster.runFor(SLOW_MS);
      // The partition that has applied more messages keeps its state.
      for (let count = 1; count <= peerReports; count++) {
        cluster.impair(peer, count % 2 === 0 ? null : 'no carrier');
        cluster.runFor(20);
      }
      cluster.host(node).agents?.crashResource('data');
      cluster.runUntil(() => seen.includes(`${moment} ${node}`), 60_000, moment);
      isPartitioned = false;
      cluster.heal();
      cluster.runFor(3 * SLOW_MS);
      cluster.settle();
      expect(seen).toContain(`post-demote ${peer}`);
    });
  });

  it('is not sent for an operation that was announced and then canceled', () => {
    const { cluster, changes, notifications } = started([promotable('notify: true')], PROMOTED_ON_2, ['notify data']);
    cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: true });
    cluster.runUntil(() => notifications.length > 0);
    cluster.ask('node-1', { type: 'unstandby', nodes: ['node-2'] });
    cluster.settle();
    expect(changes()).toEqual([]);
    expect(notifications.filter((line) => !line.startsWith('pre-demote'))).toEqual([]);
  });
});

it.each([
  ['standby', 'node-3'],
  ['stop', null],
])('on-fail: %s takes effect although the monitor succeeds again while the dependents stop', (policy, place) => {
  let failuresLeft = 0;
  const db = `db: { agent: ocf:heartbeat:Dummy, operations: { monitor: { interval: 1s, on-fail: ${policy} } } }`;
  const constraints = [...APART, 'order: [db, app]'].map((each) => `{ ${each} }`).join(', ');
  const cluster = Scene.started({
    nodeCount: 3,
    document: document(`  ${db}\n  ${APP}\nconstraints: [${constraints}]\n`, 3),
    agent: ({ operation, resource }) => {
      if (operation === 'monitor' && resource === 'db' && failuresLeft-- > 0) return { exitCode: 1 };
      return operation === 'stop' && resource === 'front' ? { durationMs: SLOW_MS } : null;
    },
  });
  failuresLeft = 1;
  cluster.runFor(SLOW_MS);
  cluster.settle();
  expect(cluster.placeOf('db')).toBe(place);
});

it.each(['node-1', 'node-2', 'node-3'])('a recovery restarts a resource and its dependents in place on %s', (node) => {
  const weakly = ['locate: db, prefer: node-1', 'locate: app, prefer: node-2'];
  const sticky = (resource: string): string => resource.replace('{', '{ stickiness: 100,');
  const { cluster } = started([DB, APP].map(sticky), [...weakly, 'order: [db, app]'], []);
  for (const resource of ['db', 'app']) {
    cluster.ask('node-1', { type: 'move', resource, node });
    cluster.settle();
  }
  const before = cluster.log.length;
  cluster.crash('db');
  cluster.runUntil(() => cluster.log.slice(before).some((line) => line.startsWith('start front')));
  expect(cluster.log.slice(before).filter((line) => !line.endsWith(node))).toEqual([]);
});

describe.each([
  ['a primitive', `front: ${DUMMY}`, 'front', 'locate: front, prefer: node-2'],
  ['a group', APP, 'app', 'locate: app, prefer: node-2'],
  ['a clone', `front: { clone: {}, primitive: ${DUMMY} }`, 'front', 'locate: front, prefer: node-2'],
  ['a promotable clone', promotable(), 'data', 'locate: promoted data, prefer: node-2, score: 500'],
])('%s on a node whose manager is lost during its probe', (_, resource, id, location) => {
  const PROBES = ['monitor front', 'monitor worker', 'monitor data'];

  /** Returns the cluster shortly after an operator has stopped the prerequisite. */
  function unattended(absentMs: number): Scene {
    const slow: string[] = [];
    const { cluster } = started([DB, resource], ['locate: db, prefer: node-1', location, `order: [db, ${id}]`], slow);
    slow.push(...PROBES);
    cluster.restartManager('node-2');
    cluster.runUntil(() => cluster.core('node-1').status().resources.at(-1)?.operation?.name === 'probe');
    cluster.restartManager('node-2', absentMs);
    cluster.runFor(2000);
    cluster.ask('node-1', { type: 'stop', resource: 'db' });
    cluster.runFor(2000);
    return cluster;
  }

  it('is unknown until it has been probed, and then stops before its prerequisite', () => {
    const cluster = unattended(10_000);
    const status = () => cluster.core('node-1').status();
    const headline = `service is running on node-1. db has not stopped yet. The state of ${id} is not known yet.`;
    expect(status().resources.at(-1)).toMatchObject({ state: 'unknown', node: 'node-2' });
    expect(status().verdict.headline).toBe(headline);
    cluster.runUntil(() => status().nodes.every(({ state }) => state === 'online'));
    cluster.runFor(SLOW_MS / 2);
    expect(status().verdict.headline).toBe(headline);
    cluster.settle();
    expect(cluster.log.slice(-2)).toEqual([expect.stringMatching(/^stop .* node-2$/), 'stop db node-1']);
  });

  it('keeps its prerequisite up until the fencing, if the manager does not return', () => {
    const cluster = unattended(600_000);
    cluster.runUntil(() => cluster.placeOf('db') === null);
    expect(cluster.log.slice(-2)).toEqual(['fenced node-2 by node-1', 'stop db node-1']);
  });
});
