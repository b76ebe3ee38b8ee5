/** Tests the times and the causes of outages, and the order of their alerts. */
import { clusterHistory } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { SimulatedClients } from '../../src/managed/world/clients.ts';
import { document } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const HOUR_MS = 3_600_000;
const PROBED = document('', 2, { hasClientProbe: true });
const withAddress = (address: number): string => document('', 2, { hasClientProbe: true, variants: { address } });

function watched(options: SceneOptions = {}) {
  const scene = Scene.started({ document: PROBED, ...options });
  const clients = new SimulatedClients(scene.cluster);
  scene.runFor(15_000);
  return {
    scene,
    clients,
    outages: () => clusterHistory(scene.core('node-2'), []).incidents({ only: 'outages' }),
    advice: () => scene.core('node-2').status().verdict.problems[0]?.nextStep?.text,
    apply: (text: string, reason = '') =>
      scene.ask('node-2', { type: 'configure', document: text, origin: 'nyx.yaml' }, reason),
  };
}

describe.each([5, 400])('a change, with agents that take %i ms,', (durationMs) => {
  const MISTYPED = withAddress(253);
  const NAMED = [{ cause: { message: expect.stringContaining('renumbering') } }];

  function silentAfter(answersMs: number) {
    const all = watched({ agent: () => ({ durationMs }) });
    const { scene, clients, apply } = all;
    apply(MISTYPED, 'renumbering');
    scene.runUntil(() => !clients.server);
    scene.runUntil(() => clients.server?.agents?.isBusy === false);
    scene.runFor(answersMs);
    clients.isRefused = true;
    scene.runFor(70_000);
    return all;
  }

  it.each([0, 900])('is the cause of a silence that begins %i ms after its restart', (answersMs) => {
    const { scene, outages } = silentAfter(answersMs);
    expect(outages()).toMatchObject(NAMED);
    expect(scene.alerts).toEqual([expect.stringMatching(/renumbering.*nyxctl config rollback 1$/)]);
    expect(scene.alerts.join()).not.toContain('nyxctl restart');
  });

  it('is not the cause of a later silence', () => {
    expect(silentAfter(4000).scene.alerts).toEqual([expect.not.stringMatching(/renumbering|rollback/)]);
  });

  it('is offered for a rollback only while it is the latest', () => {
    const { scene, outages, advice, apply } = silentAfter(0);
    scene.ask('node-2', { type: 'standby', nodes: ['node-2'], stopServices: false });
    scene.settle();
    expect(advice()).toMatch(/rollback 1$/);
    apply(withAddress(254));
    scene.runFor(15_000);
    expect(advice()).not.toContain('rollback');
    expect(advice()).toMatch(/began with an earlier change.*nyxctl config diff 1`/);
    expect(outages()).toMatchObject(NAMED);
  });

  it('is the cause if its start fails, and the rollback ends the outage', () => {
    const { scene, outages, advice, apply } = watched({
      agent: (run) => ({
        durationMs,
        ...(run.kind === 'start' && JSON.stringify(run).includes('"253"') && { exitCode: 1 }),
      }),
    });
    apply(MISTYPED, 'renumbering');
    scene.runFor(30_000);
    expect(outages()).toMatchObject(NAMED);
    expect(advice()).toMatch(/rollback 1$/);
    apply(PROBED);
    scene.runUntil(() => scene.alerts.join().includes('running again'));
  });
});

describe('the recorded downtime is what the client saw', () => {
  function expectTrueDowntime({ scene, clients, outages }: ReturnType<typeof watched>): void {
    scene.runUntil(() => scene.alerts.join().includes('running again'));
    expect(outages()).toHaveLength(1);
    // Both figures are in simulated time.
    const error = Math.abs((outages()[0]?.outage?.downtimeMs ?? 0) - clients.unservedMs);
    expect(error).toBeLessThan(1500);
  }

  it('without fencing and without a probe', () => {
    const all = watched({ document: document('', 2, { fencing: 'unfenced' }), skipsFencing: true, hasLinks: true });
    all.scene.kill('node-1');
    expectTrueDowntime(all);
  });

  it.each([-5, 5])('if the clocks step by %i hours, and the DC changes', (hours) => {
    const all = watched({ document: document() });
    all.scene.ask('node-2', { type: 'standby', nodes: 'all', stopServices: true });
    all.scene.runFor(70_000);
    for (const host of all.scene.cluster.hosts) host.clockSkewMs += hours * HOUR_MS;
    all.scene.restartManager('node-1');
    all.scene.runFor(10_000);
    all.scene.ask('node-2', { type: 'unstandby', nodes: 'all' });
    expectTrueDowntime(all);
  });

  it.each<readonly [string, (scene: Scene) => void]>([
    [
      'all hosts were off',
      (scene) => {
        scene.kill('node-1', 'node-2');
        scene.runFor(100_000);
        scene.boot('node-1', 'node-2');
      },
    ],
    [
      'the only manager was restarted',
      (scene) => {
        scene.kill('node-1');
        scene.runFor(150_000);
        scene.restartManager('node-2');
      },
    ],
  ])('if %s meanwhile', (_, interrupt) => {
    const all = watched();
    all.clients.isRefused = true;
    all.scene.runFor(30_000);
    interrupt(all.scene);
    all.scene.runFor(20_000);
    all.clients.isRefused = false;
    expectTrueDowntime(all);
  });
});

it.each([
  ['with a probe', PROBED, 35_000],
  ['without a probe', document(), 70_000],
])('reports the success of a retry before the failures that remain, %s', (_, text, withinMs) => {
  let isBroken = false;
  const { scene, clients } = watched({
    document: text.replaceAll('interval: 10s', 'interval: 120s'),
    agent: ({ kind, resource }) => (isBroken && kind === 'start' && resource === 'web' ? { exitCode: 1 } : null),
  });
  isBroken = true;
  scene.ask('node-2', { type: 'restart', resource: 'service' });
  scene.runFor(30_000);
  isBroken = false;
  scene.runUntil(() => clients.server !== undefined);
  const before = scene.alerts.length;
  scene.runFor(withinMs);
  expect(scene.alerts[before]).toContain('running again');
});

it("counts down to the deadline of a manager by the reader's clock", () => {
  const scene = Scene.started();
  scene.restartManager('node-1', 30_000);
  scene.runFor(5000);
  const endMs = () => Date.parse(scene.core('node-2').status().verdict.problems[0]?.countdown?.endsAt ?? '');
  const beforeMs = endMs();
  scene.host('node-2').clockSkewMs += HOUR_MS;
  scene.runFor(5000);
  expect(endMs() - beforeMs).toBeCloseTo(HOUR_MS, -3);
});
