/** Two nodes with a witness: which disks the record lets win, and how the nodes keep it and check the store. */
import { describe, expect, it } from 'vitest';
import { DATA, WITNESS } from '../../src/managed/world/documents.ts';
import { StateDisk } from '../../src/managed/world/state-disk.ts';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const [HOLDER, STANDBY] = ['node-1', 'node-2'];
const STORE = 'https://10.2.0.1:2379';
/** Longer than every timeout of the witness and the watchdog. */
const AFTERMATH_MS = 20_000;

function started(options: SceneOptions = {}): Scene {
  const text = document('', 2, { witness: WITNESS, fencing: 'none', resources: [...GROUP, DATA] });
  const scene = Scene.started({ document: text, ...options });
  scene.awaitWitness();
  return scene;
}

const peerOf = (node: string): string => (node === HOLDER ? STANDBY : HOLDER);
const emptyDisk = ({ cluster }: Scene): StateDisk => new StateDisk(cluster.queue, new SeededRandom('disk'));
const reasonOn = (scene: Scene, node: string) => scene.core(node).status().witness?.reason;
const awaitService = (scene: Scene, node: string): void =>
  scene.runUntil(() => scene.placeOf('web') === node, AFTERMATH_MS, `the service on ${node}`);

function imageOf(scene: Scene, node: string): StateDisk {
  const image = emptyDisk(scene);
  image.replaceBy(scene.host(node).disk);
  return image;
}

/** Switches both hosts off, and boots only `node`, from `disk`. */
function bootAloneFrom(scene: Scene, node: string, disk: StateDisk): void {
  scene.kill(HOLDER, STANDBY);
  scene.host(node).disk.replaceBy(disk);
  scene.boot(node);
  scene.runFor(AFTERMATH_MS);
}

describe.each([HOLDER, STANDBY])('an old disk of %s does not win', (node) => {
  const peer = peerOf(node);

  it('after its host was replaced', () => {
    const scene = started();
    const old = imageOf(scene, node);
    scene.kill(node);
    scene.runFor(AFTERMATH_MS);
    scene.host(node).disk.replaceBy(emptyDisk(scene));
    scene.boot(node);
    scene.awaitWitness();
    bootAloneFrom(scene, node, old);
    expect(reasonOn(scene, node)).toContain('has been replaced');
    expect(scene.core(node).status().verdict.problems[0]?.nextStep?.text).toContain('erase /etc/nyx');
    expect(scene.placeOf('web')).toBeNull();
  });

  it.each([
    ['it has continued alone', () => peer, false],
    ['it has continued alone and met its peer', () => peer, true],
    ['its peer has continued alone and met it', () => node, true],
  ])('after %s', (_, absent, meets) => {
    const scene = started();
    const old = imageOf(scene, node);
    scene.kill(absent());
    scene.runFor(AFTERMATH_MS);
    if (meets) {
      scene.boot(absent());
      scene.awaitWitness();
    }
    bootAloneFrom(scene, node, old);
    expect(reasonOn(scene, node)).toContain('is outdated');
    expect(scene.placeOf('web')).toBeNull();
  });
});

describe.each([HOLDER, STANDBY])('%s recovers alone from a power cut', (node) => {
  it('just after each swap that names both nodes again', () => {
    const scene = started();
    for (let round = 0; round < 3; round++) {
      scene.cut(STANDBY);
      scene.runUntil(() => scene.cluster.witness.members.length === 1);
      scene.heal();
      scene.runUntil(() => scene.cluster.witness.members.length === 2);
    }
    // The terms reach the disks at once, but the result of the swap only after a delay.
    scene.runFor(50);
    scene.kill(HOLDER, STANDBY);
    expect(scene.cluster.witness.textAt(STORE)).not.toContain(
      `"generation":${scene.onDisk(node)?.arbitration?.generation},`,
    );
    scene.boot(node);
    awaitService(scene, node);
  });

  it('just after each of several wins, which its disk never stored', () => {
    const scene = started();
    for (let round = 0; round < 3; round++) {
      const before = scene.cluster.witness.textAt(STORE);
      scene.kill(HOLDER, STANDBY);
      scene.host(node).disk.hungUntilMs = Number.POSITIVE_INFINITY;
      scene.boot(node);
      scene.runUntil(() => scene.cluster.witness.textAt(STORE) !== before);
      scene.runFor(3000);
    }
    scene.kill(node);
    scene.host(node).disk.hungUntilMs = 0;
    scene.boot(node);
    awaitService(scene, node);
  });
});

describe.each(['together', 'alone'])('while the holder is %s', (situation) => {
  it.each([
    ['deleted', 'was deleted'],
    ['corrupt', 'was overwritten'],
    ['outdated', 'was overwritten'],
  ] as const)('a record that is %s is repaired with one alert', (damage, words) => {
    const scene = started();
    scene.lose(STANDBY);
    if (situation === 'together') {
      scene.boot(STANDBY);
      scene.awaitWitness();
    }
    scene.runFor(3000);
    scene.cluster.witness.damage(damage);
    scene.runFor(10_000);
    expect(scene.alerts.filter((text) => text.includes('record'))).toEqual([expect.stringContaining(words)]);
    bootAloneFrom(scene, HOLDER, imageOf(scene, HOLDER));
    scene.expectService(HOLDER);
  });

  it.each(['down', 'cut', 'full', 'sluggish'] as const)('a witness that is %s is noticed within 10 s', (fault) => {
    const scene = started();
    if (situation === 'alone') scene.lose(STANDBY);
    const problem = () => scene.core(HOLDER).status().witness?.nodes[0]?.problem;
    const repair = scene.cluster.witness.fail(fault, HOLDER);
    scene.runUntil(() => Boolean(problem()), 10_000);
    repair();
    scene.runUntil(() => !problem(), 10_000);
    scene.expectService(HOLDER);
  });
});

it('a newer record that names one node is repaired while both are together', () => {
  const scene = started();
  const { witness } = scene.cluster;
  witness.restore(JSON.stringify({ ...JSON.parse(witness.textAt(STORE) ?? ''), generation: 9, members: [STANDBY] }));
  scene.runFor(5000);
  expect(witness.textAt(STORE)).toContain(`"members":["${HOLDER}","${STANDBY}"]`);
  expect(scene.alerts).toEqual([expect.stringContaining('was overwritten')]);
});

it('a lone node stops its resources, and leaves the record alone, when its peer has been recovered', () => {
  // The operator's confirmation is false.
  const scene = started({ isUnjudged: true });
  scene.cut(STANDBY);
  scene.runFor(AFTERMATH_MS);
  scene.ask(STANDBY, { type: 'recover', confirm: [HOLDER] });
  scene.runFor(AFTERMATH_MS);
  expect(scene.cluster.witness.members).toEqual([STANDBY]);
  expect(scene.log).toEqual(expect.arrayContaining([`stop disk ${HOLDER}`, `demote ${DATA} ${HOLDER}`]));
  expect(scene.alerts).toContainEqual(expect.stringContaining(`${HOLDER} stops its resources`));
});

it('a node that has handed over its vote is not offered a recovery while its peer continues', () => {
  const scene = started();
  scene.ask(STANDBY, { type: 'leave', stopServices: false });
  scene.runUntil(() => scene.host(STANDBY).hasLeft);
  scene.cut(STANDBY);
  scene.cluster.startRing(scene.host(STANDBY));
  scene.runFor(AFTERMATH_MS);
  expect(reasonOn(scene, STANDBY)).toContain('has continued alone');
  expect(JSON.stringify(scene.core(STANDBY).status())).not.toContain('nyxctl recover');
});
