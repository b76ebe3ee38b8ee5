/** Tests that each resource failure is counted once, and forgotten when it is no longer relevant. */
import { instanceHistory, listFailures } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { codedProblems, Scene } from './scene.ts';

const countOf = (cluster: Scene, resource: string): number =>
  cluster
    .core('node-2')
    .state.instances.filter((instance) => instance.resource === resource)
    .flatMap(({ failures }) => failures)
    .reduce((sum, { count }) => sum + count, 0);

const statusOf = (cluster: Scene, resource: string) => {
  const status = cluster
    .core('node-1')
    .status()
    .resources.find(({ id }) => id === resource);
  assert(status !== undefined, 'the resource is configured');
  return status;
};

const hasFailed = (cluster: Scene, resource: string) => (): boolean =>
  listFailures(cluster.core('node-1').state).some((failure) => failure.resource === resource);

const withWeb = (settings: string, extra = ''): string =>
  document(extra).replace(/nginx", operations: .*/, `nginx", ${settings} }`);

describe('a failure', () => {
  it('with on-fail: ignore is reported, and the resource still counts as running in place', () => {
    const cluster = Scene.started({ document: withWeb('operations: { monitor: { interval: 10s, on-fail: ignore } }') });
    cluster.crash('web');
    cluster.runUntil(hasFailed(cluster, 'web'), 30_000, 'a failure');
    cluster.runFor(60_000);
    expect(statusOf(cluster, 'web')).toMatchObject({ state: 'failed', node: 'node-1', activeOn: ['node-1'] });
    expect(statusOf(cluster, 'web').why).toMatch(
      /^monitor failed on node-1: not running \(ignored because on-fail is ignore\)/,
    );
    expect(cluster.core('node-1').state).toMatchObject({ blocked: [], settled: true });
    expect(countOf(cluster, 'web')).toBe(0);
  });

  it('counts once if the monitor first reports an error and then "not running"', () => {
    const cluster = Scene.started({ document: withWeb('operations: { monitor: { interval: 10s, on-fail: block } }') });
    const monitor = instanceHistory(cluster.core('node-1').state, 'web', 'node-1').find(
      ({ intervalMs }) => intervalMs > 0,
    );
    assert(monitor !== undefined, 'the resource is watched');
    for (const exitCode of [1, 7]) {
      cluster.host('node-1').manager?.take({
        type: 'recurring-report',
        operationId: monitor.id,
        resource: 'web',
        operation: 'monitor',
        intervalMs: monitor.intervalMs,
        expectedExitCode: 0,
        durationMs: 5,
        status: 'done',
        exitCode,
        exitReason: '',
        trigger: 'interval',
        detection: cluster.host('node-1').agents?.detection ?? null,
      });
      cluster.runFor(100);
    }
    expect(listFailures(cluster.core('node-2').state)).toMatchObject([{ resource: 'web', exitCode: 7 }]);
    expect(countOf(cluster, 'web')).toBe(1);
  });

  it('with on-fail: standby keeps all resources off the node until the failure expires', () => {
    const cluster = Scene.started({
      document: withWeb(
        'failure-timeout: 5min, operations: { monitor: { interval: 10s, on-fail: standby } }',
        'defaults: { stickiness: 0 }\nconstraints:\n  - { locate: service, prefer: node-1 }\n',
      ),
    });
    cluster.crash('web');
    cluster.runUntil(hasFailed(cluster, 'web'), 30_000, 'a failure');
    cluster.runFor(60_000);
    cluster.expectService('node-2');
    cluster.runFor(300_000);
    cluster.expectService('node-1');
  });

  it('with on-fail: standby shows the node in standby and names the cleanup that ends it', () => {
    const cluster = Scene.started({
      document: withWeb('operations: { monitor: { interval: 10s, on-fail: standby } }', ''),
    });
    cluster.crash('web');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
    cluster.settle();
    expect(cluster.core('node-2').status()).toMatchObject({
      nodes: [{ state: 'standby', standby: false }, { state: 'online' }],
    });
    expect(codedProblems(cluster.core('node-2').status())).toMatchObject([
      { code: 'NYX_CLUSTER_STANDBY_ON_FAIL', remedy: expect.stringMatching(/cleanup \w+ --node node-1$/) },
    ]);
    cluster.ask('node-2', { type: 'cleanup', resource: null, node: 'node-1' });
    cluster.settle();
    expect(cluster.core('node-2').status()).toMatchObject({ nodes: [{ state: 'online' }, {}] });
    expect(cluster.warnings('node-2')).toEqual([]);
  });

  it('counts once, even if the monitor reports it repeatedly before the resource is stopped', () => {
    const cluster = Scene.started({
      document: document('defaults: { migration-threshold: 3 }\n'),
      agent: ({ resource, operation }) => (resource === 'web' && operation === 'stop' ? { durationMs: 15_000 } : null),
    });
    cluster.crash('address');
    cluster.runUntil(hasFailed(cluster, 'address'), 30_000, 'a failure');
    cluster.settle();
    expect(countOf(cluster, 'address')).toBe(1);
    expect(cluster.placeOf('address')).toBe('node-1');
    cluster.crash('address');
    cluster.runUntil(() => countOf(cluster, 'address') === 2, 30_000, 'the second failure');
  });

  it('of an unmanaged resource is shown, but does not move the resource once it is managed again', () => {
    const cluster = Scene.started({ document: document('defaults: { migration-threshold: 1 }\n') });
    const configure = (text: string): void => {
      const command = { type: 'configure', document: text, origin: 'new.yaml', acceptDivergence: false } as const;
      expect(cluster.ask('node-1', command).refusal).toBeUndefined();
      cluster.settle();
    };
    configure(withWeb('is-managed: false', 'defaults: { migration-threshold: 1 }\n'));
    cluster.crash('web');
    cluster.runUntil(hasFailed(cluster, 'web'), 30_000, 'a failure');
    cluster.runFor(30_000);
    cluster.host('node-1').agents?.active.add('web');
    configure(document('defaults: { migration-threshold: 1 }\n'));
    cluster.runFor(30_000);
    cluster.settle();
    expect(countOf(cluster, 'web')).toBe(0);
    expect(cluster.placeOf('web')).toBe('node-1');
  });

  it('and its fail count are cleared when its own node reboots, but not when another node does', () => {
    const cluster = Scene.started();
    cluster.crash('web');
    cluster.runUntil(hasFailed(cluster, 'web'), 30_000, 'a failure');
    cluster.settle();
    cluster.lose('node-2');
    cluster.boot('node-2');
    cluster.settle();
    expect(countOf(cluster, 'web')).toBe(1);
    cluster.lose('node-1');
    cluster.boot('node-1');
    cluster.settle();
    expect(listFailures(cluster.core('node-2').state)).toEqual([]);
  });
});

describe('a start that fails with "not configured"', () => {
  it('moves the resource to the next node', () => {
    const cluster = Scene.started({
      agent: ({ operation, resource }, node) =>
        operation === 'start' && resource === 'web' && node === 'node-1' ? { exitCode: 6, takesEffect: false } : null,
    });
    cluster.expectService('node-2');
  });
});

describe('new metadata of an agent', () => {
  it('changes the timeouts of later operations and restarts no resource', () => {
    const timeouts: number[] = [];
    const cluster = Scene.started({
      agent: ({ operation, timeoutMs }) => {
        if (operation === 'start') timeouts.push(timeoutMs);
        return null;
      },
    });
    const before = [...cluster.log];
    const recommend = (name: string) => ({ name, timeoutMs: 300_000, intervalMs: null, depth: 0, role: null });
    const operations = ['start', 'monitor'].map(recommend);
    for (const agent of Object.keys(cluster.core('node-2').state.agents)) {
      cluster.host('node-2').manager?.take({ type: 'described', agents: { [agent]: { agent, operations } } });
      cluster.host('node-1').manager?.take({ type: 'described', agents: { [agent]: null } });
    }
    cluster.runFor(30_000);
    expect(cluster.log).toEqual(before);
    cluster.ask('node-1', { type: 'restart', resource: 'web' });
    cluster.settle();
    expect(timeouts.at(-1)).toBe(300_000);
  });
});
