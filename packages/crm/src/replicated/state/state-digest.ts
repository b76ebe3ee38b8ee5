/** The digest by which replicas prove that they are equal. */
import type { ClusterState } from './cluster-state.ts';
import type { Digest } from './lineage.ts';

/** Fields that hold a text, a phrase or an event. Only their presence counts, because two releases may word them differently. */
const PROSE_FIELDS: ReadonlySet<string> = new Set([
  'reason',
  'exitReason',
  'lastError',
  'distrustReason',
  'failure',
  'summary',
  'why',
]);

/** JSON with sorted keys, because the order of keys may also differ between releases. */
export function canonicalText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  if (Array.isArray(value)) return `[${value.map(canonicalText).join()}]`;
  const fields: string[] = [];
  for (const key of Object.keys(value).sort()) {
    const field = (value as Record<string, unknown>)[key];
    if (field === undefined) continue;
    const isProse = field !== null && PROSE_FIELDS.has(key);
    fields.push(`${JSON.stringify(key)}:${canonicalText(isProse ? '' : field)}`);
  }
  return `{${fields.join()}}`;
}

/**
 * Returns all fields that decisions depend on, as JSON that is the same on all members. The earlier configurations are
 * large, and are represented by `lineage`.
 */
export const safetyData = (state: ClusterState): string =>
  canonicalText({ ...state, reporting: undefined, committed: { ...state.committed, earlierRevisions: [] } });

export const stateDigest = (state: ClusterState, digest: Digest): string => digest(safetyData(state));
