/** Tests that a failover which fails is undone once, and only under all of its conditions. */

import type { ClusterCommand } from '@nyx/crm/core';
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { SimulatedClients } from '../../src/managed/world/clients.ts';
import { DATA, type DocumentTerms } from '../../src/managed/world/documents.ts';
import type { AgentRun } from '../../src/managed/world/host-agents.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const FAILS = { exitCode: 1, takesEffect: false };
const DUMMY = 'agent: ocf:heartbeat:Dummy';
/** Longer than the first two retries. */
const WATCH_MS = 17_000;

const site = (extra = '', terms: Partial<DocumentTerms> = {}, nodeCount = 2): string =>
  document(extra, nodeCount, { resources: [...GROUP, DATA], ...terms });

/** Boots a cluster on whose other nodes `resource` cannot start. A fault applies to the matching `KIND RESOURCE NODE`. */
function withBrokenStandby(options: SceneOptions = {}, resource = 'web', run: Partial<AgentRun> = FAILS) {
  const faults = new Map<RegExp, Partial<AgentRun>>();
  const scene = Scene.started({
    document: site(),
    ...options,
    agent: (operation, node) =>
      [...faults].findLast(([pattern]) => pattern.test(`${operation.kind} ${operation.resource} ${node}`))?.[1] ?? null,
  });
  // Checking the status as often as usual would take most of the time.
  scene.cluster.looksPerStatus = 40;
  expect(scene.placeOf(resource)).toBe('node-1');
  faults.set(new RegExp(`start ${resource} node-[23]`), run);
  const count = (line: string): number => scene.log.filter((each) => each === line).length;
  const untilNext = (line: string): void => {
    const before = count(line);
    scene.runUntil(() => count(line) > before, 60_000, line);
  };
  const crash = (): void => {
    scene.crash(resource);
    untilNext(`stop ${resource} node-1`);
  };
  /** Returns as soon as the failover has begun. The last crash comes `ranMs` after the start. */
  const crashThrice = (ranMs = 31_000): void => {
    for (const _ of [1, 2]) {
      crash();
      scene.settle();
    }
    scene.runFor(ranMs);
    crash();
  };
  const fallbacks = (): number =>
    reportingOf(scene.core('node-1').state).journal.filter(({ code }) => code === 'fallback-began').length;
  const expectNoFallback = (): void => {
    scene.runFor(WATCH_MS);
    expect(fallbacks()).toBe(0);
    expect(scene.placeOf(resource), scene.log.join()).toBeNull();
  };
  return { scene, faults, count, untilNext, crash, crashThrice, fallbacks, expectNoFallback };
}

