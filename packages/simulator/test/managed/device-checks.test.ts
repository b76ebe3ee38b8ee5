/** Tests the routine checks of fence devices that run while no node needs fencing. */
import { describe, expect, it } from 'vitest';
import { codedProblems, Scene } from './scene.ts';

/** The time within which every device has been checked and queried twice. */
const ROUND_MS = 80_000;
const CLEANUP = { type: 'cleanup', resource: null, node: null } as const;
const FAILS = ['NYX_CLUSTER_FENCING_FAILS'];

/**
 * Returns a cluster in which node-1's fence device has falsely reported "off" for one round of routine checks.
 * `device.says` controls its further replies.
 */
function calledOff(nodeCount = 2) {
  const device: { says: 'off' | null } = { says: 'off' };
  const deviceSays = (target: string) => (target === 'node-1' ? device.says : null);
  const scene = Scene.started({ isUnjudged: true, nodeCount, deviceSays });
  scene.runFor(ROUND_MS);
  return { scene, device };
}

function test(scene: Scene, failedFor: string[], onFor: string[]): void {
  const reason = failedFor.length > 0 ? 'there is no such plug' : '';
  scene.host('node-1').manager?.take({ type: 'device-tested', device: 'power-1', failedFor, onFor, reason });
  scene.runFor(100);
}

describe('a fence device that reports a running member as off', () => {
  it.each([2, 3])('causes a warning on each of %i members until it reports correctly', (nodeCount) => {
    const { scene, device } = calledOff(nodeCount);
    for (const { name } of scene.cluster.hosts) {
      const { fencing, takeoverGaps } = scene.core(name).status();
      expect(codedProblems(scene.core(name).status())).toMatchObject([
        {
          message: expect.stringContaining('power-1 reports node-1 as off while node-1 is running'),
          remedy: expect.stringContaining('nyxctl fence-device test power-1'),
        },
      ]);
      expect(fencing.devices[0]?.state).toBe('failing');
      expect(takeoverGaps).toHaveLength(1);
    }
    device.says = null;
    scene.runFor(ROUND_MS);
    expect(scene.core('node-2').status()).toMatchObject({ verdict: { problems: [] }, takeoverGaps: [] });
  });

  it('is trusted again as soon as it passes a test that reports the member as on', () => {
    const { scene } = calledOff();
    test(scene, [], []);
    expect(scene.warnings('node-2')).toEqual(FAILS);
    test(scene, [], ['node-1']);
    expect(scene.warnings('node-2')).toEqual([]);
  });

  it('is trusted again after a cleanup only if the member is down', () => {
    const { scene } = calledOff(3);
    scene.ask('node-2', CLEANUP);
    scene.settle();
    expect(scene.warnings('node-2')).toEqual(FAILS);
    scene.kill('node-1');
    scene.runFor(30_000);
    expect(scene.core('node-2').status().fencing.pending).toMatchObject([{ state: 'no-device' }]);
    expect(scene.ask('node-2', CLEANUP).refusal).toBeUndefined();
    scene.runUntil(() => scene.placeOf('web') !== null);
  });

  it('is still trusted if that happens only once', () => {
    let count = 0;
    const scene = Scene.started({ deviceSays: (target) => (target === 'node-1' && ++count === 1 ? 'off' : null) });
    scene.runFor(ROUND_MS);
    expect(count).toBeGreaterThan(1);
    expect(scene.warnings('node-2')).toEqual([]);
  });
});

describe('a fence device that reports correctly', () => {
  it.each([100, 4000])('stays trusted if its host loses power during each query (reply after %i ms)', (deviceMs) => {
    let count = 0;
    const scene: Scene = Scene.started({
      nodeCount: 3,
      deviceMs,
      deviceSays: (target) => {
        if (target !== 'node-3' || !scene.host(target).isPowered) return null;
        count += 1;
        scene.cluster.queue.after(1, () => scene.kill(target));
        return null;
      },
    });
    // No explicit assertion is needed: the simulator's checkers fail the test if any fence device is marked as
    // unreliable.
    for (const round of [1, 2, 3]) {
      scene.runUntil(() => count === round);
      scene.runFor(15_000);
      scene.boot('node-3');
    }
  });

  it('is queried once a minute, regardless of the number of members', () => {
    const asked: string[] = [];
    const deviceSays = (target: string): null => {
      asked.push(target);
      return null;
    };
    const scene = Scene.started({ nodeCount: 3, deviceSays });
    scene.runFor(30_000);
    asked.length = 0;
    scene.runFor(60_000);
    expect(asked.toSorted()).toEqual(['node-1', 'node-2', 'node-3']);
  });
});

describe('a failed fence device test', () => {
  it('is shown on every member until a test passes, even if routine checks succeed', () => {
    const scene = Scene.started({ devicesReportPower: false });
    test(scene, ['node-1'], []);
    scene.runFor(ROUND_MS);
    for (const name of ['node-1', 'node-2'])
      expect(codedProblems(scene.core(name).status())).toMatchObject([
        { message: expect.stringContaining('no such plug') },
      ]);
    test(scene, [], ['node-1']);
    expect(scene.warnings('node-2')).toEqual([]);
  });

  it('is cleared once the device reports the power state of that target', () => {
    const scene = Scene.started();
    test(scene, ['node-1'], []);
    expect(scene.warnings('node-2')).toEqual(FAILS);
    scene.runFor(ROUND_MS);
    expect(scene.warnings('node-2')).toEqual([]);
  });
});
