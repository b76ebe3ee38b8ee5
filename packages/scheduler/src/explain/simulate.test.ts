/** Tests event injection and simulated plan execution, using a group of three resources on two nodes. */
import { expect, it } from 'vitest';
import { dummy, MEMBERS, serviceOn, twoNodes } from '../../test/models.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { schedule } from '../schedule.ts';
import { applyPlan } from '../simulate/apply-plan.ts';
import { inject } from '../simulate/inject.ts';

const after = (model: ClusterModel): ClusterModel => applyPlan(model, schedule(model)).model;
const activeOn = (model: ClusterModel): readonly string[] =>
  schedule(model).assignment.resources.flatMap(({ currentNodes }) => currentNodes);

it('simulates the initial start, after which the next plan is empty', () => {
  const started = after(twoNodes());
  expect(new Set(activeOn(started)).size).toBe(1);
  expect(schedule(started).graph.actions).toEqual([]);
});

it('fences a node injected as lost, recovers its resources elsewhere, and marks the node as down', () => {
  const running = after(twoNodes({ history: serviceOn('nyx-primary') }));
  const lost = inject(running, [{ kind: 'node', node: 'nyx-primary', state: 'unclean' }]);
  const plan = schedule(lost);
  expect(plan.summary.map(({ verb }) => verb)).toEqual(['Fence', 'Move', 'Move', 'Move']);
  const { model } = applyPlan(lost, plan);
  expect(activeOn(model)).toEqual(['nyx-secondary', 'nyx-secondary', 'nyx-secondary']);
  expect(model.nodes[0]?.presence).toBe('left');
  expect(schedule(model).graph.actions).toEqual([]);
});

it('skips the actions that depend on a failed action, and records the failure', () => {
  const failure = { resource: 'res_ip', operation: 'start', intervalMs: 0, node: 'nyx-primary', exitCode: 1 };
  const model = twoNodes();
  const { model: next, executions } = applyPlan(model, schedule(model), { failures: [failure] });
  const outcomes = new Map(executions.map(({ action, outcome }) => [action.id, outcome]));
  expect(outcomes.get('res_filesystem_start_0@nyx-primary')).toBe('done');
  expect(outcomes.get('res_ip_start_0@nyx-primary')).toBe('failed');
  expect(outcomes.get('res_nginx_start_0@nyx-primary')).toBe('skipped');
  expect(next.failCounts).toMatchObject([{ resource: 'res_ip', node: 'nyx-primary', count: 1_000_000 }]);
  expect(activeOn(after(next))).toEqual(MEMBERS.map(() => 'nyx-secondary'));
});

it('skips the starts that depend on a failed fencing action', () => {
  const lost = inject(twoNodes({ history: serviceOn('nyx-primary') }), [
    { kind: 'node', node: 'nyx-primary', state: 'unclean' },
  ]);
  const { executions } = applyPlan(lost, schedule(lost), { fencingFails: ['nyx-primary'] });
  const starts = executions.filter(({ action }) => action.kind === 'start');
  expect(starts.map(({ outcome }) => outcome)).toEqual(['skipped', 'skipped', 'skipped']);
});

it('rejects an unknown name and suggests the closest match', () => {
  expect(() => inject(twoNodes(), [{ kind: 'node', node: 'nyx-primery', state: 'down' }])).toThrowError(
    expect.objectContaining({ code: 'NYX_CLUSTER_UNKNOWN_NODE', remedy: 'Did you mean "nyx-primary"?' }),
  );
});

it('counts an injected failure and plans the recovery', () => {
  const failed = inject(twoNodes({ history: serviceOn('nyx-primary') }), [
    {
      kind: 'operation',
      resource: 'res_nginx',
      operation: 'monitor',
      intervalMs: 10_000,
      node: 'nyx-primary',
      exitCode: 7,
    },
  ]);
  expect(failed.failCounts).toMatchObject([{ resource: 'res_nginx', count: 1 }]);
  expect(schedule(failed).summary).toMatchObject([{ verb: 'Recover', resource: 'res_nginx' }]);
});

it('keeps a resource stopped after a monitor with on-fail=stop fails', () => {
  const operations = [{ name: 'monitor', intervalMs: 2000, onFail: 'stop' }] as const;
  const model = after(twoNodes({ resources: [{ ...dummy('web'), operations }] }));
  const [node = ''] = activeOn(model);
  const failure = { resource: 'web', operation: 'monitor', intervalMs: 2000, node, exitCode: 7 };
  expect(activeOn(after(after(inject(model, [{ kind: 'operation', ...failure }]))))).toEqual([]);
});
