/**
 * Tests that a live-migrating resource runs on at most one node at any time, whatever happens to the source or the
 * target.
 */
import { listFailures, ManagerCore, type OperationInFlight } from '@nyx/crm/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { AgentRun } from '../../src/managed/world/host-agents.ts';
import { document } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const GUEST =
  'guest: { agent: "ocf:heartbeat:Dummy", live-migration: true, operations: { monitor: { interval: 10s } } }';

const withGuest = (options: SceneOptions = {}): Scene =>
  Scene.started({ nodeCount: 3, document: document(`  ${GUEST}\n`, 3), ...options });

const nodeOf = (cluster: Scene): string => cluster.placeOf('guest') ?? 'nowhere';
const otherThan = (node: string): string => (node === 'node-1' ? 'node-2' : 'node-1');

/** Requests a move and returns its source and target. */
function move(cluster: Scene): { readonly source: string; readonly target: string } {
  const source = nodeOf(cluster);
  const target = otherThan(source);
  cluster.ask('node-1', { type: 'move', resource: 'guest', node: target });
  return { source, target };
}

const logSince = (cluster: Scene, before: number): readonly string[] =>
  cluster.log.slice(before).filter((line) => line.includes('guest'));

describe('a resource that can migrate', () => {
  it.each(['stop-start', 'stop-unexpected', 'stop-only', 'block'])(
    'moves without a restart, with multiple-active %s',
    (setting) => {
      const guest = GUEST.replace('live-migration', `multiple-active: ${setting}, $&`);
      const cluster = withGuest({ document: document(`  ${guest}\n`, 3) });
      const before = cluster.log.length;
      const { source, target } = move(cluster);
      cluster.settle();
      expect(nodeOf(cluster)).toBe(target);
      expect(logSince(cluster, before)).toEqual([
        `migrate_to guest ${source}`,
        `migrate_from guest ${target}`,
        `stop guest ${source}`,
      ]);
    },
  );

  it('needs no new plan for migrate_from', () => {
    const dispatched: string[] = [];
    const { step } = ManagerCore.prototype;
    const spy = vi.spyOn(ManagerCore.prototype, 'step').mockImplementation(function (this: ManagerCore, input) {
      const effects = step.call(this, input);
      for (const body of effects.send) {
        if (body.type === 'dispatch') dispatched.push(...body.operations.map(({ operation }) => operation));
      }
      return effects;
    });
    onTestFinished(() => spy.mockRestore());
    const cluster = withGuest();
    const { target } = move(cluster);
    cluster.settle();
    expect(cluster.log).toContain(`migrate_from guest ${target}`);
    expect(dispatched).not.toContain('migrate_from');
  });

  it('is also live-migrated off a node that is put in standby', () => {
    const cluster = withGuest();
    const before = cluster.log.length;
    cluster.ask('node-1', { type: 'standby', nodes: [nodeOf(cluster)], stopServices: true });
    cluster.settle();
    expect(logSince(cluster, before).map((line) => line.split(' ')[0])).toEqual(['migrate_to', 'migrate_from', 'stop']);
  });

  it.each([
    ['before it took effect', { takesEffect: false, exitCode: 1 }],
    ['after the resource had arrived', { takesEffect: true, exitCode: 1 }],
  ])('is stopped on both nodes and started once if the migration fails %s', (_, run) => {
    const fails = ({ operation }: OperationInFlight) => (operation === 'migrate_to' ? run : null);
    const cluster = withGuest({ agent: fails });
    const before = cluster.log.length;
    const { source, target } = move(cluster);
    cluster.settle();
    expect(nodeOf(cluster)).not.toBe('nowhere');
    expect(logSince(cluster, before)).toEqual(
      expect.arrayContaining([`stop guest ${source}`, `stop guest ${target}`, `start guest ${nodeOf(cluster)}`]),
    );
    expect(cluster.fenced).toEqual([]);
  });

  it('is started once after a failed migration, even if its stop reports a failure that is ignored', () => {
    const guest = GUEST.replace('monitor:', 'stop: { on-fail: ignore }, $&');
    const cluster = withGuest({
      document: document(`  ${guest}\nconstraints:\n  - { locate: guest, prefer: node-1, score: 100 }\n`, 3),
      agent: ({ kind }) =>
        kind === 'migrateTo' || kind === 'stop' ? { durationMs: 500, takesEffect: kind === 'stop', exitCode: 1 } : null,
    });
    const before = cluster.log.length;
    const { source } = move(cluster);
    cluster.runUntil(() => cluster.log.includes(`migrate_to guest ${source}`));
    cluster.restartManager(source);
    cluster.runFor(15_000);
    expect(logSince(cluster, before).filter((line) => line.startsWith('start'))).toEqual([`start guest ${source}`]);
  });

  it('is restarted to move it if it may run on a node on which it is not probed', () => {
    const preferring = (score: number) =>
      document(
        `  ${GUEST}\nconstraints:\n  - { locate: guest, prefer: node-1, score: 100 }\n` +
          `  - { locate: guest, prefer: node-2, score: ${score}, discovery: never }\n`,
        3,
      );
    const cluster = withGuest({ document: preferring(1) });
    const before = cluster.log.length;
    cluster.ask('node-1', { type: 'configure', document: preferring(100_000), origin: 'nyx.yaml' });
    cluster.settle();
    expect(logSince(cluster, before)).toEqual(['stop guest node-1', 'start guest node-2']);
  });

  it.each(['source', 'target'] as const)('keeps running if the %s is lost during the migration', (end) => {
    const slow = ({ operation }: OperationInFlight) => (operation === 'migrate_to' ? { durationMs: 5000 } : null);
    const cluster = withGuest({ agent: slow });
    const ends = move(cluster);
    cluster.runUntil(() => cluster.log.some((line) => line.startsWith('migrate_to')), 10_000, 'a migration');
    cluster.lose(ends[end]);
    cluster.settle();
    expect([nodeOf(cluster), cluster.fenced.length]).toEqual([expect.stringMatching(/^node-/), 1]);
    expect(nodeOf(cluster)).not.toBe(ends[end]);
  });
});

