/** Tests that damage to the events and alerts of a member is repaired, and stops no failover. */
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { damageReporting, REPORTING_DAMAGE, tolerateDamagedReporting } from '../../src/managed/world/corruption.ts';
import { Scene } from './scene.ts';

const CLEANUP = { type: 'cleanup', resource: null, node: null } as const;
const CODE = 'NYX_CLUSTER_REPORTING_FAILED';
const DAMAGES = Object.keys(REPORTING_DAMAGE);

function started(): Scene {
  const scene = Scene.started({ damagesReporting: true });
  tolerateDamagedReporting(scene.cluster);
  return scene;
}

const reportingOn = (scene: Scene, name: string) => reportingOf(scene.core(name).state);

describe.each(DAMAGES)('a reporting part that %s', (damage) => {
  it.each(['node-1', 'node-2'])('on %s freezes nothing, and all members soon have the same one', (name) => {
    const scene = started();
    damageReporting(scene.host(name), damage);
    expect(scene.ask(name, CLEANUP).refusal).toBeUndefined();
    scene.runFor(30_000);
    expect(reportingOn(scene, 'node-2')).toEqual(reportingOn(scene, 'node-1'));
    const codes = reportingOn(scene, name).journal.map(({ code }) => code);
    expect(codes).toContain('reporting-copied');
    if (name !== scene.core(name).state.dc) expect(codes).toContain('node-joined');
  });

  it('after every step does not keep its node from taking over', () => {
    const scene = started();
    const onStep = (): void => damageReporting(scene.host('node-2'), damage);
    scene.cluster.addChecker({ property: 'no property', evaluations: 0, onStep });
    scene.kill('node-1');
    scene.runUntil(() => scene.placeOf('web') === 'node-2');
    expect(scene.core('node-2').state.nodes[0]?.condition).toBe('fenced');
  });
});

it('reports an exception in reporting code as a problem, which ends by itself', () => {
  const scene = started();
  damageReporting(scene.host('node-2'), 'has null in each field');
  scene.runUntil(() => scene.warnings('node-2').includes(CODE));
  scene.runFor(620_000);
  expect(scene.warnings('node-2')).not.toContain(CODE);
});

it('is a violation in any other simulation', () => {
  const scene = Scene.started({ damagesReporting: true });
  damageReporting(scene.host('node-2'), 'has skipped event numbers');
  scene.submit('node-1', CLEANUP);
  expect(() => scene.runFor(20_000)).toThrow(/reporting|copy/);
});
