/**
 * Describes the current state of nodes and resources from the model's membership and operation history, without
 * scheduling anything.
 */

import { healthOf } from '../constraints/health.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { buildCluster } from '../replay/build-cluster.ts';
import { type Cluster, type Node, primitivesOf, type Resource, ROLE, wholeTree } from '../state/cluster.ts';
import { promotableTop, targetRole } from '../state/target.ts';
import type {
  ClusterStatus,
  CollectiveStatus,
  DescribedNode,
  DescribedResource,
  InstancesStatus,
  PrimitiveStatus,
} from './cluster-status.ts';

/** Returns the current cluster status. Does not throw; anything that cannot be determined is omitted. */
export function describeStatus(model: ClusterModel): ClusterStatus {
  const cluster = buildCluster(model);
  return {
    nodes: cluster.nodes.map((node) => describeNode(cluster, node)),
    resources: cluster.resources.filter(isShown).map((resource) => describe(cluster, resource)),
  };
}

const isActive = (resource: Resource): boolean => resource.role > ROLE.stopped;

/** A resource that was removed from the configuration is shown only while it is active. */
const isShown = (resource: Resource): boolean => !resource.removed || primitivesOf(resource).some(isActive);

function describe(cluster: Cluster, resource: Resource): DescribedResource {
  switch (resource.kind) {
    case 'primitive':
      return describePrimitive(cluster, resource);
    case 'group':
      return collective(
        resource,
        null,
        resource.children.map((child) => describe(cluster, child)),
      );
    case 'clone':
      return describeClone(cluster, resource);
  }
}

function collective(
  resource: Resource,
  of: string | null,
  parts: readonly DescribedResource[],
  instances: readonly InstancesStatus[] = [],
): CollectiveStatus {
  return {
    kind: resource.clone ? 'clone' : 'group',
    id: resource.id,
    of,
    flags: collectiveFlags(resource),
    parts,
    instances,
  };
}

function collectiveFlags(resource: Resource): readonly string[] {
  return [
    ...(resource.clone?.promotable ? ['promotable'] : []),
    ...(resource.clone && resource.unique ? ['unique'] : []),
    ...(targetRole(resource) === ROLE.stopped ? ['disabled'] : []),
    ...(resource.maintenance ? ['maintenance'] : resource.managed ? [] : ['unmanaged']),
  ];
}

const agentOf = ({ agent }: Resource): string =>
  agent === null ? '' : [agent.class, agent.provider, agent.type].filter((part) => part !== undefined).join(':');

const ROLE_NAMES = ['Stopped', 'Stopped', 'Started', 'Unpromoted', 'Promoted'] as const;

function describePrimitive(cluster: Cluster, resource: Resource): PrimitiveStatus {
  const nodes = resource.runningOn;
  const only = nodes.length === 1 ? (nodes[0] ?? null) : null;
  const role = resource.role === ROLE.started && promotableTop(resource) ? ROLE.unpromoted : resource.role;
  return {
    kind: 'primitive',
    id: resource.id,
    agent: agentOf(resource),
    role: ROLE_NAMES[role],
    failed: resource.failed,
    removed: resource.removed,
    nodes: nodes.map((node) => node.name),
    flags: [
      ...(only && !only.online && isUnclean(cluster, only) ? ['UNCLEAN'] : []),
      ...targetFlags(resource),
      ...(resource.blocked ? ['blocked'] : managementFlags(resource)),
      ...(resource.failureIgnored ? ['failure ignored'] : []),
      ...(only === null && nodes.length === 0 && probedAsMissing(cluster, resource, null) ? ['Not installed'] : []),
    ],
  };
}

function targetFlags(resource: Resource): readonly string[] {
  const target = targetRole(resource);
  if (target === ROLE.stopped) return ['disabled'];
  return target === ROLE.unpromoted ? ['target-role:Unpromoted'] : [];
}

const managementFlags = (resource: Resource): readonly string[] =>
  resource.managed ? [] : [inMaintenance(resource) ? 'maintenance' : 'unmanaged'];

const inMaintenance = (resource: Resource): boolean =>
  resource.maintenance || resource.runningOn.some((node) => node.maintenance);

/** True if a probe reported the resource as not installed on the given node, or on any node if `node` is `null`. */
function probedAsMissing(cluster: Cluster, resource: Resource, node: Node | null): boolean {
  const names = new Set([resource.id, resource.baseId, resource.historyName]);
  return cluster.model.history.some(
    (entry) =>
      names.has(entry.resource) &&
      (node === null || entry.node === node.name) &&
      entry.operations.some(
        (record) =>
          record.operation === 'monitor' &&
          record.intervalMs === 0 &&
          (record.exitCode === 5 || record.status === 'not-installed'),
      ),
  );
}

