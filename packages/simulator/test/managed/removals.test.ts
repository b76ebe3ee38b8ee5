/** Tests that a removed or renamed resource keeps its definition and its constraints until it has stopped everywhere. */

import type { ClusterCommand } from '@nyx/crm/core';
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { queryHandlers } from '../../../crm/src/query-worker/query-handlers.ts';
import { DATA } from '../../src/managed/world/documents.ts';
import { renamed } from '../../src/managed/world/things.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const STACK = [DATA, ...GROUP];
const withResources = (resources: readonly string[]): string => document('', 2, { resources: [...resources, 'mail'] });
const WHOLE = withResources(STACK);
const rename = (text: string, ...names: string[]): string =>
  text.replaceAll(new RegExp(`\\b(${names.join('|')})\\b`, 'g'), (name) => renamed(name));
const RENAMED = rename(WHOLE, DATA);
const maintenance = (begins: boolean): ClusterCommand => ({ type: 'maintenance', begins, nodes: [], resources: [] });

function started(text = WHOLE, agent: SceneOptions['agent'] = () => null) {
  const begun: string[] = [];
  const scene = Scene.started({
    document: text,
    agent: (operation, node) => {
      const { kind, resource } = operation;
      if (kind !== 'monitor' && kind !== 'notify') begun.push(`${kind} ${resource}`);
      return agent(operation, node) ?? (kind === 'stop' ? { durationMs: 500 } : null);
    },
  });
  begun.length = 0;
  const active = scene.placeOf('web') ?? '';
  const idle = active === 'node-1' ? 'node-2' : 'node-1';
  const submit = (next: string) => scene.ask(idle, { type: 'configure', document: next, origin: 'new.yaml' });
  return {
    ...{ scene, begun, active, idle, submit },
    apply: (next: string) => expect(submit(next).refusal).toBeUndefined(),
    /** Returns the distinct operations until the cluster has settled. */
    finish(): readonly string[] {
      scene.settle();
      return [...new Set(begun)];
    },
  };
}
type Started = ReturnType<typeof started>;

const each = (kind: string, names: readonly string[]) => names.map((name) => `${kind} ${name}`);
const DOWN = [...each('stop', GROUP.toReversed()), 'demote data', 'stop data'];