describe('a service that has crashed on one node, and starts on no other', () => {
  it.each<readonly [string, SceneOptions, number]>([
    ['with fencing', {}, 1],
    ['after a hard error there', {}, 5],
    ['after an error in its configuration there', {}, 6],
    ['without fencing', { document: site('', { fencing: 'unfenced' }), skipsFencing: true }, 1],
    ['of three', { document: site('', {}, 3), nodeCount: 3 }, 1],
  ])('returns before the cluster settles, %s', (_, options, exitCode) => {
    const { scene, crashThrice, fallbacks } = withBrokenStandby(options, 'web', { ...FAILS, exitCode });
    crashThrice();
    scene.settle();
    scene.expectService('node-1');
    expect(fallbacks()).toBe(1);
    expect(scene.log).toContain(`start web node-${options.nodeCount ?? 2}`);
    expect(
      scene
        .core('node-1')
        .status()
        .resources.find(({ id }) => id === 'web')?.failCounts['node-1'],
    ).toBe(3);
  });

  it('returns if its client probe gets no response', () => {
    const { scene, crashThrice } = withBrokenStandby({ document: site('', { hasClientProbe: true }) });
    new SimulatedClients(scene.cluster);
    scene.runFor(2000);
    crashThrice();
    scene.settle();
    scene.expectService('node-1');
  });

  it('returns only once until its failures are cleared, also across restarts of the managers', () => {
    const { scene, crash, crashThrice, fallbacks, count } = withBrokenStandby();
    // With rare looks, this many crashes would seem like one that is never noticed.
    scene.cluster.looksPerStatus = 8;
    crashThrice();
    scene.settle();
    for (const node of ['node-1', 'node-2']) scene.restartManager(node);
    scene.runFor(3000);
    scene.settle();
    scene.expectService('node-1');
    scene.ask('node-1', { type: 'cleanup', resource: 'web', node: 'node-2' });
    scene.settle();
    crash();
    scene.runFor(WATCH_MS);
    expect([fallbacks(), count('promote data node-1'), scene.placeOf('disk')]).toEqual([1, 2, 'node-2']);

    expect(scene.core('node-1').status().verdict.problems[0]?.nextStep?.text).toContain(
      'It does not retry on node-1. To move the service and try there, run `nyxctl cleanup web --node node-1`.',
    );
    expect(JSON.stringify(scene.core('node-1').status())).not.toMatch(/on node-1[^;."]*; the next attempt/);
    scene.ask('node-1', { type: 'cleanup', resource: 'web', node: 'node-1' });
    scene.settle();
    scene.expectService('node-1');
    scene.ask('node-1', { type: 'cleanup', resource: 'web', node: null });
    scene.settle();
    crashThrice();
    scene.settle();
    expect([fallbacks(), scene.placeOf('web')]).toEqual([2, 'node-1']);
  });

  it('stays where it has returned to if its start fails there too', () => {
    const { scene, faults, crashThrice, count } = withBrokenStandby();
    crashThrice();
    faults.set(/start web/, FAILS);
    scene.runFor(WATCH_MS);
    expect([count('promote data node-2'), scene.placeOf('disk')]).toEqual([1, 'node-1']);
  });

  it('completes its return under a new DC', () => {
    const { scene, faults, crashThrice, untilNext, fallbacks } = withBrokenStandby();
    faults.set(/start disk node-1/, { durationMs: 3000 });
    crashThrice();
    untilNext('start disk node-1');
    scene.restartManager('node-2');
    scene.runUntil(() => scene.placeOf('web') === 'node-1');
    expect(fallbacks()).toBe(1);
  });
});

describe('there is no fallback', () => {
  it('to a node on which a start has failed', () => {
    const { faults, crash, expectNoFallback } = withBrokenStandby();
    faults.set(/start web/, FAILS);
    crash();
    expectNoFallback();
  });

  it('to a node in a crash loop, so the other node gets the retries', () => {
    const { scene, faults, crashThrice, untilNext, fallbacks } = withBrokenStandby();
    crashThrice(1000);
    untilNext('stop web node-2');
    faults.clear();
    scene.runUntil(() => scene.placeOf('web') !== null);
    expect([fallbacks(), scene.placeOf('web')]).toEqual([0, 'node-2']);
  });

  it.each([
    ['one member', ['address']],
    ['two members', ['disk', 'address']],
  ])('if another member cannot start, but the next step lifts the bans of %s', (_, crashed) => {
    const { scene, faults, fallbacks } = withBrokenStandby({
      document: site('defaults: { migration-threshold: 1 }\n'),
    });
    // Both monitors fail before their resources are stopped.
    faults.set(/stop web node-1/, { durationMs: 2000 });
    scene.runFor(31_000);
    for (const resource of crashed) scene.crash(resource);
    scene.runFor(WATCH_MS + 10_000);
    expect([fallbacks(), scene.placeOf('address'), scene.placeOf('web')]).toEqual([0, 'node-2', null]);
    const commands = crashed.map((resource) => `\`nyxctl cleanup ${resource} --node node-1\``).join(' and ');
    expect(scene.core('node-1').status().verdict.problems[0]?.nextStep?.text).toContain(`try there, run ${commands}.`);
    for (const resource of crashed) scene.ask('node-1', { type: 'cleanup', resource, node: 'node-1' });
    scene.settle();
    scene.expectService('node-1');
  });

  it('if the resource has run on the other node meanwhile', () => {
    const { scene, faults, crashThrice, expectNoFallback } = withBrokenStandby();
    faults.clear();
    crashThrice();
    scene.runUntil(() => scene.placeOf('web') === 'node-2');
    faults.set(/start web node-2/, FAILS);
    scene.crash('web');
    scene.runFor(10_000);
    expectNoFallback();
  });

  it.each([
    ['the resource has no retries', site().replace('nginx",', 'nginx", retry: false,')],
    ['a shared disk would move', document()],
    [
      'a database would move',
      site().replace('ocf:linbit:drbd', 'ocf:heartbeat:redis').replace('Filesystem"', 'Dummy"'),
    ],
    [
      'a working service needs the volume',
      site().replace('constraints:\n', `  queue: { ${DUMMY} }\n$&  - { order: [promote data, queue] }\n`),
    ],
  ])('if %s', (_, text) => {
    const { scene, crashThrice, expectNoFallback } = withBrokenStandby({ document: text });
    crashThrice();
    expectNoFallback();
    expect(scene.placeOf('disk')).toBe('node-2');
  });

  it('if the site answers its probe without the resource', () => {
    const text = site('', { hasClientProbe: true }).replace(/ {6}web: .*\n/, `$&      app: { ${DUMMY} }\n`);
    // The checkers of the verdict know no site that works without a critical member.
    const { scene, crashThrice, expectNoFallback } = withBrokenStandby({ document: text, isUnjudged: true }, 'app');
    new SimulatedClients(scene.cluster);
    crashThrice();
    expectNoFallback();
    scene.expectService('node-2');
  });

  it('if the start has timed out', () => {
    const text = site().replace(/nginx", operations: \{/, '$& start: { timeout: 2s },');
    const { crashThrice, expectNoFallback } = withBrokenStandby({ document: text }, 'web', {
      ...FAILS,
      durationMs: 60_000,
    });
    crashThrice();
    expectNoFallback();
  });

  it('if a demotion has failed on the way', () => {
    const { faults, crashThrice, expectNoFallback } = withBrokenStandby();
    faults.set(/demote data node-1/, FAILS);
    crashThrice();
    expectNoFallback();
  });

  const sends = (command: ClusterCommand) => (scene: Scene) => void scene.ask('node-2', command);
  it.each<readonly [string, (scene: Scene) => void]>([
    ['an operator has intervened', sends({ type: 'cleanup', resource: 'address', node: 'node-1' })],
    ['the data of the first node is outdated', sends({ type: 'claim-promotion', resource: DATA, node: 'node-2' })],
    ['a manager has restarted', (scene) => scene.restartManager('node-1')],
  ])('if %s', (_, interfere) => {
    const { scene, crashThrice, untilNext, expectNoFallback } = withBrokenStandby({}, 'web', {
      ...FAILS,
      durationMs: 3000,
    });
    crashThrice();
    untilNext('start web node-2');
    interfere(scene);
    expectNoFallback();
  });
});

it.each([
  ['a failed stop', 'stop disk', site()],
  ['a failed demotion', 'demote data', site()],
  [
    'a failed stop with on-fail: fence',
    'stop disk',
    site().replace(/Filesystem", operations: \{/, '$& stop: { on-fail: fence },'),
  ],
])('%s during a fallback blocks, fences nothing, and ends the move', (_, operation, text) => {
  const { scene, faults, crashThrice, count } = withBrokenStandby({ document: text });
  faults.set(new RegExp(`${operation} node-2`), FAILS);
  crashThrice();
  scene.runFor(WATCH_MS);
  scene.restartManager('node-1');
  scene.runFor(5000);
  expect([count(`${operation} node-2`), scene.fenced]).toEqual([1, []]);
  const actions = scene
    .core('node-1')
    .status()
    .verdict.problems.map(({ nextStep }) => nextStep?.action);
  const resource = operation.split(' ')[1] ?? '';
  expect(actions).toContainEqual(expect.objectContaining({ type: 'cleanup', resource }));

  faults.set(new RegExp(`${operation} node-2`), {});
  scene.ask('node-1', { type: 'cleanup', resource, node: 'node-2' });
  scene.runFor(5000);
  expect([count('promote data node-1'), scene.placeOf('disk'), scene.fenced]).toEqual([1, 'node-2', []]);
});

describe('a fallback that cannot go on', () => {
  it.each(['stop disk', 'demote data'])('ends while its failed %s keeps blocking', (operation) => {
    const { scene, faults, crashThrice } = withBrokenStandby();
    faults.set(new RegExp(`${operation} node-2`), FAILS);
    crashThrice();
    scene.runFor(3000);
    expect.soft(scene.core('node-1').state.instances.flatMap(({ fallback }) => fallback ?? [])).toEqual(['over']);
    // The block belongs to the failed operation, not to the failures that have caused the failover.
    scene.ask('node-1', { type: 'cleanup', resource: 'web', node: 'node-1' });
    scene.runFor(WATCH_MS);
    expect(scene.fenced).toEqual([]);
  });

  it('spares no node from fencing once a boot has ended the block', () => {
    const { scene, faults, crashThrice } = withBrokenStandby();
    faults.set(/demote data node-2/, FAILS);
    crashThrice();
    scene.runFor(3000);
    faults.set(/data node-2|web node-2/, {});
    scene.kill('node-2');
    scene.runFor(1000);
    scene.boot('node-2');
    scene.runUntil(() => scene.placeOf('web') === 'node-1');
    scene.settle();
    scene.ask('node-1', { type: 'cleanup', resource: 'web', node: 'node-2' });
    scene.settle();
    faults.set(/stop disk node-1/, FAILS);
    scene.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: true });
    scene.runUntil(() => scene.fenced.includes('fenced node-1 by node-2'), 30_000, 'fencing');
  });

  it('blocks on a stop that fails while its manager restarts', () => {
    const { scene, faults, crashThrice, untilNext } = withBrokenStandby();
    faults.set(/stop disk node-2/, { ...FAILS, durationMs: 3000 });
    crashThrice();
    untilNext('stop disk node-2');
    scene.restartManager('node-2', 2000);
    scene.runFor(WATCH_MS);
    expect([scene.placeOf('disk'), scene.fenced]).toEqual(['node-2', []]);
  });
});
