/** Tests that a host's return stops nothing by itself, also if its resources were taken over without fencing. */
import { operationsInFlight } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { ReturnsStopNothing } from '../../src/managed/checkers/harmless-returns.ts';
import { DATA, type DocumentTerms } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const DUMMY = 'agent: "ocf:heartbeat:Dummy", operations: { monitor: { interval: 10s } }';
const PAIR = `  pair: { clone: { instances: 2 }, primitive: { ${DUMMY} } }\n`;
const AGENT_MS = 1500;

interface Layout {
  readonly nodeCount?: number;
  readonly terms?: Partial<DocumentTerms>;
  readonly resources?: string;
  readonly defaults?: string;
}

const documentFor = ({ nodeCount = 2, terms, resources = '', defaults = '' }: Layout): string =>
  document(`${resources}options: { accept-data-loss: true }\ndefaults: { stickiness: 100, ${defaults} }\n`, nodeCount, {
    fencing: 'unfenced',
    ...terms,
  });

/** Starts and promotions are slow, so that a host can return during each. No fence device works. */
function started(layout: Layout = {}, options: SceneOptions = {}): Scene {
  const scene = Scene.started({
    nodeCount: layout.nodeCount ?? 2,
    document: documentFor(layout),
    skipsFencing: layout.terms?.fencing === undefined,
    deviceWorks: () => false,
    agent: ({ kind }) => (kind === 'start' || kind === 'promote' ? { durationMs: AGENT_MS } : null),
    ...options,
  });
  // The checker judges only a cluster that has been at rest.
  scene.runFor(1000);
  return scene;
}

function awaitOperation(scene: Scene, operation: string): void {
  const from = scene.log.length;
  scene.runUntil(() => scene.log.slice(from).some((line) => line.startsWith(operation)), 30_000, operation);
}

/** Brings node-1 back, and returns the stops and demotions until the cluster has settled. */
function interruptionsByReturn(scene: Scene): readonly string[] {
  const from = scene.log.length;
  scene.boot('node-1');
  scene.heal();
  scene.runUntil(() => scene.core('node-2').state.nodes[0]?.condition === 'online', 30_000, 'the return');
  scene.settle();
  return scene.log.slice(from).filter((line) => /^(stop|demote)/.test(line));
}

const weak = (requires: string, resources: readonly string[]): Layout => ({
  nodeCount: 3,
  terms: { fencing: 'devices', resources },
  defaults: `requires: ${requires}`,
});

describe.each<[string, Layout, readonly string[]]>([
  ['a group', {}, ['start web']],
  ['a group with `stop-only`', { defaults: 'multiple-active: stop-only' }, ['start address']],
  ['a group on a promoted clone', { terms: { resources: [...GROUP, DATA] } }, ['promote data']],
  ['a clone with two instances', { nodeCount: 3, terms: { resources: [] }, resources: PAIR }, ['start pair']],
  ['an ordered clone', { resources: PAIR.replace('instances: 2', 'ordered: true') }, []],
  ['a group with `requires: quorum`', weak('quorum', ['address', 'web']), ['start web']],
  ['a group with `requires: nothing`', weak('nothing', ['address', 'web']), []],
  ['a clone with `requires: quorum`', { ...weak('quorum', []), resources: PAIR }, ['start pair']],
])('the crashed host of %s stops nothing', (_name, layout, steps) => {
  it('when it returns after the takeover', () => {
    const scene = started(layout);
    scene.kill('node-1');
    awaitOperation(scene, 'start');
    scene.runFor(4 * AGENT_MS);
    expect(interruptionsByReturn(scene)).toEqual([]);
  });

  it.each(steps.flatMap((step) => [0, AGENT_MS - 150].map((ms) => [ms, step] as const)))(
    'when it returns %i ms into "%s"',
    (ms, step) => {
      const scene = started(layout);
      scene.kill('node-1');
      awaitOperation(scene, step);
      scene.runFor(ms);
      expect(interruptionsByReturn(scene)).toEqual([]);
    },
  );
});

