/** The digest by which replicas prove that they are equal. */
import type { ClusterState } from './cluster-state.ts';
import type { Digest } from './lineage.ts';

/** Fields that may hold text instead of a code. Two releases with the same feature level may word it differently. */
const PROSE_FIELDS: ReadonlySet<string> = new Set(['reason', 'exitReason', 'lastError', 'distrustReason', 'failure']);

/** Like JSON, but independent of the order of keys, which may also differ between releases. */
function canonicalText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  if (Array.isArray(value)) return `[${value.map(canonicalText).join()}]`;
  let text = '{';
  for (const key of Object.keys(value).sort()) {
    const field = (value as Record<string, unknown>)[key];
    if (field === undefined) continue;
    text += `${key}:${typeof field === 'string' && PROSE_FIELDS.has(key) ? '' : canonicalText(field)},`;
  }
  return `${text}}`;
}

/**
 * Returns a digest of all fields that decisions depend on. The event log and the earlier configurations are large, and
 * are represented by `lastSeq` and `lineage`.
 */
export const stateDigest = (state: ClusterState, digest: Digest): string =>
  digest(canonicalText({ ...state, journal: [], committed: { ...state.committed, earlierRevisions: [] } }));
