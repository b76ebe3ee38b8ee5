/** Tests that the exemptions of the checkers apply where the documents state an exception, and nowhere else. */
import { expect, it } from 'vitest';
import { verdictCheckers } from '../../src/managed/checkers/true-verdict.ts';
import { ReferenceCluster } from '../../src/managed/matrix/reference-cluster.ts';
import { WritingAgents } from '../../src/managed/scenario/writing-agents.ts';
import { SimulatedClients } from '../../src/managed/world/clients.ts';
import { WITNESS } from '../../src/managed/world/documents.ts';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';
import { PROFILES, timedScene } from './timed-scene.ts';

it.each(PROFILES)(
  'with timing: %s, a manager that misses messages on working links is found within seconds',
  (profile) => {
    const scene = timedScene(profile);
    scene.runFor(16_000);
    const manager = scene.host('node-2').manager ?? expect.fail();
    manager.takeFromRing = () => {};
    scene.submit('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false });
    expect(() => scene.runFor(5000)).toThrow('one DC and the same state');
  },
);

it('a disk that has not seen its peer is excused only while that peer is in standby', () => {
  const run = new ReferenceCluster('bmc', 'node-1');
  const { cluster, volume, active, idle } = run;
  run.ask({ type: 'stop', resource: 'data' });
  run.runFor(10_000);
  run.ask({ type: 'standby', nodes: [idle.name], stopServices: true });
  run.runFor(5000);
  volume.onPowerLoss(active);
  expect(volume.isProvablyCurrent(active, cluster.hosts)).toBe(false);
  run.ask({ type: 'unstandby', nodes: [idle.name] });
  run.runFor(5000);
  expect(volume.isProvablyCurrent(active, cluster.hosts)).toBe(true);
});

it('a disk that was up to date when DRBD stopped is excused only after its manager has restarted', () => {
  const run = new ReferenceCluster('bmc', 'node-1');
  const { cluster, volume, active, idle } = run;
  run.ask({ type: 'stop', resource: 'data' });
  run.runFor(10_000);
  run.ask({ type: 'standby', nodes: [idle.name], stopServices: true });
  run.runFor(5000);
  expect(volume.isProvablyCurrent(active, cluster.hosts)).toBe(true);
  cluster.crashManager(active, 100);
  run.runFor(5000);
  expect(volume.isProvablyCurrent(active, cluster.hosts)).toBe(false);
});

it('an order to reset is no failed fencing only while the restarted survivor waits for the witness', () => {
  const scene = Scene.started({
    document: document('', 2, { witness: WITNESS, fencing: 'none', hasClientProbe: true }),
  });
  scene.awaitWitness();
  new SimulatedClients(scene.cluster);
  scene.host('node-1').unlaunchable.add('all');
  scene.runFor(50_000);
  scene.submit('node-2', { type: 'fence', node: 'node-1', confirm: 'node-1' });
  scene.runUntil(() => scene.log.includes('reset node-1'));
  scene.runFor(2500);
  scene.restartManager('node-2');
  const survivor = scene.host('node-2');
  scene.runUntil(() => survivor.manager?.core.status().fencing.pending[0]?.state === 'no-device');
  const status = scene.core('node-2').status();
  const checker = verdictCheckers(scene.cluster).find(({ property }) => property.includes('never hides'));
  const judging = (change: Partial<typeof status>) => () =>
    checker?.onStatuses?.(new Map([[survivor, { ...status, ...change }]]));
  const pending = status.fencing.pending.map((each) => ({ ...each, state: 'running' as const }));
  expect(judging({})).not.toThrow();
  expect(judging({ witness: null })).toThrow('fencing of node-1 fails');
  expect(judging({ fencing: { ...status.fencing, pending } })).toThrow('fencing of node-1 fails');
  expect(judging({ verdict: { ...status.verdict, severity: 'warning' } })).toThrow('fencing of node-1 fails');
  scene.runFor(10_000);
});

it.each([
  ['may be lost if it was written during a partition', true],
  ['must last if it was written while the nodes were together', false],
])('without fencing, a permanent attribute %s', (_, isPartitioned) => {
  const scene = Scene.started({ document: document('', 2, { fencing: 'unfenced' }), isUnjudged: true });
  const writers = new WritingAgents(scene.cluster, new SeededRandom('attributes'));
  scene.cluster.addChecker(writers);
  if (isPartitioned) scene.cut('node-2');
  scene.runFor(5000);
  writers.begin(scene.nowMs + 50_000);
  scene.runFor(55_000);
  scene.heal();
  scene.runFor(20_000);
  for (const owner of ['node-1', 'node-2'])
    scene.write(owner, { scope: 'permanent', owner, name: 'permanent-word', value: 'other', delayMs: null });
  scene.runFor(1000);
  if (isPartitioned) expect(() => writers.atRest()).not.toThrow();
  else expect(() => writers.atRest()).toThrow('permanent-word');
});
