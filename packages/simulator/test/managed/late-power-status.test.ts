/** Tests the power status queries about a member that is silent, while a slow timing profile still waits for it. */
import type { AgentWork } from '@nyx/crm/core';
import { expect, it } from 'vitest';
import type { Scene } from './scene.ts';
import { LINKS, pollLinks, timedScene } from './timed-scene.ts';

/** Records the agent work of the given type, with its host and time. */
function record(scene: Scene, type: AgentWork['type']) {
  const seen: { readonly host: string; readonly atMs: number }[] = [];
  scene.cluster.addChecker({
    property: 'no property: this checker only records',
    evaluations: 0,
    onStep({ name }, _, { agents }) {
      for (const work of agents) if (work.type === type) seen.push({ host: name, atMs: scene.nowMs });
    },
  });
  return seen;
}

function cut(scene: Scene, from: string, to: string): void {
  for (const link of LINKS) scene.cluster.ring.network.cut(scene.host(from).id, scene.host(to).id, link);
}

it.each([
  ['vm', 2000],
  ['vm', 25_000],
  ['wide-area', 1000],
] as const)('with timing: %s, a device that reports off %i ms late ends the wait', (profile, lateMs) => {
  let says: 'on' | null = 'on';
  const scene = timedScene(profile, { deviceSays: () => says });
  pollLinks(scene);
  const orders = record(scene, 'fence');
  scene.kill('node-1');
  scene.runFor(lateMs);
  says = null;
  scene.runUntil(() => scene.placeOf('web') === 'node-2', 1500, 'the takeover');
  expect(orders).toEqual([]);
});

it('a host is queried only once its kernel has stopped answering', () => {
  const scene = timedScene('vm');
  const queries = record(scene, 'ask-power');
  scene.cluster.crashRing(scene.host('node-1'));
  scene.runFor(5000);
  expect(queries).toEqual([]);
  scene.kill('node-1');
  scene.runUntil(() => scene.placeOf('web') === 'node-2', 2000, 'the takeover');
});

it('a repeated query that reports off does not count for a host that is still heard', () => {
  let says: 'off' | null = null;
  const scene = timedScene('vm', { deviceSays: (target) => (target === 'node-1' ? says : null), deviceMs: 400 });
  const queries = record(scene, 'ask-power');
  cut(scene, 'node-2', 'node-1');
  scene.runFor(2000);
  says = 'off';
  scene.runFor(20_000);
  expect(queries.filter(({ host }) => host === 'node-2').length).toBeGreaterThan(10);
  expect(scene.fenced).toEqual([]);
});

it('the queries are paced, and end when the member responds', () => {
  const scene = timedScene('vm');
  const queries = record(scene, 'ask-power');
  cut(scene, 'node-1', 'node-2');
  scene.runFor(10_000);
  scene.heal();
  scene.runFor(10_000);
  expect(queries.filter(({ host }) => host === 'node-1')).toHaveLength(10);
});

it.each([100, 2000, 60_000])('no query that takes %i ms is pending when the order is due', (answerMs) => {
  const scene = timedScene('vm');
  const { cluster } = scene;
  const { power } = cluster.behavior;
  cluster.behavior.power = (target, isCheck) => ({ ...power(target, isCheck), ...(!isCheck && { answerMs }) });
  const pending = new Set<number>();
  let pendingAtLoss: readonly number[] | null = null;
  cluster.addChecker({
    property: 'no property: this checker only records',
    evaluations: 0,
    onStep({ name }, input, { agents }) {
      if (name !== 'node-1') return;
      if (input.type === 'group') pendingAtLoss ??= [...pending];
      if (input.type === 'power-known') pending.delete(input.question);
      for (const work of agents) if (work.type === 'ask-power') pending.add(work.question);
    },
  });
  cut(scene, 'node-1', 'node-2');
  scene.runUntil(() => scene.fenced.length > 0);
  expect(pendingAtLoss).toEqual([]);
  expect(scene.fenced).toEqual(['fenced node-2 by node-1']);
});
