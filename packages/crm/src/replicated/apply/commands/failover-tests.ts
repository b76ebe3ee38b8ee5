/**
 * Failover tests: on request, a node is powered off and on again to verify that the other nodes take over. The result
 * is recorded in the replicated state.
 */

import type { ClusterConfiguration } from '@nyx/config';
import type { ClusterCommand } from '@nyx/contract';
import { phrase } from '../../../reporting/phrases.ts';
import { refusalFor } from '../../../reporting/refusals.ts';
import { isMember } from '../../machines/node-machine.ts';
import { findNode } from '../../state/cluster-state.ts';
import { isoTime } from '../../state/journal.ts';
import type { ApplyContext, RequestOutcome } from '../context.ts';
import { decideFence } from './fence-requests.ts';

type Report = Extract<ClusterCommand, { type: 'report-failover-test' }>;

/**
 * Validates a failover test. It is refused if a resource could not fail over, or if it was submitted on the target,
 * because the submitting node must survive to report the result.
 */
export function decideFailoverTest(
  context: ApplyContext,
  configuration: ClusterConfiguration,
  name: string,
): RequestOutcome {
  const { state, sender } = context;
  const fencing = decideFence(state, configuration, name, name);
  if ('code' in fencing) return fencing;
  if (sender === name) {
    const other = state.nodes.find((node) => node.name !== name && isMember(node));
    return refusalFor('test-from-target', { name, other: other?.name ?? null });
  }
  if (!state.settled) return refusalFor('test-unsettled', {});
  const gap = state.alerting.takeoverGaps?.find(({ node }) => node === name);
  if (gap) return refusalFor('test-without-takeover', gap);
  if (state.alerting.takeoverGaps === null) return refusalFor('test-takeover-unknown', {});
  return {
    ...fencing,
    summary: { code: 'failover-test-started', parameters: { node: name } },
    then(seq) {
      findNode(state, name)?.fenceRequests.push({ seq, reason: phrase('failover-test'), isFailoverTest: true });
    },
  };
}

export function recordFailoverTest({ state, writer }: ApplyContext, report: Report): RequestOutcome {
  const { node, downtimeMs, slowest, rejoined, failure } = report;
  return {
    summary: failure
      ? { code: 'failover-test-failed', parameters: { node, reason: failure } }
      : { code: 'failover-test-finished', parameters: { node, downtimeMs, slowest, rejoined } },
    node,
    durable: true,
    then() {
      state.lastFailoverTest = {
        node,
        at: isoTime(writer.epochMs),
        downtimeMs,
        rejoined,
        ...(failure ? { failure } : {}),
      };
    },
  };
}
