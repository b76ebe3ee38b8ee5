/**
 * Tests how managers react to a conflicting peer that has its own quorum. Simulated rings never change their node
 * lists, so the tests inject the ring's reports.
 */
import { assert, nodeId } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { DETECTION_SKEW_MS } from '../../src/managed/scenario/ring-scenario.ts';
import { document } from './documents.ts';
import { codedProblems, Scene } from './scene.ts';

const FORMER = { node: nodeId(5), address: '10.1.0.5', isListed: false };
const STAYING = ['node-1', 'node-2', 'node-3', 'node-4'];

function find(scene: Scene, name: string, ...conflictingPeers: readonly (typeof FORMER)[]): void {
  const links = { links: [], refusedPeers: [], conflictingPeers, detectionSkewMs: DETECTION_SKEW_MS };
  const { manager } = scene.host(name);
  assert(manager, `${name} runs a manager`);
  manager.conflictingPeers = conflictingPeers;
  manager.take({ type: 'links', ...links });
}

/** Returns a four-node cluster from which a fifth node has been removed. */
function afterRemoval(): Scene {
  const scene = Scene.started({ nodeCount: 5 });
  scene.lose('node-5');
  const { refusal } = scene.ask('node-1', { type: 'configure', document: document('', 4), origin: 'test' });
  expect(refusal).toBeUndefined();
  scene.settle();
  return scene;
}

describe('a cluster from which a node was removed', () => {
  it('starts no resources after a full restart while any member sees the removed node with its own quorum', () => {
    const scene = afterRemoval();
    scene.kill(...STAYING);
    scene.boot(...STAYING);
    scene.runUntil(() => scene.host('node-3').manager !== null);
    scene.runFor(3000);
    find(scene, 'node-3', FORMER);
    scene.runFor(70_000);
    expect(scene.placeOf('disk')).toBeNull();
    for (const name of STAYING) {
      expect(codedProblems(scene.core(name).status())).toContainEqual({
        code: 'NYX_CLUSTER_FORMER_NODE',
        message: expect.stringContaining(`${name} is waiting: node-5 at 10.1.0.5`),
        remedy: expect.stringContaining('systemctl disable --now nyxd'),
      });
    }
    find(scene, 'node-3');
    scene.runUntil(() => scene.placeOf('web') !== null);
    expect(scene.fenced).toHaveLength(1);
  });

  it('only warns about that node if it is already running, and still fails over', () => {
    const scene = afterRemoval();
    for (const name of STAYING) find(scene, name, FORMER);
    expect(scene.warnings('node-2')).toContain('NYX_CLUSTER_FORMER_NODE');
    scene.lose('node-1');
    expect(scene.placeOf('web')).not.toBeNull();
  });
});

describe('the last survivor of two nodes', () => {
  it('does not resume alone after seeing its peer with a conflicting node list, even if the peer is now off', () => {
    const scene = Scene.started();
    scene.lose('node-2');
    scene.kill('node-1');
    scene.boot('node-1');
    scene.runFor(8000);
    find(scene, 'node-1', { node: nodeId(2), address: '10.1.0.2', isListed: true });
    scene.runFor(200_000);
    expect(scene.placeOf('disk')).toBeNull();
    expect(scene.warnings('node-1')).toContain('NYX_CLUSTER_FORMER_NODE');
    find(scene, 'node-1');
    scene.runUntil(() => scene.placeOf('web') === 'node-1');
  });
});
