/**
 * A node that was cut off while it ran and is there again: what it runs was taken over, so the cluster plans as if it were still away, and it
 * stops everything by a plan of its own. After that it is let in, and takes part.
 */
import type { ClusterModel, MetaAttributes, ResourceModel } from '@nyx/scheduler';
import { isCutOff } from '../replica/unfencing.ts';
import { type ClusterState, counts } from '../state/cluster-state.ts';

/** The nodes that are there and have to stop everything. */
export const clearingNodes = (state: ClusterState): readonly string[] =>
  state.nodes.filter((node) => counts(node) && isCutOff(state, node.name)).map(({ name }) => name);

const knownOf = (
  { history, failCounts, inFlight }: ClusterModel,
  isMeant: (node: string) => boolean,
): Pick<ClusterModel, 'history' | 'failCounts' | 'inFlight'> => ({
  history: history.filter(({ node }) => isMeant(node)),
  failCounts: failCounts.filter(({ node }) => isMeant(node)),
  inFlight: inFlight.filter(({ node }) => isMeant(node)),
});

/** The cluster without what these nodes still run. */
export function withoutClearing(state: ClusterState, model: ClusterModel): ClusterModel {
  const clearing = clearingNodes(state);
  if (clearing.length === 0) return model;
  const nodes = model.nodes.map((node) =>
    clearing.includes(node.name) ? { ...node, presence: 'joining' as const } : node,
  );
  return { ...model, nodes, ...knownOf(model, (node) => !clearing.includes(node)) };
}

/** Also what is not managed: it can write nothing, and keeps the node out. */
const stopped = (meta: MetaAttributes): MetaAttributes => ({ ...meta, 'target-role': 'Stopped', 'is-managed': 'true' });

function stoppedResource<Model extends ResourceModel>(resource: Model): Model {
  const meta = stopped(resource.meta);
  if (resource.kind === 'group') return { ...resource, meta, members: resource.members.map(stoppedResource) };
  return resource.kind === 'clone'
    ? { ...resource, meta, child: stoppedResource(resource.child) }
    : { ...resource, meta };
}

/** The node alone, where everything is to be found out and stopped. What does not stop is left: the node is isolated already. */
export const clearingModel = (model: ClusterModel, name: string): ClusterModel => ({
  ...model,
  quorate: true,
  options: { ...model.options, fencingEnabled: false },
  nodes: model.nodes.map((node) => (node.name === name ? node : { ...node, presence: 'left' })),
  dc: name,
  resources: model.resources.map(stoppedResource),
  ...knownOf(model, (node) => node === name),
});
