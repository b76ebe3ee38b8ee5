/**
 * What becomes of instances that are known by their numbers when their clone is unique no more. Nobody could name them to their agent after that, so they
 * stop before, and are forgotten with the change.
 */
import { type ClusterConfiguration, primitiveOf, withoutNumber } from '../../configuration/index.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import type { Refusal } from './context.ts';
import { mayRunAt } from './records.ts';

const losesNumber =
  (after: ClusterConfiguration) =>
  ({ resource }: { readonly resource: string }): boolean => {
    const placed = primitiveOf(after, resource);
    return placed !== undefined && !placed.clone?.unique && resource !== placed.primitive.id;
  };

/** Why `after` cannot come into force while such an instance may run, or `null`. */
export function numberRefusal(state: ClusterState, after: ClusterConfiguration): Refusal | null {
  const running = [...state.starts, ...state.history]
    .filter(losesNumber(after))
    .find(({ resource, node }) => mayRunAt(state, resource, node));
  if (!running) return null;
  const id = withoutNumber(running.resource);
  return {
    code: 'NYX_CLUSTER_RESOURCE_IN_USE',
    message: `${id} must remain a unique clone while ${running.resource} may be running on ${running.node}: Nyx could not stop that instance after the change`,
    remedy: `First run: nyxctl stop ${id}. After the change, run: nyxctl start ${id}`,
  };
}

/** Drops what is on record of such instances: a plan would take it for what is known of the resource itself. */
export function forgetNumbered(state: ClusterState, after: ClusterConfiguration): void {
  const isLost = losesNumber(after);
  state.history = state.history.filter((entry) => !isLost(entry));
  state.failCounts = state.failCounts.filter((entry) => !isLost(entry));
  state.failures = state.failures.filter((entry) => !isLost(entry));
  state.failuresAside = state.failuresAside.filter((entry) => !isLost(entry));
}
