/** The fields of a member's summary that come from its reporting part. */

import Type, { type Static } from 'typebox';
import { Value } from 'typebox/value';
import { Summary } from '../messages/messages.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { guarded } from './guard.ts';
import { reportingOf } from './journal.ts';

const { lastSeq, lastEventAt, alertedOutsidePrimary, credentialUses } = Summary.properties;
const ReportingSummary = Type.Object({ lastSeq, lastEventAt, alertedOutsidePrimary, credentialUses });

/**
 * Always returns valid fields, because the members cannot agree without a summary from each.
 * `canBeOverruled`: another member's state may win, so even the alerts of a primary partition may be unknown there.
 */
export const summarizeReporting = (state: ClusterState, canBeOverruled: boolean): Static<typeof ReportingSummary> =>
  guarded(state, 'summarizing the events', () => {
    const reporting = reportingOf(state);
    const fields = {
      lastSeq: reporting.lastSeq,
      lastEventAt: reporting.journal.at(-1)?.at ?? null,
      alertedOutsidePrimary: reporting.incidents
        .filter(({ alert }) => alert === 'sent-outside-primary' || (alert === 'sent' && canBeOverruled))
        .map(({ subject }) => subject),
      ...(Object.keys(reporting.credentialUses.seen).length > 0 && { credentialUses: reporting.credentialUses }),
    };
    if (!Value.Check(ReportingSummary, fields)) throw new Error('a field is malformed');
    return fields;
  }) ?? { lastSeq: 0, lastEventAt: null, alertedOutsidePrimary: [] };
