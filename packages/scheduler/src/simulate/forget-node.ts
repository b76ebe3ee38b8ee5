/** Clears the runtime state of a node that has shut down or was fenced, and therefore runs nothing. */
import type { ClusterModel } from '../model/cluster-model.ts';

/** Returns the model without the node's history, fail counts, transient attributes and in-flight operations. */
export function withoutNodeState(model: ClusterModel, name: string): ClusterModel {
  return {
    ...model,
    nodes: model.nodes.map((node) => (node.name === name ? { ...node, transientAttributes: {} } : node)),
    history: model.history.filter((entry) => entry.node !== name),
    failCounts: model.failCounts.filter((count) => count.node !== name),
    inFlight: model.inFlight.filter((action) => action.node !== name),
  };
}