describe.each(['move', 'constraint'])('a migration that is caused by a %s and arrives late', (cause) => {
  type Ends = ReturnType<typeof move>;
  const blink = (cluster: Scene, node: string): void => {
    cluster.cut(node);
    cluster.runFor(700);
    cluster.heal();
  };
  const disturbances: Readonly<Record<string, (cluster: Scene, ends: Ends) => void>> = {
    'the source is briefly partitioned': (cluster, { source }) => blink(cluster, source),
    'the target is briefly partitioned': (cluster, { target }) => blink(cluster, target),
    'the source is briefly partitioned and the target is then put in standby': (cluster, { source, target }) => {
      blink(cluster, source);
      cluster.ask('node-3', { type: 'standby', nodes: [target], stopServices: true });
    },
    'the source is briefly partitioned and both managers then restart': (cluster, { source, target }) => {
      blink(cluster, source);
      cluster.runFor(1000);
      cluster.restartManager(target, 8000);
      cluster.restartManager(source);
    },
    'the manager of the source restarts': (cluster, { source }) => cluster.restartManager(source),
    'the manager of the target restarts': (cluster, { target }) => cluster.restartManager(target),
    'all managers restart': (cluster) => {
      for (const { name } of cluster.cluster.hosts) cluster.restartManager(name);
    },
    'an operator runs a cleanup': (cluster) => cluster.ask('node-3', { type: 'cleanup', resource: null, node: null }),
    'the target is asked to shut down': (cluster, { target }) =>
      cluster.submit(target, { type: 'leave', stopServices: true }),
    'the target is asked to shut down and the source is briefly partitioned': (cluster, { source, target }) => {
      cluster.submit(target, { type: 'leave', stopServices: true });
      cluster.runFor(20);
      blink(cluster, source);
    },
    'all managers restart and the target is asked to shut down': (cluster, { target }) => {
      for (const { name } of cluster.cluster.hosts) cluster.restartManager(name, 200);
      cluster.runFor(1500);
      cluster.submit(target, { type: 'leave', stopServices: true });
    },
    'an operator fences the source': (cluster, { source }) =>
      cluster.ask('node-3', { type: 'fence', node: source, confirm: source }),
  };

  function migrating(outcome: Partial<AgentRun> = {}, isTargetSlow = false): readonly [Scene, Ends] {
    let slowNode = '';
    const late = ({ kind }: OperationInFlight, node: string) => {
      if (kind === 'probe') return node === slowNode ? { durationMs: 2000 } : null;
      return kind === 'migrateTo' ? { durationMs: 4000, effectAt: 0.9, ...outcome } : null;
    };
    const cluster = withGuest({ agent: late, deviceMs: 8000 });
    const ends = cause === 'move' ? move(cluster) : { source: nodeOf(cluster), target: otherThan(nodeOf(cluster)) };
    if (isTargetSlow) slowNode = ends.target;
    if (cause === 'constraint') configure(cluster, GUEST, ends);
    cluster.runUntil(() => cluster.log.some((line) => line.startsWith('migrate_to')), 10_000, 'a migration');
    return [cluster, ends];
  }

  /** Unlike a move, a constraint still wants the resource on the target after a disturbance. */
  function configure(cluster: Scene, guest: string, { target }: Ends): void {
    const constraint = `constraints:\n  - { locate: guest, prefer: ${target}, score: 100000 }\n`;
    const text = document(`  ${guest}\n${cause === 'constraint' ? constraint : ''}`, 3);
    cluster.ask('node-3', { type: 'configure', document: text, origin: 'nyx.yaml' });
  }

  const CHANGED = GUEST.replace('live-migration', 'parameters: { state: other }, live-migration');

  const remove = (cluster: Scene) =>
    cluster.ask('node-3', { type: 'configure', document: document('', 3), origin: 'nyx.yaml' });

  it('lets the resource be removed only after the probe of the target, if all managers restart', () => {
    const [cluster, { source, target }] = migrating({}, true);
    for (const { name } of cluster.cluster.hosts) cluster.restartManager(name, 200);
    cluster.runUntil(() => nodeOf(cluster) === target);
    cluster.runUntil(() => cluster.host(source).agents?.isBusy === false);
    cluster.runUntil(() => cluster.host(target).agents?.isBusy === true);
    cluster.runFor(200);
    expect(remove(cluster).refusal?.code).toBe('NYX_CLUSTER_RESOURCE_IN_USE');
    cluster.settle();
    expect(remove(cluster).refusal).toBeUndefined();
    cluster.runFor(15_000);
    expect(nodeOf(cluster)).toBe('nowhere');
  });

  const UNPROBED = `  ${GUEST}\nconstraints:\n  - { locate: guest, avoid: node-1, score: must, discovery: never }\n`;
  const UNMIGRATABLE = `  ${GUEST.replace('true', 'false')}\n`;

  it.each([
    ['removed', 'nothing else happens', ''],
    ['removed', 'the source is briefly partitioned', ''],
    ['removed', 'all managers restart', ''],
    ['made unmigratable', 'nothing else happens', UNMIGRATABLE],
    ['made unmigratable', 'all managers restart', UNMIGRATABLE],
    ['hidden from probes', 'all managers restart', UNPROBED],
  ])('keeps the resource from being %s until it has ended, if %s', (_, disturbance, guest) => {
    const [cluster, ends] = migrating();
    const change = { type: 'configure', document: document(guest, 3), origin: 'nyx.yaml' } as const;
    disturbances[disturbance]?.(cluster, ends);
    cluster.runFor(1500);
    const early = cluster.submit('node-3', change);
    cluster.runFor(5000);
    expect(early.answer).toMatchObject({ refusal: { code: 'NYX_CLUSTER_RESOURCE_IN_USE' } });
    cluster.ask('node-3', change);
    cluster.settle();
    expect(nodeOf(cluster) === 'nowhere').toBe(guest === '');
  });

  it.each([
    ['meanwhile', 0],
    ['since', 15_000],
  ])('is followed by a restart, without a failure, if the parameters have changed %s', (_, afterMs) => {
    const [cluster, ends] = migrating();
    cluster.runFor(afterMs);
    configure(cluster, CHANGED, ends);
    cluster.runFor(15_000);
    expect(cluster.host(nodeOf(cluster)).agents?.waysOf('guest')).toEqual([expect.stringContaining('other')]);
    expect(cluster.core('node-3').status().failures).toEqual([]);
  });

  it.each(Object.entries(disturbances))('never runs with old and new parameters at once if %s', (_, disturb) => {
    const [cluster, ends] = migrating();
    disturb(cluster, ends);
    cluster.runFor(1000);
    configure(cluster, CHANGED, ends);
    cluster.runFor(15_000);
    cluster.settle();
    expect(cluster.host(nodeOf(cluster)).agents?.waysOf('guest')).toEqual([expect.stringContaining('other')]);
  });

  it.each(['the source is briefly partitioned', 'the manager of the source restarts', 'all managers restart'])(
    'is not followed by a restart if it succeeds and %s',
    (name) => {
      const [cluster, ends] = migrating();
      const before = cluster.log.length;
      disturbances[name]?.(cluster, ends);
      cluster.runFor(15_000);
      cluster.settle();
      expect(nodeOf(cluster)).toBe(ends.target);
      cluster.ask('node-3', { type: 'move', resource: 'guest', node: ends.source });
      cluster.settle();
      cluster.ask('node-3', { type: 'cleanup', resource: null, node: null });
      cluster.settle();
      expect(logSince(cluster, before).filter((line) => line.startsWith('start'))).toEqual([]);
    },
  );

  // The agent still reports the resource as running on the source, where it may be suspended.
  it.each(Object.entries(disturbances))('is followed by one restart if it fails and %s', (_, disturb) => {
    const [cluster, ends] = migrating({ takesEffect: false, exitCode: 1 });
    const before = cluster.log.length;
    disturb(cluster, ends);
    cluster.runFor(15_000);
    cluster.settle();
    cluster.ask('node-3', { type: 'cleanup', resource: null, node: null });
    cluster.settle();
    expect(logSince(cluster, before).filter((line) => line.startsWith('start'))).toHaveLength(1);
    expect(nodeOf(cluster)).not.toBe('nowhere');
  });

  const maintenance = (cluster: Scene, begins: boolean) =>
    cluster.ask('node-3', { type: 'maintenance', begins, nodes: [], resources: [] });

  it.each([
    'nothing else happens',
    'the manager of the source restarts',
    'all managers restart',
    'an operator runs a cleanup',
  ])('is followed by one restart if it has failed in maintenance mode and %s', (name) => {
    const [cluster, ends] = migrating({ takesEffect: false, exitCode: 1 });
    const before = cluster.log.length;
    maintenance(cluster, true);
    for (let round = 0; round < 2; round++) {
      cluster.runFor(8000);
      disturbances[name]?.(cluster, ends);
    }
    cluster.runFor(8000);
    expect(logSince(cluster, before)).toEqual([]);
    maintenance(cluster, false);
    cluster.settle();
    expect(logSince(cluster, before).filter((line) => line.startsWith('start'))).toHaveLength(1);
  });

  it.each(Object.entries(disturbances))('leaves exactly one instance running if %s', (_, disturb) => {
    const [cluster, ends] = migrating();
    disturb(cluster, ends);
    cluster.runFor(15_000);
    cluster.settle();
    const { hosts } = cluster.cluster;
    const places = hosts.filter(({ agents }) => agents?.active.has('guest')).map(({ name }) => name);
    const said = cluster
      .core('node-3')
      .status()
      .resources.find(({ id }) => id === 'guest')?.activeOn;
    expect([places.length, said]).toEqual([1, places]);
  });
});

