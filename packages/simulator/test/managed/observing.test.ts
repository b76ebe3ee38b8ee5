/** Tests a cluster that only observes resources which another cluster manager starts and stops. */
import { type ClusterCommand, cachingEnvironment, dryRunCommand } from '@nyx/crm/core';
import { defaultRemedy } from '@nyx/foundation';
import { expect, it, vi } from 'vitest';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const OBSERVING = 'observing: {}\n';
const edit = (text: string) => ({ type: 'configure', document: text, origin: 'new.yaml' }) as const;
const handover = (text: string): ClusterCommand => ({ ...edit(text), isHandover: true });
const actionsOf = ({ log }: Scene) => log.filter((line) => /^(fenced|start|stop)/.test(line));

function runOn(cluster: Scene, node: string): void {
  for (const resource of GROUP) cluster.host(node).agents?.startByHand(resource);
}

function observer(text = document(), nodeCount = 2): Scene {
  const cluster = new Scene({ document: text + OBSERVING, nodeCount });
  cluster.boot();
  runOn(cluster, 'node-1');
  cluster.settle();
  return cluster;
}

it('neither recovers nor fences, even if a resource asks to be managed', () => {
  const cluster = observer(document().replace('web: { ', 'web: { is-managed: true, '));
  cluster.crash('web');
  cluster.runFor(30_000);
  cluster.kill('node-1');
  cluster.runFor(60_000);
  expect([actionsOf(cluster), cluster.alerts]).toEqual([[], []]);
  // The rollback on a survivor depends on this.
  expect(cluster.core('node-2').status().observing).toEqual({ mayEnd: false });
  for (const { nextStep } of cluster.core('node-2').status().verdict.problems)
    expect(nextStep?.text).toMatch(/nyxctl adopt|crm_mon/);
  expect(JSON.stringify(cluster.core('node-2').status())).not.toContain('nyxctl node fence');
});

it('does not blame a confirmation for the resources that an observer never starts', () => {
  const cluster = observer();
  cluster.kill('node-1');
  cluster.runFor(10_000);
  const command: ClusterCommand = { type: 'recover', confirm: ['node-1'] };
  const { acceptance } = cluster.ask('node-2', command);
  cluster.runFor(5000);
  expect(cluster.core('node-2').outcomeOf(acceptance?.seq ?? -1, false, command)).toMatchObject({
    settled: true,
    blocked: GROUP.map((resource) => ({ resource })),
    errors: [],
  });
});

it('unfences no node before the handover, and restarts nothing for the unfencing after it', () => {
  const device = 'reservation: { agent: fence_disk, targets: [node-1, node-2], unfence: true }';
  const sharedDisk = document().replace(/fencing:(\n {2}.*)+/, `fencing:\n  ${device}`);
  const cluster = observer(sharedDisk);
  const unfencings = () => cluster.log.filter((line) => line.startsWith('unfenced'));
  expect(unfencings()).toEqual([]);
  expect(cluster.core('node-1').status().verdict.problems).toHaveLength(1);
  const basis = structuredClone(cluster.core('node-2').dryRunBasis());
  const { consequences } = dryRunCommand(basis, cachingEnvironment(), handover(sharedDisk), { by: 'root', reason: '' });
  expect(consequences?.changes.filter(({ interrupts }) => interrupts)).toEqual([]);
  expect(cluster.ask('node-2', handover(sharedDisk)).refusal).toBeUndefined();
  cluster.settle();
  expect(unfencings()).toHaveLength(2);
  expect(actionsOf(cluster)).toEqual([]);
});

it('follows a move without reporting a failure, and advises only the handover', () => {
  const cluster = observer();
  for (const resource of GROUP.toReversed()) cluster.crash(resource);
  cluster.runFor(30_000);
  runOn(cluster, 'node-2');
  cluster.runFor(30_000);
  const { resources, verdict } = cluster.core('node-1').status();
  expect(resources.map(({ activeOn }) => activeOn)).toEqual(GROUP.map(() => ['node-2']));
  expect(verdict.problems.map(({ nextStep }) => nextStep?.text)).toEqual([expect.stringContaining('nyxctl adopt')]);
});

it('ends the monitors of the former roles after a move, and those of stopped resources at the handover', () => {
  const cluster = observer();
  for (const resource of GROUP.toReversed()) cluster.crash(resource);
  runOn(cluster, 'node-2');
  cluster.runFor(30_000);
  const expectedOn = (node: string) => cluster.host(node).agents?.monitors.map((each) => each.expectedExitCode);
  expect([expectedOn('node-1'), expectedOn('node-2')]).toEqual([GROUP.map(() => 7), GROUP.map(() => 0)]);
  perform(cluster, handover(document()));
  expect([expectedOn('node-1'), expectedOn('node-2')]).toEqual([[], GROUP.map(() => 0)]);
});

