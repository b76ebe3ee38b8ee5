/** Tests that the verdict reports the most severe condition. */
import { statuses } from '@nyx/api/testing';
import type { StatusView } from '@nyx/crm/contract';
import { describe, expect, it } from 'vitest';
import { clusterVerdict } from './verdict.ts';

const { healthyStatus } = statuses;
const withResource = (change: Partial<StatusView['resources'][number]>): StatusView => {
  const status = healthyStatus();
  return { ...status, resources: status.resources.map((one) => (one.id === 'res_ip' ? { ...one, ...change } : one)) };
};
const withNode = (change: Partial<StatusView['nodes'][number]>): StatusView => {
  const status = healthyStatus();
  return { ...status, nodes: status.nodes.map((one) => (one.id === 2 ? { ...one, ...change } : one)) };
};
const noQuorum = { quorate: false, votes: 1, expectedVotes: 3, twoNode: false, waitingFor: [], reason: '' };

const claim = {
  kind: 'promotion',
  node: 'nyx-primary',
  resource: 'nyx-data',
  at: '2026-01-01T00:00:00Z',
  by: 'nyx-primary',
  reason: '',
} as const;

const failover = statuses.failoverStatus();
const firstFencingAttempt: StatusView = {
  ...failover,
  fencing: { ...failover.fencing, pending: failover.fencing.pending.map((one) => ({ ...one, lastError: null })) },
};

describe('the verdict', () => {
  it.each<[StatusView, string, string]>([
    [healthyStatus(), 'good', 'all is well'],
    [withResource({ state: 'stopped', node: null, activeOn: [] }), 'good', 'all is well, 1 resource stopped'],
    [withNode({ state: 'standby', standby: true }), 'warn', 'nyx-secondary is in standby'],
    [withNode({ state: 'left' }), 'warn', 'nyx-secondary has left'],
    [withNode({ state: 'never-seen' }), 'warn', 'nyx-secondary has not been seen yet'],
    [withNode({ state: 'lost' }), 'bad', 'nyx-service is still running; nyx-secondary is lost'],
    [withResource({ state: 'unknown' }), 'warn', 'location of res_ip is not known yet'],
    [withResource({ state: 'failed' }), 'bad', 'res_ip has failed'],
    [withResource({ state: 'blocked' }), 'bad', 'res_ip is blocked'],
    [withResource({ activeOn: ['nyx-primary', 'nyx-secondary'] }), 'bad', 'res_ip is active on more than one node'],
    [healthyStatus({ overrides: [claim] }), 'warn', 'only nyx-primary has up-to-date data for nyx-data'],
    [healthyStatus({ settled: false }), 'warn', 'changes are in progress'],
    [healthyStatus({ quorum: noQuorum }), 'bad', 'not quorate: this node starts no resources'],
    [healthyStatus({ quorum: noQuorum, manager: { state: 'down', reason: '' } }), 'bad', 'the manager is down'],
    [healthyStatus({ manager: { state: 'refused', reason: '' } }), 'bad', 'this node cannot join the cluster'],
    [statuses.linkDownStatus(), 'warn', 'link 0 to nyx-secondary is down'],
    [failover, 'bad', 'nyx-service may be down; nyx-primary could not be fenced'],
    [firstFencingAttempt, 'bad', 'nyx-service may be down; nyx-primary is being fenced'],
    [
      { ...firstFencingAttempt, resources: healthyStatus().resources },
      'bad',
      'nyx-service is still running; nyx-primary is being fenced',
    ],
    [statuses.lostUnfencedStatus(), 'bad', 'nyx-service may be down; nyx-secondary is lost and cannot be fenced'],
    [statuses.witnessStatus('ready'), 'good', 'all is well'],
    [statuses.witnessStatus('unusable'), 'warn', 'the witness is unusable'],
    [
      { ...statuses.witnessStatus('ready'), nodes: withNode({ state: 'fenced' }).nodes },
      'warn',
      'nyx-secondary counts as fenced and has not rejoined',
    ],
    [statuses.unfencedStatus(), 'warn', 'fencing is disabled'],
    [statuses.divergedStatus(), 'warn', '1 warning'],
  ])('%#: %s %s', (status, level, text) => {
    expect(clusterVerdict(status)).toEqual({ level, text });
  });
});
