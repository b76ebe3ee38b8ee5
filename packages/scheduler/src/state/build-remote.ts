/**
 * Creates remote and guest nodes from the resources that define them, and the implicit connection resource of each
 * guest node.
 */

import { CONNECTION_AGENT, impliedMonitorMs, isSameAgent } from '../model/implied-agents.ts';
import type { NodeModel } from '../model/node.ts';
import type { PrimitiveModel, ResourceModel } from '../model/resource.ts';
import { parseIntervalMs } from '../rules/calendar.ts';
import { addNode } from './build-nodes.ts';
import type { Cluster, Node, Resource } from './cluster.ts';

const isRemoteConnection = (model: PrimitiveModel): boolean => isSameAgent(model.agent, CONNECTION_AGENT);

function primitivesIn(resource: ResourceModel): readonly PrimitiveModel[] {
  switch (resource.kind) {
    case 'primitive':
      return [resource];
    case 'group':
      return resource.members;
    case 'clone':
      return primitivesIn(resource.child);
    default:
      return [];
  }
}

/** Returns the implicit connection resource of a guest node as a primitive. */
export function impliedConnection(
  id: string,
  container: string,
  meta: Readonly<Record<string, string>>,
  address: { readonly addr?: string | undefined; readonly port?: string | undefined },
): PrimitiveModel {
  const timeout = parseIntervalMs(meta['remote-connect-timeout'] ?? '60s') ?? 60_000;
  return {
    kind: 'primitive',
    id,
    agent: CONNECTION_AGENT,
    parameters: {
      ...(address.addr === undefined ? {} : { addr: address.addr }),
      ...(address.port === undefined ? {} : { port: address.port }),
    },
    meta: {
      container,
      'internal-rsc': 'true',
      ...(meta['remote-allow-migrate'] === undefined ? {} : { 'allow-migrate': meta['remote-allow-migrate'] }),
      ...(meta['is-managed'] === undefined ? {} : { 'is-managed': meta['is-managed'] }),
    },
    operations: [
      { id: `${id}-monitor-30s`, name: 'monitor', intervalMs: impliedMonitorMs(CONNECTION_AGENT), timeoutMs: 30_000 },
      { id: `${id}-start-0`, name: 'start', intervalMs: 0, timeoutMs: timeout },
    ],
  };
}

const remoteModel = (name: string): NodeModel => ({
  id: name,
  name,
  kind: 'remote',
  implied: true,
  presence: 'left',
  attributes: {},
  transientAttributes: {},
});

/**
 * Adds the nodes that resources define, and returns the implicit connections that the caller must add as resources.
 *
 * A remote connection primitive defines a remote node named after its ID. A primitive with the meta attribute
 * `remote-node` defines a guest node of that name.
 */
export function addRemoteNodes(cluster: Cluster): readonly PrimitiveModel[] {
  const connections: PrimitiveModel[] = [];
  for (const primitive of cluster.model.resources.flatMap(primitivesIn)) {
    const guest = primitive.meta['remote-node'];
    if (isRemoteConnection(primitive)) {
      if (!primitive.agentInherited) ensureRemoteNode(cluster, primitive.id, 'remote');
    } else if (guest !== undefined) {
      ensureRemoteNode(cluster, guest, 'guest');
      connections.push(
        impliedConnection(guest, primitive.id, primitive.meta, {
          addr: primitive.meta['remote-addr'],
          port: primitive.meta['remote-port'],
        }),
      );
    }
  }
  return connections;
}

export function ensureRemoteNode(cluster: Cluster, name: string, kind: 'remote' | 'guest'): Node {
  cluster.haveRemoteNodes = true;
  const seen = cluster.model.nodes.find((model) => model.implied && model.kind === 'remote' && model.name === name);
  const node =
    cluster.nodeByName.get(name) ??
    (seen ? addNode(cluster, seen, 'remote') : addNode(cluster, { ...remoteModel(name) }, kind));
  if (kind === 'guest') node.attributes.set('#kind', 'container');
  node.configured = true;
  return node;
}

/**
 * Links connections to their nodes, and containers to the resources inside them. Call it after all resources are built.
 */
export function linkConnections(cluster: Cluster, resource: Resource): void {
  for (const child of resource.children) linkConnections(cluster, child);
  if (resource.remoteConnection) {
    const node = cluster.nodeByName.get(resource.id);
    if (node) node.remote = resource;
  }
  const containerId = resource.meta.container;
  const container = containerId === undefined ? undefined : cluster.byId.get(containerId);
  if (container && container !== resource && resource.kind === 'primitive' && resource.container === null) {
    resource.container = container;
    container.contained.push(resource);
  }
}
