/** Tests that the status does not promise a takeover that the surviving node would have no authority for. */
import { expect, it } from 'vitest';
import { reloadRing } from '../../src/managed/world/differing-settings.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

function gapsAfterSettling(scene: Scene): readonly string[] | undefined {
  scene.runFor(10_000);
  return scene
    .core('node-1')
    .status()
    .takeoverGaps?.map(({ why }) => why);
}

it("failover is not ready while the active node's disk still records it as the last survivor", () => {
  const scene = Scene.started();
  scene.lose('node-2');
  scene.runFor(2000);
  scene.host('node-1').disk.condition = 'full';
  scene.boot('node-2');
  expect(gapsAfterSettling(scene)).toEqual([expect.stringContaining('node-1 could not write')]);
  scene.host('node-1').disk.condition = 'well';
  expect(gapsAfterSettling(scene)).toEqual([]);
});

it("failover is not ready while the other node's ring still counts the vote of a removed node", () => {
  const scene = Scene.started({ nodeCount: 3 });
  scene.lose('node-3');
  scene.ask('node-1', { type: 'configure', document: document(), origin: 'nyx.yaml' });
  expect(gapsAfterSettling(scene)).toEqual([expect.stringContaining('the ring on node-2')]);
  reloadRing(scene.host('node-1'));
  reloadRing(scene.host('node-2'));
  expect(gapsAfterSettling(scene)).toEqual([]);
});
