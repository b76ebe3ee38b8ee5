/** Tests the rules for unfit nodes that the table of sick hosts does not reach (decision 0092). */

import type { ClusterCommand } from '@nyx/crm/core';
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { UnfitHosts } from '../../src/managed/checkers/unfit-hosts.ts';
import { ReferenceCluster } from '../../src/managed/matrix/reference-cluster.ts';
import { SimulatedClients } from '../../src/managed/world/clients.ts';
import { WITNESS } from '../../src/managed/world/documents.ts';
import type { ManagedHost } from '../../src/managed/world/managed-host.ts';
import { document } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const UNFIT = 'NYX_CLUSTER_NODE_UNFIT';
const FAILS = { exitCode: 1, takesEffect: false };
const probedDocument = (extra = '', nodeCount = 2): string => document(extra, nodeCount, { hasClientProbe: true });

const SICKNESSES = {
  'a failing disk': ({ disk }: ManagedHost) => Object.assign(disk, { condition: 'read-only' }),
  'a hung disk': ({ disk }: ManagedHost) => Object.assign(disk, { hungUntilMs: Number.POSITIVE_INFINITY }),
  'no launches': ({ unlaunchable }: ManagedHost) => unlaunchable.add('all'),
};
type Sickness = keyof typeof SICKNESSES;
const ALL_SICKNESSES = Object.keys(SICKNESSES) as Sickness[];

function cure(host: ManagedHost): void {
  Object.assign(host.disk, { condition: 'well', hungUntilMs: 0 });
  host.unlaunchable.clear();
}

function probed(options: SceneOptions = {}) {
  const scene = Scene.started({ document: probedDocument('', options.nodeCount), ...options });
  const clients = new SimulatedClients(scene.cluster);
  scene.runFor(5000);
  return { scene, clients };
}

function sicken(scene: Scene, name: string, sickness: Sickness): void {
  SICKNESSES[sickness](scene.host(name));
  scene.runFor(50_000);
  expect(scene.warnings(name)).toContain(UNFIT);
}

describe.each(ALL_SICKNESSES)('an idle node with %s', (sickness) => {
  it('is named in the status and in one alert, and is promised no takeover until its repair', () => {
    const { scene } = probed();
    const verdict = () => scene.core('node-1').status().verdict;
    sicken(scene, 'node-2', sickness);
    expect(verdict()).toMatchObject({ state: 'no-redundancy', takeover: null });
    expect(scene.core('node-1').status().nodes[1]).toMatchObject({ unfit: true });
    scene.runFor(100_000);
    expect(scene.alerts).toEqual([expect.stringContaining('node-2 is unfit')]);
    cure(scene.host('node-2'));
    scene.runUntil(() => verdict().takeover !== null);
    expect(scene.fenced).toEqual([]);
  });

  it.each<ClusterCommand>([
    { type: 'standby', nodes: ['node-1'], stopServices: false },
    { type: 'move', resource: 'service', node: 'node-2' },
    { type: 'move', resource: 'service', node: null },
  ])('refuses $type with the reason and the way out', (command) => {
    const { scene } = probed();
    sicken(scene, 'node-2', sickness);
    expect(scene.ask('node-1', command).refusal).toMatchObject({
      message: expect.stringContaining('node-2 is unfit'),
      remedy: expect.stringContaining('Repair node-2'),
    });
  });

  it('is passed over in a failover', () => {
    const { scene } = probed({ nodeCount: 3 });
    sicken(scene, 'node-2', sickness);
    scene.lose('node-1');
    scene.expectService('node-3');
  });
});

