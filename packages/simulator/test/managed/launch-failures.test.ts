/** Tests operations that never reach their agent, and the check of secrets before a configuration is committed. */
import { type ClusterCommand, reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const CHAT = '  chat: { agent: "ocf:heartbeat:Dummy", parameters: { token: { secret: team } } }\n';
const ONLY_ON_1 = 'constraints:\n  - { locate: chat, avoid: node-2, score: must }\n';
const WARNING = 'NYX_CLUSTER_LAUNCH_FAILED';

const configure = (extra: string): ClusterCommand => ({ type: 'configure', document: document(extra), origin: 'test' });
const statusOf = (cluster: Scene, resource: string) =>
  cluster
    .core('node-1')
    .status()
    .resources.find(({ id }) => id === resource);

describe('a configuration change that adds a secret', () => {
  it('is refused until every node that could run the resource has the secret', () => {
    const cluster = Scene.started();
    cluster.host('node-2').missingSecrets.add('team');
    expect(cluster.ask('node-1', configure(CHAT)).refusal).toMatchObject({
      code: 'NYX_HOST_SECRET_MISSING',
      message: expect.stringContaining('node-2 cannot read the secret team of chat'),
    });
    expect(cluster.core('node-1').state.committed.document).not.toContain('secret');
    cluster.host('node-2').missingSecrets.clear();
    expect(cluster.ask('node-1', configure(CHAT)).refusal).toBeUndefined();
    cluster.host('node-2').missingSecrets.add('team');
    expect(cluster.ask('node-1', configure(`${CHAT}defaults: { stickiness: 5 }\n`)).refusal).toBeUndefined();
  });

  it('does not need the secret on a node from which the resource is banned', () => {
    const cluster = Scene.started();
    cluster.host('node-2').missingSecrets.add('team');
    expect(cluster.ask('node-1', configure(CHAT + ONLY_ON_1)).refusal).toBeUndefined();
    cluster.settle();
    expect(cluster.placeOf('chat')).toBe('node-1');
    expect(cluster.warnings('node-1')).not.toContain(WARNING);
    expect(cluster.ask('node-1', configure(CHAT)).refusal?.code).toBe('NYX_HOST_SECRET_MISSING');
  });

  it('is checked on an absent node when that node joins, and is undone by removing the resource', () => {
    const cluster = Scene.started();
    cluster.lose('node-2');
    cluster.host('node-2').missingSecrets.add('team');
    cluster.ask('node-1', configure(CHAT));
    cluster.settle();
    cluster.boot('node-2');
    cluster.runUntil(() => cluster.warnings('node-1').includes(WARNING));
    cluster.settle();
    expect(statusOf(cluster, 'chat')).toMatchObject({ state: 'started', node: 'node-1' });
    cluster.ask('node-1', configure(''));
    cluster.settle();
    expect(cluster.warnings('node-1')).toEqual([]);
    expect(cluster.fenced).toHaveLength(1);
  });
});

describe('a stop that does not reach its agent', () => {
  it('leaves the resource running and blocked, sends one alert, and is retried when the cause is gone', () => {
    const cluster = Scene.started();
    cluster.host('node-1').unlaunchable.add('web');
    cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: false });
    cluster.runFor(80_000);
    cluster.expectService('node-1');
    expect(statusOf(cluster, 'web')).toMatchObject({
      state: 'blocked',
      activeOn: ['node-1'],
      why: expect.stringContaining('no space is left in /run'),
    });
    expect(cluster.alerts.filter((text) => text.includes('no space is left in /run'))).toHaveLength(1);
    cluster.host('node-1').unlaunchable.clear();
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
    expect(cluster.fenced).toEqual([]);
    expect(cluster.warnings('node-1')).not.toContain(WARNING);
  });

  it('has the reason of the latest check everywhere in the status, and one event for each reason', () => {
    const cluster = Scene.started();
    const host = cluster.host('node-1');
    host.missingAgents.add('web');
    host.unlaunchable.add('web');
    cluster.ask('node-2', { type: 'stop', resource: 'web' });
    cluster.runUntil(() => cluster.warnings('node-2').includes(WARNING));
    host.missingAgents.clear();
    cluster.runFor(20_000);
    const status = JSON.stringify(cluster.core('node-2').status());
    expect(status).toContain('no space is left in /run');
    expect(status).not.toContain('no such agent');
    const { journal } = reportingOf(cluster.core('node-2').state);
    expect(journal.filter(({ kind }) => kind === 'launch-failed')).toHaveLength(2);
  });

  it('is given as the reason for a later group member that has already stopped, until the node is fenced', () => {
    const cluster = Scene.started();
    cluster.host('node-1').unlaunchable.add('address');
    cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: false });
    cluster.runUntil(() => statusOf(cluster, 'web')?.why === 'it waits for address, whose agent node-1 cannot launch');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
  });
});