function takeOver(scene: Scene): void {
  awaitOperation(scene, 'start web');
  scene.runFor(2 * AGENT_MS);
}

it('a minority that has stopped its copy stops nothing when the partition heals', () => {
  const scene = started({ nodeCount: 3, terms: { resources: [...GROUP, DATA] } });
  scene.cut('node-1');
  takeOver(scene);
  expect(interruptionsByReturn(scene)).toEqual([]);
});

it('a probe finds the real second copy when a partition heals', () => {
  const scene = started({ terms: { resources: [...GROUP, DATA] } });
  scene.cut('node-1');
  takeOver(scene);
  expect(interruptionsByReturn(scene)).toEqual(expect.arrayContaining(['stop web node-1', 'stop web node-2']));
  expect(scene.cluster.hosts.filter(({ agents }) => agents?.active.has('web'))).toHaveLength(1);
  expect(scene.cluster.hosts.filter(({ agents }) => agents?.promoted.has(DATA))).toHaveLength(1);
});

it('a host that continued alone before it crashed stops nothing', () => {
  const scene = started();
  scene.cut('node-1');
  takeOver(scene);
  scene.ask('node-1', { type: 'cleanup', resource: null, node: null });
  scene.runFor(3000);
  scene.kill('node-1');
  expect(interruptionsByReturn(scene)).toEqual([]);
});

it('a second copy is found with its old parameters', () => {
  const scene = started();
  scene.cluster.crashRing(scene.host('node-1'));
  takeOver(scene);
  configure(scene, documentFor({ terms: { variants: { web: 2 } } }));
  scene.cluster.startRing(scene.host('node-1'));
  expect(interruptionsByReturn(scene)).toContain('stop web node-1');
});

function configure(scene: Scene, text: string): void {
  expect(scene.ask('node-2', { type: 'configure', document: text, origin: 'new.yaml' }).refusal).toBeUndefined();
  scene.runFor(5 * AGENT_MS);
}

it.each([
  ['renamed', documentFor({}).replace('address:', 'address-renamed:')],
  ['removed', documentFor({ terms: { resources: ['disk', 'web'] } })],
])('the record of a resource that was %s meanwhile stops nothing', (_name, text) => {
  const scene = started();
  scene.kill('node-1');
  takeOver(scene);
  configure(scene, text);
  expect(interruptionsByReturn(scene)).toEqual([]);
});

it('`on-fail: stop` from before the takeover does not apply again', () => {
  const scene = started({}, { document: documentFor({}).replaceAll('interval: 10s', 'interval: 10s, on-fail: stop') });
  scene.crash('web');
  awaitOperation(scene, 'stop web');
  scene.settle();
  scene.kill('node-1');
  takeOver(scene);
  expect(interruptionsByReturn(scene)).toEqual([]);
});

it('a takeover by hand, which a probe has found, also outdates the records', () => {
  const scene = started({ terms: { resources: ['web'] } });
  scene.kill('node-1');
  scene.runFor(2000);
  scene.host('node-2').agents?.startByHand('web');
  scene.ask('node-2', { type: 'cleanup', resource: null, node: null });
  scene.settle();
  expect(scene.log).not.toContain('start web node-2');
  expect(interruptionsByReturn(scene)).toEqual([]);
});

it('an outdated record still blocks a start until the returned host has been probed', () => {
  const scene = started();
  scene.restartManager('node-1', 100_000);
  scene.cut('node-1');
  takeOver(scene);
  scene.heal();
  scene.runUntil(() => scene.core('node-2').state.nodes[0]?.condition === 'manager-gone');
  scene.host('node-2').agents?.crashResource('web');
  const from = scene.log.length;
  scene.runFor(20_000);
  expect(scene.log.slice(from)).toEqual(['stop web node-2']);
});

