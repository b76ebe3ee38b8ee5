/** Tests that the sentences of the status describe the present, and promise only what the cluster will do. */
import { describe, expect, it } from 'vitest';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const statusOf = (scene: Scene) => scene.core('node-2').status();
const maintain = (scene: Scene, begins: boolean): void => {
  scene.ask('node-2', { type: 'maintenance', begins, nodes: [], resources: [] });
  scene.settle();
};

/** Returns everything that the status of node-2 says during the next seconds. */
function statements(scene: Scene, seconds: number): string {
  const all = Array.from({ length: 2 * seconds }, () => {
    scene.runFor(500);
    return JSON.stringify(statusOf(scene));
  });
  return all.join('\n');
}

describe.each([
  ['without a fence device', () => Scene.started({ document: document().replace(/ {2}power-1.*\n/, '') })],
  [
    'in maintenance mode',
    () => {
      const scene = Scene.started();
      maintain(scene, true);
      return scene;
    },
  ],
])('no fencing is promised for a node %s', (_, begin) => {
  const PROMISE = /.{60}(will be|about to be|node-1 is) fenced (after|if)/;

  it('while it is online, or lost', () => {
    const scene = begin();
    expect(statusOf(scene).fencing.delay.except).toContain('node-1');
    scene.kill('node-1');
    expect(PROMISE.exec(statements(scene, 3))?.[0]).toBeUndefined();
  });

  it('while its manager is down', () => {
    const scene = begin();
    scene.restartManager('node-1', 10_000);
    expect(PROMISE.exec(statements(scene, 1))?.[0]).toBeUndefined();
  });
});

it('a resource in maintenance mode is not also described as monitored', () => {
  const scene = Scene.started();
  maintain(scene, true);
  expect(statements(scene, 1)).not.toMatch(/is monitored|"kind":"monitor"/);
});

it('the start time survives a cleanup and maintenance mode, but not a start outside the cluster', () => {
  const scene = Scene.started();
  const since = () => statusOf(scene).resources.at(-1)?.since;
  const started = since();
  expect(started).toEqual(expect.any(String));
  scene.ask('node-2', { type: 'cleanup', resource: null, node: null });
  scene.settle();
  expect(since()).toBe(started);
  maintain(scene, true);
  maintain(scene, false);
  expect(since()).toBe(started);
  scene.ask('node-2', { type: 'stop', resource: 'web' });
  scene.settle();
  maintain(scene, true);
  scene.host('node-1').agents?.startByHand('web');
  scene.ask('node-2', { type: 'start', resource: 'web' });
  maintain(scene, false);
  expect(since()).toBeNull();
});

it('a placement score is never the reason why a resource is not running', () => {
  const scene = Scene.started({
    document: document('', 2, { resources: [...GROUP, 'data'] }),
    agent: () => ({ durationMs: 200 }),
  });
  const reasons = new Set<string>();
  for (const act of [() => scene.crash('disk'), () => scene.submit('node-2', { type: 'stop', resource: 'data' })]) {
    act();
    for (let look = 0; look < 60; look++) {
      scene.runFor(200);
      for (const { id, state, why } of statusOf(scene).resources)
        if (GROUP.includes(id) && state !== 'started') reasons.add(why);
    }
  }
  expect(reasons).toContain('the resource will be started on node-1');
  expect([...reasons].filter((why) => /score|stickiness|assigned/.test(why))).toEqual([]);
});

it('a failure from which the service has recovered is not the cause of the next outage', () => {
  const scene = Scene.started({
    agent: ({ operation }, node) => (operation === 'start' && node === 'node-1' ? { exitCode: 1 } : null),
  });
  scene.lose('node-2');
  scene.runFor(30_000);
  const [outage] = scene.core('node-1').status().verdict.problems;
  expect(outage).toMatchObject({ state: 'down', cause: expect.stringContaining('node-2 is fenced') });
  expect(scene.alerts.join('\n')).toContain('It was running on node-2');
  expect(scene.alerts.join('\n')).not.toContain('never been started');
});

it('an obstacle that has been removed is not given as the reason while the service starts', () => {
  const scene = Scene.started({
    document: document('', 2, { resources: [...GROUP, 'data'] }),
    agent: () => ({ durationMs: 200 }),
  });
  scene.ask('node-2', { type: 'standby', nodes: 'all', stopServices: true });
  scene.settle();
  scene.ask('node-2', { type: 'unstandby', nodes: 'all' });
  expect(statements(scene, 1)).not.toContain('in standby');
});

it('a service whose monitor cannot be launched is not said to run', () => {
  const scene = Scene.started();
  scene.host('node-1').unlaunchable.add('web');
  scene.crash('web');
  for (let look = 0; look < 4; look++) {
    scene.runFor(11_000);
    expect(statusOf(scene).services).toMatchObject([{ state: 'unknown', takeoverNode: null }]);
  }
});

it('the failover outlook follows a ban and its cleanup at once', () => {
  let isBroken = false;
  const scene = Scene.started({
    agent: ({ operation, resource, node }) =>
      isBroken && node === 'node-1' && operation === 'start' && resource === 'web' ? { exitCode: 1 } : null,
  });
  scene.runFor(3000);
  isBroken = true;
  scene.crash('web');
  const promises = Array.from({ length: 200 }, () => {
    scene.runFor(100);
    return statusOf(scene).services[0]?.takeoverNode;
  });
  expect(promises).not.toContain('node-1');
  expect(JSON.stringify(statusOf(scene).takeoverGaps)).toContain('have not been cleared');
  scene.ask('node-2', { type: 'cleanup', resource: null, node: null });
  scene.runFor(300);
  expect(JSON.stringify(statusOf(scene).verdict)).not.toContain('have not been cleared');
});

it('fencing that waits for an earlier order says so', () => {
  const scene = Scene.started({ nodeCount: 4, deviceMs: 2000 });
  for (const node of ['node-3', 'node-4']) scene.ask('node-2', { type: 'fence', node, confirm: node });
  scene.runFor(500);
  expect(statusOf(scene).nodes.at(-1)?.pending).toContain('waits until an earlier order to power off node-3');
});

it('a command during a membership change is refused with that reason', () => {
  const scene = Scene.started({ nodeCount: 3 });
  scene.host('node-1').manager?.stall(2000);
  scene.kill('node-3');
  scene.runFor(1000);
  const { refusal } = scene.ask('node-2', { type: 'cleanup', resource: null, node: null });
  expect(refusal?.message).toContain('after a membership change');
});