describe('a rename', () => {
  it('of the volume stops the service, and probes the new name only after that', () => {
    const { scene, active, apply, finish } = started();
    apply(RENAMED);
    const up = ['probe', 'start', 'promote'].map((kind) => `${kind} ${renamed(DATA)}`);
    expect(finish()).toEqual([...DOWN, ...up, ...each('start', GROUP)]);
    scene.expectService(active);
    expect(scene.alerts).toEqual([]);
  });

  it.each(GROUP)('of the member %s restarts only that member and the later ones', (name) => {
    const { apply, finish } = started();
    apply(rename(WHOLE, name));
    const later = GROUP.slice(GROUP.indexOf(name) + 1);
    expect(finish()).toEqual([
      ...each('stop', [...later.toReversed(), name]),
      `probe ${renamed(name)}`,
      ...each('start', [renamed(name), ...later]),
    ]);
  });

  it('of a group interrupts nothing, and keeps its overrides', () => {
    const { scene, idle, apply, finish } = started();
    scene.ask(idle, { type: 'maintenance', begins: true, nodes: [], resources: ['service'] });
    apply(rename(WHOLE, 'service'));
    expect(finish()).toEqual([]);
    expect(scene.core(idle).state.committed.overrides).toMatchObject([{ resource: renamed('service') }]);
  });

  it('of a group does not end its outage before it runs again', () => {
    const { scene, idle, apply } = started();
    const endings = () => reportingOf(scene.core(idle).state).journal.filter(({ code }) => code === 'outage-ended');
    apply(rename(WHOLE, 'service', 'disk'));
    scene.runUntil(() => endings().length > 0, 30_000);
    expect(scene.placeOf('web')).toBeTruthy();
    expect(endings()).toMatchObject([{ resource: renamed('service') }]);
  });

  it('keeps a stopped resource stopped', () => {
    const { scene, idle, apply, finish } = started();
    scene.ask(idle, { type: 'stop', resource: 'mail' });
    apply(rename(WHOLE, 'mail'));
    expect(finish()).toEqual(['stop mail', `probe ${renamed('mail')}`]);
  });

  it('keeps a promotion claim and a ban that arise while the old name stops', () => {
    const { scene, active, idle, apply, finish } = started();
    apply(RENAMED);
    scene.ask(active, { type: 'claim-promotion', resource: DATA, node: active });
    scene.write(active, { scope: 'ban', owner: active, name: DATA, value: 'true', delayMs: 0 });
    expect(finish()).not.toContain(`promote ${renamed(DATA)}`);
    expect(scene.placeOf(DATA)).toBe(idle);
  });

  it('is not reported as a loss of redundancy during a slow stop', () => {
    const { scene, idle, apply } = started(WHOLE, ({ kind }) => (kind === 'stop' ? { durationMs: 4000 } : null));
    apply(RENAMED);
    scene.runFor(3000);
    expect(scene.core(idle).state.takeoverGaps).toEqual([]);
    scene.settle();
    expect(scene.alerts).toEqual([]);
  });

  it('is an outage with an alert if a blocked stop keeps the new name from starting', () => {
    const text = document('  a: { agent: ocf:heartbeat:Dummy, operations: { stop: { on-fail: block } } }\n');
    const { scene, idle, apply, finish } = started(text, ({ kind }) => (kind === 'stop' ? { exitCode: 1 } : null));
    apply(rename(text, 'a'));
    expect(finish()).toEqual(['stop a']);
    expect(scene.core(idle).state.blocked).toMatchObject([{ resource: 'a' }]);
    scene.runUntil(() => scene.alerts.some((alert) => /\ba\b.* down/.test(alert)), 30_000);
  });

  it('that is blocked is the answer to why the new name does not run', () => {
    const text = document('  app: { agent: ocf:heartbeat:Dummy, operations: { stop: { on-fail: block } } }\n');
    const { scene, idle, apply, finish } = started(text, ({ kind }) => (kind === 'stop' ? { exitCode: 1 } : null));
    const [next, name] = [rename(text, 'app'), renamed('app')];
    apply(next);
    finish();
    const model = scene.core(idle).schedulerModel() ?? expect.fail();
    const { why, whyNot } = queryHandlers({});
    for (const answer of [why(model, name, next), whyNot(model, name, idle, null, next)])
      expect(answer).toMatchObject({ resource: name, suggestion: { command: 'why app' } });
    expect(() => why(model, 'typo', next)).toThrow('typo');
    expect(() => whyNot(model, name, 'typo', null, next)).toThrow('typo');
    expect(
      scene
        .core(idle)
        .status()
        .verdict.problems.map(({ summary }) => summary)
        .join(),
    ).toContain('app was removed');
  });

  it('does not delay the recovery of an unrelated resource', () => {
    const text = document('  mail: { agent: ocf:heartbeat:Dummy, operations: { monitor: { interval: 1s } } }\n');
    const { scene, begun, apply } = started(text, ({ kind, resource }) =>
      kind === 'stop' && resource === 'web' ? { durationMs: 4000 } : null,
    );
    apply(rename(text, 'disk'));
    scene.crash('mail');
    scene.runUntil(() => begun.includes('start mail'));
    expect(begun).not.toContain('stop address');
  });

  it.each<[string, (cluster: Started) => unknown, number]>([
    ['a rollback', ({ apply }) => apply(WHOLE), 0],
    ['a second rename', ({ apply }) => apply(rename(RENAMED, 'disk', 'mail')), 0],
    ['a restart of the DC', ({ scene, idle }) => scene.restartManager(scene.core(idle).state.dc ?? ''), 0],
    ['a restart of all managers', ({ scene, active, idle }) => [active, idle].map((on) => scene.restartManager(on)), 0],
    ['the loss of the active node', ({ scene, active }) => scene.lose(active), 1],
    ['the loss of the idle node', ({ scene, idle }) => scene.lose(idle), 1],
  ])('ends with a running service after %s during the stops', (_, disturb, fencings) => {
    const cluster = started();
    const { scene, begun, apply } = cluster;
    apply(RENAMED);
    scene.runUntil(() => begun.includes('stop address'));
    disturb(cluster);
    scene.settle();
    scene.expectService(scene.placeOf('web') ?? 'a node');
    expect(scene.fenced).toHaveLength(fencings);
    expect(scene.core(scene.placeOf('web') ?? '').state.removal).toBeNull();
  });
});

describe('a replacing definition', () => {
  const dummy = (variant: number) => `agent: ocf:heartbeat:Dummy, parameters: { variant: ${variant} }`;
  const pair = (first: string, second: string) => `${first}: { ${dummy(1)} }, ${second}: { ${dummy(2)} }`;

  it.each([
    [
      'swapped names',
      `both: { group: { ${pair('a', 'b')} } }`,
      `both: { group: { ${pair('b', 'a')} } }`,
      ['stop b', 'stop a'],
    ],
    [
      'a cloned group',
      `both: { clone: {}, group: { ${pair('cache', DATA)} } }`,
      `both: { clone: {}, group: { ${pair(renamed('cache'), DATA)} } }`,
      ['stop data', 'stop cache'],
    ],
    ['another name and agent', `a: { ${dummy(1)} }`, 'b: { agent: ocf:heartbeat:nginx }', ['stop a']],
    ['another agent', `a: { ${dummy(1)} }`, 'a: { agent: ocf:heartbeat:nginx }', ['stop a']],
  ])('is probed after the former one has stopped: %s', (_, before, after, stops) => {
    const { apply, finish } = started(document(`  ${before}\n`));
    apply(document(`  ${after}\n`));
    const all = finish();
    expect(
      all.slice(
        0,
        all.findIndex((line) => line.startsWith('probe')),
      ),
    ).toEqual(stops);
    expect(all.filter((line) => line.startsWith('start'))).toHaveLength(stops.length);
  });
});

