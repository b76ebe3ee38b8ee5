import { type ClusterState, findNode } from '../state/cluster-state.ts';

/**
 * Returns the peers that may have run the cluster while this host was off. There are none unless the host has rebooted
 * since it was last a member. A peer that never joined has no state to continue with.
 */
export function unobservedPeersOf(
  state: ClusterState,
  self: { readonly name: string; readonly boot: string },
): string[] {
  if (findNode(state, self.name)?.boot === self.boot) return [];
  return state.nodes.flatMap(({ name, condition }) => (name === self.name || condition === 'never-seen' ? [] : name));
}