function describeClone(cluster: Cluster, clone: Resource): CollectiveStatus {
  const parts: DescribedResource[] = [];
  const promoted: Node[] = [];
  const started: Node[] = [];
  let listed = 0;
  for (const instance of clone.children) {
    const place = placeOf(clone, instance);
    if (place === 'full') parts.push(describe(cluster, instance));
    if (place === 'full' || place === 'inactive') continue;
    listed += 1;
    (isPromoted(instance) ? promoted : started).push(place);
  }
  const raised = targetRole(clone) === ROLE.unpromoted ? ['target-role:Unpromoted'] : [];
  const instances = [
    ...named('Promoted', [], promoted),
    ...named(clone.clone?.promotable ? 'Unpromoted' : 'Started', raised, started),
  ];
  const max = clone.clone?.max ?? 0;
  if (!clone.unique && max > listed) instances.push(...stoppedInstances(cluster, clone));
  const copied = clone.children[0]?.baseId ?? clone.id;
  return collective(clone, copied === clone.id ? null : copied, parts, instances);
}

const named = (role: string, flags: readonly string[], nodes: readonly Node[]): readonly InstancesStatus[] =>
  nodes.length === 0 ? [] : [{ role, flags, nodes: nodes.map((node) => node.name) }];

const isPromoted = (instance: Resource): boolean =>
  primitivesOf(instance).some((primitive) => primitive.role === ROLE.promoted);

/**
 * Decides how a clone instance is listed: by its node only, individually (`full`) if its state is unusual, or not at
 * all (`inactive`).
 */
function placeOf(clone: Resource, instance: Resource): Node | 'full' | 'inactive' {
  const primitives = primitivesOf(instance);
  const active = primitives.filter(isActive);
  if (clone.unique) return active.length > 0 || !instance.removed ? 'full' : 'inactive';
  if (active.length === 0) return 'inactive';
  const unusual = wholeTree(instance).some((each) => each.removed || each.failed);
  if (unusual || primitives.every((each) => !each.managed) || active.length < primitives.length) return 'full';
  const nodes = new Set(primitives.flatMap((each) => each.runningOn));
  const [node] = nodes;
  if (nodes.size !== 1 || !node || (!node.online && node.unclean)) return 'full';
  return node;
}

/** Lists the nodes where an anonymous clone could run but is stopped. */
function stoppedInstances(cluster: Cluster, clone: Resource): readonly InstancesStatus[] {
  const disabled = [clone, ...clone.children.slice(0, 1)].some((each) => targetRole(each) === ROLE.stopped);
  const flags = disabled ? ['disabled'] : [];
  const active = new Set(primitivesOf(clone).flatMap((primitive) => primitive.runningOn));
  const nodes = clone.scores.size > 0 ? [...clone.scores.keys()] : cluster.nodes;
  const missing: Node[] = [];
  const stopped: Node[] = [];
  for (const node of nodes) {
    if (active.has(node)) continue;
    const isMissing = clone.children.some((child) => probedAsMissing(cluster, child, node));
    (isMissing ? missing : stopped).push(node);
  }
  return [...named('Stopped', flags, stopped), ...named('Stopped', ['Not installed'], missing)];
}

/** Describes the state of a node in Pacemaker's terms. If several states apply, the first match wins. */
function describeNode(cluster: Cluster, node: Node): DescribedNode {
  const state = stateOf(cluster, node);
  return { node: node.name, state, plain: state === 'online' || state === 'offline' };
}

/**
 * True if the node is lost and not known to be down. With fencing disabled the scheduler does not act on this, but the
 * status still shows it.
 */
function isUnclean(cluster: Cluster, node: Node): boolean {
  if (cluster.model.options.fencingEnabled) return node.unclean;
  return node.unclean ? !node.unseen : node.model.presence === 'lost';
}

function stateOf(cluster: Cluster, node: Node): string {
  if (isUnclean(cluster, node)) return `unclean (${node.online ? (node.pending ? 'pending' : 'online') : 'offline'})`;
  if (node.pending) return 'pending';
  if (node.standbyOnFail && node.online) return 'standby (on-fail)';
  // For a node that was never seen, report plain `offline`, since nothing else is known about it.
  if (node.unseen && !node.online) return 'offline';
  if (node.standby) return node.online ? standby(node) : 'offline (standby)';
  if (node.maintenance) return node.online ? 'maintenance' : 'offline (maintenance)';
  if (!node.online) return 'offline';
  const health = healthOf(cluster, node);
  return health === 'green' ? 'online' : `online (health is ${health})`;
}

const standby = (node: Node): string => (node.running.length > 0 ? 'standby (with active resources)' : 'standby');
