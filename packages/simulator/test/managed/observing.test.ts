/** Tests a cluster that only observes resources which another cluster manager starts and stops. */
import { type ClusterCommand, cachingEnvironment, dryRunCommand } from '@nyx/crm/core';
import { expect, it } from 'vitest';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const OBSERVING = 'observing: {}\n';
const edit = (text: string) => ({ type: 'configure', document: text, origin: 'new.yaml' }) as const;
const handover = (text: string): ClusterCommand => ({ ...edit(text), isHandover: true });
const actionsOf = ({ log }: Scene) => log.filter((line) => /^(fenced|start|stop)/.test(line));

function runOn(cluster: Scene, node: string): void {
  for (const resource of GROUP) cluster.host(node).agents?.startByHand(resource);
}

function observer(text = document()): Scene {
  const cluster = new Scene({ document: text + OBSERVING });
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

it('refuses every command that would act, and an edit that ends or begins observing', () => {
  const cluster = observer();
  const commands: readonly ClusterCommand[] = [
    edit(document()),
    { type: 'stop', resource: 'web' },
    { type: 'fence', node: 'node-1', confirm: 'node-1' },
  ];
  for (const command of commands) expect(cluster.ask('node-2', command).refusal?.remedy).toContain('nyxctl adopt');
  expect(cluster.ask('node-2', handover(document())).refusal).toBeUndefined();
  expect(cluster.ask('node-2', edit(document() + OBSERVING)).refusal?.remedy).toContain('--undo');
});

it('restarts nothing at the handover for a parameter that changed while it observed', () => {
  const cluster = observer();
  const changed = document().replace('web: { ', 'web: { parameters-on: { node-1: { port: "81" } }, ');
  expect(changed).not.toBe(document());
  for (const command of [edit(changed + OBSERVING), handover(changed)]) {
    expect(cluster.ask('node-2', command).refusal).toBeUndefined();
    cluster.settle();
  }
  expect(actionsOf(cluster)).toEqual([]);
  cluster.kill('node-1');
  cluster.runUntil(() => cluster.placeOf('web') === 'node-2');
});
