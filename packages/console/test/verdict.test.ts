/** Tests the headline: the most severe fact wins, and no problem is reported as healthy. */
import type { StatusView } from '@nyx/crm/contract';
import { expect, it } from 'vitest';
import { clusterVerdictOf } from '../src/model/verdict.ts';
import { entry, failover, picture, resource } from './pictures.ts';

const AWAY = [resource('disk'), resource('web', { state: 'unknown' })];
const STOPPED = [resource('disk', { state: 'stopped', node: null }), resource('web', { state: 'stopped', node: null })];
const UNWATCHED = resource('disk', { state: 'maintenance' });
const hold = (kind: 'stop' | 'maintenance', name: string | null): StatusView['overrides'][number] => ({
  kind,
  node: null,
  resource: name,
  at: '2026-12-21T03:00:00.000Z',
  by: 'alice',
  reason: '',
});

it.each<[string, Partial<StatusView>, string, string]>([
  ['a service that can fail over', {}, 'runs', 'good'],
  [
    'a service that cannot fail over',
    { takeoverGaps: [{ node: 'alpha', resources: ['shop'], why: '' }] },
    'runs',
    'warn',
  ],
  ['failover readiness not known yet', { takeoverGaps: null }, 'runs', 'warn'],
  ['a warning', { warnings: [{ code: '', message: '', remedy: '' }] }, 'runs', 'warn'],
  ['a resource in an unknown state', { resources: AWAY }, 'down', 'bad'],
  ['a resource that is being started', { resources: [resource('web', { state: 'starting' })] }, 'down', 'busy'],
  ['a service stopped by an operator', { resources: STOPPED, overrides: [hold('stop', 'shop')] }, 'stopped', 'warn'],
  ['a service that stopped unexpectedly', { resources: STOPPED }, 'down', 'bad'],
  ['cluster-wide maintenance mode', { overrides: [hold('maintenance', null)] }, 'maintenance', 'warn'],
  ['a service in maintenance mode', { resources: [UNWATCHED] }, 'unwatched', 'warn'],
  [
    'a failed resource next to one in maintenance mode',
    { resources: [UNWATCHED, resource('web', { state: 'failed' })] },
    'down',
    'bad',
  ],
  ['lost quorum while resources are running', { quorum: { ...picture().quorum, quorate: false } }, 'apart', 'bad'],
  ['no resources', { resources: [] }, 'empty', 'good'],
])('%s', (_, change, type, tone) => {
  expect(clusterVerdictOf(picture(change), [])).toMatchObject({ type, tone });
});

it('does not report a service on an unreachable node as certainly down, because the node may only be partitioned', () => {
  expect(clusterVerdictOf(picture({ resources: AWAY }), [])).toMatchObject({ type: 'down', isCertain: false });
  const failed = resource('mail', { group: null, state: 'failed' });
  expect(clusterVerdictOf(picture({ resources: [...AWAY, failed] }), [])).toMatchObject({
    isCertain: true,
    services: [{ id: 'mail' }],
  });
});

it("measures downtime from the lost node's last response, ignoring earlier outages", () => {
  const before = entry(0, -60_000, 'node-lost', { data: { silentMs: 9 } });
  const settled = entry(0, -50_000, 'settled');
  const verdict = clusterVerdictOf(picture({ resources: AWAY }), [before, settled, ...failover.slice(0, 4)]);
  expect(verdict).toMatchObject({ sinceMs: Date.parse('2026-12-21T02:59:59.800Z') });
});

it('keeps counting downtime after the cluster has settled in a blocked state', () => {
  const journal = [
    ...failover.slice(0, 1),
    entry(2, 10, 'settled'),
    entry(3, 9000, 'service-down', { resource: 'shop', cause: 1 }),
  ];
  expect(clusterVerdictOf(picture({ resources: AWAY }), journal)).toMatchObject({
    sinceMs: Date.parse('2026-12-21T02:59:59.800Z'),
  });
});
