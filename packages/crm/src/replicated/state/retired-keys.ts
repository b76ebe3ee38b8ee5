/**
 * Tracks the cluster keys that a replaced host still has. A key rotation is due while any node accepts such a key. That
 * follows from the nodes' key files, so no command has to report its end, and an interrupted rotation stays due.
 */

import type { ClusterState, Proposal } from './cluster-state.ts';

/** Keys stay retired after their rotation, in case an old key file is put back. */
const RETIRED_KEYS_MAX = 64;

export function retireKeys(state: ClusterState, digests: readonly string[]): void {
  state.retiredKeys = [...new Set([...state.retiredKeys, ...digests])].slice(-RETIRED_KEYS_MAX);
}

/** Retires all current keys if the change gives a node's place to a new host. Call this just before it is committed. */
export function retireKeysOnReplacement(state: ClusterState, { grants }: Proposal): void {
  const unused = state.committed.grants.invitations.filter(({ replaces, node }) => replaces && node === null);
  if (!grants?.invitations.some(({ id, node }) => node !== null && unused.some((each) => each.id === id))) return;
  for (const { keys } of state.nodes) retireKeys(state, keys);
}

/** Returns the retired keys that some node accepts, or accepted when it was last a member. */
export const keysToRotate = ({ retiredKeys, nodes }: ClusterState): readonly string[] =>
  retiredKeys.filter((digest) => nodes.some(({ keys }) => keys.includes(digest)));
