/** Converts the node records of a stored state. See `state/salvage.ts`. */

import { nodeRecord } from '../replica/presence.ts';
import type { ClusterState, NodeRecord } from '../state/cluster-state.ts';
import { type AccessRecord, NO_ACCESS } from './access-region.ts';
import { isMember } from './node-machine.ts';

type StoredAccess = Pick<AccessRecord, 'incarnation' | 'unfencedMs'> & { readonly phase: string };

type StoredNode = Pick<NodeRecord, 'name' | 'id'> &
  Partial<NodeRecord & { fencedIncarnation: number | null; fencedBy: string | null }>;

interface StoredNodes {
  readonly nodes?: readonly StoredNode[];
  /** Older builds kept the access of all nodes in this table. */
  readonly unfencing?: readonly (StoredAccess & { readonly node: string })[];
}

const KEPT_FIELDS = ['condition', 'conditionSeq', 'incarnation', 'boot', 'isOnRecord', 'lastFenced'] as const;

/** Adds the stored nodes to `state`. A fabric-fenced node stays so, because it must stop its resources before it is unfenced. */
export function salvageNodes(state: ClusterState, { nodes = [], unfencing = [] }: StoredNodes): void {
  for (const old of nodes) {
    const node = nodeRecord(state, old.name, old.id);
    for (const key of KEPT_FIELDS) if (key in old) Object.assign(node, { [key]: old[key] });
    const { fencedIncarnation: incarnation = null, fencedBy: device = null } = old;
    if (incarnation !== null) node.lastFenced = { incarnation, device };
    if (String(node.condition) === 'awaited') node.condition = 'pending';
    // Older builds call every member `member`. No member has caught up with this state yet.
    if (isMember(node) || String(node.condition) === 'member') node.condition = 'joining';
    // A node leaves its unmanaged resources running, and the records of those are gone now.
    if (node.condition === 'left') node.condition = 'pending';
    node.access = salvageAccess(old.access ?? unfencing.find((record) => record.node === node.name) ?? NO_ACCESS);
  }
  const removed = unfencing.filter(({ node }) => !nodes.some(({ name }) => name === node));
  state.formerNodes = state.formerNodes.map((former) => ({
    ...former,
    isFabricFenced:
      former.isFabricFenced || removed.some(({ node, phase }) => node === former.name && phase === 'cut-off'),
  }));
}

/** Any access that a disk records may have been revoked since. Older builds call a fabric-fenced node `cut-off`. */
function salvageAccess({ phase, incarnation, unfencedMs }: StoredAccess): AccessRecord {
  if (phase === 'fabric-fenced' || phase === 'cut-off') return { ...NO_ACCESS, phase: 'fabric-fenced' };
  return unfencedMs === null ? NO_ACCESS : { ...NO_ACCESS, phase: 'unknown', incarnation, unfencedMs };
}
