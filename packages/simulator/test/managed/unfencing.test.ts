/**
 * Tests fabric fencing, which revokes a node's disk access but leaves it running: when a node is unfenced, and which
 * resources must stop first.
 */
import { expect, it } from 'vitest';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const DISK =
  'reservation: { agent: fence_disk, targets: [node-1, node-2], parameters: { devices: /dev/sdc }, unfence: true }';

/** A configuration of two nodes with a shared disk and no power fence device. */
const sharedDisk = document().replace(/fencing:(\n {2}.*)+/, `fencing:\n  ${DISK}`);
const started = (options: SceneOptions = {}): Scene => Scene.started({ document: sharedDisk, ...options });

const unfencings = ({ log }: Scene): readonly string[] => log.filter((line) => line.startsWith('unfenced'));

it('a node is unfenced after each boot, before any resource starts on it', () => {
  const cluster = started();
  expect(unfencings(cluster).toSorted()).toEqual(['unfenced node-1', 'unfenced node-2']);
  expect(cluster.log.indexOf('unfenced node-1')).toBeLessThan(cluster.log.indexOf('start disk node-1'));
  cluster.lose('node-1');
  cluster.expectService('node-2');
  cluster.boot('node-1');
  cluster.settle();
  expect(unfencings(cluster)).toHaveLength(3);
  cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-1' });
  cluster.settle();
  cluster.expectService('node-1');
});

it('nodes are unfenced again only if all managers restart, and resources keep running', () => {
  const cluster = started();
  cluster.restartManager('node-1');
  cluster.settle();
  expect(unfencings(cluster)).toHaveLength(2);
  cluster.restartManager('node-1');
  cluster.restartManager('node-2');
  cluster.settle();
  expect(unfencings(cluster)).toHaveLength(4);
  expect(cluster.log.filter((line) => line.startsWith('stop'))).toEqual([]);
});

it('a fabric-fenced node that kept running is unfenced on its return without disturbing the service', () => {
  const cluster = started();
  cluster.cut('node-1');
  cluster.runUntil(() => cluster.fenced.length > 0, 30_000, 'one node fenced');
  cluster.runFor(20_000);
  expect(cluster.fenced).toEqual(['fenced node-2 by node-1']);
  cluster.heal();
  cluster.settle();
  expect(unfencings(cluster)).toHaveLength(3);
  cluster.expectService('node-1');
  expect(cluster.core('node-1').state.devices.reservation?.distrustReason ?? null).toBeNull();
});

it('a node that was unfenced and is lost again is fenced again', () => {
  const cluster = started();
  cluster.cut('node-2');
  cluster.runUntil(() => cluster.fenced.length > 0, 30_000, 'node-2 fenced');
  cluster.heal();
  cluster.runUntil(() => unfencings(cluster).length === 3, 60_000, 'node-2 unfenced');
  cluster.settle();
  cluster.cut('node-2');
  cluster.runUntil(() => cluster.fenced.length > 1, 30_000, 'node-2 fenced again');
  expect(cluster.fenced).toEqual(['fenced node-2 by node-1', 'fenced node-2 by node-1']);
});

it('a node that may have been fabric-fenced restarts no resource, because another node may have taken over', () => {
  let works = true;
  const cluster = started({ deviceWorks: (target) => works || target !== 'node-2' });
  works = false;
  cluster.cut('node-1');
  cluster.runUntil(() => cluster.fenced.includes('fenced node-1 by node-2'), 30_000, 'the service node fenced');
  cluster.runUntil(() => runsOn(cluster, 'web', 'node-2'), 30_000, 'the service on node-2');
  const before = cluster.log.length;
  cluster.host('node-1').agents?.crashResource('web');
  cluster.runFor(10_000);
  expect(cluster.log.slice(before).filter((line) => /^start .* node-1$/.test(line))).toEqual([]);
});

it('resources left running on a fabric-fenced node are stopped on that node only', () => {
  const cluster = started({ nodeCount: 3, document: threeNodes() });
  cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-3' });
  cluster.settle();
  // Stall the manager, so that the node's resources keep running after it is partitioned.
  cluster.host('node-3').manager?.stall(60_000);
  cluster.cut('node-3');
  cluster.runUntil(() => GROUP.every((each) => runsOn(cluster, each, 'node-1')), 30_000, 'the service on node-1');
  expect(runsOn(cluster, 'web', 'node-3')).toBe(true);
  const before = cluster.log.length;
  cluster.heal();
  cluster.runUntil(() => unfencings(cluster).length === 4, 120_000, 'node-3 unfenced');
  cluster.settle();
  const since = cluster.log.slice(before).filter((line) => /^(start|stop) /.test(line));
  expect(since, cluster.trace()).toEqual(['stop web node-3', 'stop address node-3', 'stop disk node-3']);
  cluster.expectService('node-1');
});

