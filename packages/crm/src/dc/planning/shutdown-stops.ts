/**
 * Frees the shutdown of a node from absent nodes, which may never be fenced.
 *
 * The DC's plan orders the stop of a clone, or of a prerequisite, after the stops on a lost node. A second plan assumes
 * that the absent nodes run nothing. Only its stops are used, so that assumption can start no resource twice.
 */

import { type ClusterModel, type GraphAction, inject, type Schedule } from '@nyx/scheduler';
import { isLeaving } from '../../replicated/machines/node-machine.ts';
import { withSettings } from '../../replicated/model/override-model.ts';
import { actionsFor } from '../../replicated/rules/safety.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { pendingFencing } from '../../replicated/state/fencing-operation.ts';
import { mayRunOn } from '../../replicated/state/instance-queries.ts';
import { readyActions } from './next-steps.ts';

interface PlanningInput {
  readonly state: ClusterState;
  readonly model: ClusterModel;
  readonly schedule: (model: ClusterModel) => Schedule;
}

const STOPPING: readonly GraphAction['kind'][] = ['cancel', 'demote', 'stop'];

/** Adds to the `ready` actions of the DC's plan those steps of a shutdown that wait only for absent nodes. */
export function withShutdownStops(
  { state, model, schedule }: PlanningInput,
  ready: readonly GraphAction[],
): readonly GraphAction[] {
  const leaving = state.nodes.filter(isLeaving).map(({ name }) => name);
  const absent = leaving.length > 0 ? model.nodes.filter(({ name }) => isAbsent(state, name)) : [];
  if (absent.length === 0) return ready;
  // A fencing that may still succeed can need the node's vote, and lets it migrate its resources instead of stopping them.
  const isFencing = pendingFencing(state).some(({ phase }) => phase === 'delayed' || phase === 'running');
  const losses = absent.map(({ name }) => ({ kind: 'node', node: name, state: 'down' }) as const);
  const plan = schedule(inject(isFencing ? model : withoutMigrations(model), losses));
  const needed = leadingTo(plan, ({ kind, node }) => kind === 'stop' && leaving.some((name) => name === node));
  const freed = readyActions(plan)
    .filter(({ id, kind }) => (kind === 'shutdown' ? !isFencing : STOPPING.includes(kind) && needed.has(id)))
    .filter(({ recordedAs, node }) => actionsFor(ready, recordedAs).every((other) => other.node !== node));
  return [...ready, ...freed];
}

const isAbsent = (state: ClusterState, node: string): boolean =>
  state.nodes.some(
    ({ name, condition }) =>
      name === node &&
      (condition === 'lost' || condition === 'pending' || (condition === 'left' && mayRunOn(state, name).length > 0)),
  );

const withoutMigrations = (model: ClusterModel): ClusterModel => ({
  ...model,
  resources: model.resources.map((resource) => withSettings(resource, () => ({ liveMigration: false }))),
});

/** Returns the ids of the selected actions, and of all actions that the plan orders before them. */
function leadingTo({ graph }: Schedule, isSelected: (action: GraphAction) => boolean): ReadonlySet<string> {
  const predecessors = Map.groupBy(graph.edges, ({ then }) => then);
  const ids = new Set(graph.actions.filter(isSelected).map(({ id }) => id));
  for (const id of ids) for (const { first } of predecessors.get(id) ?? []) ids.add(first);
  return ids;
}