describe('a slow migration', () => {
  /**
   * Starts a migration. With `isFound`, the target's agent reports a partly received resource as running, as the
   * libvirt agent does.
   */
  function migrating(durationMs: number, isFound = true): readonly [Scene, ReturnType<typeof move>] {
    let receiving: string | null = null;
    const cluster: Scene = withGuest({
      agent: ({ operation, resource, migration }, node) => {
        if (operation === 'migrate_to') receiving ??= migration?.target ?? null;
        if (operation === 'migrate_to') return { durationMs, effectAt: 0.9 };
        return isFound && resource === 'guest' && operation === 'monitor' && node === receiving
          ? { exitCode: 0 }
          : null;
      },
    });
    const ends = move(cluster);
    cluster.runUntil(() => receiving !== null, 10_000, 'a migration');
    return [cluster, ends];
  }

  it.each<[string, (cluster: Scene, target: string) => unknown]>([
    ['the manager of the target restarts', (cluster, target) => cluster.restartManager(target)],
    ['an operator runs a cleanup', (cluster) => cluster.ask('node-3', { type: 'cleanup', resource: null, node: null })],
    [
      'an operator runs a cleanup on the target',
      (cluster, node) => cluster.ask('node-3', { type: 'cleanup', resource: null, node }),
    ],
  ])('is neither aborted nor followed by a restart if %s', (_, disturb) => {
    const [cluster, { source, target }] = migrating(4000);
    const before = cluster.log.length;
    disturb(cluster, target);
    cluster.runFor(1500);
    expect(
      cluster
        .core(source)
        .status()
        .resources.find(({ id }) => id === 'guest')?.why,
    ).toMatch(/after its live migration ends/);
    cluster.runFor(3500);
    cluster.settle();
    expect(logSince(cluster, before).filter((line) => !line.endsWith(source))).not.toContainEqual(
      expect.stringMatching(/^(start|stop) /),
    );
    expect([nodeOf(cluster), cluster.core(source).status().failures]).toEqual([target, []]);
    expect(cluster.trace()).not.toContain(`and also on ${source}`);
  });

  it.each<[string, (cluster: Scene, ends: ReturnType<typeof move>) => unknown, string]>([
    [
      'the target is put in standby',
      (cluster, { target }) => cluster.ask('node-3', { type: 'standby', nodes: [target], stopServices: true }),
      'node-[23]',
    ],
    [
      'an operator moves the resource elsewhere',
      (cluster) => cluster.ask('node-3', { type: 'move', resource: 'guest', node: 'node-3' }),
      'node-3',
    ],
  ])('completes and is followed by another migration if %s meanwhile', (_, disturb, place) => {
    const [cluster, ends] = migrating(2000, false);
    const before = cluster.log.length;
    disturb(cluster, ends);
    cluster.runFor(5000);
    cluster.settle();
    expect(nodeOf(cluster)).toMatch(new RegExp(place));
    expect(logSince(cluster, before).filter((line) => line.startsWith('start'))).toEqual([]);
  });

  it('is stopped on a target that loses quorum, even if the result of the stop on the source is unknown', () => {
    const cluster = withGuest({
      deviceWorks: () => false,
      agent: ({ kind }) => (kind === 'migrateTo' || kind === 'stop' ? { durationMs: 1000 } : null),
    });
    const { source, target } = move(cluster);
    cluster.runUntil(() => cluster.log.includes(`migrate_to guest ${source}`));
    cluster.ask('node-3', { type: 'stop', resource: 'guest' });
    cluster.runUntil(() => cluster.log.includes(`stop guest ${source}`));
    cluster.cut(target);
    cluster.runUntil(() => nodeOf(cluster) === 'nowhere', 10_000, 'its stop');
  });

  it.each(['source', 'target'] as const)(
    'is stopped on its target at intervals, not in a tight loop, while the %s is partitioned and fencing fails',
    (end) => {
      const cluster = withGuest({
        deviceWorks: () => false,
        agent: ({ kind }) => (kind === 'migrateTo' ? { durationMs: 4000, effectAt: 0.9 } : null),
      });
      const ends = move(cluster);
      cluster.runUntil(() => cluster.log.includes(`migrate_to guest ${ends.source}`));
      cluster.cut(ends[end]);
      cluster.runFor(30_000);
      expect(cluster.log.filter((line) => line === `stop guest ${ends.target}`).length).toBeLessThan(10);
      expect(nodeOf(cluster)).toBe('nowhere');
      // The migration target must assume that the resource can still arrive, so it must report that it may be running
      // resources. That keeps watchdog self-fencing active.
      expect(cluster.core(ends.target).mayRunSomething()).toBe(true);
    },
  );

  it('is shown in the status with its source and target', () => {
    const [cluster, { source, target }] = migrating(4000);
    const guest = cluster
      .core(source)
      .status()
      .resources.find(({ id }) => id === 'guest');
    expect(guest?.operation?.migration).toEqual({ source, target });
  });

  it.each([true, false])(
    'is cleaned up with a stop on the target once its source is fenced (source already off: %s)',
    (isOff) => {
      const [cluster, { source, target }] = migrating(15_000);
      const before = cluster.log.length;
      if (isOff) cluster.kill(source);
      else cluster.cut(source);
      cluster.runUntil(() => cluster.fenced.length > 0);
      cluster.settle();
      expect(logSince(cluster, before).slice(-2)).toEqual([`stop guest ${target}`, `start guest ${target}`]);
      expect(
        cluster
          .core(target)
          .status()
          .resources.find(({ id }) => id === 'guest')?.failCounts,
      ).toEqual({});
    },
  );

  it('fails once its target is fenced, and the failure gives that reason', () => {
    const [cluster, { source, target }] = migrating(15_000);
    cluster.lose(target);
    expect(cluster.core(source).status().failures).toMatchObject([
      { operation: 'migrate_to', reason: expect.stringContaining(`the migration target ${target} was fenced`) },
    ]);
    expect(nodeOf(cluster)).not.toBe('nowhere');
  });
});

