/** Why a node runs nothing now, in the words of somebody who is woken by it. */
import { isCutOff } from '../replica/unfencing.ts';
import { type ClusterState, counts, type NodeRecord } from '../state/cluster-state.ts';

/** `beta does not answer`; `null` of a node that may run services. */
export function nodeWords(state: ClusterState, node: NodeRecord): string | null {
  const { name, condition, leaving } = node;
  if (counts(node)) {
    if (isCutOff(state, name)) return `${name} is cut off`;
    if (leaving) return `${name} is leaving`;
    return state.attributes[name]?.standby === true ? `${name} is in standby` : null;
  }
  switch (condition) {
    case 'member':
    case 'manager-gone':
      return `${name} is starting`;
    case 'lost':
      return `${name} does not answer`;
    case 'fenced':
      return `${name} is ${isCutOff(state, name) ? 'cut off' : 'switched off'}`;
    case 'left':
      return `${name} has left`;
    case 'awaited':
    case 'never-seen':
      return `${name} is not there yet`;
  }
}
