/**
 * Salvages a stored state that is malformed or violates an invariant.
 *
 * Only the fields that cannot be discovered again are kept. The others, such as resource records and fencing
 * operations, start empty, and every node is probed before resources start.
 */

import { nodeRecord } from '../replicated/apply/nodes/presence.ts';
import { type AccessRecord, NO_ACCESS } from '../replicated/machines/access-region.ts';
import { isMember } from '../replicated/machines/node-machine.ts';
import { type ClusterState, emptyState, type NodeRecord } from '../replicated/state/cluster-state.ts';

const KEPT_FIELDS: readonly (keyof ClusterState)[] = [
  // The configuration, the changes that may have been acknowledged, bans and permanent attributes.
  'committed',
  'removal',
  'proposals',
  'divergences',
  'agentAttributes',
  'databases',
  'retiredKeys',
  // These fields decide whose state wins, and whether a node may continue alone.
  'revision',
  'primary',
  'arbitration',
  'formerNodes',
  // A fence device that has lied stays untrusted.
  'devices',
  'orderTimes',
  // The event log, and the alerts that are still to be sent.
  'reporting',
  'acknowledgments',
];

const pick = <Whole extends object>(whole: Partial<Whole>, keys: readonly (keyof Whole)[]): Partial<Whole> =>
  Object.fromEntries(keys.filter((key) => key in whole).map((key) => [key, whole[key]])) as Partial<Whole>;

/** Returns a state with the kept fields of `stored`. May throw if they are malformed; the caller validates the result. */
export function salvageState(stored: Partial<ClusterState>): ClusterState {
  // An unknown part stays, so that the result is refused: probes may be unable to discover it again.
  const state = { ...stored, ...emptyState(), ...pick(stored, KEPT_FIELDS) };
  salvageNodes(state, stored.nodes ?? []);
  return state;
}

const KEPT_NODE_FIELDS = ['condition', 'incarnation', 'boot', 'installation', 'isOnRecord', 'lastFenced'] as const;

/** Adds the stored nodes to `state`. A fabric-fenced node stays so, because it must stop its resources before it is unfenced. */
function salvageNodes(state: ClusterState, nodes: readonly NodeRecord[]): void {
  for (const old of nodes) {
    const node = nodeRecord(state, old.name, old.id);
    for (const key of KEPT_NODE_FIELDS) if (key in old) Object.assign(node, { [key]: old[key] });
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
