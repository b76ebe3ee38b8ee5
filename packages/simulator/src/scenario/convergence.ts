/** Decides whether the simulated nodes have converged on one ring. */
import { ringName } from '../checkers/checker.ts';
import type { ClusterWorld } from '../world/cluster-world.ts';
import type { SimulatedNode } from '../world/simulated-node.ts';

/** True if all nodes are running, operational and synchronized in one ring. */
export const hasConverged = (world: ClusterWorld): boolean => areOneRing(world, world.hosts);

/** True if exactly these nodes form one operational ring and have synchronized with each other. */
export function areOneRing(world: ClusterWorld, hosts: readonly SimulatedNode[]): boolean {
  const rings = new Set<string>();
  for (const node of hosts) {
    const membership = node.body?.membership;
    if (membership?.state() !== 'operational' || !world.hasSynchronised(node)) return false;
    const { members } = membership.view().configuration;
    if (members.length !== hosts.length || members.some((member) => !hosts.some((host) => host.id === member.node))) {
      return false;
    }
    if (members.some((member) => world.node(member.node).incarnation !== member.incarnation)) return false;
    rings.add(ringName(membership.ring()));
  }
  return rings.size === 1;
}

/** Returns the ring ID of every node, as one string. */
export const ringsOf = (world: ClusterWorld): string =>
  world.hosts.map((host) => (host.body ? ringName(host.body.membership.ring()) : 'none')).join(' ');

/** Describes each node's state, ring and members. */
export function describeRings(world: ClusterWorld): string {
  return world.hosts
    .map((node) => {
      const membership = node.body?.membership;
      if (!membership) return `node ${node.id} is down`;
      const members = membership
        .view()
        .configuration.members.map((member) => member.node)
        .join(' ');
      return `node ${node.id} is in ${membership.state()}, ring ${ringName(membership.ring())} of ${members}`;
    })
    .join('; ');
}

/** Advances virtual time by `durationMs`. */
export function runFor({ queue }: ClusterWorld, durationMs: number): void {
  const untilMs = queue.nowMs + durationMs;
  while (queue.runNext(untilMs));
}
