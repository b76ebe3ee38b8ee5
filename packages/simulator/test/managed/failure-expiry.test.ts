/** Tests that failures and deadlines age by elapsed time, and that the default `failure-timeout` does no harm. */

import { assert } from '@nyx/foundation';
import { why } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { DATA } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const NODES = ['node-1', 'node-2'];

/** Boots a cluster in which the operations fail whose `KIND RESOURCE NODE` matches `fault.pattern`. */
function failing(pattern: RegExp | null, text = document(), exitCode = 1) {
  const fault = { pattern };
  const scene = Scene.started({
    document: text,
    agent: ({ kind, resource }, node) =>
      fault.pattern?.test(`${kind} ${resource} ${node}`) ? { exitCode, takesEffect: false } : null,
  });
  // Checking the status as often as usual would take most of the time of a simulated hour.
  scene.cluster.looksPerStatus = 500;
  /** Returns the operations of the next minutes. */
  const workIn = (minutes: number): readonly string[] => {
    const from = scene.log.length;
    scene.runFor(minutes * MINUTE_MS);
    return scene.log.slice(from);
  };
  const failedNodes = () =>
    scene
      .core('node-1')
      .status()
      .failures.map(({ node }) => node)
      .toSorted();
  return { scene, fault, workIn, failedNodes };
}

function causePlan(scene: Scene): void {
  scene.write('node-2', { scope: 'transient', owner: 'node-2', name: 'load', value: '1', delayMs: 0 });
  scene.settle();
}

function explanation(scene: Scene, node: string): string {
  const model = scene.core(node).schedulerModel();
  assert(model, 'the node is a member');
  return JSON.stringify(why(model, 'web'));
}

describe.each([
  ['node-1', 2],
  ['node-1', -2],
  ['node-2', 2],
  ['node-2', -2],
])('with the clock of %s wrong by %i hours', (wrong, hours) => {
  const step = (scene: Scene): void => {
    scene.host(wrong).clockSkewMs += hours * HOUR_MS;
  };
  const text = document('defaults: { failure-timeout: 30s }\n');

  it('a failed start fails over, and expires on time despite another step', () => {
    const { scene, fault, workIn, failedNodes } = failing(null, text);
    scene.expectService('node-1');
    expect(scene.core('node-1').state.dc).toBe('node-2');
    step(scene);
    fault.pattern = /start web node-1/;
    scene.crash('web');
    scene.runUntil(() => scene.placeOf('web') === 'node-2');
    step(scene);
    workIn(0.4);
    expect(failedNodes()).toContain('node-1');
    workIn(0.2);
    expect(failedNodes()).toEqual([]);
  });

  it('a failed stop is fenced', () => {
    const { scene, fault } = failing(null, text);
    step(scene);
    fault.pattern = /stop web node-1/;
    scene.crash('web');
    scene.runUntil(() => scene.placeOf('web') === 'node-2');
    expect(scene.fenced).toEqual(['fenced node-1 by node-2']);
  });

  it('every node counts down to the next attempt', () => {
    const { scene } = failing(/start web/);
    step(scene);
    causePlan(scene);
    for (const node of NODES) expect(explanation(scene, node)).toMatch(/the next attempt is in [1-5] s/);
  });

  it('a node may announce a restart only once the turn of its peer has ended', () => {
    const { scene } = failing(null);
    const announce = (node: string) => scene.ask(node, { type: 'announce-restart', withinMs: 5000 }).refusal;
    step(scene);
    expect(announce('node-1')).toBeUndefined();
    expect(announce('node-2')).toBeDefined();
    scene.runFor(6000);
    expect(announce('node-2')).toBeUndefined();
  });
});

describe('the default failure-timeout', () => {
  const NO_RETRY = 'defaults: { retry: false }\n';

  it('starts again once a retried resource runs steadily, and then allows a failover', () => {
    const { scene, fault, workIn, failedNodes } = failing(/start web/);
    expect(workIn(5).filter((line) => !line.includes('web'))).toEqual([]);
    fault.pattern = null;
    workIn(59);
    expect(failedNodes()).toEqual(NODES);
    workIn(4);
    scene.expectService('node-2');
    fault.pattern = /start web node-2/;
    scene.crash('web');
    scene.runUntil(() => scene.placeOf('web') === 'node-1');
  });

  it('does not move a group whose members have failed on different nodes', () => {
    const { scene, workIn } = failing(/start (address node-1|web node-2)/, document(NO_RETRY));
    expect(workIn(61)).toEqual([]);
    for (const node of NODES) expect(explanation(scene, node)).toContain('failure-timeout is suspended');
  });

  it.each([
    ['start', 1],
    ['probe', 5],
  ])('does not start a replica with a failed %s after its primary is gone', (kind, exitCode) => {
    const text = document(NO_RETRY, 2, { resources: [...GROUP, DATA] });
    const { scene, fault, workIn } = failing(new RegExp(`${kind} data node-2`), text, exitCode);
    fault.pattern = null;
    scene.lose('node-1');
    workIn(61);
    causePlan(scene);
    expect(scene.placeOf(DATA)).toBeNull();
  });

  it('keeps running through a restart on the other node', () => {
    const { scene, workIn, failedNodes } = failing(/start web node-1/);
    workIn(30);
    scene.crash('web');
    workIn(31);
    expect(failedNodes()).toEqual(['node-2']);
  });

  it('differs from the same value in the configuration, which is never suspended', () => {
    const { workIn } = failing(/start web/, document('defaults: { retry: false, failure-timeout: 1h }\n'));
    expect(workIn(61)).toContain('start web node-1');
  });
});
