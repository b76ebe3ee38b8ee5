/** Tests that the replicated state keeps no facts about objects that a configuration change has removed or replaced. */
import { expect, it } from 'vitest';
import { replaceHost } from '../../src/managed/world/replaced-host.ts';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

function apply(scene: Scene, text: string): void {
  scene.ask('node-1', { type: 'configure', document: text, origin: 'nyx.yaml' });
  scene.settle();
  expect(scene.core('node-1').configurationDocument().document).toBe(text);
}

it.each([
  ['keeps its measured speed if only its action changes', 'action: off', 'action: reboot', 1],
  ['counts as never used if its parameters change', 'power_timeout: 3', 'power_timeout: 30', 0],
  ['counts as never used if its agent changes', 'fence_lab', 'fence_other', 0],
])('a fence device %s', (_, before, after, measurements) => {
  const scene = Scene.started();
  scene.ask('node-1', { type: 'fence', node: 'node-2', confirm: 'node-2' });
  scene.settle();
  const measured = () => scene.core('node-1').state.devices['power-2']?.offDurationsMs;
  expect(measured()).toHaveLength(1);
  apply(scene, document().replaceAll(before, after));
  expect(measured()).toHaveLength(measurements);
});

it.each([
  ['keeps its measured speed if its target reboots', false, 1],
  ['counts as never used if its target has a new host', true, 0],
])('a fence device %s', (_, isReplaced, measurements) => {
  const scene = Scene.started();
  scene.ask('node-1', { type: 'fence', node: 'node-2', confirm: 'node-2' });
  scene.settle();
  if (isReplaced) replaceHost(scene.cluster, scene.host('node-2'), new SeededRandom('new host'));
  scene.boot('node-2');
  scene.settle();
  expect(scene.core('node-1').state.devices['power-2']?.offDurationsMs).toHaveLength(measurements);
});

it('only the event log and the configuration history mention a removed resource or fence device', () => {
  const scene = Scene.started();
  apply(scene, document('  obsolete-mail: { agent: ocf:heartbeat:Dummy }\n').replace('power-2', 'obsolete-power'));
  const mentions = (): readonly string[] =>
    JSON.stringify(scene.core('node-1').state, (key, value) => (/^(journal|earlier)/.test(key) ? null : value)).match(
      /.{0,40}obsolete-\w+/g,
    ) ?? [];
  expect(mentions()).not.toEqual([]);
  apply(scene, document());
  expect(mentions()).toEqual([]);
});