it('a failed unfencing reports the error of the agent, and the service runs elsewhere', () => {
  let works = false;
  const cluster = started({ deviceWorks: (target) => works || target !== 'node-1' });
  cluster.expectService('node-2');
  const { nodes, verdict } = cluster.core('node-2').status();
  expect(nodes[0]?.pending).toContain('reservation conflict');
  expect(verdict.problems.map(({ code }) => code)).toContain('NYX_CLUSTER_UNFENCING_FAILS');
  works = true;
  cluster.runUntil(() => unfencings(cluster).includes('unfenced node-1'), 60_000, 'node-1 unfenced');
  cluster.settle();
  expect(cluster.core('node-2').status().nodes[0]?.pending).toBeNull();
  expect(cluster.warnings('node-2')).not.toContain('NYX_CLUSTER_UNFENCING_FAILS');
});

it('changing the disk list unfences every node again and stops no resource', () => {
  const cluster = started();
  const changed = sharedDisk.replace('/dev/sdc', '"/dev/sdc,/dev/sdd"');
  cluster.ask('node-1', { type: 'configure', document: changed, origin: 'test' });
  cluster.runUntil(() => unfencings(cluster).length === 4, 30_000, 'both unfenced again');
  cluster.settle();
  expect(cluster.log.filter((line) => line.startsWith('stop'))).toEqual([]);
  cluster.expectService('node-1');
});

it('a fabric-fenced node that cannot stop its resources needs a reboot, and the service keeps running elsewhere', () => {
  const cluster = started({
    nodeCount: 3,
    document: threeNodes(),
    agent: ({ operation }, node) =>
      operation === 'stop' && node === 'node-3' ? { exitCode: 1, takesEffect: false } : null,
  });
  cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-3' });
  cluster.settle();
  cluster.host('node-3').manager?.stall(60_000);
  cluster.cut('node-3');
  cluster.runUntil(() => runsOn(cluster, 'web', 'node-1'), 30_000, 'the service on node-1');
  cluster.heal();
  const pending = (): string => cluster.core('node-1').status().nodes[2]?.pending ?? '';
  cluster.runUntil(() => pending().includes('Reboot node-3'), 120_000, 'the advice to reboot');
  expect(unfencings(cluster)).toHaveLength(3);
  expect(cluster.warnings('node-1')).toContain('NYX_CLUSTER_UNFENCING_FAILS');
  for (const resource of GROUP) expect(runsOn(cluster, resource, 'node-1'), cluster.trace()).toBe(true);
  cluster.kill('node-3');
  cluster.boot('node-3');
  cluster.runUntil(() => unfencings(cluster).length === 4, 120_000, 'node-3 unfenced');
  cluster.settle();
  cluster.expectService('node-1');
});

it('a node fenced by a device that was since removed rejoins once it has stopped all resources', () => {
  const cluster = started({ nodeCount: 3, document: threeNodes() });
  cluster.cut('node-3');
  cluster.runUntil(() => cluster.fenced.length > 0, 30_000, 'node-3 fenced');
  cluster.settle();
  cluster.ask('node-1', { type: 'configure', document: document('', 3), origin: 'test' });
  cluster.heal();
  const node = () => cluster.core('node-1').status().nodes[2];
  cluster.runUntil(() => node()?.state === 'online' && node()?.pending === null, 60_000, 'node-3 taking part');
  cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-3' });
  cluster.settle();
  cluster.expectService('node-3');
});

it('a fabric-fenced node does not power off the surviving node', () => {
  const cluster = started({ document: document().replace('fencing:', `fencing:\n  ${DISK}`) });
  cluster.cut('node-2');
  cluster.runFor(30_000);
  expect(cluster.fenced).toEqual(['fenced node-2 by node-1']);
  cluster.expectService('node-1');
});

function threeNodes(): string {
  const device = DISK.replace('node-2]', 'node-2, node-3]');
  return document('', 3).replace(/fencing:(\n {2}.*)+/, `fencing:\n  ${device}`);
}

const runsOn = (cluster: Scene, resource: string, node: string): boolean =>
  cluster.host(node).agents?.active.has(resource) ?? false;
