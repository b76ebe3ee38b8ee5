/**
 * Which stops and demotions wait until it is known again what runs.
 *
 * What was started on a node and is looked at again (its manager has come back, or somebody had its failures forgotten) has no place in the plan
 * before that, and what runs with it seems to have none either. So a stop waits if it is wanted for that reason alone: if nobody would want it
 * were everything found as it was. What a person, a failure, a lost ticket or a lost quorum has stopped does not wait for a slow agent.
 */
import { type GraphAction, OCF, type ResourceHistory, type Schedule } from '@nyx/scheduler';
import { startOf } from '../replica/starts.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { clusterModel, type ModelInput } from './cluster-model.ts';

type Place = Pick<ResourceHistory, 'resource' | 'node'>;

/** Tells of an action of `plan` whether it waits for a probe on its node. */
export function awaitsSecondLook(
  input: ModelInput,
  plan: Schedule,
  schedule: (model: ReturnType<typeof clusterModel>) => Schedule,
): (action: GraphAction) => boolean {
  const places = plan.graph.actions.flatMap(({ kind, recordedAs: resource, node }): readonly Place[] =>
    kind === 'probe' && resource !== null && node !== null && startOf(input.state, resource, node)
      ? [{ resource, node }]
      : [],
  );
  // Another plan is made only where something is to stop beside a probe.
  let asItWas: Schedule | null = null;
  return ({ kind, recordedAs, node }) => {
    if ((kind !== 'stop' && kind !== 'demote') || !places.some((place) => place.node === node)) return false;
    asItWas ??= schedule(clusterModel({ ...input, state: foundAsItWas(input.state, places) }));
    return !asItWas.graph.actions.some(
      (other) => other.kind === kind && other.recordedAs === recordedAs && other.node === node,
    );
  };
}

/** The state once probes have found everything in these places as it was last. */
function foundAsItWas(state: ClusterState, places: readonly Place[]): ClusterState {
  const isAt = ({ resource, node }: Place): boolean =>
    places.some((place) => place.resource === resource && place.node === node);
  const found = places.map(({ resource, node }): ResourceHistory => {
    const exitCode = state.lastPromoted[resource] === node ? OCF.promoted : OCF.ok;
    const probe = { id: `${resource} as it was`, operation: 'monitor', intervalMs: 0, callId: state.callId + 1 };
    return { resource, node, operations: [{ ...probe, status: 'done', exitCode, expectedExitCode: exitCode }] };
  });
  return {
    ...state,
    history: [...state.history.filter((entry) => !isAt(entry)), ...found],
    operations: state.operations.filter((operation) => operation.kind !== 'probe' || !isAt(operation)),
  };
}
