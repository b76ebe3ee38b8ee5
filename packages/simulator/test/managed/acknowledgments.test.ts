/** Tests that an acknowledgment is durable, covers one cause, and ends with it. */
import { reportingOf } from '@nyx/crm/core';
import { expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';
import { agreedStatus, ON_DISK, PINNED, setSecondLink, spreadOut } from './verdict-scenes.ts';

const verdictOf = (scene: Scene) => agreedStatus(scene).verdict;
const UNFENCED = { document: document('', 2, { fencing: 'unfenced' }) };

function acknowledgeFirst(scene: Scene, reason = 'known') {
  const { id, summary } = verdictOf(scene).problems[0] ?? expect.fail();
  return { id, ...scene.ask('node-2', { type: 'acknowledge', id, summary }, reason) };
}

function setStandby(scene: Scene, type: 'standby' | 'unstandby'): void {
  scene.ask('node-1', { type, nodes: ['node-2'], stopServices: false });
}

function configure(scene: Scene, ...constraints: string[]): void {
  scene.ask('node-1', { type: 'configure', origin: 'test', document: spreadOut(...constraints).document ?? '' });
  for (const { name } of scene.cluster.hosts)
    scene.writeFile(name, scene.core('node-1').state.committed.documentDigest);
}

it('makes the cluster healthy, stays visible, survives restarts of the managers, and can be withdrawn', () => {
  const scene = Scene.started(spreadOut(PINNED));
  const { id } = acknowledgeFirst(scene);
  for (const { name } of scene.cluster.hosts) {
    scene.restartManager(name, 5000);
    scene.runFor(5000);
    expect(verdictOf(scene)).toMatchObject({
      state: 'healthy',
      severity: 'ok',
      problems: [{ id, acknowledgment: { reason: 'known' } }],
    });
  }
  scene.runFor(60_000);
  expect(scene.alerts).toEqual([]);
  scene.ask('node-1', { type: 'unacknowledge', id });
  expect(verdictOf(scene)).toMatchObject({ state: 'no-redundancy', problems: [{ id, acknowledgment: null }] });
});

it.each([
  ['missing fencing', UNFENCED],
  ['a pinned resource', spreadOut(PINNED)],
])('survives a power failure of all nodes directly after the reply, for %s', (_, options) => {
  const scene = Scene.started(options);
  acknowledgeFirst(scene);
  scene.kill(...scene.cluster.hosts.map(({ name }) => name));
  scene.boot();
  scene.settle();
  expect(verdictOf(scene)).toMatchObject({ severity: 'ok', problems: [{}] });
});

type Act = (scene: Scene) => unknown;

it.each<[string, typeof ON_DISK, Act, Act]>([
  [
    'a link fails again',
    ON_DISK,
    (scene) => setSecondLink(scene, 'down'),
    (scene) => [setSecondLink(scene, 'up'), setSecondLink(scene, 'down')],
  ],
  [
    'a resource fails again',
    ON_DISK,
    (scene) => [scene.crash('web'), scene.runFor(10_000)],
    (scene) => [scene.crash('web'), scene.runFor(10_000)],
  ],
  [
    'a node is put in standby again at once',
    ON_DISK,
    (scene) => setStandby(scene, 'standby'),
    (scene) => [setStandby(scene, 'unstandby'), setStandby(scene, 'standby')],
  ],
  [
    'another service is affected',
    spreadOut(),
    (scene) => configure(scene, PINNED),
    (scene) => configure(scene, PINNED, 'colocate: queue, with: backup'),
  ],
])('ends when %s', (_, options, cause, change) => {
  const scene = Scene.started(options);
  cause(scene);
  acknowledgeFirst(scene);
  expect(verdictOf(scene).severity).toBe('ok');
  change(scene);
  expect(verdictOf(scene)).toMatchObject({ severity: 'warning', problems: [{ acknowledgment: null }] });
  const { state } = scene.core('node-2');
  expect(state.acknowledgments).toEqual([]);
  expect(reportingOf(state).journal).toContainEqual(expect.objectContaining({ code: 'acknowledgment-ended' }));
});

it('does not hide the alert about a further loss of redundancy', () => {
  const scene = Scene.started(spreadOut(PINNED));
  scene.runUntil(() => scene.alerts.length === 1);
  acknowledgeFirst(scene);
  agreedStatus(scene);
  configure(scene, PINNED, 'locate: queue, avoid: node != node-2, score: must');
  scene.runUntil(() => scene.alerts.length === 2);
  expect(scene.alerts[1]).toContain('no other node takes over queue');
});

it.each<[string, Act]>([
  ['an outage', (scene) => scene.ask('node-1', { type: 'standby', nodes: 'all', stopServices: true })],
  ['failed fencing', (scene) => [scene.kill('node-3'), scene.runFor(10_000)]],
])('is refused for %s', (_, cause) => {
  const scene = Scene.started({ ...spreadOut(), deviceWorks: () => false });
  cause(scene);
  expect(acknowledgeFirst(scene).refusal?.message).toContain('cannot be acknowledged');
});

it('is refused without a reason', () => {
  expect(acknowledgeFirst(Scene.started(UNFENCED), ' ').refusal?.message).toContain('no reason');
});
