/** Tests how long a node of a two-node cluster delays fencing to let its peer win the fence race. */
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { DATA } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

describe('the node that does not run the service', () => {
  it('delays its takeover only if the peer still has power', () => {
    const took = (end: (cluster: Scene) => void): number => {
      const cluster = Scene.started();
      const beganMs = cluster.nowMs;
      end(cluster);
      cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 20_000, 'the service on node-2');
      return cluster.nowMs - beganMs;
    };
    const dead = took((cluster) => cluster.kill('node-1'));
    const silent = took((cluster) => cluster.restartRing('node-1', 60_000));
    expect(silent - dead).toBeGreaterThan(1500);
  });
});

it.each([4000, 6000, 8000, 10_000, 12_000, 14_000])(
  'the turns do not overlap if a node announces a restart of %i ms and is partitioned instead',
  (withinMs) => {
    const scene = Scene.started({ deviceMs: 2500 });
    scene.runFor(6000);
    scene.ask('node-2', { type: 'announce-restart', withinMs });
    scene.cut('node-2');
    scene.runFor(40_000);
    expect(scene.fenced).toHaveLength(1);
  },
);

it('a manager that resumes during a partition reports no outage of the instance that stays promoted on its node', () => {
  const scene = Scene.started({ document: document('', 2, { resources: [...GROUP, DATA] }) });
  scene.runFor(2000);
  scene.cut('node-2');
  scene.restartManager('node-1');
  scene.runFor(30_000);
  expect(scene.fenced).toEqual(['fenced node-2 by node-1']);
  expect(reportingOf(scene.core('node-1').state).journal.filter(({ kind }) => kind.startsWith('service-'))).toEqual([]);
});
