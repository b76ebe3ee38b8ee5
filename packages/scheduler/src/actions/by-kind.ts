/**
 * Dispatches the creation of actions and implicit orderings by resource kind. Groups and clones call back into
 * this file for their children.
 */
import type { Cluster, Resource } from '../state/cluster.ts';
import { addCloneActions, addCloneOrders, addGroupActions, addGroupOrders } from './collective.ts';
import { addPrimitiveActions, addPrimitiveOrders } from './primitive.ts';

/** Adds the implicit orderings of a resource of any kind. */
export function addInternalOrders(cluster: Cluster, resource: Resource): void {
  switch (resource.kind) {
    case 'primitive':
      addPrimitiveOrders(cluster, resource);
      break;
    case 'group':
      addGroupOrders(cluster, resource, addInternalOrders);
      break;
    case 'clone':
      addCloneOrders(cluster, resource, addInternalOrders);
      break;
  }
}

/** Creates the actions of a resource of any kind and of all its children. */
export function addActions(cluster: Cluster, resource: Resource): void {
  switch (resource.kind) {
    case 'primitive':
      addPrimitiveActions(cluster, resource);
      break;
    case 'group':
      addGroupActions(cluster, resource, addActions);
      break;
    case 'clone':
      addCloneActions(cluster, resource, addActions);
      break;
  }
}
