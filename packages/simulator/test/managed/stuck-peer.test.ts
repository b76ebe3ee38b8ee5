/** A node restarts its failed service, however long its peer is unable to join. */
import { describe, expect, it } from 'vitest';
import { WITNESS } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const [HOLDER, PEER] = ['node-1', 'node-2'];

/** The fence devices fail, so that fencing the peer cannot end the fault. */
function started(hasWitness: boolean, hasLinks: boolean): Scene {
  // The simulated watchdogs of a witness cannot observe the link layer.
  const witness = hasLinks ? { ...WITNESS, watchdogMs: null } : WITNESS;
  const scene = Scene.started({
    document: document('', 2, hasWitness ? { witness } : {}),
    deviceWorks: () => false,
    hasLinks,
  });
  if (hasWitness) scene.awaitWitness();
  return scene;
}

const hasRestarted = (scene: Scene) => (): boolean =>
  scene.log.includes(`stop web ${HOLDER}`) && scene.placeOf('web') === HOLDER;

describe.each([false, true])('with a witness: %s', (hasWitness) => {
  it.each([
    [1172, [HOLDER, PEER], 'online'],
    [548, [HOLDER, PEER], 'online'],
    [300, [HOLDER, PEER], 'lost'],
    [300, [HOLDER], 'lost'],
    [300, [PEER], 'lost'],
  ])('datagrams of more than %i bytes do not reach %j, and the peer is %s', (bytesMax, receivers, condition) => {
    const scene = started(hasWitness, true);
    for (const name of receivers) scene.cluster.ring.network.swallow(scene.host(name).id, bytesMax);
    scene.restartManager(PEER);
    scene.runFor(5000);
    scene.crash('web');
    scene.runUntil(hasRestarted(scene), 20_000, 'a restart');
    expect(scene.core(HOLDER).state.nodes.find(({ name }) => name === PEER)?.condition).toBe(condition);
    scene.heal();
    scene.settle();
  });

  it.each([
    ['crashes', 1],
    ['hangs until its supervisor kills it', 30_000],
  ])('each new manager of the peer joins the group and then %s', (_, lifetimeMs) => {
    const scene = started(hasWitness, false);
    for (let attempt = 0; attempt < 4; attempt += 1) {
      scene.restartManager(PEER, 0);
      scene.awaitRound(HOLDER, PEER);
      scene.host(PEER).manager?.stall(lifetimeMs + 1);
      if (attempt === 0) scene.crash('web');
      scene.runFor(lifetimeMs);
    }
    scene.restartManager(PEER, 10_000);
    scene.runUntil(hasRestarted(scene), 10_000, 'a restart');
  });
});

it('a ring does not wait forever to recover a message that a member cannot receive', () => {
  const scene = Scene.started({ nodeCount: 3, hasLinks: true });
  scene.cluster.ring.network.swallow(scene.host(PEER).id, 300);
  scene.submit(HOLDER, { type: 'cleanup', resource: null, node: null }, 'long '.repeat(100));
  scene.runFor(10);
  scene.kill('node-3');
  scene.runUntil(() => !scene.core(HOLDER).quorate, 10_000, 'a new ring');
});
