/**
 * The lineage of the configuration: what a version's digest covers, and how two lineages relate.
 */

import type { LineageEntry } from '../messages/messages.ts';
import { accessOf } from './access-history.ts';
import { type ClusterState, type ConfigurationVersion, type Proposal, versionOf } from './cluster-state.ts';
import { replaceDocument } from './document-revisions.ts';

/** A collision-resistant digest of a text. The shell supplies SHA-256 in hexadecimal. */
export type Digest = (text: string) => string;

/**
 * The digest of a document and the data versioned with it. Showing it reveals no passwords, because the user records
 * contain random secrets.
 */
function contentDigest(digest: Digest, { document, attributes, overrides, users, grants }: Proposal): string {
  const sorted = Object.entries(attributes).sort(([left], [right]) => (left < right ? -1 : 1));
  return digest(JSON.stringify([document, sorted, overrides, ...[users, grants].filter((part) => part !== undefined)]));
}

/** The feature level from which a restored cluster continues the numbers of its backup. Earlier releases begin at 1. */
const RESTORED_VERSION_LEVEL = 2;

/** The first version of a restored cluster is already in its history, and follows that of the backup. */
const restoredVersion = ({ nodes, committed }: ClusterState): number =>
  nodes.every(({ featureLevel }) => featureLevel === null || featureLevel >= RESTORED_VERSION_LEVEL)
    ? (committed.documentRevision?.version ?? 0)
    : 0;

/** Commits a proposal, which becomes the head of the lineage. */
export function commitVersion(state: ClusterState, proposal: Proposal, digest: Digest): ConfigurationVersion {
  const { committed } = state;
  const sequence = Math.max(versionOf(state) + 1, restoredVersion(state));
  const predecessor = committed.version?.digest ?? '';
  const content = contentDigest(digest, proposal);
  const version: ConfigurationVersion = {
    sequence,
    digest: digest(JSON.stringify([sequence, predecessor, proposal.ring, proposal.author, content])),
    predecessor,
    ring: proposal.ring,
    author: proposal.author,
    by: proposal.requester.by,
    at: proposal.at,
  };
  committed.version = version;
  committed.lineage.push({ sequence, digest: version.digest });
  if (proposal.origin !== null) {
    const { at, origin, requester } = proposal;
    replaceDocument(committed, proposal.document, { version: sequence, at, origin, ...requester });
    committed.documentDigest = proposal.documentDigest;
  }
  committed.attributes = proposal.attributes;
  committed.overrides = proposal.overrides;
  if (proposal.accessHistory) Object.assign(committed, accessOf(state, [proposal]));
  committed.bootstrap ??= { digest: version.digest, author: proposal.author, documentDigest: proposal.documentDigest };
  return version;
}

/**
 * How `theirs` relates to `ours`: equal, an ancestor, a descendant, or diverged. Only a digest proves ancestry, so a
 * head that the other lineage has dropped counts as diverged.
 */
export function compareLineage(
  ours: readonly LineageEntry[],
  theirs: readonly LineageEntry[],
): 'equal' | 'ancestor' | 'descendant' | 'diverged' {
  const ourHead = ours.at(-1);
  const theirHead = theirs.at(-1);
  if (ourHead?.digest === theirHead?.digest) return 'equal';
  if (!theirHead || ours.some((entry) => entry.digest === theirHead.digest)) return 'ancestor';
  if (!ourHead || theirs.some((entry) => entry.digest === ourHead.digest)) return 'descendant';
  return 'diverged';
}

/** The versions of `theirs` after the last one that it shares with `ours`, oldest first. */
export const missingVersions = (ours: readonly LineageEntry[], theirs: readonly LineageEntry[]): LineageEntry[] =>
  theirs.slice(theirs.findLastIndex((entry) => ours.some((known) => known.digest === entry.digest)) + 1);
