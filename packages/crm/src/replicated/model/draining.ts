/**
 * Drains a node that was fabric-fenced while running and has rejoined. Other nodes have taken over its resources, so
 * the cluster plans as if it were still absent, and a separate plan stops all resources on it. Then it is unfenced.
 */

import type { ClusterModel, Settings } from '@nyx/scheduler';
import { isOnline } from '../machines/node-machine.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { isNodeFabricFenced } from '../state/cluster-state.ts';
import { withSettings } from './override-model.ts';

/** Returns the online, fabric-fenced nodes, which must stop all their resources. */
export const drainingNodes = (state: ClusterState): readonly string[] =>
  state.nodes.filter((node) => isOnline(node) && isNodeFabricFenced(state, node.name)).map(({ name }) => name);

const recordsOf = (
  { history, failCounts, inFlight }: ClusterModel,
  isSelected: (node: string) => boolean,
): Pick<ClusterModel, 'history' | 'failCounts' | 'inFlight'> => ({
  history: history.filter(({ node }) => isSelected(node)),
  failCounts: failCounts.filter(({ node }) => isSelected(node)),
  inFlight: inFlight.filter(({ node }) => isSelected(node)),
});

/** Returns the model without the resources that fabric-fenced nodes still run. */
export function withoutDrainingNodes(state: ClusterState, model: ClusterModel): ClusterModel {
  const draining = drainingNodes(state);
  if (draining.length === 0) return model;
  const nodes = model.nodes.map((node) =>
    draining.includes(node.name) ? { ...node, presence: 'joining' as const } : node,
  );
  return { ...model, nodes, ...recordsOf(model, (node) => !draining.includes(node)) };
}

/** Stops unmanaged resources too: they cannot write anyway, and they would keep the node from being unfenced. */
const STOPPED: Settings = { targetRole: 'Stopped', isManaged: true };

/**
 * Returns a model in which the node is alone and all its resources are probed and stopped. A failed stop does not cause
 * fencing, because the node is already fenced.
 */
export const drainModel = (model: ClusterModel, name: string): ClusterModel => ({
  ...model,
  quorate: true,
  options: { ...model.options, fencingEnabled: false },
  nodes: model.nodes.map((node) => (node.name === name ? node : { ...node, presence: 'left' })),
  dc: name,
  resources: model.resources.map((resource) => withSettings(resource, () => STOPPED)),
  ...recordsOf(model, (node) => node === name),
});
