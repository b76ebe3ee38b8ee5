/** Schedules a probe of each resource on each node where its state is unknown. */

import { compareNumbers } from '../assign/instance-order.ts';
import { order, orderOperations } from '../constraints/order.ts';
import {
  type Action,
  type Cluster,
  isGuest,
  isRemoteOrGuest,
  type Node,
  primitivesOf,
  type Resource,
  ROLE,
  topOf,
} from '../state/cluster.ts';
import { fenceNode } from '../state/fencing-need.ts';
import { metaFlag } from '../state/meta.ts';
import { locationsOf } from '../state/place.ts';
import { clearFlag, has, operationKey } from './action.ts';
import { ACTION, ORDER } from './flags.ts';
import { obtainAction } from './obtain.ts';
import { isUnreachable } from './remote-orders.ts';
import { orderAfterUnfencing } from './unfencing.ts';

export function addProbes(cluster: Cluster): void {
  for (const node of cluster.nodes) {
    const unreachable = isUnreachable(node);
    // If the connection to a remote node has failed permanently, the state of its resources is unknown, so fence the
    // node. If only the connection's host was lost, the history may still be valid.
    if (unreachable && node.remote?.failed) fenceNode(cluster, node, 'the connection is unrecoverable');
    // Create probes for an unreachable node too. An unrunnable probe shows that some resource's state there is unknown.
    if (!(node.online || unreachable) || node.unclean || (isRemoteOrGuest(node) && !node.discovery)) continue;
    const probed = node.attributes.get('probe_complete');
    if (probed !== undefined && !metaFlag({ probed }, 'probed', false)) {
      const action = obtainAction(cluster, null, `probe_complete-${node.name}`, 'probe_complete', node, false);
      void action;
      continue;
    }
    for (const resource of cluster.resources) probe(cluster, resource, node);
  }
}

function probe(cluster: Cluster, resource: Resource, node: Node): boolean {
  switch (resource.kind) {
    case 'clone':
      return probeClone(cluster, resource, node);
    case 'bundle':
      return probeBundle(cluster, resource, node);
    case 'group':
      return resource.children.map((child) => probe(cluster, child, node)).some(Boolean);
    default:
      return probePrimitive(cluster, resource, node);
  }
}

function probeClone(cluster: Cluster, clone: Resource, node: Node): boolean {
  const isExcluded = clone.exclusiveDiscovery && clone.scores.get(node)?.probe !== 'exclusive';
  if (isExcluded && !primitivesOf(clone).some((each) => isSuspected(cluster, each, node))) return false;
  clone.children.sort(compareNumbers);
  if (clone.unique) return clone.children.map((child) => probe(cluster, child, node)).some(Boolean);
  const isKnown = (resource: Resource): boolean => resource.known.has(node) || resource.children.some(isKnown);
  const instance =
    clone.children.find(isKnown) ??
    clone.children.find((child) => locationsOf(child, false).includes(node)) ??
    clone.children[0];
  if (instance?.kind === 'group') return probeUnknownMembers(cluster, clone, instance, node);
  return instance ? probe(cluster, instance, node) : false;
}

/**
 * Probes the members of a cloned group whose state on the node is unknown. If all instances are active elsewhere, the
 * node's history is attached to an extra instance beyond `clone-max`, which is never probed. A newly added group member
 * is therefore probed as part of the first instance.
 */
function probeUnknownMembers(cluster: Cluster, clone: Resource, instance: Resource, node: Node): boolean {
  const known = new Set(primitivesOf(clone).flatMap((each) => (each.known.has(node) ? [each.baseId] : [])));
  const members = (instance.removed ? clone.children[0] : instance)?.children ?? [];
  const unknown = members.filter(({ baseId }) => !known.has(baseId));
  return unknown.map((member) => probe(cluster, member, node)).some(Boolean);
}

function probeBundle(cluster: Cluster, bundle: Resource, node: Node): boolean {
  let created = false;
  for (const { ip, child, container, remote, node: guest } of bundle.bundle?.replicas ?? []) {
    if (ip && probe(cluster, ip, node)) created = true;
    if (child && guest === node && probe(cluster, child, node)) created = true;
    if (probe(cluster, container, node)) {
      created = true;
      orderOtherContainers(cluster, bundle, container);
    }
    if (remote && probe(cluster, remote, node)) orderAfterContainerProbe(cluster, container, remote, node);
  }
  return created;
}