describe('with a ban by an agent', () => {
  /** Returns a cluster in which node-1 is off, and node-2 runs all but the `banned` resource. */
  function withBan(banned: string): Scene {
    const scene = started({ resources: `  other: { ${DUMMY} }\n` });
    scene.kill('node-1');
    takeOver(scene);
    scene.write('node-2', { scope: 'ban', owner: 'node-2', name: banned, value: 'true', delayMs: null });
    scene.runFor(4 * AGENT_MS);
    return scene;
  }

  it('the group of the banned resource moves to the returning host, and nothing else stops', () => {
    const scene = withBan('web');
    expect(interruptionsByReturn(scene)).toEqual(['stop address node-2', 'stop disk node-2']);
    scene.expectService('node-1');
  });

  it('the checker still reports the stop of an unrelated resource', () => {
    const scene = withBan('web');
    const checker = new ReturnsStopNothing(scene.cluster);
    scene.cluster.addChecker(checker);
    scene.runFor(30_000);
    scene.boot('node-1');
    awaitOperation(scene, 'stop address');
    const [stop] = operationsInFlight(scene.core('node-2').state).filter(({ kind }) => kind === 'stop');
    assert(stop, 'no stop is in flight');
    expect(() => checker.onOperation(scene.host('node-2'), { ...stop, resource: 'other' })).toThrow('had returned');
  });
});

describe('with a preference for the returning host', () => {
  /** Returns a function that shows the checker a stop of `web` on node-2, once node-1 is online again. */
  function stopAfterReturn(score: number): () => void {
    const scene = started({ resources: `constraints: [{ locate: service, prefer: node-1, score: ${score} }]\n` });
    const checker = new ReturnsStopNothing(scene.cluster);
    scene.cluster.addChecker(checker);
    scene.kill('node-1');
    awaitOperation(scene, 'start web node-2');
    const [start] = operationsInFlight(scene.core('node-2').state).filter(({ kind }) => kind === 'start');
    assert(start, 'no start is in flight');
    scene.runFor(30_000);
    scene.boot('node-1');
    scene.runUntil(() => scene.core('node-2').state.nodes[0]?.condition === 'online', 30_000, 'the return');
    return () => checker.onOperation(scene.host('node-2'), { ...start, kind: 'stop', operation: 'stop' });
  }

  it('the checker reports a stop if the stickiness outweighs the preference', () => {
    expect(stopAfterReturn(50)).toThrow('had returned');
  });

  it('the checker accepts a stop if the preference outweighs the stickiness', () => {
    expect(stopAfterReturn(5000)).not.toThrow();
  });
});

describe('with a separation', () => {
  /** Returns a function that shows the checker a stop of the service, once its last node is online again. */
  function stopAfterReturn(nodeCount: number): () => void {
    const resources = `  batch: { ${DUMMY} }\nconstraints: [{ separate: batch, from: service }]\n`;
    const scene = started({ nodeCount, resources });
    const last = `node-${nodeCount}`;
    const checker = new ReturnsStopNothing(scene.cluster);
    scene.cluster.addChecker(checker);
    scene.kill(last);
    scene.runFor(15_000);
    scene.boot(last);
    scene.runUntil(() => scene.core('node-1').state.nodes.at(-1)?.condition === 'online', 30_000, 'the return');
    const monitor = scene.host('node-1').agents?.monitors.find(({ resource }) => resource === 'web');
    assert(monitor, 'the service runs on node-1');
    return () => checker.onOperation(scene.host('node-1'), { ...monitor, kind: 'stop', operation: 'stop' });
  }

  it('the checker reports a stop if both services were running', () => {
    expect(stopAfterReturn(3)).toThrow('had returned');
  });

  it('the checker accepts a stop if the separated service had no node', () => {
    expect(stopAfterReturn(2)).not.toThrow();
  });
});
