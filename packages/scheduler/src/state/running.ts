/** Records that a resource is active on a node, and applies its `multiple-active` policy if it is active on several. */
import { INFINITY } from '../model/score.ts';
import type { Cluster, Node, Resource } from './cluster.ts';
import { newScore, scoreNode } from './node-scores.ts';

export function addRunning(cluster: Cluster, resource: Resource, node: Node): void {
  if (resource.runningOn.includes(node)) return;
  resource.runningOn.push(node);
  if (resource.kind === 'primitive') {
    node.running.push(resource);
    // Maintenance mode applies only to this node. Instances of the same clone on other nodes stay managed.
    if (node.maintenance || isPinned(cluster, resource, node)) markUnmanaged(resource);
  }
  if (!resource.managed) {
    scoreNode(resource, node, INFINITY, 'other', resource.id, { code: 'unmanaged' });
    if (node.online) {
      for (let parent = resource.parent; parent; parent = parent.parent) {
        if (!parent.runningOn.includes(node)) parent.runningOn.push(node);
      }
    }
    return;
  }
  if (resource.kind === 'primitive' && resource.runningOn.length > 1) recoverMultiplyActive(cluster, resource);
  if (resource.parent) addRunning(cluster, resource.parent, node);
}

export function markUnmanaged(resource: Resource): void {
  resource.managed = false;
  resource.isUnmanaged = true;
}

const isPinned = ({ model: { pinned = [] } }: Cluster, { id, baseId }: Resource, node: Node): boolean =>
  node.online &&
  !node.unclean &&
  pinned.some((each) => each.node === node.name && (each.resource === id || each.resource === baseId));

function recoverMultiplyActive(cluster: Cluster, resource: Resource): void {
  // During a live migration the resource is legitimately active on both source and target.
  if (resource.runningOn.every((node) => node === resource.partialSource || node === resource.partialTarget)) return;
  if (resource.multipleActive === 'stop_only') {
    resource.scores = new Map(
      cluster.nodes.map((node) => [
        node,
        {
          ...newScore(-INFINITY),
          trail: {
            previous: null,
            contribution: { kind: 'other', source: 'multiple-active=stop_only', score: -INFINITY },
          },
        },
      ]),
    );
  } else if (resource.multipleActive === 'block') {
    resource.managed = false;
    resource.blocked = true;
    const parent = resource.parent;
    if (parent?.kind === 'group' && parent.multipleActive === 'block') {
      for (const sibling of parent.children) {
        sibling.managed = false;
        sibling.blocked = true;
      }
    }
  }
}
