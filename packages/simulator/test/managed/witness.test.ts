/** Two nodes with a witness: the outcome of each failure. Times are virtual, so they bound the protocol's own delays. */
import { describe, expect, it } from 'vitest';
import { DATA, type DocumentTerms, WITNESS } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const [HOLDER, STANDBY] = ['node-1', 'node-2'];
/** Longer than every timeout of the witness and the watchdog. */
const AFTERMATH_MS = 20_000;
const WITHOUT_WATCHDOG = { ...WITNESS, watchdogMs: null };

const configured = (terms: Partial<DocumentTerms> = {}, extra = ''): string =>
  document(extra, 2, { witness: WITNESS, fencing: 'none', resources: [...GROUP, DATA], ...terms });

function started(terms: Partial<DocumentTerms> = {}, options: SceneOptions = {}): Scene {
  const scene = Scene.started({ document: configured(terms), ...options });
  scene.awaitWitness();
  scene.expectService(HOLDER);
  return scene;
}

const awaitService = (scene: Scene, node: string, limitMs?: number): void =>
  scene.runUntil(() => GROUP.every((resource) => scene.placeOf(resource) === node), limitMs, `the service on ${node}`);

const outages = ({ log }: Scene): readonly string[] => log.filter((line) => /^(stop|demote|reset) /.test(line));
const resets = ({ log }: Scene): readonly string[] => log.filter((line) => line.startsWith('reset'));

/** Whether the node may record that only its DRBD replica is current, which resumes its writes. */
const mayWriteAlone = (scene: Scene, node: string): boolean =>
  scene.ask(node, { type: 'claim-promotion', resource: DATA, node }).acceptance !== undefined;

function loseWitness(scene: Scene): void {
  scene.cluster.witness.fail('down');
  scene.runFor(AFTERMATH_MS);
}

describe('the holder fails', () => {
  it('a device that reports it off allows a takeover without the delay of the standby', () => {
    const scene = started({ fencing: 'devices' }, { deviceMs: 20 });
    scene.kill(HOLDER);
    awaitService(scene, STANDBY, 1000);
  });

  it.each(['none', 'devices'] as const)('the standby waits out the watchdog if no device answers (%s)', (fencing) => {
    const scene = started({ fencing });
    scene.cluster.devices.disconnect(null, HOLDER);
    scene.kill(HOLDER);
    scene.runFor(6700);
    expect(scene.log).not.toContain(`promote ${DATA} ${STANDBY}`);
    awaitService(scene, STANDBY, 1300);
  });

  it('the standby does not rely on a watchdog that has failed a failover test', () => {
    const scene = started();
    scene.host(HOLDER).watchdog.slowness = 1000;
    scene.runFor(1000);
    expect(scene.ask(STANDBY, { type: 'test-failover', node: HOLDER }).refusal).toBeUndefined();
    scene.runFor(AFTERMATH_MS);
    expect(scene.core(STANDBY).status()).toMatchObject({
      witness: { state: 'degraded', reason: expect.stringContaining('did not reset the host') },
      lastFailoverTest: { failure: expect.stringContaining('did not reset the host') },
      fencing: { pending: [] },
    });
    expect(scene.cluster.watchdogs.isArmed(scene.host(HOLDER))).toBe(false);
    expect(outages(scene)).toEqual([]);
    scene.cluster.stall(scene.host(HOLDER), 60_000, false);
    scene.runFor(AFTERMATH_MS);
    expect(scene.log).not.toContain(`promote ${DATA} ${STANDBY}`);
  });

  it('a failover test is not over while the standby is still asking the witness', () => {
    const scene = started({ fencing: 'devices' });
    scene.cluster.witness.latencyMs = 300;
    scene.runFor(2000);
    const { seq = 0 } = scene.ask(STANDBY, { type: 'test-failover', node: HOLDER }).acceptance ?? {};
    scene.runUntil(() => scene.core(STANDBY).outcomeOf(seq).settled);
    scene.expectService(STANDBY);
  });

  it('a frozen holder is fenced without a fence race', () => {
    const scene = started({ fencing: 'devices' }, { deviceMs: 20 });
    scene.cluster.stall(scene.host(HOLDER), 60_000, false);
    awaitService(scene, STANDBY, 2500);
  });

  it('a holder that is cut off from everything stops in order, and is not reset', () => {
    const scene = started();
    scene.cluster.witness.fail('cut', HOLDER);
    scene.cut(HOLDER);
    awaitService(scene, STANDBY, 8000);
    scene.runFor(AFTERMATH_MS);
    expect(resets(scene), scene.trace()).toEqual([]);
  });

  it('without a watchdog or a device, only a resource with `requires: quorum` moves', () => {
    const floating =
      '  floating: { agent: "ocf:heartbeat:Dummy", requires: quorum }\nconstraints: [{ locate: floating, prefer: node-1 }, { locate: service, prefer: node-1 }]\n';
    const scene = started({}, { document: configured({ witness: WITHOUT_WATCHDOG, resources: GROUP }, floating) });
    scene.kill(HOLDER);
    scene.runUntil(() => scene.placeOf('floating') === STANDBY, 2000);
    scene.runFor(AFTERMATH_MS);
    expect(scene.placeOf('web')).toBeNull();
  });

  it('a failed stop makes a holder without a device reset itself', () => {
    const scene = started(
      {},
      {
        agent: ({ operation }, node) =>
          operation === 'stop' && node === HOLDER ? { exitCode: 1, takesEffect: false } : null,
      },
    );
    scene.ask(STANDBY, { type: 'standby', nodes: [HOLDER], stopServices: false });
    awaitService(scene, STANDBY);
    expect(resets(scene)).toEqual([`reset ${HOLDER}`]);
  });
});

