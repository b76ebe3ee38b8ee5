/** Tests the predictions for a promotable resource whose agent scores a replica only once the primary is gone. */
import { expect, it } from 'vitest';
import { DATA } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';
import { agreedStatus } from './verdict-scenes.ts';

const MARIADB = '"ocf:heartbeat:mariadb"';
const DRBD = '"ocf:linbit:drbd", parameters: { drbd_resource: r0 }';

function started(agent: string, replicaScore: string | null, constraint = ''): Scene {
  const text = document(constraint, 2, { resources: [...GROUP, DATA] })
    .replace(/.*locate: promoted.*\n/g, '')
    .replace('"ocf:linbit:drbd"', agent);
  const scene = Scene.started({ document: text, writesScores: true });
  for (const [owner, value] of Object.entries({ 'node-1': '100', 'node-2': replicaScore }))
    if (value !== null) scene.write(owner, { scope: 'transient', owner, name: `master-${DATA}`, value, delayMs: null });
  scene.settle();
  return scene;
}

const standbyRefusal = (scene: Scene) =>
  scene.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: false }).refusal?.message;

it('is healthy and sends no alert, but promises no takeover and asks before a standby', () => {
  const scene = started(MARIADB, null);
  scene.runFor(120_000);
  const { verdict, services, takeoverGaps } = agreedStatus(scene);
  expect(verdict).toMatchObject({
    state: 'healthy',
    takeover: expect.stringMatching(/^The failover of service is uncertain/),
  });
  expect(services).toMatchObject([{ takeoverNode: null }]);
  expect(takeoverGaps).toMatchObject([{ node: 'node-1', uncertain: true }]);
  expect(scene.alerts).toEqual([]);
  expect(standbyRefusal(scene)).toMatch(
    /^the services might stop with node-1 in standby: .* no promotion score on node-2/,
  );
  expect(scene.ask('node-2', { type: 'test-failover', node: 'node-1' }).refusal).toBeUndefined();
});

it.each([
  ['a negative score', MARIADB, '-1000000', ''],
  ['a DRBD replica without a score', DRBD, null, ''],
  ['a dependent that cannot move', MARIADB, null, '  - { locate: web, avoid: node-2, score: must }\n'],
])('has no redundancy with %s', (_, agent, score, constraint) => {
  const scene = started(agent, score, constraint);
  expect(agreedStatus(scene).verdict).toMatchObject({ state: 'no-redundancy', takeover: null });
  expect(standbyRefusal(scene)).toContain('would have no node');
});