it('refuses every command that would act, and an edit that ends or begins observing', () => {
  const cluster = observer();
  const commands: readonly ClusterCommand[] = [
    edit(document()),
    { type: 'stop', resource: 'web' },
    { type: 'standby', nodes: ['node-1'], stopServices: false },
    { type: 'standby', nodes: 'all', stopServices: true },
    { type: 'fence', node: 'node-1', confirm: 'node-1' },
  ];
  for (const command of commands) expect(cluster.ask('node-2', command).refusal?.remedy).toContain('nyxctl adopt');
  expect(cluster.ask('node-2', handover(document())).refusal).toBeUndefined();
  expect(cluster.ask('node-2', edit(document() + OBSERVING)).refusal?.remedy).toContain('--undo');
});

it("mirrors Pacemaker's standby of a node that runs nothing", () => {
  expect(observer().ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false }).refusal).toBeUndefined();
});

function perform(cluster: Scene, command: ClusterCommand): void {
  expect(cluster.ask('node-2', command).refusal).toBeUndefined();
  cluster.settle();
}

const CLEANUP = { type: 'cleanup', resource: null, node: null } as const;
const CHANGED = document().replace('web: { ', 'web: { parameters-on: { node-1: { port: "81" } }, ');

function leave(cluster: Scene): void {
  cluster.submit('node-1', { type: 'leave', stopServices: true });
  cluster.runFor(10_000);
  cluster.kill('node-1');
}

function reboot(cluster: Scene): void {
  cluster.boot('node-1');
  runOn(cluster, 'node-1');
  cluster.runFor(30_000);
}

it.each<[string, string, (cluster: Scene) => void]>([
  ['an edit', CHANGED, (cluster) => perform(cluster, edit(CHANGED + OBSERVING))],
  [
    'an edit while the node was away',
    CHANGED,
    (cluster) => {
      cluster.restartManager('node-1', 10_000);
      cluster.runFor(1000);
      cluster.submit('node-2', edit(CHANGED + OBSERVING));
      cluster.runFor(30_000);
    },
  ],
  [
    'a start between a probe and the first monitor',
    document(),
    (cluster) => {
      const { agents } = cluster.host('node-1');
      const schedule = agents?.schedule.bind(agents);
      vi.spyOn(agents ?? expect.unreachable(), 'schedule').mockImplementation((operation) => {
        if (operation.resource === 'web') agents?.startByHand('web');
        schedule?.(operation);
      });
      cluster.crash('web');
      cluster.runFor(30_000);
    },
  ],
  [
    'a power cut',
    document(),
    (cluster) => {
      cluster.kill('node-1');
      cluster.runFor(60_000);
      reboot(cluster);
    },
  ],
  [
    'a reboot',
    document(),
    (cluster) => {
      leave(cluster);
      reboot(cluster);
    },
  ],
])('restarts nothing at the handover after %s, and then fails over', (_, text, happen) => {
  const cluster = observer();
  happen(cluster);
  for (const command of [CLEANUP, handover(text)]) perform(cluster, command);
  expect(actionsOf(cluster)).toEqual([]);
  cluster.kill('node-1');
  cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
});

it('forgets the promotion score of an instance whose role Pacemaker has changed', () => {
  const cluster = observer();
  const score = { scope: 'transient', owner: 'node-1', name: 'master-web' } as const;
  cluster.write('node-1', { ...score, value: '100', delayMs: null });
  expect(cluster.read('node-2', score)).toBe('100');
  cluster.crash('web');
  cluster.runFor(30_000);
  expect(cluster.read('node-2', score)).toBeNull();
});

it.each<[string, number, (cluster: Scene) => void]>([
  ['its peer has shut down', 2, leave],
  ['its peer has lost power', 2, (cluster) => cluster.kill('node-1')],
  ['it has no quorum', 3, (cluster) => cluster.kill('node-1', 'node-3')],
  [
    'it has booted alone',
    2,
    (cluster) => {
      cluster.kill('node-1', 'node-2');
      cluster.boot('node-2');
    },
  ],
])('does not advise recover when %s', (_, nodeCount, happen) => {
  const cluster = observer(document('', nodeCount), nodeCount);
  happen(cluster);
  cluster.runFor(90_000);
  const { refusal } = cluster.ask('node-2', CLEANUP);
  const remedy = refusal && (refusal.remedy ?? defaultRemedy(refusal.code));
  expect(JSON.stringify([cluster.core('node-2').status(), remedy]).match(/.{200}(nyxctl |")recover\b/g)).toBeNull();
});
