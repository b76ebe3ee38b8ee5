/**
 * Decides which actions wait until running instances have been probed again.
 *
 * While a node's manager or `nyxd` restarts, and after a cleanup, the plan does not know whether the instances still run.
 * It would recover them, restart their dependents on every node, and give their places to other resources. So an action
 * waits if the plan would not contain it once the nodes have returned and the probes have found everything unchanged.
 * An action for any other reason does not wait.
 */

import type { ClusterModel, GraphAction, Schedule } from '@nyx/scheduler';
import { hasDeadline } from '../../replicated/machines/node-machine.ts';
import { assumingReturned, assumingUnchanged } from '../../replicated/model/instance-model.ts';
import { actionsFor } from '../../replicated/rules/safety.ts';
import { type ClusterState, isRestartingInPlace } from '../../replicated/state/cluster-state.ts';
import { mayRunAt, mayRunOn } from '../../replicated/state/instance-queries.ts';
import { readyActions } from './next-steps.ts';

/** A cancellation of a monitor prepares a change of role. */
const ENDING_KINDS: readonly GraphAction['kind'][] = ['stop', 'demote', 'migrateTo', 'cancel'];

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
  // The wait is bounded, because each of these nodes is fenced if it does not return in time.
  const returning = state.nodes
    .filter(
      (node) =>
        hasDeadline(node) ||
        (node.condition === 'lost' && isRestartingInPlace(node, model.options.fencingEnabled, state.clusterMs)),
    )
    .map(({ name }) => name)
    .filter((name) => mayRunOn(state, name).length > 0);
  if (probed.length + returning.length === 0) return () => false;
  // The second plan is made only if it is needed.
  let unchanged: Schedule | null = null;
  let unhindered: readonly GraphAction[] | null = null;
  return ({ kind, recordedAs, node }) => {
    const begins = kind === 'start' || kind === 'promote';
    if (!begins && !ENDING_KINDS.includes(kind)) return false;
    unchanged ??= schedule(assumingUnchanged(assumingReturned(model, returning), state, probed));
    const alike = actionsFor(unchanged.graph.actions, recordedAs).filter((other) => other.kind === kind);
    // A resource that has to start anyway does not wait for a better node to return.
    if (begins && probed.length === 0) return alike.length === 0;
    const same = alike.find((other) => other.node === node);
    if (!same || !begins) return !same;
    // A probe may find a resource that has to make room first.
    unhindered ??= readyActions(unchanged, [{ isFor: () => true, skips: (each) => !ENDING_KINDS.includes(each.kind) }]);
    return !unhindered.includes(same);
  };
}
