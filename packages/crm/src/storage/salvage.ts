/**
 * Salvages a stored state that is malformed or violates an invariant.
 *
 * Only the fields that cannot be discovered again are kept. The others, such as resource records and fencing
 * operations, start empty, and every node is probed before resources start.
 */

import { type ClusterState, emptyState } from '../replicated/state/cluster-state.ts';
import { salvageNodes } from './salvage-nodes.ts';

const KEPT_FIELDS: readonly (keyof ClusterState)[] = [
  // The configuration, the changes that may have been acknowledged, and tickets, bans and permanent attributes.
  ...(['committed', 'proposals', 'divergences', 'agentAttributes'] as const),
  // These fields decide whose state wins, and whether a node may continue alone.
  ...(['revision', 'primary', 'arbitration', 'formerNodes'] as const),
  // A fence device that has lied stays untrusted.
  'devices',
  // The event log, and the alerts that are still to be sent.
  ...(['journal', 'lastSeq', 'alerting', 'lastFailoverTest'] as const),
];

const pick = <Whole extends object>(whole: Partial<Whole>, keys: readonly (keyof Whole)[]): Partial<Whole> =>
  Object.fromEntries(keys.filter((key) => key in whole).map((key) => [key, whole[key]])) as Partial<Whole>;

/** Returns a state with the kept fields of `stored`. May throw if they are malformed; the caller validates the result. */
export function salvageState(stored: Partial<ClusterState>): ClusterState {
  const state = { ...emptyState(), ...pick(stored, KEPT_FIELDS) };
  salvageNodes(state, stored.nodes ?? []);
  state.alerting.takeoverGaps = null;
  return state;
}
