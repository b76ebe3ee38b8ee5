/** Tests the choice among a node's fencing levels, the announced wait, and the measurement of a device. */
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

function sceneWithPdus(nodeCount = 2, change = (text: string) => text): Scene {
  const scene = Scene.started({ nodeCount, document: change(document('', nodeCount, { levels: { pdus: 2 } })) });
  scene.runFor(15_000);
  return scene;
}

const attemptsOf = (scene: Scene, node: string) =>
  reportingOf(scene.core(node).state).journal.flatMap(({ kind, data }) =>
    kind === 'fencing-started' ? data.device : [],
  );

/** Freezes a host. Returns the virtual time until `survivor` starts its first fence agent. */
function waitAfterFreezing(scene: Scene, frozen: string, survivor: string): number {
  const { cluster } = scene;
  const frozenMs = cluster.queue.nowMs;
  cluster.stall(cluster.host(frozen), 300_000, false);
  scene.runUntil(() => attemptsOf(scene, survivor).length > 0);
  return cluster.queue.nowMs - frozenMs;
}

describe('the first attempt to fence a lost node', () => {
  it.each([
    ['the BMC if it answers', 2, 'node-1', 'node-2', null, 'power-1'],
    ['the PDUs if the BMC is dead', 2, 'node-1', 'node-2', 'power', 'pdu-a-1'],
    ['the PDUs if the BMC is dead, also in the first turn', 2, 'node-2', 'node-1', 'power', 'pdu-a-2'],
    ['the PDUs if the BMC is dead, also without a fence race', 3, 'node-1', 'node-2', 'power', 'pdu-a-1'],
    ['the BMC if one PDU is dead', 2, 'node-1', 'node-2', 'pdu-b', 'power-1'],
  ])('uses %s, after the wait that the status announced', (_, nodeCount, frozen, survivor, dead, device) => {
    const scene = sceneWithPdus(nodeCount);
    const announcedMs = scene.core(survivor).status().fencing.delay.ms;
    if (dead) scene.cluster.devices.disconnect(null, frozen, dead);
    expect(Math.abs(waitAfterFreezing(scene, frozen, survivor) - announcedMs)).toBeLessThan(1000);
    expect(attemptsOf(scene, survivor)).toEqual([device]);
  });

  it('stays in its turn although the dead BMC usually takes many seconds to answer', () => {
    const scene = sceneWithPdus();
    for (const node of ['node-1', 'node-2'])
      for (let count = 0; count < 9; count++)
        scene
          .host(node)
          .manager?.take({ type: 'device-checked', device: 'power-2', working: true, reason: '', durationMs: 7000 });
    scene.runFor(100);
    scene.cluster.devices.disconnect(null, 'node-2', 'power');
    expect(waitAfterFreezing(scene, 'node-2', 'node-1')).toBeLessThan(8000);
  });

  it('uses the PDUs without a grace period, too', () => {
    const scene = sceneWithPdus(3, (text) => `${text}options: { fencing-grace-period: 0s }\n`);
    scene.cluster.devices.disconnect(null, 'node-1', 'power');
    waitAfterFreezing(scene, 'node-1', 'node-2');
    expect(attemptsOf(scene, 'node-2')).toEqual(['pdu-a-1']);
  });

  it('uses the PDUs while an earlier order to power the host on is unsettled, too', () => {
    const scene = sceneWithPdus(3, (text) => text.replaceAll('3 }, action: off', '50 }, action: reboot'));
    const { behavior, devices } = scene.cluster;
    const { device: works } = behavior;
    scene.ask('node-1', { type: 'fence', node: 'node-3', confirm: 'node-3' });
    scene.runUntil(() => !scene.host('node-3').isPowered);
    behavior.device = () => ({ cutMs: null, answerMs: 50, succeeds: false });
    scene.runUntil(() => scene.core('node-1').state.nodes[2]?.fencing?.unsettled?.action === 'on');
    behavior.device = works;
    scene.boot('node-3');
    scene.runFor(5000);
    devices.disconnect(null, 'node-3', 'power');
    scene.cluster.stall(scene.host('node-3'), 300_000, false);
    scene.runUntil(() => !scene.host('node-3').isPowered);
    expect(attemptsOf(scene, 'node-1')).toEqual(['power-3', 'pdu-a-3']);
  });

  it('keeps the order of a first level that has no status action', () => {
    const scene = sceneWithPdus(3);
    const { behavior } = scene.cluster;
    const { power } = behavior;
    behavior.power = (target, isCheck, device) => ({ ...power(target, isCheck), succeeds: device !== 'power-1' });
    scene.runFor(140_000);
    waitAfterFreezing(scene, 'node-1', 'node-2');
    expect(attemptsOf(scene, 'node-2')).toEqual(['power-1']);
  });
});

it('tries a level that does not answer once the level that answers has failed to switch the power', () => {
  const scene = sceneWithPdus(3);
  const { behavior } = scene.cluster;
  const { device: works, power } = behavior;
  behavior.power = (target, isCheck, device) => ({ ...power(target, isCheck), succeeds: device !== 'power-1' });
  behavior.device = (target, device) =>
    device === 'pdu-a-1' ? { cutMs: null, answerMs: 50, succeeds: false } : works(target);
  waitAfterFreezing(scene, 'node-1', 'node-2');
  scene.runUntil(() => !scene.host('node-1').isPowered);
  expect(attemptsOf(scene, 'node-2')).toEqual(['pdu-a-1', 'power-1']);
});

it("adds the first device's delay to the turn of every level", () => {
  const slowPdu = (text: string) => text.replace(/(pdu-a-2:.*power_timeout:) 3/, '$1 9');
  const delayOf = (change: (text: string) => string) =>
    sceneWithPdus(2, change).core('node-2').status().fencing.delay.ms;
  const delayed = (text: string) => slowPdu(text).replace('power-2: { ', 'power-2: { delay: 4s, ');
  expect(delayOf(delayed) - delayOf(slowPdu)).toBe(4000);
});

describe('the measurement of a fence device', () => {
  const measure = { type: 'measure-fencing', node: 'node-2', device: 'pdu-a-2' } as const;
  function sceneInStandby(nodeCount = 2): Scene {
    const scene = sceneWithPdus(nodeCount);
    scene.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false });
    scene.settle();
    return scene;
  }

  it('is refused unless the node is in standby', () => {
    expect(sceneWithPdus().ask('node-1', measure).refusal?.message).toContain('in standby');
  });

  it('is refused on the node itself, and for a device that is never used alone', () => {
    const scene = sceneInStandby();
    expect(scene.ask('node-2', measure).refusal?.message).toContain('runs the command');
    expect(scene.ask('node-1', { ...measure, device: 'pdu-b-2' }).refusal?.remedy).toContain('pdu-a-2');
  });

  it('is refused if the other nodes would lose quorum', () => {
    const scene = sceneInStandby(3);
    scene.kill('node-3');
    scene.runFor(5000);
    expect(scene.ask('node-1', measure).refusal?.message).toContain('lose quorum');
  });

  it('ends with the first failure, uses no other device, and is no failed failover test', () => {
    const scene = sceneInStandby();
    scene.cluster.devices.disconnect(null, 'node-2', 'pdu-b');
    scene.ask('node-1', measure);
    scene.runFor(40_000);
    expect(attemptsOf(scene, 'node-1')).toEqual(['pdu-a-2']);
    expect(scene.host('node-2').isPowered).toBe(true);
    expect(scene.core('node-1').status()).toMatchObject({ lastFailoverTest: null, fencing: { pending: [] } });
  });
});
