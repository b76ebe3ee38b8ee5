/** Converts the node records of a stored state. See `salvage.ts`. */

import { nodeRecord } from '../replicated/apply/nodes/presence.ts';
import { type AccessRecord, NO_ACCESS } from '../replicated/machines/access-region.ts';
import { isMember } from '../replicated/machines/node-machine.ts';
import type { ClusterState, NodeRecord } from '../replicated/state/cluster-state.ts';

const KEPT_FIELDS = ['condition', 'conditionSeq', 'incarnation', 'boot', 'isOnRecord', 'lastFenced'] as const;

/** Adds the stored nodes to `state`. A fabric-fenced node stays so, because it must stop its resources before it is unfenced. */
export function salvageNodes(state: ClusterState, nodes: readonly NodeRecord[]): void {
  for (const old of nodes) {
    const node = nodeRecord(state, old.name, old.id);
    for (const key of KEPT_FIELDS) if (key in old) Object.assign(node, { [key]: old[key] });
    // No member has caught up with this state yet.
    if (isMember(node)) node.condition = 'joining';
    // A node leaves its unmanaged resources running, and the records of those are gone now.
    if (node.condition === 'left') node.condition = 'pending';
    node.access = salvageAccess(old.access ?? NO_ACCESS);
  }
}

/** Any access that a disk records may have been revoked since. */
function salvageAccess({ phase, incarnation, unfencedMs }: AccessRecord): AccessRecord {
  if (phase === 'fabric-fenced') return { ...NO_ACCESS, phase: 'fabric-fenced' };
  return unfencedMs === null ? NO_ACCESS : { ...NO_ACCESS, phase: 'unknown', incarnation, unfencedMs };
}
