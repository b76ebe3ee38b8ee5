/**
 * Tests the `maintenance` setting: no resource is touched while it is set, and afterward resources are probed again and
 * recovered.
 */
import type { ClusterCommand } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { WITNESS } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const KEPT = 'maintenance: true\n';

const configuring = (text: string): ClusterCommand => ({ type: 'configure', document: text, origin: 'new.yaml' });
const apply = (cluster: Scene, text: string) => cluster.ask('node-2', configuring(text));

const inMaintenance = (): Scene => {
  const cluster = Scene.started();
  apply(cluster, document(KEPT));
  cluster.settle();
  return cluster;
};

describe('a cluster in maintenance mode', () => {
  it('does not recover a crashed resource until maintenance ends', () => {
    const cluster = inMaintenance();
    cluster.crash('web');
    cluster.runFor(60_000);
    expect(cluster.placeOf('web')).toBeNull();
    apply(cluster, document());
    cluster.settle();
    cluster.expectService('node-1');
  });

  it('does not fence a lost node automatically', () => {
    const cluster = inMaintenance();
    cluster.kill('node-1');
    cluster.runFor(60_000);
    expect(cluster.log.filter((line) => /^(fenced|start|stop).*/.test(line)).slice(3)).toEqual([]);
  });

  it('starts no resources when it boots', () => {
    const cluster = new Scene({ document: document(KEPT) });
    cluster.boot();
    cluster.settle();
    expect(cluster.placeOf('web')).toBeNull();
    expect(cluster.log.filter((line) => line.startsWith('start'))).toEqual([]);
  });
});

describe('a node in maintenance mode', () => {
  it('keeps its resources untouched until maintenance ends', () => {
    const cluster = Scene.started();
    apply(cluster, document().replace('node-1: { id: 1,', 'node-1: { maintenance: true, id: 1,'));
    cluster.settle();
    cluster.crash('web');
    cluster.runFor(30_000);
    expect([cluster.placeOf('disk'), cluster.placeOf('web')]).toEqual(['node-1', null]);
    apply(cluster, document());
    cluster.settle();
    cluster.expectService('node-1');
  });
});

describe('commands on a running resource that is not managed', () => {
  const onNode = document().replace('node-1: { id: 1,', 'node-1: { maintenance: true, id: 1,');
  it.each<readonly [string, ClusterCommand, string]>([
    ['the cluster, in the configuration', configuring(document(KEPT)), 'nyxctl config edit'],
    ['its node, in the configuration', configuring(onNode), 'nyxctl config edit'],
    ['its node, by command', { type: 'maintenance', begins: true, nodes: ['node-1'], resources: [] }, 'off node-1'],
  ])('give the same answer for every source of maintenance mode: %s', (_, begin, remedy) => {
    const cluster = Scene.started();
    cluster.ask('node-2', begin);
    for (const type of ['restart', 'stop'] as const) {
      expect(cluster.ask('node-2', { type, resource: 'web' }).refusal).toMatchObject({
        code: 'NYX_CLUSTER_NOT_MANAGED',
        remedy: expect.stringContaining(remedy),
      });
    }
    expect(cluster.ask('node-2', { type: 'start', resource: 'web' }).acceptance?.isUnchanged).toBe(true);
  });

  it('undo an earlier stop only for the time after maintenance mode', () => {
    const cluster = Scene.started();
    cluster.ask('node-2', { type: 'stop', resource: 'web' });
    cluster.ask('node-2', configuring(document(KEPT)));
    const { acceptance } = cluster.ask('node-2', { type: 'start', resource: 'web' });
    expect(acceptance?.summary).toContain('once it is managed again');
  });
});

const OVER: ClusterCommand = { type: 'maintenance', begins: false, nodes: [], resources: [] };

