import { INFINITY } from '../model/score.ts';
import { entriesNaming } from '../replay/lookups.ts';
import { type Cluster, type Node, type Resource, topOf } from '../state/cluster.ts';
import { thresholdReached } from '../state/failures.ts';
import { addToScore, ban, scoreNode } from '../state/node-scores.ts';
import { applyLocations } from './location.ts';

export function applyCriteria(cluster: Cluster): void {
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
  if (resource.obsoleteFailures.has(node)) return;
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