describe('an instance of a clone', () => {
  const ON = 'live-migration: true';
  const TIMED = `when: { hours 0-23: { ${ON} } }`;
  const AGENT = 'agent: "ocf:heartbeat:Dummy"';

  it.each([
    ['the clone', `guest: { clone: { instances: 1 }, ${ON}, primitive: { ${AGENT} } }`],
    ['the clone at times', `guest: { clone: { instances: 1 }, ${TIMED}, primitive: { ${AGENT} } }`],
    ['a member', `guests: { clone: { instances: 1 }, group: { guest: { ${AGENT}, ${ON} } } }`],
    ['a member at times', `guests: { clone: { instances: 1 }, group: { guest: { ${AGENT}, ${TIMED} } } }`],
    ['a unique clone', `guest: { clone: { instances: 1, unique: true }, ${ON}, primitive: { ${AGENT} } }`],
    ['a promotable clone', `guest: { promotable: { instances: 1 }, ${ON}, primitive: { ${AGENT} } }`],
    ['the defaults', `guest: { clone: { instances: 1 }, primitive: { ${AGENT} } }\ndefaults: { ${ON} }`],
  ])('is restarted to move it, even if live migration is enabled for %s', (_, guest) => {
    const cluster = withGuest({ document: document(`  ${guest}\n`, 3), writesScores: true });
    const before = cluster.log.length;
    const source = cluster.placeOf('guest:0') ?? nodeOf(cluster);
    cluster.ask('node-1', { type: 'standby', nodes: [source], stopServices: true });
    cluster.settle();
    expect(logSince(cluster, before).map((line) => line.split(' ')[0])).toEqual(['stop', 'start']);
  });
});

