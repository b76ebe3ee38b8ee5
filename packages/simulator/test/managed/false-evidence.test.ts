/**
 * Tests fence devices and disks that report false information. Safety cannot be guaranteed then, but the problem must
 * be reported and its source no longer trusted.
 */
import { describe, expect, it } from 'vitest';
import { StateDisk } from '../../src/managed/world/state-disk.ts';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import { document } from './documents.ts';
import { codedProblems, Scene } from './scene.ts';

/**
 * Returns a cluster in which node-1 was partitioned while running the service, was falsely reported as off by its fence
 * device, and has rejoined.
 */
function backFromTheDead(): Scene {
  const scene = Scene.started({ isUnjudged: true, nodeCount: 3, deviceLies: true });
  scene.cut('node-1');
  scene.runUntil(
    () => scene.fenced.includes('fenced node-1 by node-2') || scene.fenced.includes('fenced node-1 by node-3'),
  );
  scene.runFor(3000);
  scene.heal();
  scene.runFor(5000);
  scene.settle();
  return scene;
}

describe('a fence device that falsely reports successful fencing', () => {
  it('causes a warning on every member when the node rejoins, and the duplicate resources are stopped', () => {
    const scene = backFromTheDead();
    for (const name of ['node-1', 'node-2', 'node-3']) {
      const { fencing } = scene.core(name).status();
      expect(codedProblems(scene.core(name).status())).toMatchObject([
        { code: 'NYX_CLUSTER_FENCING_FAILS', message: expect.stringContaining('power-1 reported node-1 as off') },
      ]);
      expect(fencing.devices[0]?.state).toBe('failing');
    }
    const places = scene.cluster.hosts.filter(({ agents }) => agents?.active.has('web'));
    expect(places).toHaveLength(1);
  });

  it('is not used again until an administrator runs a cleanup', () => {
    const scene = backFromTheDead();
    scene.ask('node-1', { type: 'move', resource: 'service', node: 'node-1' });
    scene.settle();
    scene.expectService('node-1');
    scene.cut('node-1');
    scene.runFor(30_000);
    expect(scene.core('node-2').status().fencing.pending).toMatchObject([{ target: 'node-1', state: 'no-device' }]);
    expect(scene.host('node-2').agents?.active.has('web') || scene.host('node-3').agents?.active.has('web')).toBe(
      false,
    );
    scene.heal();
    scene.runFor(5000);
    scene.settle();
    const limited = scene.ask('node-1', { type: 'cleanup', resource: null, node: null, skipsFenceDevices: true });
    expect(limited.refusal).toBeUndefined();
    scene.settle();
    expect(scene.warnings('node-2')).not.toEqual([]);
    scene.ask('node-1', { type: 'cleanup', resource: null, node: null });
    scene.settle();
    expect(scene.warnings('node-2')).toEqual([]);
  });
});

describe.each([
  ['fence_sbd', (text: string) => text.replace('fence_lab', 'fence_sbd')],
  [
    'one BMC for two nodes',
    (text: string) => text.replace('fence_lab, targets: [node-1', 'fence_ipmilan, targets: [node-1, node-2'),
  ],
])('a committed configuration with %s', (_, edit) => {
  it('runs the service, warns about the device, and neither fences through it nor trusts its status', () => {
    const scene = Scene.started({
      isUnjudged: true,
      document: edit(document()),
      deviceLies: true,
      devicesReportPower: true,
    });
    scene.expectService('node-1');
    scene.runFor(5000);
    const { fencing, takeoverGaps } = scene.core('node-2').status();
    expect(codedProblems(scene.core('node-2').status())).toMatchObject([{ code: 'NYX_CONFIG_UNSAFE_FENCE_DEVICE' }]);
    expect([fencing.devices[0]?.state, takeoverGaps?.length]).toEqual(['failing', 1]);
    scene.kill('node-1');
    scene.runFor(5000);
    expect(scene.fenced).toEqual([]);
    expect(scene.core('node-2').status().fencing.pending).toMatchObject([
      { target: 'node-1', state: 'no-device', lastError: expect.stringContaining('fence device power-1') },
    ]);
  });
});

describe('a disk with outdated state', () => {
  const copyOf = (scene: Scene, name: string): StateDisk => {
    const copy = new StateDisk(scene.cluster.queue, new SeededRandom('copy'));
    copy.replaceBy(scene.host(name).disk);
    return copy;
  };
  const restartAll = (scene: Scene): void => {
    scene.boot();
    scene.runFor(5000);
    scene.settle();
  };

  it.each([
    ['restored from an old copy', 'node-2'],
    ['restored from an old copy of the peer disk', 'node-1'],
  ])('does not undo changes stored on the other disk when %s', (_, origin) => {
    const scene = Scene.started({ isUnjudged: true });
    const former = copyOf(scene, origin);
    const changed = document('defaults: { stickiness: 7 }\n');
    const answer = scene.ask('node-1', { type: 'configure', document: changed, origin: 'new.yaml' });
    expect(answer.acceptance).toMatchObject({ version: 2 });
    scene.runFor(2000);
    scene.kill('node-1', 'node-2');
    scene.host('node-2').disk.replaceBy(former);
    restartAll(scene);
    for (const name of ['node-1', 'node-2']) {
      expect(scene.core(name).configurationDocument()).toMatchObject({ version: 2, document: changed });
    }
    scene.expectService(scene.placeOf('web') ?? '');
  });
});
