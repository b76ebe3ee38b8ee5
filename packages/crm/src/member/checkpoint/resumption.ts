/**
 * The terms on which a restarted manager of one of two nodes resumes the fence race, without its peer or an operator.
 * Each node relies on its peer to follow them, so a change needs a feature level. The argument is in
 * `docs/internals/crm/manager-restart.md`.
 */

import { type ClusterConfiguration, suspicionTimeoutOf } from '@nyx/config';
import type { Environment } from '../../replicated/apply/context.ts';
import { canBeFabricFenced } from '../../replicated/rules/access.ts';
import type { ConfiguredState } from '../../replicated/state/cluster-state.ts';
import { possibleTerms } from '../../replicated/state/witness-terms.ts';
import { phraseText } from '../../reporting/phrases.ts';

/** A manager resumes only if the peer last responded at most this long after the previous manager was last running. */
export const RESUMPTION_WINDOW_MS = 4000;
/** Allows for clocks with different rates, and for a suspicion timeout that has widened. */
const MARGIN_MS = 1000;

/**
 * How long after the exit of the peer's manager the peer's ring must still be in contact, so that the next manager will
 * not resume. A ring is in contact for up to a suspicion timeout after the last reply to a heartbeat.
 */
export const contactAfterExitMs = ({ timing }: ClusterConfiguration): number =>
  RESUMPTION_WINDOW_MS + suspicionTimeoutOf(timing) + MARGIN_MS;

/**
 * Whether a new manager of `node` may resume: one answer for the current configuration, and one for each proposed
 * configuration, which the other node may have committed. The same goes for proposed arbitration terms.
 */
export function allowsResumption(
  { state, configuration }: ConfiguredState,
  environment: Environment,
  node: string,
): readonly boolean[] {
  const proposed = state.proposals
    .filter(({ kind }) => kind === 'configuration')
    .map(({ document }) => environment.readDocument(document, phraseText('proposed-document')))
    .flatMap((reading) => (reading.ok ? [reading.configuration] : []));
  // A running ring proves that its host was not powered off. It proves nothing about the other ways to continue alone.
  return [configuration, ...proposed].flatMap((each) =>
    possibleTerms(state).map(
      ({ witness }) => each.quorum.twoNode && each.fencing.enabled && !canBeFabricFenced(each, node) && !witness,
    ),
  );
}