it('fails a change that waits for a hung disk', () => {
  const { scene } = probed();
  SICKNESSES['a hung disk'](scene.host('node-2'));
  const request = scene.submit('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false });
  scene.runUntil(() => request.answer !== null);
  expect(request.answer).toMatchObject({ refusal: { remedy: expect.stringContaining('nyxctl node fence node-2') } });
});

it('offers no recovery as an action to a lone node that cannot store it', () => {
  const scene = Scene.started({ nodeCount: 3, deviceWorks: () => false });
  scene.kill('node-1', 'node-2', 'node-3');
  scene.boot('node-3');
  scene.runFor(20_000);
  const step = () => scene.core('node-3').status().verdict.problems[0]?.nextStep;
  expect(step()?.action?.type).toBe('recover');
  scene.host('node-3').disk.condition = 'read-only';
  scene.runUntil(() => step()?.action === null, 30_000);
  expect(step()?.text).toMatch(/^No reachable node can write.*Start or reconnect.*nyxctl recover$/);
});

describe('a node with only a watchdog, which cannot launch agents', () => {
  function sickScene(timing = '') {
    const text = document(timing, 2, { witness: WITNESS, fencing: 'none', hasClientProbe: true });
    const scene = Scene.started({ document: text });
    scene.awaitWitness();
    new SimulatedClients(scene.cluster);
    sicken(scene, 'node-1', 'no launches');
    return scene;
  }
  const resets = (scene: Scene) => scene.log.filter((line) => line.startsWith('reset'));

  it('is to be powered off instead of fenced', () => {
    const scene = sickScene();
    const { problems } = scene.core('node-2').status().verdict;
    expect(problems.find(({ code }) => code === UNFIT)?.nextStep).toMatchObject({
      text: expect.stringMatching(/power it off, which interrupts its services\.$/),
      action: null,
    });
    scene.lose('node-1');
    scene.expectService('node-2');
  });

  it('rejoins as soon as a reset has cured it, and is not said to resist fencing meanwhile', () => {
    const scene = sickScene();
    scene.crash('web');
    const summaries = new Set<string>();
    scene.runUntil(() => {
      for (const { manager } of scene.cluster.hosts)
        for (const { summary } of manager?.core.status().verdict.problems ?? []) summaries.add(summary);
      scene.runFor(250);
      if (resets(scene).length > 0) cure(scene.host('node-1'));
      return resets(scene).length > 0 && scene.core('node-2').status().nodes[0]?.state === 'online';
    });
    expect([...summaries].join('\n')).not.toContain('could not be fenced');
    expect(scene.log).not.toContain('start disk node-2');
    scene.runFor(200_000);
    expect(scene.placeOf('web')).not.toBeNull();
    expect(resets(scene)).toEqual(['reset node-1']);
  });
});

it('without fencing, warns of an interruption before an unfit node is reconnected, and before it is repaired', () => {
  const scene = Scene.started({ document: document('', 2, { fencing: 'unfenced' }), isUnjudged: true });
  const stepOf = (summary: RegExp) =>
    scene
      .core('node-1')
      .status()
      .verdict.problems.find((each) => summary.test(each.summary))?.nextStep?.text;
  scene.cut('node-2');
  sicken(scene, 'node-1', 'no launches');
  expect(stepOf(/^node-2 is not responding/)).toContain('interrupt');
  scene.heal();
  scene.runFor(5000);
  expect(stepOf(/^node-1 is unfit/)).toContain('interrupt');
});

it('without fencing, warns of an interruption before a reconnection even if the service is down on this side', () => {
  const scene = Scene.started({ document: document('', 2, { fencing: 'unfenced' }), isUnjudged: true });
  scene.write('node-2', { scope: 'ban', owner: 'node-2', name: 'web', value: 'true', delayMs: null });
  scene.cut('node-2');
  scene.runFor(30_000);
  const { problems, state } = scene.core('node-2').status().verdict;
  expect(state).toBe('down');
  expect(problems.find(({ summary }) => summary === 'node-1 is not responding.')?.nextStep?.text).toContain(
    'interrupt',
  );
});

it('without fencing, warns of no interruption before the repair of a disk', () => {
  const scene = Scene.started({ document: document('', 2, { fencing: 'unfenced' }), isUnjudged: true });
  sicken(scene, 'node-2', 'a failing disk');
  const { problems } = scene.core('node-1').status().verdict;
  expect(problems.find(({ code }) => code === UNFIT)?.nextStep?.text).toMatch(/^Repair the system disk/);
});

describe('an active node that cannot launch agents', () => {
  it.each<ClusterCommand>([
    { type: 'standby', nodes: ['node-1'], stopServices: false },
    { type: 'move', resource: 'service', node: null },
    { type: 'stop', resource: 'address' },
    { type: 'restart', resource: 'web' },
    { type: 'leave', stopServices: false },
  ])('refuses $type, and keeps the service that answers', (command) => {
    const { scene } = probed();
    sicken(scene, 'node-1', 'no launches');
    expect(scene.ask('node-1', command).refusal).toMatchObject({
      code: UNFIT,
      remedy: expect.stringContaining('nyxctl node fence node-1'),
    });
    expect(scene.core('node-2').status().verdict.headline).toBe('service is running on node-1.');
  });

  it('keeps its service after a change that would move it, even if some stops need no process', () => {
    const { scene } = probed();
    const host = scene.host('node-1');
    host.launchError = () => null;
    sicken(scene, 'node-1', 'no launches');
    const ban = 'constraints:\n  - { locate: service, avoid: node-1, score: must }\n';
    scene.ask('node-2', { type: 'configure', document: probedDocument(ban), origin: 'test' });
    scene.runFor(30_000);
    scene.expectService('node-1');
    cure(host);
    scene.runUntil(() => scene.placeOf('web') === 'node-2');
  });

  const PINNED = `  job: { agent: "ocf:heartbeat:Dummy" }\nconstraints:\n  - { locate: job, avoid: node-2, score: must }\n`;
  const maintenance = (nodes: string[], resources: string[]) => (scene: Scene) =>
    scene.ask('node-1', { type: 'maintenance', begins: true, nodes, resources });

  it.each<[string, SceneOptions, (scene: Scene) => unknown]>([
    ['the cluster is in maintenance mode', {}, maintenance([], [])],
    ['it is in maintenance mode', {}, maintenance(['node-1'], [])],
    ['one of its resources is in maintenance mode', {}, maintenance([], ['address'])],
    [
      'the peer is in standby',
      {},
      (scene) => scene.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false }),
    ],
    ['another service works only there', { document: probedDocument(PINNED) }, () => {}],
    ['the others would lose quorum', { nodeCount: 3 }, (scene) => scene.lose('node-3')],
    ['the peer lacks an agent, and has not noticed', {}, (scene) => scene.host('node-2').missingAgents.add('web')],
    ['the disk of the peer has just begun to hang', {}, (scene) => SICKNESSES['a hung disk'](scene.host('node-2'))],
  ])('is not fenced for its dead service if %s', (_, options, prepare) => {
    const { scene } = probed(options);
    prepare(scene);
    scene.settle();
    SICKNESSES['no launches'](scene.host('node-1'));
    scene.crash('web');
    scene.runFor(90_000);
    expect(scene.host('node-1').isPowered).toBe(true);
  });

  it('stays off after the second fencing in a row, however long it was fit in between', () => {
    const { scene } = probed({ document: probedDocument().replaceAll('action: off', 'action: reboot') });
    const host = scene.host('node-1');
    const failOver = (): void => {
      sicken(scene, 'node-1', 'no launches');
      scene.crash('web');
      scene.runUntil(() => scene.placeOf('web') === 'node-2');
      cure(host);
      scene.runFor(30_000);
    };
    failOver();
    expect(scene.causeOfMove('web')).toBe('node-unfit');
    expect(host.isPowered).toBe(true);
    scene.ask('node-2', { type: 'move', resource: 'service', node: 'node-1' });
    scene.runFor(620_000);
    failOver();
    expect(host.isPowered).toBe(false);
    expect(reportingOf(scene.core('node-2').state).journal.map(({ code }) => code)).toContain('unfit-node-stays-off');
  });
});

