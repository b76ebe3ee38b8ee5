/** Looks up documents in the configuration history, which is ordered from newest to oldest. */

import type { ClusterQueries, RevisionWithDocument } from '@nyx/contract';
import { listedInFull, NyxError, t } from '@nyx/foundation';
import type { KeptDocument } from '../replicated/state/document-revisions.ts';

/** Returns the configuration that was current at `version`. Throws `NYX_CLUSTER_UNKNOWN_VERSION`. */
export function revisionAt(history: readonly KeptDocument[], version: number, current: number): RevisionWithDocument {
  const found = history.find(({ documentRevision }) => documentRevision.version <= version);
  if (found && version <= current) return { ...found.documentRevision, document: found.document };
  const versions = history.map(({ documentRevision }) => documentRevision.version).toReversed();
  throw new NyxError(
    'NYX_CLUSTER_UNKNOWN_VERSION',
    t`version ${version} is not in the configuration history; available versions: ${listedInFull(versions.map(String))}`,
  );
}

const REDACTIONS_MAX = 4;

/** Caches the latest results of `redact`, so that a client that polls the configuration needs no query worker. */
export function cachedRedaction(redact: ClusterQueries['redactDocument']): ClusterQueries['redactDocument'] {
  const known = new Map<string, string>();
  return async (document, caller) => {
    const redacted = known.get(document) ?? (await redact(document, caller));
    known.set(document, redacted);
    for (const old of [...known.keys()].slice(0, -REDACTIONS_MAX)) known.delete(old);
    return redacted;
  };
}
