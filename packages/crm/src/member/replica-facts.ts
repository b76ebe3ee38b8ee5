/** The facts from the replicated state that decide whether a notification of DRBD's agent is needed (decision 0126). */
import type { ReplicaState } from '@nyx/agents/contract';
import { placedPrimitive, type ReplicatedDisk } from '@nyx/config';
import { operationModels } from '../replicated/rules/operation-settings.ts';
import { findAttribute } from '../replicated/state/agent-attributes.ts';
import { type ClusterState, type ConfiguredState, findNode } from '../replicated/state/cluster-state.ts';
import { mayRunAt } from '../replicated/state/instance-queries.ts';
import { scoreName } from '../replicated/state/volume-standing.ts';

/** Reads `built-in` from the configuration, because a notification has the meta attributes of the instance's start. */
export function canSkipNotifications({ state, configuration }: ConfiguredState, disk: ReplicatedDisk): boolean {
  const placed = placedPrimitive(configuration, disk.primitive);
  if (!placed?.meta.builtIn) return false;
  const operations = operationModels(configuration, placed, state.agents[placed.primitive.agent] ?? null);
  return ['Promoted', 'Unpromoted'].every((role) =>
    operations.some((each) => each.intervalMs > 0 && each.role === role),
  );
}

export function replicaState(state: ClusterState, disk: ReplicatedDisk, node: string): ReplicaState | null {
  if (!findNode(state, node)?.replicas.some(({ name }) => name === disk.name)) return null;
  const score = findAttribute(state.agentAttributes, { scope: 'transient', owner: node, name: scoreName(disk) });
  return {
    score: score?.value ?? null,
    isOnlyInstance: state.nodes.every(({ name }) => name === node || !mayRunAt(state, disk.primitive, name)),
  };
}
