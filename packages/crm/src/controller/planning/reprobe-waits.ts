/**
 * Decides which stops, demotions and cancellations of monitors wait for probes.
 *
 * While a running instance is being probed again, after a manager restart or a cleanup, the plan does not know where it
 * runs, so the resources that depend on it seem to have no valid node. A stop waits if the plan would not contain it
 * once the probes find everything unchanged. A stop for any other reason does not wait for a slow probe.
 */
import type { ClusterModel, GraphAction, Schedule } from '@nyx/scheduler';
import { mayRunAt } from '../instances/queries.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { assumingUnchanged } from './instance-model.ts';

/** Returns a test of whether an action of `plan`, which was made from `model`, waits for a probe. */
export function awaitsReprobe(
  state: ClusterState,
  model: ClusterModel,
  plan: Schedule,
  schedule: (model: ClusterModel) => Schedule,
): (action: GraphAction) => boolean {
  const probed = plan.graph.actions.flatMap(({ kind, recordedAs: resource, node }) =>
    kind === 'probe' && resource !== null && node !== null && mayRunAt(state, resource, node)
      ? [{ resource, node }]
      : [],
  );
  // The second plan is made only if it is needed.
  let unchanged: Schedule | null = null;
  return ({ kind, recordedAs, node }) => {
    const isStopOnProbedNode = (kind === 'stop' || kind === 'demote') && probed.some((key) => key.node === node);
    // A cancellation prepares a change of role, which an unknown instance on any node can cause.
    if (!isStopOnProbedNode && !(kind === 'cancel' && probed.length > 0)) return false;
    unchanged ??= schedule(assumingUnchanged(model, state, probed));
    return !unchanged.graph.actions.some(
      (other) => other.kind === kind && other.recordedAs === recordedAs && other.node === node,
    );
  };
}