it('fences a node that has lost only the agent of its dead service', () => {
  const { scene } = probed();
  scene.host('node-1').missingAgents.add('web');
  scene.crash('web');
  scene.runUntil(() => scene.placeOf('web') === 'node-2');
});

it('fences a node whose launch checks pass while its stop can never be launched', () => {
  const { scene } = probed();
  const host = scene.host('node-1');
  host.missingAgents.add('web');
  scene.crash('web');
  for (let second = 0; second < 30 && host.isPowered; second++) {
    host.manager?.take({ type: 'launch-checked', resource: 'web', status: 'done', exitReason: '' });
    scene.runFor(1000);
  }
  expect(host.isPowered).toBe(false);
});

it('moves a service that does not answer on a failed disk, without fencing', () => {
  const { scene, clients } = probed();
  sicken(scene, 'node-1', 'a failing disk');
  clients.hung.add(scene.host('node-1'));
  scene.runUntil(() => clients.server?.name === 'node-2');
  expect(scene.fenced).toEqual([]);
});

it.each([
  [30_000, ['node-1']],
  [30_000, ['node-1', 'node-2']],
  [125_000, ['node-1', 'node-2']],
])('fences no node for a stop that fails during a hang of %i ms on %j', (hangMs, nodes) => {
  let isHung = false;
  const { scene } = probed({ agent: ({ kind }) => (isHung && kind === 'stop' ? FAILS : null) });
  // The peer recovers first.
  for (const [index, name] of nodes.entries()) scene.host(name).disk.hungUntilMs = scene.nowMs + hangMs - 1000 * index;
  isHung = true;
  scene.crash('web');
  scene.runFor(hangMs);
  isHung = false;
  scene.runUntil(() => scene.placeOf('web') !== null);
  expect(scene.fenced).toEqual([]);
});

