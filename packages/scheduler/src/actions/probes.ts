/**
 * Decides which resources are probed where: each once on each node whose state of it is not known.
 */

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
    // Nobody knows what runs on a remote node whose connection has failed for good. Where only the host of the connection was lost, the
    // history may still tell.
    if (unreachable && node.remote?.failed) fenceNode(cluster, node, 'the connection is unrecoverable');
    // Probes are made for an unreachable node, too: those that cannot run show whether the state of any resource there is unknown.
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
 * What is known of a member on a node is known, whichever instance the record has gone to. Where all instances are active elsewhere, that is a
 * surplus one, which is never probed: a member that is new in the group is looked for there in the name of the first instance.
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

/** On a node that may have one container of the bundle, all containers are probed before one starts. */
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
  // On the guest node that a bundle makes only the bundle's own primitive can run.
  return isSought(resource, node) && (!node.ofBundle || resource.scores.get(node)?.probe === 'exclusive');
}

const isSuspected = ({ model: { suspected = [] } }: Cluster, { id, baseId }: Resource, node: Node): boolean =>
  suspected.some((each) => each.node === node.name && (each.resource === id || each.resource === baseId));

/** Whether the `discovery` of its locations lets anybody look for the resource on the node. */
export function isSought(resource: Resource, node: Node): boolean {
  const discovery = resource.scores.get(node)?.probe;
  const isExclusive = resource.exclusiveDiscovery || topOf(resource).exclusiveDiscovery;
  return isExclusive ? discovery === 'exclusive' : discovery !== 'never';
}

/** Whether the guest node does not exist now: its container is known to be stopped, also on the node where it will start. */
const isKnownAsStopped = ({ role, assignedTo, known }: Resource): boolean =>
  role === ROLE.stopped && (assignedTo === null || known.has(assignedTo));

/** Whether the guest node ends in this plan, with all that runs there: its container stops, moves, or is reset. */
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
    // The resource is not probed on a guest that ends, so it may be active there until the container has stopped.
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

/** A probe that cannot run keeps what is not active from starting, also one more instance of a clone: it may be active on that node. */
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
