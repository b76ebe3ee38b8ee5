/** Schedules the deletion of a resource's history on a node, after its stop and before its next start. */
import { orderOperations } from '../constraints/order.ts';
import { operationKey } from '../state/action.ts';
import { ORDER } from '../state/action-flags.ts';
import type { Cluster, Node, Resource } from '../state/cluster.ts';
import { obtainAction } from '../state/obtain-action.ts';

export function scheduleCleanup(cluster: Cluster, resource: Resource, node: Node, optional: boolean): void {
  if (resource.failed || node.unclean || !node.online) return;
  obtainAction(cluster, resource, operationKey(resource.id, 'delete'), 'delete', node, optional);
  const flags = optional ? ORDER.firstImpliesThen : ORDER.ordered;
  orderOperations(cluster, resource, 'stop', resource, 'delete', flags);
  orderOperations(cluster, resource, 'delete', resource, 'start', flags);
}
