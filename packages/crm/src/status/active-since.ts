/** Determines since when a resource has been running on a node. */

import type { ClusterState } from '../replicated/state/cluster-state.ts';
import { findInstance } from '../replicated/state/instance.ts';
import { isoTime } from '../replicated/state/journal.ts';
import type { StoredEntry } from '../reporting/catalog.ts';

const BEGINS: readonly unknown[] = ['start', 'promote', 'migrate_from'];
const ENDS: readonly unknown[] = ['stop', 'migrate_to'];
const NOT_RUNNING = 7;

/**
 * Returns the time of the latest successful start, promotion or incoming migration of a resource that is active on the
 * node, in ISO 8601. Returns `null` if the cluster did not start it, or no longer has a record of that.
 */
export function activeSince(state: ClusterState, names: readonly string[], node: string): string | null {
  const begins = names
    .flatMap((name) => findInstance(state, name, node)?.history ?? [])
    .filter(({ operation, exitCode }) => BEGINS.includes(operation) && exitCode === 0)
    .flatMap(({ lastChangeMs }) => lastChangeMs ?? []);
  if (begins.length > 0) return isoTime(Math.max(...begins));
  // A cleanup, the end of maintenance mode and a restart of the manager discard the history, but not the event log.
  const last = state.journal.findLast((entry) => entry.node === node && beginsOrEnds(entry, names));
  return last?.kind === 'operation-finished' && BEGINS.includes(last.data.operation) ? last.at : null;
}

function beginsOrEnds(
  { kind, resource, data: { operation, exitCode } }: StoredEntry,
  names: readonly string[],
): boolean {
  if (kind === 'fencing-succeeded') return true;
  if (resource === null || !names.includes(resource)) return false;
  return BEGINS.includes(operation) || ENDS.includes(operation) || exitCode === NOT_RUNNING;
}
