import { type ClusterState, findNode } from '../state/cluster-state.ts';

/** None unless the host has been off since it last took part. A node that never took part has no state to go on with. */
export function rivalsOf(state: ClusterState, self: { readonly name: string; readonly boot: string }): string[] {
  if (findNode(state, self.name)?.boot === self.boot) return [];
  return state.nodes.flatMap(({ name, condition }) => (name === self.name || condition === 'never-seen' ? [] : name));
}
