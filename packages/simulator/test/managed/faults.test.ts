/** Tests the response to a replica that cannot be trusted. The cluster scripts cover differing replicas and loss of quorum. */
import type { Environment } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { corrupt, tolerateFaults } from '../../src/managed/world/corruption.ts';
import { document } from './documents.ts';
import { codedProblems, Scene } from './scene.ts';

const CODE = 'NYX_CLUSTER_STATE_INCONSISTENT';
const CLEANUP = { type: 'cleanup', resource: null, node: null } as const;
const NODES = ['node-1', 'node-2'];

const untilFrozen = (cluster: Scene): void =>
  cluster.runUntil(() => NODES.every((name) => cluster.warnings(name).includes(CODE)), 15_000, 'a frozen cluster');

function withFaultOn(name: string): Scene {
  const cluster = Scene.started();
  corrupt(cluster.cluster, cluster.host(name), 'lineage');
  cluster.submit(name, CLEANUP);
  untilFrozen(cluster);
  return cluster;
}

/** Restarts the manager of a node with a release that has a bug. */
function install(cluster: Scene, name: string, bug: (environment: Environment) => Partial<Environment>): void {
  tolerateFaults(cluster.cluster);
  cluster.host(name).release = (environment) => ({ ...environment, ...bug(environment) });
  cluster.restartManager(name);
}

describe('a message that makes every replica throw', () => {
  it('ends no manager and stops no resource, and a cleanup makes the cluster usable again', () => {
    const cluster = new Scene();
    for (const name of NODES) {
      install(cluster, name, ({ readDocument }) => ({
        readDocument: (text, origin) => (origin === 'poison.yaml' ? JSON.parse('{') : readDocument(text, origin)),
      }));
    }
    cluster.boot();
    cluster.settle();
    const before = [...cluster.log];
    cluster.submit('node-1', { type: 'configure', document: `${document()}# new\n`, origin: 'poison.yaml' });
    untilFrozen(cluster);
    expect(cluster.ask('node-2', { type: 'stop', resource: 'service' }).refusal?.code).toBe(CODE);
    expect(cluster.ask('node-2', CLEANUP).acceptance?.restartsManager).toBe(true);
    cluster.runUntil(() => NODES.every((name) => cluster.host(name).manager?.core.fault === null));
    cluster.settle();
    expect(cluster.log).toEqual(before);
    expect(cluster.ask('node-2', { type: 'stop', resource: 'service' }).refusal).toBeUndefined();
  });
});

describe('a node whose replica breaks an invariant', () => {
  it('sends an alert, keeps its last good state on disk, stays under the watchdog, and recovers nothing', () => {
    const cluster = withFaultOn('node-1');
    const before = [...cluster.log];
    cluster.crash('web');
    cluster.runFor(20_000);
    expect(cluster.log).toEqual(before);
    expect(cluster.alerts.join()).toContain('on node-1 is inconsistent');
    expect(cluster.core('node-2').status().takeoverGaps).toBeNull();
    expect(cluster.onDisk('node-1')?.committed.lineage).toHaveLength(1);
    expect(withFaultOn('node-2').core('node-2').mayRunSomething()).toBe(true);
  });

  it('is fenced when it is lost, and its healthy peer takes over', () => {
    const cluster = withFaultOn('node-1');
    cluster.cut('node-1');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
    expect(cluster.fenced).toEqual(['fenced node-1 by node-2']);
  });

  it('can be fenced by an operator, even as the DC', () => {
    const cluster = withFaultOn('node-1');
    cluster.submit('node-2', { type: 'fence', node: 'node-1', confirm: 'node-1' });
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
  });

  it('stops its resources when it shuts down', () => {
    const cluster = withFaultOn('node-1');
    expect(cluster.ask('node-1', { type: 'leave', stopServices: false }).refusal?.code).toBe(CODE);
    cluster.submit('node-1', { type: 'leave', stopServices: true });
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
    expect(cluster.fenced).toEqual([]);
  });
});

it.each<[string, (environment: Environment) => Partial<Environment>]>([
  [
    'cannot read the current configuration',
    ({ readDocument }) => ({
      readDocument: (text, origin) =>
        readDocument(origin === 'the current configuration' ? 'unknown: 1' : text, origin),
    }),
  ],
  [
    'is malformed at',
    ({ readSnapshot }) => ({ readSnapshot: (text) => readSnapshot(text.replace('"overrides":[]', '"overrides":1')) }),
  ],
])('a joining node reports on every member: %s', (words, bug) => {
  const cluster = Scene.started();
  install(cluster, 'node-2', bug);
  cluster.runUntil(() => cluster.host('node-2').manager !== null);
  untilFrozen(cluster);
  expect(codedProblems(cluster.core('node-1').status())[0]?.message).toContain(words);
  cluster.expectService('node-1');
});
