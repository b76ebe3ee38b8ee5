/** Describes the state of a node in Pacemaker's terms. If several states apply, the first match wins. */
import { healthOf } from '../constraints/health.ts';
import type { Cluster, Node } from '../state/cluster.ts';
import type { DescribedNode } from './cluster-status.ts';

export function describeNode(cluster: Cluster, node: Node): DescribedNode {
  const state = stateOf(cluster, node);
  return { node: node.name, state, plain: state === 'online' || state === 'offline' };
}

/**
 * True if the node is lost and not known to be down. With fencing disabled the scheduler does not act on this, but the
 * status still shows it.
 */
export function isUnclean(cluster: Cluster, node: Node): boolean {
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
