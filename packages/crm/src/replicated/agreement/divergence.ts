/** Finds the changes that a member may have acknowledged, and loses by copying the source's replica. */

import { type Phrase, phrase } from '../../reporting/phrases.ts';
import type { Summary } from '../messages/messages.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { commitVersion, compareLineage, type Digest, missingVersions } from '../state/lineage.ts';
import { compareComponents, hadMajority } from './primary-component.ts';

interface OwnReplica {
  readonly state: ClusterState;
  /** False if the state was read from disk. */
  readonly isLive: boolean;
}

/** Returns the versions that the source lacks, with the state to save for the operator, or `null`. Changes nothing. */
export function divergenceOf(
  own: OwnReplica,
  source: Summary,
  digest: Digest,
): { readonly versions: Phrase; readonly state: ClusterState } | null {
  const state = own.isLive ? own.state : withOverruledProposals(own.state, source, digest);
  const { lineage } = state.committed;
  const relation = compareLineage(source.lineage, lineage);
  // Within one primary partition, one member may have seen a change committed just before another did.
  const isAhead = relation === 'descendant' && compareComponents(state.primary.component, source.component) !== 0;
  if (relation !== 'diverged' && !isAhead) return null;
  const apart = missingVersions(source.lineage, lineage);
  const [first, last] = [apart[0], apart.at(-1)];
  if (!first || !last) return null;
  return { versions: phrase('versions', { first: first.sequence, last: last.sequence }), state };
}

/**
 * A change is acknowledged before its commit is written, so after a power failure the disk may have it only as a proposal.
 * Returns the state with those proposals committed that may have been acknowledged without the source's knowledge.
 */
function withOverruledProposals(stored: ClusterState, source: Summary, digest: Digest): ClusterState {
  const { component } = stored.primary;
  // An acknowledged change is on the disk of each member, and a majority passes it on to every later partition.
  if (component.members.includes(source.name) || hadMajority(component)) return stored;
  const overruled = stored.proposals.filter(({ commandId }) => !source.proposals.includes(commandId));
  if (overruled.length === 0) return stored;
  const state = { ...stored, committed: structuredClone(stored.committed), proposals: [] };
  for (const proposal of overruled) commitVersion(state, proposal, digest);
  return state;
}