describe.each([
  ['two nodes', 2, {}],
  ['three nodes', 3, {}],
  ['two nodes with a witness', 2, { witness: WITNESS }],
])('the commands of `nyxctl cluster stop` on %s', (_, nodeCount, terms) => {
  it.each([
    ['a power cut', 'same'],
    ['a power cut', 'reverse'],
    ['a shutdown', 'same'],
    ['a shutdown', 'reverse'],
  ])('fence and start nothing after %s of each host and slow boots in the %s order', (end, order) => {
    const cluster = Scene.started({ nodeCount, document: document('', nodeCount, terms) });
    const names = cluster.cluster.hosts.map(({ name }) => name);
    const run = (command: ClusterCommand): void => {
      expect(cluster.ask('node-1', command).refusal).toBeUndefined();
      cluster.runFor(10_000);
    };
    cluster.runFor(10_000);
    const { length } = cluster.log;
    run({ type: 'standby', nodes: 'all', stopServices: true });
    run({ ...OVER, begins: true });
    run({ type: 'unstandby', nodes: 'all' });
    for (const name of names) {
      if (end === 'a shutdown') cluster.submit(name, { type: 'leave', stopServices: true });
      cluster.runFor(20_000);
      cluster.kill(name);
    }
    for (const name of order === 'same' ? names : names.toReversed()) {
      cluster.boot(name);
      cluster.runFor(30_000);
    }
    expect(cluster.log.slice(length)).toEqual(GROUP.toReversed().map((resource) => `stop ${resource} node-1`));
    run(OVER);
    cluster.expectService('node-1');
    expect(cluster.fenced).toEqual([]);
  });
});

describe('the survivor of two nodes, with all resources unmanaged', () => {
  it.each<readonly [string, ClusterCommand, ClusterCommand]>([
    ['a command for the cluster', { ...OVER, begins: true }, OVER],
    ['a command for all resources', { ...OVER, begins: true, resources: [...GROUP] }, OVER],
    ['the configuration', configuring(document(KEPT)), configuring(document())],
    ['is-managed', configuring(document('defaults: { is-managed: false }\n')), configuring(document())],
  ])('fences the lost node first when resources become managed again: %s', (_, begin, end) => {
    const cluster = Scene.started();
    expect(cluster.ask('node-2', begin).refusal).toBeUndefined();
    cluster.settle();
    cluster.kill('node-1');
    cluster.runFor(60_000);
    expect(cluster.fenced).toEqual([]);
    expect(cluster.ask('node-2', end).refusal).toBeUndefined();
    expect(cluster.fenced).toEqual(['fenced node-1 by node-2']);
    cluster.settle();
    cluster.expectService('node-2');
  });

  it('refuses other changes and explains how to fence the lost node', () => {
    const cluster = inMaintenance();
    cluster.kill('node-1');
    cluster.runFor(60_000);
    const { refusal } = cluster.ask('node-2', { type: 'unstandby', nodes: 'all' });
    expect(refusal).toMatchObject({
      code: 'NYX_CLUSTER_PEER_LOST',
      remedy: expect.stringContaining('nyxctl node fence node-1 --confirm=node-1'),
    });
    expect(cluster.ask('node-2', { type: 'fence', node: 'node-1', confirm: 'node-1' }).refusal).toBeUndefined();
    cluster.settle();
    expect(cluster.ask('node-2', { type: 'unstandby', nodes: 'all' }).refusal).toBeUndefined();
  });

  it('is the only survivor if both sides of a partition end maintenance mode', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { ...OVER, begins: true });
    cluster.settle();
    cluster.cut('node-1');
    cluster.runFor(10_000);
    for (const name of ['node-1', 'node-2']) cluster.submit(name, OVER);
    cluster.runUntil(() => cluster.fenced.length > 0, 60_000, 'a fenced node');
    cluster.runFor(10_000);
    expect(cluster.fenced).toHaveLength(1);
    cluster.settle();
    // The turns have alternated since the partition began, so either node can be the next.
    cluster.expectService(cluster.host('node-1').isPowered ? 'node-1' : 'node-2');
  });

  it('ends maintenance mode on both nodes if the lost node returns before it can be fenced', () => {
    const cluster = Scene.started({ deviceWorks: () => false });
    cluster.ask('node-1', { ...OVER, begins: true });
    cluster.settle();
    cluster.cut('node-1');
    cluster.runFor(10_000);
    const request = cluster.submit('node-2', OVER);
    cluster.runFor(10_000);
    expect(request.answer).toBeNull();
    cluster.heal();
    cluster.settle();
    expect(request.answer).toHaveProperty('acceptance');
    expect(cluster.core('node-1').state.committed.overrides).toEqual([]);
    expect(cluster.core('node-2').state.committed.overrides).toEqual([]);
  });
});