it('fences a node whose stop keeps failing, although its disk keeps stalling', () => {
  const { scene } = probed({ agent: ({ kind }, node) => (node === 'node-1' && kind === 'stop' ? FAILS : null) });
  scene.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: false });
  for (let stalls = 0; stalls < 4; stalls++) {
    scene.host('node-1').disk.hungUntilMs = scene.nowMs + 10_000;
    scene.runFor(10_070);
  }
  scene.expectService('node-2');
});

describe('with DRBD', () => {
  it.each(['bmc', 'witness'] as const)('the fit node survives a partition from an unfit primary (%s)', (arbiter) => {
    const run = new ReferenceCluster(arbiter, 'node-1');
    const { active, idle, cluster } = run;
    SICKNESSES['a failing disk'](active);
    run.runFor(15_000);
    cluster.ring.network.cut(active.id, idle.id, 0);
    cluster.ring.network.cut(idle.id, active.id, 0);
    run.volume.isLinkBroken = true;
    run.runUntil(() => idle.agents?.active.has('web') === true, 'the fit node serves');
  });

  it.each(ALL_SICKNESSES)('a primary with %s keeps serving when its peer is powered off', (sickness) => {
    const run = new ReferenceCluster('bmc', 'node-1');
    SICKNESSES[sickness](run.active);
    run.runFor(50_000);
    run.cluster.shutDownHost(run.idle);
    run.runUntil(() => !run.idle.isPowered, 'the peer is off');
    run.runFor(20_000);
    expect(run.availability.isRunning).toBe(true);
  });

  it('a promotion that began before its disk was known to hang succeeds after the repair', () => {
    const run = new ReferenceCluster('bmc', 'node-2');
    SICKNESSES['a hung disk'](run.idle);
    run.active.isUnplugged = true;
    run.cluster.cutPower(run.active, 'test action');
    run.runFor(150_000);
    cure(run.idle);
    run.runUntil(() => run.availability.isRunning, 'the service runs');
  });
});

it.each([
  [false, true, false],
  [true, false, false],
  [true, true, true],
])('the checkers: unfit %s and a dead service %s allow fencing: %s', (isUnfit, isDead, isAllowed) => {
  const scene = Scene.started();
  if (isUnfit) SICKNESSES['no launches'](scene.host('node-1'));
  if (isDead) scene.crash('web');
  expect(new UnfitHosts(scene.cluster).mayBeFenced(scene.host('node-1'))).toBe(isAllowed);
});
