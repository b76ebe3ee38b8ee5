/** Tests an administrator's command to power a fenced node on, and its races with fencing. */
import { describe, expect, it } from 'vitest';
import { type DocumentTerms, WITNESS } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const POWER_ON = { type: 'power-on', node: 'node-1' } as const;
const FENCE = { type: 'fence', node: 'node-1', confirm: 'node-1' } as const;
const DISK =
  'reservation: { agent: fence_disk, targets: [node-1, node-2], parameters: { devices: /dev/sdc }, unfence: true }';
const PDUS = { levels: { pdus: 2 } } as const;
/** Longer than any order stays unsettled. */
const SETTLING_MS = 120_000;

class PowerScene extends Scene {
  /** The devices of each run of `on` against another node. */
  readonly orders: string[] = [];

  constructor(nodeCount = 2, terms: Partial<DocumentTerms> = {}, change = (text: string) => text) {
    super({ nodeCount, document: change(document('', nodeCount, terms)) });
    this.cluster.addChecker({
      property: 'no property: this checker only records',
      evaluations: 0,
      onStep: ({ name }, _, { agents }) => {
        for (const work of agents)
          if (work.type === 'fence' && work.action === 'on' && work.target !== name)
            this.orders.push(work.devices.map(({ device }) => device).join());
      },
    });
    this.boot();
    this.settle();
    if (terms.witness) this.awaitWitness();
  }

  get target() {
    return this.core('node-2').state.nodes[0];
  }

  /** Causes a fault, and runs until the target is fenced. */
  after(fault: (scene: this) => unknown): this {
    fault(this);
    this.runUntil(() => this.target?.condition === 'fenced');
    this.settle();
    return this;
  }

  during(fault: (scene: this) => unknown, phase: string): this {
    fault(this);
    this.runUntil(() => this.target?.fencing?.phase === phase);
    return this;
  }

  /** Sends the command, and returns a function that waits for its errors. */
  powerOn(device?: string) {
    const command = { ...POWER_ON, ...(device && { device }) };
    const { acceptance, refusal } = this.ask('node-2', command);
    expect(refusal).toBeUndefined();
    const outcome = () => this.core('node-2').outcomeOf(acceptance?.seq ?? 0, false, command);
    return () => {
      this.runUntil(() => outcome().settled);
      return outcome().errors;
    };
  }

  expectRejoin(): void {
    this.runUntil(() => this.target?.condition === 'online');
    this.settle();
  }

  /** Makes every order fail after the device has received it. Returns the repair. */
  breakDevices(): () => void {
    const { behavior } = this.cluster;
    const { device } = behavior;
    behavior.device = () => ({ cutMs: null, answerMs: 50, succeeds: false });
    return () => Object.assign(behavior, { device });
  }
}

const fence = (scene: Scene) => scene.ask('node-2', FENCE);
const kill = (scene: Scene) => scene.kill('node-1');
const freeze = (scene: Scene) => scene.cluster.stall(scene.host('node-1'), 300_000, false);
const failToFence = (scene: PowerScene) => [scene.breakDevices(), freeze(scene)];
const withDeadBmc = (scene: Scene) => [scene.cluster.devices.disconnect(null, 'node-1', 'power'), freeze(scene)];
const rebooting = (text: string) => text.replaceAll('action: off', 'action: reboot');

it.each([
  ['that an operator has fenced', () => new PowerScene().after(fence), 'power-1'],
  ['that was found off', () => new PowerScene().after(kill), 'power-1'],
  ['in a cluster with a witness', () => new PowerScene(2, { witness: WITNESS }).after(fence), 'power-1'],
  ['through all outlets that were switched off', () => new PowerScene(3, PDUS).after(withDeadBmc), 'pdu-a-1,pdu-b-1'],
])('powers on a node %s', (_, prepare, devices) => {
  const scene = prepare();
  const steps = scene
    .core('node-2')
    .status()
    .verdict.problems.map(({ nextStep }) => nextStep?.action);
  expect(steps).toContainEqual({ ...POWER_ON, resource: null });
  expect(scene.powerOn()()).toEqual([]);
  scene.expectRejoin();
  expect(scene.orders).toEqual([devices]);
  expect(scene.target?.probation).toBeUndefined();
});