describe('nodes that cannot be a migration target', () => {
  it('a node with discovery disabled is not probed when all managers restart', () => {
    const never = 'constraints:\n  - { locate: guest, avoid: node-3, score: must, discovery: never }\n';
    const cluster = withGuest({
      document: document(`  ${GUEST}\n${never}`, 3),
      agent: ({ resource }, node) => (resource === 'guest' && node === 'node-3' ? { exitCode: 1 } : null),
    });
    const before = cluster.log.length;
    for (const { name } of cluster.cluster.hosts) cluster.restartManager(name);
    cluster.runFor(15_000);
    cluster.settle();
    expect(cluster.log.slice(before)).toEqual([]);
  });

  it.each([0, 3000])(
    'a node without the agent blocks no failover after it returns %i ms after the others',
    (lateMs) => {
      const cluster = withGuest();
      const source = nodeOf(cluster);
      cluster.host('node-3').missingAgents.add('guest');
      for (const { name } of cluster.cluster.hosts)
        cluster.restartManager(name, name === 'node-3' ? 500 + lateMs : 500);
      cluster.runFor(8000);
      cluster.lose(source);
      cluster.settle();
      expect([source, nodeOf(cluster)].toSorted()).toEqual(['node-1', 'node-2']);
    },
  );

  it('a lost source delays neither a removal nor a shutdown when fencing is disabled', () => {
    const unfenced = (guest: string) => document(guest, 3).replace(/fencing:\n(?: {2}.*\n)+/, 'fencing: unfenced\n');
    const agent = ({ kind }: OperationInFlight) => (kind === 'migrateTo' ? { durationMs: 4000 } : null);
    const cluster = withGuest({ document: unfenced(`  ${GUEST}\n`), agent, isUnjudged: true });
    const { source, target } = move(cluster);
    cluster.runUntil(() => cluster.log.includes(`migrate_to guest ${source}`));
    cluster.kill(source);
    cluster.runFor(5000);
    const removal = cluster.ask('node-3', { type: 'configure', document: unfenced(''), origin: 'nyx.yaml' });
    expect(removal.refusal).toBeUndefined();
    cluster.submit(target, { type: 'leave', stopServices: true });
    cluster.runUntil(() => cluster.host(target).manager === null, 10_000, 'the shutdown');
  });

  it('survives a short partition when fencing is disabled', () => {
    const agent = ({ kind }: OperationInFlight) => (kind === 'migrateTo' ? { durationMs: 4000 } : null);
    const cluster = withGuest({ document: document(`  ${GUEST}\n`, 3, { fencing: 'unfenced' }), agent });
    const { source, target } = move(cluster);
    cluster.runUntil(() => cluster.log.includes(`migrate_to guest ${source}`));
    cluster.cut(source);
    cluster.runFor(1200);
    cluster.heal();
    cluster.runFor(30_000);
    expect(nodeOf(cluster)).toBe(target);
  });

  it('no resource is attributed to a lost node when fencing is disabled', () => {
    const unfenced = document(`  ${GUEST}\n`, 3).replace(/fencing:\n(?: {2}.*\n)+/, 'fencing: unfenced\n');
    const cluster = withGuest({ document: unfenced, isUnjudged: true });
    cluster.kill('node-3');
    cluster.runFor(5000);
    cluster.restartManager(nodeOf(cluster));
    cluster.runFor(5000);
    const starts = cluster.core('node-1').state.instances.filter(({ startedWith }) => startedWith !== null);
    expect(starts.filter(({ resource }) => resource === 'guest').map(({ node }) => node)).toEqual([nodeOf(cluster)]);
  });

  it.each(['stop', 'standby'])('on-fail %s stays in effect when the manager of another node restarts', (onFail) => {
    const guest = GUEST.replace('interval: 10s', `$&, on-fail: ${onFail}`);
    const cluster = withGuest({ document: document(`  ${guest}\n`, 3) });
    const failedOn = nodeOf(cluster);
    cluster.crash('guest');
    cluster.runUntil(() => listFailures(cluster.core(failedOn).state).length > 0, 30_000, 'a failure');
    cluster.settle();
    const seen = () => {
      const { nodes } = cluster.core(failedOn).status();
      return [nodeOf(cluster), nodes.map(({ state }) => state)];
    };
    const before = seen();
    cluster.restartManager(cluster.placeOf('guest') ?? otherThan(failedOn));
    cluster.runFor(3000);
    cluster.settle();
    expect(seen()).toEqual(before);
  });
});
