/** Waits of the manager that must end without an operator (docs/internals/crm/waits.md). */
import type { InputBody } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const NEVER_MS = 3_600_000;

it('an idle node that was unreachable and returns without a manager does not block a start forever', () => {
  const scene = Scene.started({ nodeCount: 3 });
  const conditionOfIdle = () => scene.core('node-1').state.nodes[2]?.condition;
  scene.cut('node-3');
  scene.runUntil(() => conditionOfIdle() === 'lost');
  scene.restartManager('node-3', NEVER_MS);
  scene.heal();
  scene.runUntil(() => conditionOfIdle() === 'manager-gone');
  scene.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
  scene.runUntil(() => scene.placeOf('web') === 'node-2', 60_000, 'the service on node-2');
});

it('the deadline of a node applies although each of its managers hangs in the round of synchronization', () => {
  const scene = Scene.started();
  const holder = scene.host('node-1');
  for (let attempt = 0; attempt < 3; attempt += 1) {
    scene.restartManager('node-1', 1000);
    scene.crash('web');
    scene.runFor(990);
    if (!holder.isPowered) break;
    scene.awaitRound('node-2', 'node-1');
    holder.manager?.stall(30_001);
    scene.runFor(30_000);
  }
  expect(scene.fenced).toEqual(['fenced node-1 by node-2']);
  scene.runUntil(() => scene.placeOf('web') === 'node-2');
});

/** Makes the node's readings of agent metadata hang. Returns the function that lets them finish. */
function holdMetadata(scene: Scene, node: string): () => void {
  const { manager } = scene.host(node);
  assert(manager, `${node} runs no manager`);
  const take = manager.take.bind(manager);
  const held: InputBody[] = [];
  manager.take = (input) => (input.type === 'described' ? void held.push(input) : take(input));
  return () => {
    manager.take = take;
    for (const input of held) take(input);
  };
}

it('plans do not wait for metadata whose only reading was lost in a merge', () => {
  const scene = Scene.started({ nodeCount: 3 });
  const [, , finishOnThird] = ['node-1', 'node-2', 'node-3'].map((node) => holdMetadata(scene, node));
  const changed = document('  extra: { agent: "ocf:heartbeat:Delay" }\n', 3);
  scene.ask('node-1', { type: 'configure', document: changed, origin: 'new.yaml' });
  scene.cut('node-3');
  scene.runUntil(() => !scene.core('node-3').quorate);
  finishOnThird?.();
  scene.runFor(100);
  scene.heal();
  scene.runUntil(() => scene.placeOf('extra') !== null);
});