it.each<[string, () => PowerScene, string]>([
  ['is online', () => new PowerScene(), 'is not fenced'],
  ['is in its grace period', () => new PowerScene(3).during(freeze, 'delayed'), 'until its fencing has finished'],
  ['is being powered off', () => new PowerScene(3).during(freeze, 'running'), 'until its fencing has finished'],
  ['could not be fenced', () => new PowerScene(3).during(failToFence, 'retrying'), 'until its fencing has finished'],
  [
    'is being fenced again',
    () => new PowerScene().after(kill).during(fence, 'running'),
    'until its fencing has finished',
  ],
  ['waits for its reboot', () => new PowerScene(2, {}, rebooting).during(fence, 'powered-off'), 'already powering'],
  ['has only a watchdog', () => new PowerScene(2, { witness: WITNESS, fencing: 'none' }).after(kill), 'no usable'],
  [
    'has only a fabric device',
    () => new PowerScene(2, {}, (text) => text.replace(/fencing:(\n {2}.*)+/, `fencing:\n  ${DISK}`)).after(kill),
    'no usable',
  ],
  [
    'belongs to a cluster without quorum',
    () => new PowerScene(3).after(kill).after((scene) => [scene.kill('node-3'), scene.runFor(5000)]),
    'quorum',
  ],
])('refuses a node that %s', (_, prepare, reason) => {
  const scene = prepare();
  expect(scene.ask('node-2', POWER_ON).refusal?.message).toContain(reason);
  expect(scene.orders).toEqual([]);
});

it('refuses a fenced node until a failed order to power it off can no longer take effect', () => {
  const scene = new PowerScene(3);
  const repair = scene.breakDevices();
  scene.during(freeze, 'retrying').after(repair);
  expect(scene.ask('node-2', POWER_ON).refusal?.message).toContain('may still take effect');
  scene.runFor(SETTLING_MS);
  expect(scene.orders).toEqual([]);
  scene.powerOn();
  scene.expectRejoin();
});

it.each([
  [FENCE, 'until its fencing has finished'],
  [POWER_ON, 'already powering'],
])('refuses a command directly after %o', (first, reason) => {
  const scene = new PowerScene().after(kill);
  scene.submit('node-2', first);
  expect(scene.ask('node-2', POWER_ON).refusal?.message).toContain(reason);
});

it('uses the level that the administrator names', () => {
  const scene = new PowerScene(2, PDUS).after(fence);
  expect(scene.ask('node-2', { ...POWER_ON, device: 'power-2' }).refusal?.remedy).toContain('pdu-a-1');
  scene.powerOn('pdu-a-1');
  expect(scene.orders).toEqual(['pdu-a-1,pdu-b-1']);
});

it('fails with the device, and does not try again', () => {
  const scene = new PowerScene().after(kill);
  scene.breakDevices();
  expect(scene.powerOn()()).toMatchObject([{ kind: 'not-powered-on', message: expect.stringContaining('could not') }]);
  scene.runFor(SETTLING_MS);
  expect(scene.orders).toHaveLength(1);
});

describe('while the agent waits for the device', () => {
  let reconnect: () => void;
  function waiting(nodeCount: number, sender = 'node-2'): PowerScene {
    const scene = new PowerScene(nodeCount).after(kill);
    reconnect = scene.cluster.devices.disconnect(null, 'node-1', 'power');
    return scene.during(() => scene.ask(sender, POWER_ON), 'powering-on');
  }

  it('a new fencing cancels it, and the host stays off', () => {
    const scene = waiting(2).during(fence, 'running');
    reconnect();
    scene.runFor(SETTLING_MS);
    expect(scene.host('node-1').isPowered).toBe(false);
    expect(scene.target?.fencing).toBeNull();
  });

  it('a change of the DC neither ends nor repeats it', () => {
    const scene = waiting(3, 'node-3');
    expect(scene.core('node-3').state.dc).toBe('node-2');
    scene.restartManager('node-2');
    scene.runFor(3000);
    expect(scene.core('node-3').state.dc).toBe('node-3');
    reconnect();
    scene.expectRejoin();
    expect(scene.orders).toHaveLength(1);
  });

  it('the end of its manager leaves an unsettled order, which no node repeats', () => {
    const scene = waiting(3, 'node-3');
    scene.restartManager('node-3');
    scene.runFor(1500);
    expect(scene.ask('node-2', POWER_ON).refusal?.message).toContain('may still take effect');
    reconnect();
    scene.runFor(SETTLING_MS);
    expect(scene.orders).toHaveLength(1);
    scene.powerOn();
    scene.expectRejoin();
  });
});

it('advises the command only while the fence device works', () => {
  let deviceWorks = true;
  const scene = Scene.started({ deviceWorks: () => deviceWorks });
  const problems = () => JSON.stringify(scene.core('node-2').status().verdict.problems);
  const isFailing = () => scene.core('node-2').state.devices['power-1']?.state === 'failing';
  scene.lose('node-1');
  deviceWorks = false;
  scene.runUntil(isFailing, 300_000);
  expect(problems()).toContain('Make sure that node-1 is powered on');
  expect(problems()).not.toContain('power-on');
  deviceWorks = true;
  scene.runUntil(() => !isFailing());
  expect(problems()).toContain('nyxctl node power-on node-1');
});
