/** Decides whether a new host may take the place of a node. The new host keeps the node's name, ID and settings. */

import { type Refusal, refusalFor } from '../../reporting/refusals.ts';
import { isMember } from '../machines/node-machine.ts';
import { type ClusterState, findNode, isGone } from '../state/cluster-state.ts';
import { mayRunOn } from '../state/instance-queries.ts';
import { usesWitness } from '../state/witness-terms.ts';

/**
 * Returns why the host of a node cannot be replaced now, or `null` if it can. The cluster probes only the new host, so
 * the old one must run nothing, and must be unable to continue from its disk.
 */
export function replacementRefusal(state: ClusterState, name: string): Refusal | null {
  const node = findNode(state, name);
  if (!node) return refusalFor('replaced-node-unknown', { node: name, known: state.nodes.map((each) => each.name) });
  if (isMember(node)) return refusalFor('replaced-node-online', { node: name });
  const hasLeftResources = node.condition === 'left' && mayRunOn(state, name).length > 0;
  if (!isGone(node) || hasLeftResources) return refusalFor('replaced-node-not-off', { node: name });
  const claim = state.committed.overrides.find((each) => each.kind === 'promotion' && each.node === name);
  if (claim?.resource) return refusalFor('replaced-node-has-data', { node: name, resource: claim.resource });
  return isRecoveryUnrecorded(state) ? refusalFor('replaced-node-may-win', { node: name }) : null;
}

/** A win removes the peer from the record, and an agreed casting vote is on the peer's disk. A recovery does neither. */
const isRecoveryUnrecorded = (state: ClusterState): boolean =>
  usesWitness(state) && state.arbitration?.isRecoveryUnrecorded === true;
