import { INFINITY } from '../model/score.ts';
import { entriesNaming } from '../replay/lookups.ts';
import { type Cluster, type Node, type Resource, topOf } from '../state/cluster.ts';
import { thresholdReached } from '../state/failures.ts';
import { addToScore, ban, scoreNode } from '../state/node-scores.ts';
import { forgetShutdownLock } from '../state/obtain-action.ts';
import { recheckAfter } from '../state/recheck.ts';
import { applyLocations } from './location.ts';

export function applyCriteria(cluster: Cluster): void {
  if (cluster.model.options.shutdownLock)
    for (const resource of cluster.resources) applyShutdownLock(cluster, resource);
  applyLocations(cluster);
  for (const resource of cluster.resources) {
    applyStickiness(cluster, resource);
    for (const node of cluster.nodes) {
      applyFailures(cluster, resource, node);
      applyDiscovery(resource, node);
    }
  }
}

function applyStickiness(cluster: Cluster, resource: Resource): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) applyStickiness(cluster, child);
    return;
  }
  // Negative stickiness is treated as zero. It does not push the resource off its node.
  const stickiness = Math.max(resource.stickiness, cluster.model.isBalancingPaused ? 1 : 0);
  if (!resource.managed || stickiness <= 0 || resource.runningOn.length > 1) return;
  const node = resource.runningOn[0] ?? justStoppedOn(cluster, resource);
  // In an opt-in cluster, the resource may no longer be allowed on its current node.
  if (!node || !resource.scores.has(node)) return;
  scoreNode(resource, node, stickiness, 'stickiness', 'resource-stickiness');
}

/** Returns the node on which the current transition has stopped the primitive. */
export function justStoppedOn({ model, nodeByName }: Cluster, { id }: Resource): Node | undefined {
  const [stopped, ...others] = entriesNaming(model.justStopped ?? [], id);
  // A resource that was active on several nodes had no stickiness to begin with.
  return stopped && others.length === 0 ? nodeByName.get(stopped.node) : undefined;
}

function applyFailures(cluster: Cluster, resource: Resource, node: Node): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) applyFailures(cluster, child, node);
    return;
  }
  const clearing = resource.actions.some((action) => action.task === 'clear_failcount' && action.node === node);
  if (clearing) return;
  const banned = thresholdReached(cluster, resource, node);
  if (banned) ban(banned, node, 'failures', `migration-threshold=${resource.migrationThreshold}`);
}

/** With `resource-discovery=exclusive`, bans the resource from every node that no such constraint names. */
function applyDiscovery(resource: Resource, node: Node): void {
  const top = topOf(resource);
  if (resource.exclusiveDiscovery || top.exclusiveDiscovery) {
    for (const child of resource.children) applyDiscovery(child, node);
    const score = resource.scores.get(node);
    if (score && score.probe !== 'exclusive') addToScore(score, -INFINITY, 'location', 'resource-discovery=exclusive');
  }
}

/**
 * Applies `shutdown-lock`: a resource that was active on a node during a graceful shutdown stays locked to that node
 * for the configured time. Clone instances are never locked.
 */
function applyShutdownLock(cluster: Cluster, resource: Resource): void {
  if (resource.kind === 'group') {
    for (const child of resource.children) applyShutdownLock(cluster, child);
    return;
  }
  if (resource.fenceDevice || resource.kind !== 'primitive') return;
  if (resource.lockNode) {
    if (resource.runningOn.length > 0) {
      forgetShutdownLock(cluster, resource, resource.lockNode);
      resource.lockNode = null;
    }
  } else {
    lockIfShuttingDown(cluster, resource);
  }
  if (!resource.lockNode) return;
  const limit = cluster.model.options.shutdownLockLimitMs;
  if (limit > 0) recheckAfter(cluster, resource.lockSinceMs + limit);
  for (const node of cluster.nodes) {
    if (node !== resource.lockNode) scoreNode(resource, node, -INFINITY, 'shutdown-lock', resource.lockNode.name);
  }
}

function lockIfShuttingDown(cluster: Cluster, resource: Resource): void {
  const node = resource.runningOn.length === 1 ? resource.runningOn[0] : undefined;
  if (!node?.shutdown || node.unclean || !resource.managed) return;
  resource.lockNode = node;
  resource.lockSinceMs = node.model.shutdownSinceMs ?? cluster.nowMs;
}
