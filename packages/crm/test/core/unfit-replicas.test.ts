/** A replica with incomplete data provides no redundancy, even if its agent gives it a promotion score. */

import { assert } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { cachingEnvironment } from '../../src/environment.ts';
import { takeoverGap } from '../../src/health/takeover.ts';
import { contextOf } from '../../src/member/dry-run.ts';
import { refusalBeforeSending } from '../../src/member/submissions.ts';
import { renderPhrase } from '../../src/reporting/phrases.ts';
import { clusterModel } from '../../src/scheduling/cluster-model.ts';
import { applyRuns, document, settledState } from './two-nodes.ts';

const DISK = '  data: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: r0 } } }\n';

/**
 * Sets up a cluster with the given DRBD disk states, in which the disk is promoted on alpha and both nodes have a
 * promotion score. Returns the node that the scheduler promotes, and why a failover or standby of alpha would be
 * impossible.
 */
function clusterWith(disks: { readonly alpha: string; readonly beta: string }) {
  const { readDocument, schedule } = cachingEnvironment();
  const reading = readDocument(
    document(DISK).replaceAll('links:', 'attributes: { master-data: "10" }, links:'),
    'test',
  );
  assert(reading.ok, `the configuration is valid: ${JSON.stringify(reading)}`);
  const state = settledState();
  for (const [node, disk] of Object.entries(disks)) {
    const operation = node === 'alpha' ? 'promote' : 'start';
    applyRuns(state, { resource: 'data', node }, [[operation, 0, 0]]);
    const copy = { name: 'r0', disk, connection: 'Connected', donePercent: null, differingKib: 0 };
    for (const each of state.nodes) if (each.name === node) each.replicas = [copy];
  }
  const view = {
    state,
    configuration: reading.configuration,
    schedule,
    epochMs: 0,
    clusterMs: 0,
    quorate: true,
    problems: () => [],
    partitionRole: 'primary' as const,
  };
  const member = { ...view, isRecovered: false, ready: true, reason: '', summaries: [] };
  const context = contextOf(
    { ...member, members: [], sender: 'alpha', isWaiting: false, frozenBy: null },
    cachingEnvironment(schedule),
  );
  const model = clusterModel(view);
  const plan = schedule(model);
  return {
    promoted: plan.assignment.resources.find(({ nextRole }) => nextRole === 'Promoted')?.nextNode,
    gap: renderPhrase(takeoverGap(view, model, plan, 'alpha')?.why ?? '') || undefined,
    standby: refusalBeforeSending(member, { type: 'standby', nodes: ['alpha'], stopServices: false }, context)?.code,
    leave: refusalBeforeSending(member, { type: 'leave', stopServices: false }, context)?.code,
  };
}

test.each([
  ['Inconsistent', 'is not fully synchronized'],
  ['Outdated', 'is outdated'],
  ['Diskless', 'has no backing disk'],
])('a replica that is %s cannot take over', (beta, flaw) => {
  expect(clusterWith({ alpha: 'UpToDate', beta })).toEqual({
    promoted: 'alpha',
    gap: `the replica of data on beta ${flaw}`,
    standby: 'NYX_CLUSTER_SERVICE_STOPS',
    leave: 'NYX_CLUSTER_SERVICE_STOPS',
  });
});

test.each(['UpToDate', 'Consistent'])('a replica that is %s can take over', (beta) => {
  expect(clusterWith({ alpha: 'UpToDate', beta })).toEqual({ promoted: 'alpha' });
});

test('a promoted replica that loses its disk is placed by the promotion score from its agent', () => {
  expect(clusterWith({ alpha: 'Diskless', beta: 'UpToDate' })).toEqual({ promoted: 'alpha' });
});
