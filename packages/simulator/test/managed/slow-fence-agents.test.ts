/** Tests that the turns of a fence race allow for each host's fence agent, and when the cluster stores that. */
import { expect, it } from 'vitest';
import { OTHER_BUILD } from '../../src/managed/checkers/other-build.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const withParameters = (parameters: string, more = ''): string =>
  document().replaceAll('parameters: { power_timeout: 3 }', `${more}parameters: { ${parameters} }`);
const agents = (first: number, second: number) => ({
  'node-1': { powerTimeoutS: first, delayS: 0 },
  'node-2': { powerTimeoutS: second, delayS: 0 },
});
/** How long the idle node waits for the active node's order against it. */
const idleDelayS = (scene: Scene): number => Math.floor(scene.core('node-2').status().fencing.delay.ms / 1000);
const requiredLevel = (scene: Scene) => scene.core('node-1').status().requiredFeatureLevel;

function started(text: string, fenceAgents: ReturnType<typeof agents>): Scene {
  const scene = Scene.started({ document: text, terms: { fenceAgents } });
  scene.runFor(1000);
  scene.expectService('node-1');
  return scene;
}

// The grace period, the window and the skew add 4 s.
it.skipIf(OTHER_BUILD).each<[string, string, ReturnType<typeof agents>, number, number]>([
  ['the usual default', withParameters(''), agents(20, 20), 24, 1],
  ["the default of the active node's agent", withParameters(''), agents(60, 30), 64, 2],
  ["a default above the device's timeout", withParameters('', 'timeout: 30s, '), agents(150, 150), 154, 2],
  ['a configured power_timeout', withParameters('power_timeout: 40'), agents(150, 150), 44, 1],
  ["the agent's delay", withParameters('delay: 15'), agents(20, 20), 40, 2],
])('the turns allow for %s, and only longer turns prevent a downgrade', (_, text, versions, seconds, level) => {
  const scene = started(text, versions);
  expect([idleDelayS(scene), requiredLevel(scene)]).toEqual([seconds, level]);
});

it.skipIf(OTHER_BUILD)('the turns follow an upgrade of the agent, and its downgrade', () => {
  const versions = agents(20, 20);
  const scene = started(withParameters(''), versions);
  versions['node-1'].powerTimeoutS = 60;
  scene.runUntil(() => idleDelayS(scene) === 64);
  versions['node-1'].powerTimeoutS = 20;
  scene.runUntil(() => idleDelayS(scene) === 24 && requiredLevel(scene) === 1);
});

it.skipIf(OTHER_BUILD)('the cluster keeps the turns of feature level 1 until its last node is upgraded', () => {
  const scene = new Scene({ document: withParameters(''), terms: { fenceAgents: agents(60, 60) } });
  scene.host('node-2').release = (environment) => ({ ...environment, featureLevel: 1 });
  scene.boot('node-1', 'node-2');
  scene.settle();
  scene.runFor(7000);
  expect([idleDelayS(scene), requiredLevel(scene)]).toEqual([24, 1]);
  scene.host('node-2').release = (environment) => environment;
  scene.restartManager('node-2');
  scene.runFor(7000);
  expect([idleDelayS(scene), requiredLevel(scene)]).toEqual([64, 2]);
});

it.skipIf(OTHER_BUILD).each(['proposed', 'limited', 'switched'])(
  'one node survives a partition at the step %s of a change',
  (step) => {
    const versions = agents(20, 20);
    const scene = started(withParameters(''), versions);
    versions['node-1'].powerTimeoutS = 60;
    const hasStep = (name: string): boolean => scene.core(name).state.orderTimes?.change?.step === step;
    while (!hasStep('node-1') && !hasStep('node-2')) expect(scene.cluster.queue.runNext(100_000)).toBe(true);
    scene.cut('node-2');
    scene.runUntil(() => scene.fenced.length > 0, 300_000);
    scene.runFor(5000);
    expect(scene.fenced).toHaveLength(1);
  },
);

it.skipIf(OTHER_BUILD)(
  'a node that loses its peer during a change stops fencing after its last turn, and asks for the operator',
  () => {
    const versions = agents(20, 20);
    const scene = started(withParameters(''), versions);
    versions['node-2'].powerTimeoutS = 60;
    while (!scene.core('node-1').state.orderTimes) expect(scene.cluster.queue.runNext(100_000)).toBe(true);
    const reconnect = scene.cluster.devices.disconnect(null, null);
    scene.cut('node-2');
    scene.runUntil(() => scene.core('node-1').state.nodes[1]?.fencing?.phase === 'no-device', 300_000);
    expect(JSON.stringify(scene.core('node-1').status().verdict)).toContain('nyxctl node fence node-2');
    scene.cluster.devices.disconnect('node-2', null);
    reconnect();
    scene.runFor(60_000);
    expect(scene.fenced).toEqual([]);
    scene.ask('node-1', { type: 'fence', node: 'node-2', confirm: 'node-2' });
    scene.runUntil(() => scene.fenced.length > 0);
  },
);

it.skipIf(OTHER_BUILD)('no node orders in a turn that is too short for a new agent, and the service stays', () => {
  const scene = started(withParameters('power_timeout: 20'), agents(60, 60));
  scene.ask('node-1', { type: 'configure', origin: 'test', document: withParameters('') });
  while (!scene.core('node-1').state.orderTimes) expect(scene.cluster.queue.runNext(100_000)).toBe(true);
  scene.cut('node-2');
  scene.runUntil(() => scene.core('node-1').state.nodes[1]?.fencing?.phase === 'no-device');
  expect(JSON.stringify(scene.core('node-1').status().verdict)).toContain('nyxctl node fence node-2');
  scene.runFor(200_000);
  expect(scene.fenced).toEqual([]);
  scene.expectService('node-1');
});

it.skipIf(OTHER_BUILD).each(['node-1', 'node-2'])(
  'a partition at any step of the commit of a changed device fences one node, if %s has proposed it',
  (author) => {
    const seen = new Set<string>();
    for (let steps = 0, isCommitted = false; !isCommitted; steps += 1) {
      const scene = started(withParameters('power_timeout: 3'), agents(20, 20));
      const { sequence = 0 } = scene.core(author).state.committed.version ?? {};
      const stepOf = (name: string): string => {
        const { proposals, committed } = scene.core(name).state;
        return `${committed.version?.sequence !== sequence ? 'committed' : proposals[0]?.durableOn.length}`;
      };
      const both = (): string => `${stepOf('node-1')},${stepOf('node-2')}`;
      scene.submit(author, { type: 'configure', origin: 'test', document: withParameters('power_timeout: 9') });
      for (let changes = 0; changes <= steps; changes += 1)
        for (const before = both(); both() === before;) expect(scene.cluster.queue.runNext(100_000)).toBe(true);
      seen.add(both());
      isCommitted = both() === 'committed,committed';
      scene.cut('node-2');
      scene.runUntil(() => scene.fenced.length > 0, 300_000);
      scene.runFor(30_000);
      expect(scene.fenced).toHaveLength(1);
    }
    expect([...seen].filter((each) => /committed,\d|\d,committed/.test(each))).not.toEqual([]);
  },
);
