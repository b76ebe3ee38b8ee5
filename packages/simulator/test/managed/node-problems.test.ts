/** Tests the list of problems that each node reports: every verdict and the alerts follow from it. */
import type { NodeProblem } from '@nyx/contract';
import { expect, it } from 'vitest';
import { Scene } from './scene.ts';

const NODES = ['node-1', 'node-2'];
/** Long enough for an alert, and for a recovery alert. */
const ALERTED_MS = 90_000;
const SPREAD_MS = 3000;
const FAN = {
  code: 'NYX_OF_A_LATER_RELEASE',
  message: 'node-2 is too hot',
  remedy: 'Replace the fan.',
  nodes: ['node-2'],
};

function report(scene: Scene, node: string, problems: readonly NodeProblem[], forMs = SPREAD_MS): void {
  scene.host(node).manager?.take({ type: 'problems', source: 'test', problems });
  scene.runFor(forMs);
}

/** Returns the problems, which must be the same on both nodes. */
function agreedProblems(scene: Scene) {
  const [one = [], other] = NODES.map((name) => scene.core(name).status().verdict.problems);
  expect(other).toEqual(one);
  return one;
}

it.each(NODES)(
  'a problem with an unknown code that %s reports is in every verdict, and is alerted if it lasts',
  (node) => {
    const scene = Scene.started();
    report(scene, node, [FAN]);
    expect(agreedProblems(scene)).toMatchObject([
      { code: FAN.code, severity: 'warning', nodes: FAN.nodes, acknowledgeable: true },
    ]);
    report(scene, node, [], ALERTED_MS);
    expect(scene.alerts).toEqual([]);
    report(scene, node, [{ ...FAN, isCritical: true }], ALERTED_MS);
    expect(agreedProblems(scene)).toMatchObject([{ severity: 'critical' }]);
    report(scene, node, [], ALERTED_MS);
    expect(scene.alerts).toEqual([
      expect.stringMatching(/too hot.*Replace the fan/),
      expect.stringMatching(/^Resolved: .*too hot/),
    ]);
  },
);

it('an alert about two problems with the same next step gives that step once', () => {
  const scene = Scene.started();
  for (const node of NODES) report(scene, node, [{ ...FAN, message: `${node} is too hot`, nodes: [node] }], 0);
  scene.runFor(ALERTED_MS);
  expect(scene.alerts).toEqual([expect.stringMatching(/is too hot\. Replace the fan\. node-\d is too hot\.$/)]);
});

it('the only recipient is not told that it cannot be reached', () => {
  const scene = Scene.started();
  report(scene, 'node-2', [{ ...FAN, code: 'NYX_CLUSTER_ALERT_UNDELIVERED' }], ALERTED_MS);
  expect(agreedProblems(scene)).toHaveLength(1);
  report(scene, 'node-2', [], ALERTED_MS);
  expect(scene.alerts).toEqual([]);
});

it('two reports about one subject are one problem', () => {
  const scene = Scene.started();
  for (const node of NODES)
    report(scene, node, [{ ...FAN, message: `${node} smells smoke`, nodes: [], subject: 'rack' }]);
  expect(agreedProblems(scene)).toHaveLength(1);
});

it('the problems of a node end with its manager', () => {
  const scene = Scene.started();
  report(scene, 'node-2', [FAN]);
  scene.restartManager('node-2', 2 * SPREAD_MS);
  scene.runFor(SPREAD_MS);
  expect(scene.warnings('node-1')).toEqual([]);
  scene.runFor(3 * SPREAD_MS);
  expect(agreedProblems(scene)).toEqual([]);
});

it('a flood of long problems is limited in size and rate, and hides no other code', () => {
  const scene = Scene.started();
  const before = scene.core('node-1').state.revision;
  const flood = Array.from({ length: 100 }, (_, index) => ({
    ...FAN,
    code: 'NYX_FLOOD',
    message: `${index} `.repeat(2000),
  }));
  for (let round = 0; round < 30; round++) report(scene, 'node-2', [...flood.slice(round), FAN], 20);
  scene.runFor(SPREAD_MS);
  expect(agreedProblems(scene)).toHaveLength(32);
  expect(scene.warnings('node-1')).toContain(FAN.code);
  expect(scene.core('node-1').state.revision - before).toBeLessThan(15);
});