describe('a probe that does not reach its agent', () => {
  it('lets the node shut down, and the resource then counts as left running there', () => {
    const cluster = new Scene({ document: document(CHAT) });
    cluster.host('node-2').missingSecrets.add('team');
    cluster.boot();
    cluster.settle();
    cluster.expectService('node-1');
    cluster.ask('node-2', { type: 'leave', stopServices: true });
    cluster.runUntil(() => cluster.host('node-2').hasLeft);
    cluster.runFor(5000);
    expect(cluster.placeOf('chat')).toBeNull();
    cluster.kill('node-2');
    expect(cluster.ask('node-1', { type: 'recover', confirm: ['node-2'] }).refusal).toBeUndefined();
    cluster.runUntil(() => cluster.placeOf('chat') === 'node-1');
  });
});

describe('an agent that is missing', () => {
  function withoutAgent(): Scene {
    const cluster = Scene.started();
    cluster.host('node-1').missingAgents.add('web');
    return cluster;
  }

  it.each<[string, (cluster: Scene) => unknown]>([
    ['a cleanup', (cluster) => cluster.ask('node-1', { type: 'cleanup', resource: null, node: null })],
    ['a manager restart', (cluster) => cluster.restartManager('node-1')],
  ])('does not make a running resource count as stopped after %s', (_, probeAgain) => {
    const cluster = withoutAgent();
    probeAgain(cluster);
    cluster.runFor(20_000);
    cluster.expectService('node-1');
    expect(cluster.warnings('node-2')).toContain(WARNING);
    cluster.host('node-1').missingAgents.clear();
    cluster.runUntil(() => cluster.warnings('node-2').length === 0);
    expect(cluster.fenced).toEqual([]);
  });

  it('does not block a resource that ran there only before a reboot', () => {
    const cluster = withoutAgent();
    cluster.runFor(2000);
    cluster.kill('node-1', 'node-2');
    cluster.boot('node-1', 'node-2');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
  });
});

it.each([2, 3])('the owner restarts a resource that another of %i nodes cannot probe', (nodeCount) => {
  const cluster = Scene.started({ nodeCount });
  cluster.host('node-2').unlaunchable.add('web');
  cluster.restartManager('node-2');
  cluster.runUntil(() => cluster.warnings('node-1').includes(WARNING));
  cluster.crash('web');
  cluster.runUntil(() => cluster.placeOf('web') === 'node-1');
});

describe('the secret of a fence device', () => {
  const withSecret = (nodeCount: number): string =>
    document('', nodeCount).replaceAll('power_timeout: 3', 'power_timeout: 3, password: { secret: bmc }');

  it('must be readable on every node that may use the device', () => {
    const cluster = Scene.started();
    cluster.host('node-2').missingSecrets.add('bmc');
    const { refusal } = cluster.ask('node-1', { type: 'configure', document: withSecret(2), origin: 'test' });
    expect(refusal?.message).toContain('node-2 cannot read the secret bmc of power-1');
  });
});

it('another node runs the fence agent after it has failed on the DC', () => {
  const cluster = Scene.started({ nodeCount: 3, deviceWorks: () => false });
  const runners = new Set<string>();
  cluster.cluster.addChecker({
    property: 'records the runners',
    evaluations: 0,
    onFencing: ({ name }) => runners.add(name),
  });
  cluster.cut('node-3');
  cluster.runUntil(() => runners.has('node-1') && runners.has('node-2'));
});

it('a node does not own a resource that stopped during maintenance, because it may have been moved by hand', () => {
  const cluster = Scene.started();
  cluster.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: [] });
  cluster.settle();
  cluster.crash('web');
  cluster.host('node-2').unlaunchable.add('web');
  cluster.ask('node-1', { type: 'maintenance', begins: false, nodes: [], resources: [] });
  cluster.runUntil(() => cluster.placeOf('web') !== null);
  expect(cluster.fenced).toEqual(['fenced node-2 by node-1']);
});

it('the node that powered a host off also powers it on, because the DC may be unable to use the device', () => {
  const runners: string[] = [];
  const rebooting = document('', 3).replaceAll('action: off', 'action: reboot');
  const cluster = Scene.started({ nodeCount: 3, document: rebooting, deviceWorks: () => new Set(runners).size > 1 });
  let poweredOnBy: string | null = null;
  cluster.cluster.addChecker({
    property: 'records the runners',
    evaluations: 0,
    onFencing: ({ name }) => runners.push(name),
    onPowerOn: ({ name }) => {
      poweredOnBy = name;
    },
  });
  cluster.cut('node-3');
  cluster.runUntil(() => poweredOnBy !== null);
  expect(poweredOnBy).not.toBe(runners[0]);
  expect(poweredOnBy).toBe(runners.at(-1));
});