describe('a removal', () => {
  it('of a prerequisite stops its dependents first, and starts them again', () => {
    const { apply, finish } = started();
    apply(withResources(GROUP));
    expect(finish()).toEqual([...DOWN, ...each('start', GROUP)]);
  });

  it('of the last member stops only that member, without a warning', () => {
    const { scene, idle, apply, finish } = started();
    apply(withResources(STACK.slice(0, -1)));
    expect(scene.core(idle).state.removal?.retired).toEqual(['web']);
    expect(scene.warnings(idle)).not.toContain('NYX_CLUSTER_REMOVED_RUNS');
    expect(finish()).toEqual(['stop web']);
  });

  it.each(['ignore', 'block'])('keeps on-fail: %s for the stop, and the later members run without it', (onFail) => {
    const group = (members: string) =>
      document(`  both: { group: { ${members} b: { agent: ocf:heartbeat:nginx } } }\n`);
    let isBroken = true;
    const { scene, idle, apply, finish } = started(
      group(`a: { agent: ocf:heartbeat:Dummy, operations: { stop: { on-fail: ${onFail} } } },`),
      ({ kind, resource }) =>
        isBroken && `${kind} ${resource}` === 'stop a' ? { exitCode: 1, takesEffect: false } : null,
    );
    apply(group(''));
    expect(finish()).toContain('start b');
    expect(scene.warnings(idle)).toContain('NYX_CLUSTER_REMOVED_RUNS');
    apply(group(`${renamed('a')}: { agent: ocf:heartbeat:Dummy },`));
    expect(finish()).not.toContain(`probe ${renamed('a')}`);
    isBroken = false;
    scene.ask(idle, { type: 'cleanup', resource: 'a', node: null });
    expect(finish()).toContain(`start ${renamed('a')}`);
    expect(scene.fenced).toEqual([]);
  });
});

describe('a node that leaves in maintenance mode', () => {
  const ALL_RENAMED = rename(WHOLE, ...STACK);
  const leave = ({ scene, active }: Started): void => {
    scene.submit(active, { type: 'leave', stopServices: true });
    scene.runUntil(() => scene.host(active).manager === null);
    scene.runFor(1000);
  };

  it('prevents the removal and the rename of its resources', () => {
    const cluster = started();
    cluster.scene.ask(cluster.idle, maintenance(true));
    leave(cluster);
    for (const next of [ALL_RENAMED, withResources([])])
      expect(cluster.submit(next).refusal?.code).toBe('NYX_CLUSTER_RESOURCE_IN_USE');
  });

  it('keeps the new names of an earlier rename from starting until it has returned', () => {
    const cluster = started();
    const { scene, active, idle, begun, apply, finish } = cluster;
    scene.ask(idle, maintenance(true));
    apply(ALL_RENAMED);
    leave(cluster);
    scene.ask(idle, maintenance(false));
    scene.runFor(5000);
    expect(begun.filter((line) => !/^(probe|stop) \w+$/.test(line))).toEqual([]);
    expect(scene.core(idle).state.blocked.map(({ resource }) => resource)).toContain('web');
    scene.cluster.startRing(scene.host(active));
    scene.runUntil(() => begun.includes('stop web'));
    expect(finish()).toContain(`start ${renamed('web')}`);
  });
});

describe('a fabric-fenced node', () => {
  const fenced = (resources: readonly string[]): string =>
    document('options: { without-quorum: freeze }\n', 3, { resources, fencing: 'disk' });

  it.each([
    ['removed', fenced(['mail']), GROUP],
    ['renamed', rename(fenced(GROUP), ...GROUP), GROUP.map((name) => renamed(name))],
  ])('stops the resources that were %s meanwhile in order when it returns', (_, next, names) => {
    const scene = Scene.started({ nodeCount: 3, document: fenced(GROUP) });
    scene.cut('node-1');
    scene.runUntil(() => scene.log.some((line) => /start web node-[23]/.test(line)));
    expect(scene.ask('node-2', { type: 'configure', document: next, origin: 'new.yaml' }).refusal).toBeUndefined();
    scene.runUntil(() => scene.log.some((line) => /start (mail|web-)/.test(line)));
    const before = scene.log.length;
    scene.heal();
    scene.runUntil(() => scene.log.includes('unfenced node-1', before));
    expect(scene.log.slice(before, before + 3)).toEqual(names.toReversed().map((name) => `stop ${name} node-1`));
    expect(scene.core('node-2').state.removal).toBeNull();
  });
});