describe.each([
  ['a watchdog', {}],
  ['a watchdog and devices', { fencing: 'devices' }],
  ['devices', { fencing: 'devices', witness: WITHOUT_WATCHDOG }],
] as const)('the holder loses the standby, with %s', (_, terms) => {
  it('the holder writes alone although the BMC of the standby is dead too', () => {
    const scene = started(terms);
    scene.cluster.devices.disconnect(null, STANDBY);
    scene.kill(STANDBY);
    scene.runFor(1000);
    expect(mayWriteAlone(scene, HOLDER), scene.trace()).toBe(true);
    loseWitness(scene);
    expect(outages(scene), scene.trace()).toEqual([]);
  });

  it('a partition stops nothing and powers off no host', () => {
    const scene = started(terms);
    scene.cut(STANDBY);
    scene.runFor(AFTERMATH_MS);
    expect(mayWriteAlone(scene, STANDBY)).toBe(false);
    scene.heal();
    scene.awaitWitness();
    expect([...outages(scene), ...scene.fenced], scene.trace()).toEqual([]);
  });

  it.each(['web', DATA])('the winner recovers %s during the partition', (resource) => {
    const scene = started(terms);
    scene.cut(STANDBY);
    scene.runFor(2000);
    scene.host(HOLDER).agents?.crashResource(resource);
    scene.runUntil(() => scene.log.includes(`stop ${resource} ${HOLDER}`));
    awaitService(scene, HOLDER);
  });

  it.each([HOLDER, STANDBY])('%s can shut down during the partition', (node) => {
    const scene = started(terms);
    scene.cut(STANDBY);
    scene.runFor(3000);
    scene.ask(node, { type: 'leave', stopServices: true });
    scene.runUntil(() => scene.host(node).hasLeft);
  });
});

