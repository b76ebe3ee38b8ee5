/** Tests the headline: the most severe fact wins, and no problem is reported as healthy. */
import type { StatusView } from '@nyx/crm/contract';
import { expect, it } from 'vitest';
import { truthOf } from '../src/model/truth.ts';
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
  ['a service that another node could take over', {}, 'runs', 'good'],
  [
    'a service that nobody could take over',
    { takeoverGaps: [{ node: 'alpha', resources: ['shop'], why: '' }] },
    'runs',
    'warn',
  ],
  ['a takeover that is not known yet', { takeoverGaps: null }, 'runs', 'warn'],
  ['a warning', { warnings: [{ code: '', message: '', remedy: '' }] }, 'runs', 'warn'],
  ['a resource of which nothing is known', { resources: AWAY }, 'down', 'bad'],
  ['a resource that is being started', { resources: [resource('web', { state: 'starting' })] }, 'down', 'busy'],
  ['what people have stopped', { resources: STOPPED, overrides: [hold('stop', 'shop')] }, 'stopped', 'warn'],
  ['what stopped by itself', { resources: STOPPED }, 'down', 'bad'],
  ['maintenance of everything', { overrides: [hold('maintenance', null)] }, 'left-alone', 'warn'],
  ['a service that nobody watches', { resources: [UNWATCHED] }, 'unwatched', 'warn'],
  ['a failure beside it', { resources: [UNWATCHED, resource('web', { state: 'failed' })] }, 'down', 'bad'],
  ['a lost quorum, whatever runs', { quorum: { ...picture().quorum, quorate: false } }, 'apart', 'bad'],
  ['no resources', { resources: [] }, 'empty', 'good'],
])('%s', (_, change, type, tone) => {
  expect(truthOf(picture(change), [])).toMatchObject({ type, tone });
});

it('does not say of a service on a silent node that it does not run: the node may be cut off, and serve on', () => {
  expect(truthOf(picture({ resources: AWAY }), [])).toMatchObject({ type: 'down', isCertain: false });
  const failed = resource('mail', { group: null, state: 'failed' });
  expect(truthOf(picture({ resources: [...AWAY, failed] }), [])).toMatchObject({
    isCertain: true,
    services: [{ id: 'mail' }],
  });
});

it('counts an outage from the last sign of life, and not from an earlier one', () => {
  const before = entry(0, -60_000, 'node-lost', { data: { silentMs: 9 } });
  const settled = entry(0, -50_000, 'settled');
  const truth = truthOf(picture({ resources: AWAY }), [before, settled, ...failover.slice(0, 4)]);
  expect(truth).toMatchObject({ sinceMs: Date.parse('2026-12-21T02:59:59.800Z') });
});

it('counts on while the cluster can do nothing about an outage', () => {
  const journal = [
    ...failover.slice(0, 1),
    entry(2, 10, 'settled'),
    entry(3, 9000, 'service-down', { resource: 'shop', cause: 1 }),
  ];
  expect(truthOf(picture({ resources: AWAY }), journal)).toMatchObject({
    sinceMs: Date.parse('2026-12-21T02:59:59.800Z'),
  });
});
