/** Tests the problems and the advice for each state of a DRBD volume. */
import type { InputBody } from '@nyx/crm/core';
import { expect, it } from 'vitest';
import { ReferenceCluster } from '../../src/managed/matrix/reference-cluster.ts';

type Copy = Partial<Extract<InputBody, { type: 'copies' }>['copies'][number]>;

const IN_SYNC = {
  name: 'data',
  disk: 'UpToDate',
  peerDisk: 'UpToDate',
  connection: 'Connected',
  donePercent: null,
  differingKib: 0,
};

/** Returns the status after both nodes have reported `both`, with `disk` as the disk of the idle node. */
function statusWith(disk: string, both: Copy, idle: Copy = {}) {
  const run = new ReferenceCluster('bmc', 'node-1');
  run.active.manager?.take({ type: 'copies', copies: [{ ...IN_SYNC, ...both, primary: true, peerDisk: disk }] });
  run.idle.manager?.take({ type: 'copies', copies: [{ ...IN_SYNC, ...both, ...idle, disk }] });
  run.runFor(5000);
  return run.active.manager?.core.status();
}

it.each<[string, Parameters<typeof statusWith>, RegExp]>([
  ['a resynchronization', ['Inconsistent', { donePercent: 21, differingKib: 9 }], /is at 21 %.*Wait until/],
  ['a paused one', ['Inconsistent', { donePercent: 21, paused: true }], /paused at 21 %.*resume-sync/],
  ['a failed disk', ['Diskless', {}], /drbdadm attach data/],
  ['a failed disk without a connection', ['Diskless', { connection: 'Connecting' }], /drbdadm attach data/],
  [
    'a disk that could not be attached',
    ['Diskless', { connection: 'Connecting' }, { connection: 'StandAlone' }],
    /replace the disk on node-2/,
  ],
  ['a replica that is still connecting', ['Outdated', { connection: 'Connecting' }], /not connect within a minute/],
  ['a first finding', ['UpToDate', { differingKib: 4, verifying: true }], /until the verification has ended/],
  ['differing blocks', ['UpToDate', { differingKib: 4 }], /cannot tell.*Back up.*invalidate.*move data.*invalidate/],
])('%s has its own advice', (_, reports, advice) => {
  const problems = JSON.stringify(statusWith(...reports)?.verdict.problems);
  expect(problems).toMatch(advice);
  expect(problems).not.toMatch(/Reconnect|split brain/);
});

it('after a split brain, every step asks for the choice and a backup before it reconnects', () => {
  const problems = statusWith('Outdated', { connection: 'StandAlone', differingKib: 4 })?.verdict.problems ?? [];
  const steps = problems.map(({ nextStep }) => nextStep?.text ?? '').filter((text) => /connect/i.test(text));
  expect(steps.join()).toContain('--discard-my-data');
  for (const text of steps) expect(text.split(/connect/i)[0]).toMatch(/^Choose .* back up/);
});

it('a verification is shown, and is no problem', () => {
  expect(statusWith('UpToDate', { verifying: true })).toMatchObject({
    verdict: { problems: [] },
    replicas: [{ verifying: true }, { verifying: true }],
  });
});

it('differing blocks do not prevent a failover', () => {
  expect(statusWith('UpToDate', { differingKib: 4 })).toMatchObject({
    verdict: { state: 'degraded' },
    takeoverGaps: [],
  });
});

it('a replica that has not connected yet during its start is no split brain, and needs no operator', () => {
  const run = new ReferenceCluster('bmc', 'node-1');
  run.ask({ type: 'standby', nodes: [run.idle.name], stopServices: false });
  run.runFor(5000);
  run.behavior.fault = (_, { operation }) => (operation === 'start' ? { gate: () => 'closed' } : {});
  run.ask({ type: 'unstandby', nodes: [run.idle.name] });
  run.runFor(3000);
  run.idle.manager?.take({ type: 'copies', copies: [{ ...IN_SYNC, disk: 'Outdated', connection: 'StandAlone' }] });
  run.runFor(1000);
  const status = run.active.manager?.core.status();
  expect(status?.replicas.at(-1)?.connection).toBe('StandAlone');
  expect(status?.verdict.problems.map(({ code }) => code)).not.toContain('NYX_CLUSTER_DATA_PARTED');
  expect(JSON.stringify(status?.verdict.problems)).toContain('Wait until Nyx has started the replica on node-2');
});

it('a node that boots alone does not show the replicas as they were before the power failure', () => {
  const run = new ReferenceCluster('bmc', 'node-1');
  const { cluster, idle } = run;
  run.ask({ type: 'maintenance', begins: true, nodes: [], resources: [] });
  run.runFor(5000);
  for (const host of cluster.hosts) cluster.cutPower(host, 'power failure');
  cluster.boot(idle);
  run.runFor(10_000);
  expect(idle.manager?.core.status().replicas).toEqual([]);
});

it.each([
  ['announces the last resort after a power failure', null, true],
  ['announces no last resort to the node with the claim', 'node-1', false],
])('the preview of a recovery %s', (_, inStandby, isAnnounced) => {
  const run = new ReferenceCluster('bmc', 'node-1');
  const { cluster, idle } = run;
  if (inStandby) run.ask({ type: 'standby', nodes: [inStandby], stopServices: false });
  run.runFor(10_000);
  for (const host of cluster.hosts) cluster.cutPower(host, 'power failure');
  cluster.boot(idle);
  run.runFor(10_000);
  expect(idle.manager?.core.recovery().risk?.includes('--use-local-data')).toBe(isAnnounced);
});