describe('the witness fails', () => {
  it('the holder survives a later loss of the standby', () => {
    const scene = started();
    loseWitness(scene);
    scene.kill(STANDBY);
    scene.runFor(AFTERMATH_MS);
    expect(mayWriteAlone(scene, HOLDER)).toBe(true);
    expect(outages(scene), scene.trace()).toEqual([]);
  });

  it('a later loss of the holder needs an operator, even if the witness has returned', () => {
    const scene = started();
    loseWitness(scene);
    scene.kill(HOLDER);
    scene.cluster.witness.repair();
    scene.runFor(AFTERMATH_MS);
    expect(scene.placeOf('web')).toBeNull();
    scene.ask(STANDBY, { type: 'recover', confirm: [HOLDER] });
    awaitService(scene, STANDBY);
    scene.runUntil(() => scene.cluster.witness.members?.join() === STANDBY);
  });

  it('nodes with fence devices still fail over', () => {
    const scene = started({ fencing: 'devices' });
    loseWitness(scene);
    scene.kill(HOLDER);
    awaitService(scene, STANDBY, 2000);
  });

  it('the holder stops if the standby fails at the same moment, and resumes when the witness returns', () => {
    const scene = started();
    scene.kill(STANDBY);
    loseWitness(scene);
    expect([scene.placeOf('web'), ...resets(scene)], scene.trace()).toEqual([null]);
    scene.cluster.witness.repair();
    awaitService(scene, HOLDER);
  });

  it.each(['deleted', 'corrupt', 'foreign', 'outdated'] as const)('a record that is %s grants nothing', (damage) => {
    const scene = started();
    // The record needs an earlier generation to be outdated.
    scene.lose(STANDBY);
    scene.boot(STANDBY);
    scene.awaitWitness();
    scene.kill(HOLDER);
    scene.cluster.witness.damage(damage);
    scene.runFor(AFTERMATH_MS);
    expect(mayWriteAlone(scene, STANDBY)).toBe(false);
    expect(scene.placeOf('web')).toBeNull();
  });
});

describe('both hosts lose power', () => {
  it.each([HOLDER, STANDBY])('%s continues alone if the record names both', (node) => {
    const scene = started();
    scene.kill(HOLDER, STANDBY);
    scene.boot(node);
    awaitService(scene, node, AFTERMATH_MS);
  });

  it('only the last survivor continues alone', () => {
    const scene = started();
    scene.lose(STANDBY);
    scene.kill(HOLDER);
    scene.boot(STANDBY);
    scene.runFor(AFTERMATH_MS);
    expect(scene.placeOf('web')).toBeNull();
    scene.kill(STANDBY);
    scene.boot(HOLDER);
    awaitService(scene, HOLDER, AFTERMATH_MS);
  });
});

describe.each(['none', 'devices'] as const)('planned work with fencing: %s', (fencing) => {
  it.each([HOLDER, STANDBY])('a slow restart of nyxd on %s stops and resets nothing', (node) => {
    const scene = started({ fencing });
    expect(scene.ask(node, { type: 'announce-restart', withinMs: 15_000 }).refusal).toBeUndefined();
    scene.restartRing(node, 10_000);
    scene.runFor(AFTERMATH_MS);
    scene.awaitWitness();
    expect([...outages(scene), ...scene.fenced], scene.trace()).toEqual([]);
  });

  it('a disarmed cluster survives the loss of every network', () => {
    const scene = started({ fencing });
    const disarmed = configured({ fencing, witness: { ...WITNESS, isDisarmed: true } });
    scene.ask(HOLDER, { type: 'configure', document: disarmed, origin: 'test' });
    scene.runUntil(() => scene.core(HOLDER).status().witness?.state === 'disarmed');
    scene.cut(HOLDER);
    loseWitness(scene);
    expect([...outages(scene), ...scene.fenced], scene.trace()).toEqual([]);
  });
});

it('a clone that was removed while its node counted as fenced is stopped when the node rejoins', () => {
  const scene = started();
  scene.cut(STANDBY);
  scene.runFor(AFTERMATH_MS);
  const text = configured({ resources: GROUP });
  expect(scene.ask(HOLDER, { type: 'configure', document: text, origin: 'nyx.yaml' }).refusal).toBeUndefined();
  scene.runFor(AFTERMATH_MS);
  expect(scene.host(STANDBY).agents?.active).toContain(DATA);
  scene.heal();
  scene.runFor(AFTERMATH_MS);
  expect(scene.host(STANDBY).agents?.active).not.toContain(DATA);
});
