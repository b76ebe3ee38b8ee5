/** Says how long the status and the alerts wait for a host that is booting. No decision may depend on this. */

import { entriesOfKind, entryAgeMs } from '../replicated/reporting/journal.ts';
import { type ClusterState, isInStandby, type NodeRecord } from '../replicated/state/cluster-state.ts';
import { mayRunOn } from '../replicated/state/instance-queries.ts';
import type { StoredEntry } from '../reporting/catalog.ts';

/** How long a host may take to boot and rejoin. */
const RETURN_WITHIN_MS = 600_000;

/** The events that explain an absence, and those that end such an explanation. */
const TURNS = ['node-left', 'powered-on', 'power-on-failed', 'node-joined', 'node-lost', 'fencing-succeeded'] as const;

/** Returns `null` unless the node has shut down during its standby, or was powered on, within the last ten minutes. */
export function returnWaitOf(
  { state, clusterMs }: { readonly state: ClusterState; readonly clusterMs: number },
  { name, condition }: NodeRecord,
): { readonly since: StoredEntry; readonly leftMs: number } | null {
  // Resources that a node has left running block their start elsewhere, which no standby intends.
  const isRebooting = condition === 'left' && isInStandby(state, name) && mayRunOn(state, name).length === 0;
  if (!isRebooting && condition !== 'fenced') return null;
  const since = entriesOfKind(state, ...TURNS).findLast(({ node }) => node === name);
  if (since?.kind !== (isRebooting ? 'node-left' : 'powered-on')) return null;
  const leftMs = RETURN_WITHIN_MS - entryAgeMs(since, clusterMs);
  return leftMs > 0 ? { since, leftMs } : null;
}
