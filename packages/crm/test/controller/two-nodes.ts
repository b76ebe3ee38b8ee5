import { nodeRecord } from '../../src/controller/replica/presence.ts';
import { type ClusterState, emptyState } from '../../src/controller/state/cluster-state.ts';

/**
 * The configuration that most controller tests use: two nodes, a fence device for each, and a group of three resources.
 */
export const TWO_NODES = [
  { name: 'alpha', id: 1 },
  { name: 'beta', id: 2 },
] as const;

export const GROUP = ['disk', 'address', 'web'] as const;

export const document = (extra = ''): string => `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.1.0.1, 10.2.0.1] }
  beta: { id: 2, links: [10.1.0.2, 10.2.0.2] }
key: /etc/nyx/cluster.key
fencing:
  power-alpha: { agent: fence_lab, targets: [alpha] }
  power-beta: { agent: fence_lab, targets: [beta] }
resources:
  service:
    group:
      disk: { agent: "ocf:heartbeat:Filesystem" }
      address: { agent: "ocf:heartbeat:IPaddr2" }
      web: { agent: "ocf:heartbeat:nginx" }
${extra}`;

/** Returns a state in which both nodes are online and no resource has run yet. */
export function settledState(): ClusterState {
  const state = emptyState();
  for (const { name, id } of TWO_NODES) {
    Object.assign(nodeRecord(state, name, id), {
      condition: 'member',
      caughtUp: true,
      incarnation: 1,
      memberSince: id,
    });
  }
  return state;
}
