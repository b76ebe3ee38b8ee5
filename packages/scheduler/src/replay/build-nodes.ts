/** Builds the working state of each node from the model, and determines whether it is online, unclean or pending. */
import type { ClusterModel } from '../model/cluster-model.ts';
import type { NodeModel } from '../model/node.ts';
import type { Cluster, Node } from '../state/cluster.ts';
import { fenceNode } from '../state/fencing-need.ts';
import { compareNames } from '../state/names.ts';

function addNode(cluster: Cluster, model: NodeModel): void {
  const node: Node = {
    id: model.id,
    name: model.name,
    model,
    attributes: attributesOf(cluster.model, model),
    utilization: new Map(Object.entries(model.utilization ?? {})),
    online: false,
    unclean: false,
    uncleanReason: null,
    unseen: false,
    pending: false,
    standby: model.standby ?? false,
    standbyOnFail: false,
    maintenance: model.maintenance ?? false,
    shutdown: model.shutdownRequested ?? false,
    isDc: cluster.model.dc === model.name,
    running: [],
    assignedCount: 0,
    baseScore: model.score ?? 0,
  };
  cluster.nodeByName.set(node.name, node);
  if (!cluster.nodeById.has(node.id)) cluster.nodeById.set(node.id, node);
  const place = cluster.nodes.findIndex((other) => compareNames(other.name, node.name) > 0);
  if (place < 0) cluster.nodes.push(node);
  else cluster.nodes.splice(place, 0, node);
}

/** Returns the node attributes that rules can read: the node's own and the built-in ones. */
export function attributesOf({ dc, clusterName }: ClusterModel, model: NodeModel): Map<string, string> {
  const attributes = new Map<string, string>(Object.entries({ ...model.attributes, ...model.transientAttributes }));
  attributes.set('#kind', 'cluster');
  attributes.set('#uname', model.name);
  attributes.set('#id', model.id);
  attributes.set('#is_dc', String(dc === model.name));
  if (clusterName !== undefined) attributes.set('#cluster-name', clusterName);
  const site = attributes.get('site-name') ?? clusterName;
  if (site !== undefined) attributes.set('#site-name', site);
  return attributes;
}

/** Adds the configured nodes, sorted by name. */
export function buildNodes(cluster: Cluster): void {
  for (const model of cluster.model.nodes) addNode(cluster, model);
}

/** Applies the membership state of each node. */
export function judgeNodes(cluster: Cluster): void {
  for (const node of cluster.nodes) judgePresence(cluster, node);
}

function judgePresence(cluster: Cluster, node: Node): void {
  const { options } = cluster.model;
  const { model } = node;
  switch (model.presence) {
    case 'member':
      node.online = true;
      break;
    case 'joining':
      node.online = true;
      node.pending = true;
      node.standby = true;
      if (joinedTooLong(cluster, model)) fenceNode(node, { code: 'join-timeout' });
      break;
    case 'failed':
      node.online = true;
      fenceNode(node, model.fenceRequested ?? { code: 'manager-lost' });
      break;
    case 'lost':
      if (options.fencingEnabled) fenceNode(node, model.fenceRequested ?? { code: 'node-lost' });
      break;
    case 'neverSeen':
      neverSeen(cluster, node);
      break;
    default:
      break;
  }
  if (model.fenceRequested !== undefined && model.presence !== 'left' && !node.unclean) {
    fenceNode(node, model.fenceRequested);
  }
}

/** Marks a node that has no status as unseen, and as unclean if startup fencing is enabled. */
function neverSeen(cluster: Cluster, node: Node): void {
  node.unseen = true;
  const { fencingEnabled, startupFencing } = cluster.model.options;
  if (!fencingEnabled || !startupFencing) return;
  node.unclean = true;
  node.uncleanReason = { code: 'never-seen' };
}

function joinedTooLong(cluster: Cluster, model: NodeModel): boolean {
  const limit = cluster.model.options.nodePendingTimeoutMs;
  if (limit <= 0 || model.joiningSinceMs === undefined) return false;
  const deadline = model.joiningSinceMs + limit;
  if (cluster.nowMs >= deadline) return true;
  cluster.recheckAtMs = cluster.recheckAtMs === null ? deadline : Math.min(cluster.recheckAtMs, deadline);
  return false;
}
