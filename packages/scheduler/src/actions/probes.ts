/** Schedules a probe of each resource on each node where its state is unknown. */

import { compareNumbers } from '../assign/instance-order.ts';
import { order } from '../constraints/order.ts';
import { listsInstance } from '../replay/lookups.ts';
import { clearFlag, has, operationKey } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { type Action, type Cluster, type Node, primitivesOf, type Resource, ROLE, topOf } from '../state/cluster.ts';
import { metaFlag } from '../state/meta.ts';
import { obtainAction } from '../state/obtain-action.ts';
import { locationsOf } from '../state/place.ts';
import { orderAfterUnfencing } from './unfencing.ts';

export function addProbes(cluster: Cluster): void {
  for (const node of cluster.nodes) {
    if (!node.online || node.unclean) continue;
    const probed = node.attributes.get('probe_complete');
    if (probed !== undefined && !metaFlag({ probed }, 'probed', false)) {
      obtainAction(cluster, null, `probe_complete-${node.name}`, 'probe_complete', node, false);
      continue;
    }
    for (const resource of cluster.resources) probe(cluster, resource, node);
  }
}

function probe(cluster: Cluster, resource: Resource, node: Node): void {
  if (resource.kind === 'clone') probeClone(cluster, resource, node);
  else if (resource.kind === 'group') for (const member of resource.children) probe(cluster, member, node);
  else probePrimitive(cluster, resource, node);
}

function probeClone(cluster: Cluster, clone: Resource, node: Node): void {
  const isExcluded = clone.exclusiveDiscovery && clone.scores.get(node)?.probe !== 'exclusive';
  if (isExcluded && !primitivesOf(clone).some((each) => listsInstance(cluster.model.suspected, each, node))) return;
  clone.children.sort(compareNumbers);
  if (clone.unique) {
    for (const instance of clone.children) probe(cluster, instance, node);
    return;
  }
  const isKnown = (resource: Resource): boolean => resource.known.has(node) || resource.children.some(isKnown);
  const instance =
    clone.children.find(isKnown) ??
    clone.children.find((child) => locationsOf(child, false).includes(node)) ??
    clone.children[0];
  if (instance?.kind === 'group') probeUnknownMembers(cluster, clone, instance, node);
  else if (instance) probe(cluster, instance, node);
}

/**
 * Probes the members of a cloned group whose state on the node is unknown. If all instances are active elsewhere, the
 * node's history is attached to an extra instance beyond `clone-max`, which is never probed. A newly added group member
 * is therefore probed as part of the first instance.
 */
function probeUnknownMembers(cluster: Cluster, clone: Resource, instance: Resource, node: Node): void {
  const known = new Set(primitivesOf(clone).flatMap((each) => (each.known.has(node) ? [each.baseId] : [])));
  const members = (instance.removed ? clone.children[0] : instance)?.children ?? [];
  for (const member of members) if (!known.has(member.baseId)) probe(cluster, member, node);
}

function mayProbe(cluster: Cluster, resource: Resource, node: Node): boolean {
  if (!cluster.model.options.enableStartupProbes) return false;
  if (resource.container) return false;
  if (resource.removed || resource.known.has(node)) return false;
  if (listsInstance(cluster.model.suspected, resource, node)) return true;
  return !node.model.runsNothingElse && isDiscoveryAllowed(resource, node);
}

/** True if the `discovery` settings of the resource's location constraints allow probing it on the node. */
export function isDiscoveryAllowed(resource: Resource, node: Node): boolean {
  const discovery = resource.scores.get(node)?.probe;
  const isExclusive = resource.exclusiveDiscovery || topOf(resource).exclusiveDiscovery;
  return isExclusive ? discovery === 'exclusive' : discovery !== 'never';
}

function probePrimitive(cluster: Cluster, resource: Resource, node: Node): void {
  if (!mayProbe(cluster, resource, node)) return;
  const clone = topOf(resource);
  const top = clone.kind === 'clone' ? clone : resource;
  const action = obtainAction(cluster, resource, operationKey(resource.id, 'monitor'), 'monitor', node, false);
  clearFlag(action, ACTION.optional);
  orderAfterUnfencing(cluster, resource, node, action, ORDER.ordered);
  const runsHere = resource.runningOn.includes(node);
  action.expectedExitCode = runsHere ? (resource.role === ROLE.promoted ? 8 : 0) : 7;
  orderBeforeStart(cluster, action, top);
  order(cluster, { action }, { resource, task: 'reload-agent' }, ORDER.ordered);
}

/**
 * Orders a probe before the resource's start. An unrunnable probe blocks the start of an inactive resource or clone
 * instance, because it may already be active on the unprobed node.
 */
function orderBeforeStart(cluster: Cluster, action: Action, top: Resource): void {
  const blocking = ORDER.ordered | ORDER.unrunnableFirstBlocks;
  const isStuck = !has(action, ACTION.runnable);
  const isActive = top.runningOn.length > 0;
  order(cluster, { action }, { resource: top, task: 'start' }, isStuck && !isActive ? blocking : ORDER.ordered);
  if (!isStuck || !isActive || !cluster.placementRules.probeBlocksInstances) return;
  for (const instance of top.children) {
    if (instance.runningOn.length === 0) order(cluster, { action }, { resource: instance, task: 'start' }, blocking);
  }
}
