/** A node shuts down while its resources are unmanaged. Afterward, a power status of `off` releases them. */
import { describe, expect, it } from 'vitest';
import { DATA, WITNESS } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const [HOLDER, PEER] = ['node-1', 'node-2'];
const LONG_MS = 90_000;

const SCOPES = {
  cluster: { nodes: [], resources: [] },
  node: { nodes: [HOLDER], resources: [] },
  resource: { nodes: [], resources: ['service'] },
};
type Scope = keyof typeof SCOPES;

const SHAPES = {
  'two nodes': {},
  'three nodes': { nodeCount: 3 },
  'a witness': { document: document('', 2, { witness: WITNESS }) },
} satisfies Record<string, SceneOptions>;

function started(options: SceneOptions = {}): Scene {
  const scene = Scene.started(options);
  if (scene.core(PEER).configuration?.witness) scene.awaitWitness();
  scene.expectService(HOLDER);
  return scene;
}

function setMaintenance(scene: Scene, begins: boolean, scope: Scope = 'cluster') {
  const { acceptance, refusal } = scene.ask(PEER, { type: 'maintenance', begins, ...SCOPES[scope] });
  expect(refusal).toBeUndefined();
  return acceptance;
}

function leaveInMaintenance(scene: Scene, scope: Scope = 'cluster'): Scene {
  setMaintenance(scene, true, scope);
  scene.settle();
  scene.ask(HOLDER, { type: 'leave', stopServices: true });
  scene.runUntil(() => scene.host(HOLDER).hasLeft);
  scene.runFor(2000);
  scene.expectService(HOLDER);
  return scene;
}

const holderOf = (scene: Scene) => scene.core(PEER).status().nodes[0];
const isTakenOver = (scene: Scene): boolean => GROUP.every((id) => (scene.placeOf(id) ?? HOLDER) !== HOLDER);
const awaitTakeover = (scene: Scene): void => scene.runUntil(() => isTakenOver(scene), 15_000, 'a takeover');

function expectLastingWait(scene: Scene): void {
  const before = scene.log.length;
  scene.runFor(LONG_MS);
  expect(scene.log.slice(before)).toEqual([]);
  expect(holderOf(scene)?.state).toBe('left');
}

describe.each(Object.entries(SHAPES))('with %s', (_, shape) => {
  describe.each(Object.keys(SCOPES) as Scope[])('after %s maintenance', (scope) => {
    it('the service leaves a host that is off, before the command has settled', () => {
      const scene = leaveInMaintenance(started(shape), scope);
      scene.kill(HOLDER);
      expectLastingWait(scene);
      const seq = setMaintenance(scene, false, scope)?.seq ?? 0;
      scene.runUntil(() => scene.core(PEER).outcomeOf(seq).settled);
      expect(isTakenOver(scene), scene.trace()).toBe(true);
      scene.boot(HOLDER);
      scene.runUntil(() => holderOf(scene)?.state === 'online');
      scene.settle();
    });

    it('a host that is on keeps its power and the service, until it is powered off', () => {
      const scene = leaveInMaintenance(started(shape), scope);
      setMaintenance(scene, false, scope);
      expectLastingWait(scene);
      scene.expectService(HOLDER);
      expect(scene.core(PEER).status().settled).toBe(true);
      expect(holderOf(scene)?.pending).toContain(`a fence device reports that ${HOLDER} is powered off`);
      scene.kill(HOLDER);
      awaitTakeover(scene);
    });
  });

  it('the queries continue after the device was unreachable and the manager has restarted', () => {
    const scene = leaveInMaintenance(started(shape));
    const reconnect = scene.cluster.devices.disconnect(null, HOLDER);
    scene.kill(HOLDER);
    setMaintenance(scene, false);
    scene.restartManager(PEER);
    expectLastingWait(scene);
    reconnect();
    awaitTakeover(scene);
  });

  it.each(['before', 'after'])(
    'a device that begins to lie %s the shutdown is distrusted until it reports on',
    (when) => {
      let isLying = when === 'before';
      const scene = started({ ...shape, deviceSays: (target) => (isLying && target === HOLDER ? 'off' : null) });
      scene.runFor(30_000);
      leaveInMaintenance(scene);
      isLying = true;
      setMaintenance(scene, false);
      expectLastingWait(scene);
      scene.cut(HOLDER);
      expectLastingWait(scene);
      isLying = false;
      expectLastingWait(scene);
      scene.kill(HOLDER);
      awaitTakeover(scene);
    },
  );
});

it('a host that was found off is not powered on again', () => {
  const scene = leaveInMaintenance(started({ document: document('', 2, { fenceAction: 'reboot' }) }));
  scene.kill(HOLDER);
  setMaintenance(scene, false);
  awaitTakeover(scene);
  scene.runFor(2 * LONG_MS);
  expect(scene.host(HOLDER).isPowered).toBe(false);
});

describe('a status of off does not replace', () => {
  it('quorum', () => {
    const scene = leaveInMaintenance(started(SHAPES['three nodes']));
    setMaintenance(scene, false);
    scene.kill('node-3');
    scene.runUntil(() => !scene.core(PEER).quorate);
    scene.kill(HOLDER);
    expectLastingWait(scene);
    scene.boot('node-3');
    awaitTakeover(scene);
  });

  it('a win at the witness', () => {
    const scene = leaveInMaintenance(started(SHAPES['a witness']));
    setMaintenance(scene, false);
    scene.runFor(2000);
    const repair = scene.cluster.witness.fail('down');
    scene.kill(HOLDER, PEER);
    scene.boot(PEER);
    scene.runFor(LONG_MS);
    expect(scene.placeOf('disk')).toBeNull();
    repair();
    awaitTakeover(scene);
  });

  it('current data', () => {
    const scene = started({ document: document('', 2, { resources: [...GROUP, DATA] }) });
    expect(scene.ask(HOLDER, { type: 'claim-promotion', resource: DATA, node: HOLDER }).refusal).toBeUndefined();
    leaveInMaintenance(scene).kill(HOLDER);
    setMaintenance(scene, false);
    scene.runFor(LONG_MS);
    expect(holderOf(scene)?.state).toBe('fenced');
    expect(scene.log).not.toContain(`promote ${DATA} ${PEER}`);
  });
});
