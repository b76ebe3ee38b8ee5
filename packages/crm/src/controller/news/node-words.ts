/** Why a node runs nothing now, in the words of somebody who is woken by it. */
import { isCutOff } from '../replica/unfencing.ts';
import { type ClusterState, counts, type NodeRecord } from '../state/cluster-state.ts';

/** `beta does not answer`; `null` of a node that may run services. */
export function nodeWords(state: ClusterState, node: NodeRecord): string | null {
  const { name, condition } = node;
  if (counts(node) && isCutOff(state, name)) return `${name} is fabric-fenced`;
  switch (condition) {
    case 'online':
      return state.attributes[name]?.standby === true ? `${name} is in standby` : null;
    case 'leaving':
      return `${name} is leaving the cluster`;
    case 'joining':
    case 'manager-gone':
      return `${name} is starting`;
    case 'lost':
      return `${name} is not responding`;
    case 'fenced':
      return `${name} is ${isCutOff(state, name) ? 'fabric-fenced' : 'fenced'}`;
    case 'left':
      return `${name} has left the cluster`;
    case 'awaited':
    case 'never-seen':
      return `${name} has not joined yet`;
  }
}
