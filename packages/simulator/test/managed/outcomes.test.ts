/** Tests that the reported outcome of any command matches what happened to the resources. */

import type { ClusterCommand } from '@nyx/crm/core';
import { fencingOperations, messageOf, reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { DATA, documentOf, SERVICE_MEMBERS } from '../../src/managed/world/documents.ts';
import { codedProblems, Scene } from './scene.ts';

const DUMMY = '{ agent: "ocf:heartbeat:Dummy", operations: { monitor: { interval: 10s } } }';
const CACHE = `cache: { clone: {}, primitive: ${DUMMY} }`;

/** Returns a configuration with a service on promoted data, plus extra resources and constraints. */
const withMore = (resources: readonly string[] = [], constraints: readonly string[] = []): string =>
  documentOf({
    nodes: [1, 2],
    resources: [...SERVICE_MEMBERS, DATA],
    stickiness: 100,
    variants: {},
    unmanaged: [],
    failureTimeout: 'never',
    fencing: 'devices',
    fenceAction: 'off',
  })
    .replace('constraints:\n', `${resources.map((entry) => `  ${entry}\n`).join('')}constraints:\n`)
    .replace('defaults:', `${constraints.map((entry) => `  - ${entry}\n`).join('')}defaults:`);

const configure = (document: string): ClusterCommand => ({ type: 'configure', document, origin: 'new.yaml' });
const CLEANUP: ClusterCommand = { type: 'cleanup', resource: null, node: null };
const NOTHING = { settled: true, moved: [], restarted: [], blocked: [], incidents: [], errors: [] };

/** Runs a command on node-2 and returns its outcome once the cluster has settled. */
function outcomeOf(cluster: Scene, command: ClusterCommand) {
  const { acceptance, refusal } = cluster.ask('node-2', command);
  expect(refusal).toBeUndefined();
  cluster.settle();
  return cluster.core('node-2').outcomeOf(acceptance?.seq ?? 0, acceptance?.isUnchanged);
}

describe('the outcome of a command', () => {
  it('lists removed resources and where they were running', () => {
    const cluster = Scene.started({ document: withMore([CACHE, `single: ${DUMMY}`]) });
    const place = cluster.placeOf('single');
    const removed = { to: null, promotion: false, removed: true };
    expect(outcomeOf(cluster, configure(withMore()))).toEqual({
      ...NOTHING,
      moved: [
        { ...removed, resource: 'cache', from: 'node-1 and node-2' },
        { ...removed, resource: 'single', from: place },
      ],
    });
  });

  it('reports no move for a start that fails after maintenance mode has begun', () => {
    let isBroken = false;
    const cluster = Scene.started({
      document: withMore(),
      agent: ({ resource, operation }) =>
        isBroken && resource === 'web' && operation === 'start' ? { exitCode: 1, durationMs: 5000 } : null,
    });
    outcomeOf(cluster, { type: 'stop', resource: 'web' });
    isBroken = true;
    cluster.ask('node-2', { type: 'start', resource: 'web' });
    cluster.runFor(1000);
    const outcome = outcomeOf(cluster, { type: 'maintenance', begins: true, nodes: [], resources: [] });
    expect(outcome).toMatchObject({ moved: [], incidents: [{ resource: 'web' }] });
  });

  it('reports no move when a promotable clone becomes a plain clone', () => {
    const promotable = withMore(
      [CACHE.replace('clone:', 'promotable:')],
      ['{ locate: promoted cache, prefer: node-1 }'],
    );
    const cluster = Scene.started({ document: promotable });
    expect(outcomeOf(cluster, configure(withMore([CACHE]))).moved).toEqual([]);
  });

  it.each<[string, readonly ClusterCommand[]]>([
    ['is cleaned up', [CLEANUP]],
    ['is cleaned up twice, before it was probed', [CLEANUP, CLEANUP]],
    [
      'was in maintenance',
      [
        { type: 'maintenance', begins: true, nodes: [], resources: [] },
        { type: 'maintenance', begins: false, nodes: [], resources: [] },
      ],
    ],
  ])('reports no move if a running resource %s', (_what, commands) => {
    const cluster = Scene.started({ document: withMore([CACHE]) });
    const before = cluster.log.length;
    const seqs = commands.map((command) => cluster.ask('node-1', command).acceptance?.seq ?? 0);
    expect(cluster.core('node-1').outcomeOf(seqs.at(-1) ?? 0)).toEqual({ ...NOTHING, settled: false });
    cluster.settle();
    for (const seq of seqs) expect(cluster.core('node-1').outcomeOf(seq)).toEqual(NOTHING);
    expect(cluster.log.slice(before).filter((line) => !line.startsWith('notify'))).toEqual([]);
  });

  it('lists resources that were restarted in place', () => {
    const cluster = Scene.started({ document: withMore([CACHE]) });
    const restart: ClusterCommand = { type: 'restart', resource: 'web' };
    expect(outcomeOf(cluster, restart)).toEqual({ ...NOTHING, restarted: [{ resource: 'web', on: 'node-1' }] });
  });

  it('distinguishes resources that were already blocked from those that the command blocked or failed to start', () => {
    const never = (resource: string) => `{ locate: ${resource}, avoid: not defined rack, score: must }`;
    const broken = { is: false };
    const cluster = Scene.started({
      document: withMore([`waiting: ${DUMMY}`, `single: ${DUMMY}`], [never('waiting')]),
      agent: ({ operation, resource }) =>
        broken.is && operation === 'start' && resource === 'single' ? { exitCode: 1, takesEffect: false } : null,
    });
    const blockedBy = (command: ClusterCommand) =>
      outcomeOf(cluster, command).blocked.map(({ resource, wasBefore }) => [resource, wasBefore]);
    expect(blockedBy({ type: 'cleanup', resource: 'web', node: null })).toEqual([['waiting', true]]);
    broken.is = true;
    expect(blockedBy({ type: 'restart', resource: 'single' })).toEqual([
      ['waiting', true],
      ['single', false],
    ]);
    expect(blockedBy({ type: 'unstandby', nodes: 'all' })).toEqual([
      ['waiting', true],
      ['single', true],
    ]);
    expect(blockedBy({ type: 'cleanup', resource: 'single', node: null })).toEqual([
      ['waiting', true],
      ['single', false],
    ]);
  });

  it('explains why a resource that is active on two nodes is blocked, and does not blame a later command', () => {
    const single = 'single: { agent: "ocf:heartbeat:Dummy", multiple-active: block }';
    const cluster = Scene.started({ document: withMore([single]), isUnjudged: true });
    const idle = cluster.placeOf('single') === 'node-1' ? 'node-2' : 'node-1';
    cluster.host(idle).agents?.startByHand('single');
    const reason = 'found running on node-1 and node-2, and multiple-active is block';
    const blocked = { resource: 'single', why: expect.stringContaining(reason) };
    expect(outcomeOf(cluster, CLEANUP).blocked).toEqual([{ ...blocked, wasBefore: false }]);
    expect(outcomeOf(cluster, { type: 'unstandby', nodes: 'all' }).blocked).toEqual([{ ...blocked, wasBefore: true }]);
  });

  it('of recover lists the resources taken over from the dead node', () => {
    const cluster = Scene.started({ document: withMore(), deviceWorks: () => false });
    cluster.kill('node-1');
    cluster.runUntil(
      () => (fencingOperations(cluster.core('node-2').state)[0]?.attempt ?? 0) > 1,
      60_000,
      'a failed fencing attempt',
    );
    const { moved, blocked } = outcomeOf(cluster, { type: 'recover', confirm: ['node-1'] });
    expect(blocked).toEqual([]);
    expect(moved.map(({ resource, from, to }) => [resource, from, to])).toEqual(
      [...SERVICE_MEMBERS, DATA].map((resource) => [resource, 'node-1', 'node-2']),
    );
  });
});

it('the event log describes a pending probe as a probe, not as a start', () => {
  const cluster = Scene.started({
    document: withMore([CACHE, `single: ${DUMMY}`]),
    agent: ({ kind, resource }) => (kind === 'probe' && resource === 'cache' ? { durationMs: 5000 } : null),
  });
  cluster.crash('single');
  const [first] = ['cache', 'single'].map((resource) =>
    cluster.ask('node-1', { type: 'cleanup', resource, node: null }),
  );
  cluster.settle();
  const messages = reportingOf(cluster.core('node-1').state)
    .journal.filter(({ seq, kind }) => seq > (first?.acceptance?.seq ?? 0) && kind === 'transition-started')
    .map(messageOf);
  expect(messages).toEqual([expect.stringMatching(/^start single on node-[12], probe cache$/)]);
});

describe('incidents during a command', () => {
  it('are reported even if the resource reaches its target in the end', () => {
    const cluster = Scene.started({
      document: withMore(['guest: { agent: "ocf:heartbeat:Dummy", live-migration: true }']),
      agent: ({ kind }) => (kind === 'migrateFrom' ? { exitCode: 1, takesEffect: false } : null),
    });
    const outcome = outcomeOf(cluster, { type: 'move', resource: 'guest', node: null });
    expect(outcome.moved).toHaveLength(1);
    expect(outcome.incidents).toEqual([{ resource: 'guest', message: expect.stringContaining('migrate_from') }]);
    expect(outcomeOf(cluster, CLEANUP)).toEqual(NOTHING);
  });

  it('include two promoted instances, and the instance that stays promoted is recorded', () => {
    const cluster = Scene.started({ document: withMore(), isUnjudged: true });
    for (const { agents } of cluster.cluster.hosts) agents?.promoted.add(DATA);
    expect(outcomeOf(cluster, CLEANUP).incidents).toEqual([
      { resource: DATA, message: expect.stringMatching(/it is promoted there and also on node-\d$/) },
    ]);
    const promoted = cluster.cluster.hosts.filter(({ agents }) => agents?.promoted.has(DATA));
    expect(promoted.map(({ name }) => name)).toEqual([cluster.core('node-2').state.lastPromoted[DATA]]);
  });
});

describe('a resource left running on two nodes by multiple-active: block', () => {
  const twice = (): Scene => {
    const blocking = 'single: { agent: "ocf:heartbeat:Dummy", multiple-active: block }';
    const cluster = Scene.started({ document: withMore([blocking]), isUnjudged: true });
    for (const { agents } of cluster.cluster.hosts) agents?.active.add('single');
    return cluster;
  };

  it('is reported as blocked for that reason, not as about to stop', () => {
    const cluster = twice();
    const why = 'the resource is blocked: single was found running on node-1 and node-2, and multiple-active is block';
    expect(outcomeOf(cluster, CLEANUP).blocked).toEqual([{ resource: 'single', why, wasBefore: false }]);
    const warnings = codedProblems(cluster.core('node-2').status());
    expect(warnings.map(({ message }) => message)).toContain('single is active on node-1 and node-2 at the same time.');
  });

  it('is not blamed on the next command', () => {
    const cluster = twice();
    outcomeOf(cluster, CLEANUP);
    expect(outcomeOf(cluster, { type: 'restart', resource: 'web' }).blocked).toMatchObject([{ wasBefore: true }]);
  });
});

describe('the errors of a command', () => {
  const STANDBY: ClusterCommand = { type: 'standby', nodes: ['node-1'], stopServices: true };
  const MOVE: ClusterCommand = { type: 'move', resource: 'service', node: 'node-2' };
  const on = (type: 'start' | 'stop' | 'restart', resource: string): ClusterCommand => ({ type, resource });
  const maintenance = (begins: boolean, ...resources: string[]): ClusterCommand => ({
    type: 'maintenance',
    begins,
    nodes: [],
    resources,
  });
  const document = withMore(
    ['single: { agent: "ocf:heartbeat:Dummy", operations: { stop: { on-fail: block } } }'],
    ['{ locate: single, prefer: node-1 }', '{ locate: service, prefer: node-1, score: 10 }'],
  );

  function errorsOf(cluster: Scene, command: ClusterCommand): readonly string[] {
    const { acceptance, refusal } = cluster.ask('node-2', command);
    expect(refusal).toBeUndefined();
    const outcome = () => cluster.core('node-2').outcomeOf(acceptance?.seq ?? 0, acceptance?.isUnchanged, command);
    cluster.runUntil(() => cluster.core('node-2').state.settled && outcome().settled);
    return outcome().errors.map(({ kind, node, resources }) => `${kind} ${node ?? resources.join()}`);
  }

  it.each<[string, string, readonly ClusterCommand[], readonly string[]]>([
    ['a standby that ends in a fencing', 'stop web node-1', [STANDBY], ['fencing node-1']],
    ['a move that ends in a fencing', 'stop web node-1', [MOVE], ['fencing node-1']],
    ['a command after that fencing', 'stop web node-1', [MOVE, on('restart', 'web')], []],
    ['a requested fencing', '', [{ type: 'fence', node: 'node-1', confirm: 'node-1' }], []],
    ['a move that comes back', 'start web node-2', [MOVE], ['not-moved service']],
    ['a move to any node', '', [{ ...MOVE, node: null }], []],
    ['a forced standby whose service fails to start', 'start web node-2', [STANDBY], ['not-running web']],
    ['maintenance mode for its repair', 'start web node-2', [STANDBY, maintenance(true)], []],
    ['a standby of all nodes', '', [{ ...STANDBY, nodes: 'all' }], []],
    ['a stop that takes its dependents along', '', [on('stop', DATA)], []],
    ['a start without its prerequisite', '', [on('stop', DATA), on('start', 'web')], ['not-running web']],
    ['a stop that fails', 'stop single node-1', [on('stop', 'single')], ['not-stopped single']],
    ['a standby after that stop', 'stop single node-1', [on('stop', 'single'), STANDBY], ['not-stopped single']],
    ['an unrelated move after that stop', 'stop single node-1', [on('stop', 'single'), MOVE], []],
    ['a standby with an unmanaged resource', '', [maintenance(true, 'single'), STANDBY], ['not-stopped single']],
    [
      'a repeated removal whose stop has failed',
      'stop single node-1',
      [configure(withMore()), configure(withMore())],
      ['not-stopped single'],
    ],
    ['a removal that waits for the end of maintenance mode', '', [maintenance(true), configure(withMore())], []],
    [
      'a removal whose stop then fails',
      'stop single node-1',
      [maintenance(true), configure(withMore()), maintenance(false)],
      ['not-stopped single'],
    ],
    [
      'a restart below an unmanaged resource',
      '',
      [maintenance(true, 'web'), on('restart', 'address')],
      ['not-restarted address'],
    ],
  ])('are right for %s', (_, failing, commands, errors) => {
    const cluster = Scene.started({
      document,
      agent: ({ operation, resource }, node) =>
        `${operation} ${resource} ${node}` === failing ? { exitCode: 1, takesEffect: false } : null,
    });
    expect(commands.map((command) => errorsOf(cluster, command)).at(-1)).toEqual(errors);
  });

  it('are judged only after a crashed manager has returned', () => {
    const cluster = Scene.started({ document, agent: ({ kind }) => (kind === 'stop' ? { durationMs: 1000 } : null) });
    cluster.cluster.queue.after(500, () => cluster.restartManager('node-1', 3000));
    expect(errorsOf(cluster, STANDBY)).toEqual([]);
  });
});
