/**
 * Converts a stored state that this release cannot use as it is, because an older build wrote it or it is inconsistent.
 *
 * Only the fields that cannot be discovered again are kept. The others, such as resource records and fencing
 * operations, start empty, and every node is probed before resources start. So those fields can change their form freely.
 */

import { phraseText } from '../../reporting/phrases.ts';
import { salvageNodes } from '../nodes/salvage-nodes.ts';
import type { Environment } from '../replica/context.ts';
import { type ClusterState, emptyState, type Proposal } from './cluster-state.ts';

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
export function salvageState(stored: Partial<ClusterState>, readDocument: Environment['readDocument']): ClusterState {
  const state = { ...emptyState(), ...pick(stored, KEPT_FIELDS) };
  salvageNodes(state, stored);
  state.alerting.takeoverGaps = null;
  // Older builds computed the digest of a document differently.
  const digestOf = (document: string): string => {
    const reading = readDocument(document, phraseText('stored-document'));
    return reading.ok ? reading.digest : '';
  };
  state.committed.documentDigest = digestOf(state.committed.document);
  state.proposals = state.proposals.map((proposal) => ({
    ...proposal,
    summary: summaryOf(proposal),
    documentDigest: digestOf(proposal.document),
  }));
  return state;
}

/** Older builds stored the summary of a proposal as text. */
function summaryOf({ kind, summary }: Proposal): Proposal['summary'] {
  if (typeof summary !== 'string') return summary;
  return {
    code: kind === 'attributes' ? 'converted-command' : 'converted-configuration-change',
    parameters: { text: summary },
  };
}
