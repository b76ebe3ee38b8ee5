/** Tests the grace period of a cluster with `fencing: unfenced`. */
import { expect, it } from 'vitest';
import { DATA } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const unfenced = ({ nodeCount = 2, ...options }: SceneOptions = {}, extra = ''): Scene =>
  Scene.started({
    nodeCount,
    document: document(extra, nodeCount, { fencing: 'unfenced', resources: [...GROUP, DATA] }),
    ...options,
  });

/** A takeover without fencing breaks the checkers' rule that a lost node is fenced first. */
const TAKES_OVER = { skipsFencing: true };

it.each([
  [2, 'node-1', 1200],
  [2, 'node-2', 1200],
  [2, 'node-1', 6500],
  [3, 'node-1', 3000],
  [3, 'node-3', 3000],
])(
  'of %i nodes, cutting off the service on %s for %i ms changes nothing, however often',
  (nodeCount, holder, cutMs) => {
    const scene = unfenced({ nodeCount });
    scene.ask('node-1', { type: 'move', resource: 'service', node: holder });
    scene.settle();
    const [operations, alerts] = [scene.log.length, scene.alerts.length];
    for (const pauseMs of [2000, 300, 30_000, 30_000]) {
      scene.cut(holder);
      scene.runFor(cutMs);
      scene.heal();
      scene.runFor(pauseMs);
    }
    expect([scene.log.slice(operations), scene.alerts.slice(alerts)]).toEqual([[], []]);
    scene.expectService(holder);
  },
);

it.each([
  ['', 7000],
  ['options: { fencing-grace-period: 20s }', 20_000],
])('with "%s", the status names the wait, and the takeover follows after %i ms', (extra, periodMs) => {
  const scene = unfenced(TAKES_OVER, extra);
  scene.expectService('node-1');
  scene.kill('node-1');
  scene.runFor(periodMs - 400);
  const { nodes, verdict, fencing } = scene.core('node-2').status();
  expect([scene.placeOf('web'), verdict.state, fencing.delay.ms]).toEqual([null, 'unknown', periodMs]);
  expect(nodes[0]?.pending).toContain('taken over without fencing');
  scene.runUntil(() => scene.placeOf('web') === 'node-2', 2000, 'the takeover');
});

it('a minority stops the service before the majority starts it', () => {
  const scene = unfenced({ nodeCount: 3, ...TAKES_OVER });
  scene.expectService('node-1');
  scene.cut('node-1');
  scene.runUntil(() => GROUP.every((resource) => scene.placeOf(resource) === null), 6000, 'the stop');
  scene.runUntil(() => scene.placeOf('web') !== null, 6000, 'the takeover');
});

it('a node that dies in its turn to restart gets only the grace period', () => {
  const scene = unfenced(TAKES_OVER);
  scene.ask('node-1', { type: 'announce-restart', withinMs: 15_000 });
  scene.kill('node-1');
  scene.runUntil(() => scene.placeOf('web') === 'node-2', 9000, 'the takeover');
});

it('a node that keeps responding without rejoining does not delay the takeover forever', () => {
  const scene = unfenced(TAKES_OVER);
  scene.cut('node-1');
  scene.runFor(1000);
  scene.cluster.ring.losesFrame = ({ type }) => type === 'join' || type === 'announcement';
  for (let round = 0; round < 16; round++) {
    scene.heal();
    scene.runFor(1000);
    scene.cut('node-1');
    scene.runFor(1000);
  }
  expect(scene.log).toContain('start web node-2');
});

it('a new probe of a crashed former primary that cannot be stopped leaves the serving primary alone', () => {
  const db = '  db: { promotable: {}, primitive: { agent: "ocf:pacemaker:Stateful" } }\n';
  let hasCrashed = false;
  let probes = 0;
  const scene = Scene.started({
    ...TAKES_OVER,
    document: document(db, 2, { fencing: 'unfenced', resources: [] }),
    writesScores: true,
    // As with PAF: the monitor reports a failed primary, and every other action fails.
    agent: ({ kind }, node) => {
      if (!hasCrashed || node !== 'node-1' || kind === 'notify') return null;
      if (kind === 'probe') probes += 1;
      return { exitCode: kind === 'probe' || kind === 'monitor' ? 9 : 1, takesEffect: false };
    },
  });
  const score = (owner: string, value: string): void => {
    scene.write(owner, { scope: 'permanent', owner, name: 'master-db', value, delayMs: 0 });
    scene.settle();
  };
  score('node-1', '1001');
  score('node-2', '1000');
  expect(scene.log).toContain('promote db node-1');
  scene.kill('node-1');
  hasCrashed = true;
  scene.runUntil(() => scene.log.includes('promote db node-2'));
  score('node-2', '2000');
  scene.boot('node-1');
  scene.runUntil(() => scene.log.includes('stop db node-1'));
  scene.settle();
  const probed = probes;
  scene.restartManager('node-1');
  scene.runUntil(() => probes > probed);
  scene.settle();
  expect(scene.log.filter((line) => line.includes('node-2'))).toEqual(['start db node-2', 'promote db node-2']);
});

it('a probe that was lost with its node is not shown as in progress', () => {
  let isSlow = false;
  const scene = unfenced({
    ...TAKES_OVER,
    agent: ({ kind }) => (isSlow && kind === 'probe' ? { durationMs: 5000 } : null),
  });
  const status = () => scene.core('node-1').status();
  scene.ask('node-1', { type: 'stop', resource: 'service' });
  scene.settle();
  isSlow = true;
  scene.restartManager('node-2');
  scene.runUntil(() => status().resources.every(({ operation }) => operation?.node === 'node-2'));
  scene.kill('node-2');
  scene.runFor(30_000);
  expect(status().resources.filter(({ operation, node }) => operation !== null || node === 'node-2')).toEqual([]);
  expect(status().verdict.headline).toContain('service is stopped.');
});
