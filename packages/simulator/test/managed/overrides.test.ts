/** Tests operator overrides: maintenance mode, stop and restart. */
import type { ClusterCommand } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const maintenance = (begins: boolean, scope: { nodes?: string[]; resources?: string[] } = {}): ClusterCommand => ({
  type: 'maintenance',
  begins,
  nodes: [],
  resources: [],
  ...scope,
});

/** Returns the agent operations, other than monitors, after the first `before` lines of the log. */
const doneSince = (cluster: Scene, before: number): readonly string[] => cluster.log.slice(before);

const statusOf = (cluster: Scene, id: string) =>
  cluster
    .core('node-2')
    .status()
    .resources.find((resource) => resource.id === id);

describe('maintenance mode', () => {
  it('for the cluster ignores a crashed resource, even across manager restarts, and recovers it afterward', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', maintenance(true));
    const before = cluster.log.length;
    cluster.crash('web');
    cluster.restartManager('node-1');
    cluster.restartManager('node-2');
    cluster.settle();
    cluster.runFor(60_000);
    expect(doneSince(cluster, before)).toEqual([]);
    expect(statusOf(cluster, 'web')).toMatchObject({ state: 'maintenance', activeOn: [], managed: false });
    cluster.ask('node-2', maintenance(false));
    cluster.settle();
    cluster.expectService('node-1');
    expect(doneSince(cluster, before)).toContain('start web node-1');
    expect(statusOf(cluster, 'web')?.state).toBe('started');
  });

  it('does not disturb running resources when it is turned on and off', () => {
    const cluster = Scene.started();
    const before = cluster.log.length;
    cluster.ask('node-1', maintenance(true));
    cluster.runFor(30_000);
    cluster.ask('node-1', maintenance(false));
    cluster.settle();
    expect(doneSince(cluster, before)).toEqual([]);
    cluster.crash('web');
    cluster.runFor(30_000);
    expect(doneSince(cluster, before)).toContain('start web node-1');
  });

  it.each([
    ['its resource', { resources: ['web'] }],
    ['its group', { resources: ['service'] }],
    ['its node', { nodes: ['node-1'] }],
  ])('for %s prevents recovery of a group member but does not affect other resources', (_, scope) => {
    const cluster = Scene.started({ document: document('  mail: { agent: "ocf:heartbeat:Dummy" }\n') });
    expect(cluster.placeOf('mail')).toBe('node-2');
    cluster.ask('node-1', maintenance(true, scope));
    cluster.crash('web');
    cluster.runFor(60_000);
    expect(cluster.placeOf('web')).toBeNull();
    cluster.ask('node-1', { type: 'stop', resource: 'mail' });
    cluster.settle();
    expect(cluster.placeOf('mail')).toBeNull();
    cluster.ask('node-1', maintenance(false, scope));
    cluster.settle();
    cluster.expectService('node-1');
  });

  it('prevents removing or restarting the resource', () => {
    const cluster = Scene.started({ document: document('  mail: { agent: "ocf:heartbeat:Dummy" }\n') });
    const without = { type: 'configure', document: document(), origin: 'new.yaml' } as const;
    cluster.ask('node-1', maintenance(true, { resources: ['mail'] }));
    expect(cluster.ask('node-1', without).refusal?.code).toBe('NYX_CLUSTER_RESOURCE_IN_USE');
    expect(cluster.ask('node-1', { type: 'restart', resource: 'mail' }).refusal?.code).toBe('NYX_CLUSTER_NOT_MANAGED');
    cluster.ask('node-1', maintenance(false));
    expect(cluster.ask('node-1', without).acceptance).toBeDefined();
  });
});

describe('a stop command', () => {
  it('lasts until a start command, across configuration changes and reboots, and reports its origin', () => {
    const cluster = Scene.started();
    cluster.ask('node-2', { type: 'stop', resource: 'service' });
    cluster.settle();
    cluster.ask('node-1', {
      type: 'configure',
      document: document('defaults: { stickiness: 7 }\n'),
      origin: 'new.yaml',
    });
    cluster.kill('node-1');
    cluster.kill('node-2');
    cluster.runFor(1000);
    cluster.boot();
    cluster.settle();
    expect(cluster.placeOf('web')).toBeNull();
    expect(statusOf(cluster, 'web')).toMatchObject({ state: 'stopped', why: expect.stringContaining('by node-2') });
    const { refusal } = cluster.ask('node-1', { type: 'start', resource: 'web' });
    expect(refusal).toMatchObject({
      code: 'NYX_CLUSTER_START_REFUSED',
      remedy: 'Start service instead: nyxctl start service',
    });
    cluster.ask('node-1', { type: 'start', resource: 'service' });
    cluster.settle();
    expect(cluster.placeOf('web')).not.toBeNull();
  });

  it('for a group member is undone by starting the group', () => {
    const cluster = Scene.started();
    cluster.ask('node-2', { type: 'stop', resource: 'web' });
    cluster.settle();
    expect([cluster.placeOf('address'), cluster.placeOf('web')]).toEqual(['node-1', null]);
    cluster.ask('node-2', { type: 'start', resource: 'service' });
    cluster.settle();
    cluster.expectService('node-1');
  });
});

describe('a restart command', () => {
  it.each([
    ['web', ['stop web node-1', 'start web node-1']],
    ['address', ['stop web node-1', 'stop address node-1', 'start address node-1', 'start web node-1']],
  ])('for %s restarts that resource and its dependents on the same node', (resource, done) => {
    const cluster = Scene.started();
    const before = cluster.log.length;
    expect(cluster.ask('node-2', { type: 'restart', resource }).acceptance).toBeDefined();
    cluster.settle();
    expect(doneSince(cluster, before)).toEqual(done);
  });

  it('for the whole service keeps it on its node, even if another node is preferred', () => {
    const preference = 'constraints: [{ locate: service, prefer: node-2 }]\ndefaults: { stickiness: 1000 }\n';
    const cluster = Scene.started({ document: document(preference) });
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-1' });
    cluster.settle();
    cluster.expectService('node-1');
    cluster.ask('node-1', { type: 'restart', resource: 'service' });
    cluster.settle();
    cluster.expectService('node-1');
  });

  it('settles only after the start phase, and reports resources that failed to start', () => {
    let isBroken = false;
    const cluster = Scene.started({
      agent: ({ operation, resource }) =>
        isBroken && operation === 'start' && resource === 'web' ? { exitCode: 1, takesEffect: false } : null,
    });
    isBroken = true;
    const { acceptance } = cluster.ask('node-2', { type: 'restart', resource: 'web' });
    const outcome = () => cluster.core('node-2').outcomeOf(acceptance?.seq ?? 0);
    cluster.runUntil(() => outcome().settled, 60_000, 'the end of the restart');
    expect(outcome().blocked.map(({ resource }) => resource)).toContain('web');
  });

  it('for a stopped resource is refused', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { type: 'stop', resource: 'web' });
    cluster.settle();
    expect(cluster.ask('node-1', { type: 'restart', resource: 'web' }).refusal?.code).toBe('NYX_CLUSTER_START_REFUSED');
  });
});