/**
 * If only one container of the bundle may run per node, a container's probe is ordered before the starts of the other
 * containers on that node.
 */
function orderOtherContainers(cluster: Cluster, bundle: Resource, container: Resource): void {
  if (bundle.bundle?.perHost !== 1) return;
  for (const other of bundle.bundle?.replicas ?? []) {
    if (other.container === container) continue;
    orderOperations(cluster, container, 'monitor', other.container, 'start', ORDER.ordered | ORDER.ifOnSameNode);
  }
}

function orderAfterContainerProbe(cluster: Cluster, container: Resource, remote: Resource, node: Node): void {
  const action = remote.actions.find((each) => each.task === 'monitor' && each.intervalMs === 0 && each.node === node);
  if (action) order(cluster, { resource: container, task: 'start' }, { action }, ORDER.nestedRemoteProbe);
}

const containsGuest = (resource: Resource): boolean => resource.contained.some((each) => each.remoteConnection);

function mayProbe(cluster: Cluster, resource: Resource, node: Node): boolean {
  if (!cluster.model.options.enableStartupProbes) return false;
  if (isRemoteOrGuest(node)) {
    if (resource.fenceDevice || resource.remoteConnection) return false;
    if (isGuest(node) && containsGuest(resource)) return false;
  }
  if (resource.container && !resource.remoteConnection) return false;
  if (resource.removed || resource.known.has(node)) return false;
  if (isSuspected(cluster, resource, node)) return true;
  if (node.model?.runsNothingElse) return false;
  // Only the bundle's own primitive can run on a bundle node.
  return isDiscoveryAllowed(resource, node) && (!node.ofBundle || resource.scores.get(node)?.probe === 'exclusive');
}

const isSuspected = ({ model: { suspected = [] } }: Cluster, { id, baseId }: Resource, node: Node): boolean =>
  suspected.some((each) => each.node === node.name && (each.resource === id || each.resource === baseId));

/** True if the `discovery` settings of the resource's location constraints allow probing it on the node. */
export function isDiscoveryAllowed(resource: Resource, node: Node): boolean {
  const discovery = resource.scores.get(node)?.probe;
  const isExclusive = resource.exclusiveDiscovery || topOf(resource).exclusiveDiscovery;
  return isExclusive ? discovery === 'exclusive' : discovery !== 'never';
}

/**
 * True if a guest node's container is known to be stopped, including on the node where it will start, so the guest does
 * not exist now.
 */
const isKnownAsStopped = ({ role, assignedTo, known }: Resource): boolean =>
  role === ROLE.stopped && (assignedTo === null || known.has(assignedTo));

/** True if this plan takes down the guest node and its resources because its container stops, moves or is reset. */
function isGoing(container: Resource, guest: Node): boolean {
  if (guest.remoteRequiresReset) return true;
  if (container.nextRole === ROLE.stopped && !container.failed) return true;
  return container.assignedTo !== null && !container.runningOn.includes(container.assignedTo);
}

function probePrimitive(cluster: Cluster, resource: Resource, node: Node): boolean {
  if (!mayProbe(cluster, resource, node)) return false;
  const container = isGuest(node) ? node.remote?.container : null;
  if (container && isKnownAsStopped(container)) return false;
  if (container && isGoing(container, node)) {
    // A guest node that is going down is not probed. The resource might be active there, so it starts only after the
    // guest's container has stopped.
    orderOperations(cluster, container, 'stop', topOf(resource), 'start', ORDER.ordered);
    return false;
  }
  const clone = topOf(resource);
  const top = clone.kind === 'clone' ? clone : resource;
  const action = obtainAction(cluster, resource, operationKey(resource.id, 'monitor'), 'monitor', node, false);
  clearFlag(action, ACTION.optional);
  orderAfterUnfencing(cluster, resource, node, action, ORDER.ordered);
  const runsHere = resource.runningOn.includes(node);
  action.expectedExitCode = runsHere ? (resource.role === ROLE.promoted ? 8 : 0) : 7;
  orderBeforeStart(cluster, action, top);
  order(cluster, { action }, { resource, task: 'reload-agent' }, ORDER.ordered);
  return true;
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
