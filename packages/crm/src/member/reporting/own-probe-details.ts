/** Tells the other members why and how often this node's client probes fail, and which recoveries they have confirmed. */

import type { Effects } from '../../effects.ts';
import type { ProbeDetail } from '../../replicated/messages/alert-messages.ts';
import type { Replica } from '../../replicated/replica.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';

const detailOf = ({ service, failure, failedPercent, lookupError, recoveredMs }: ProbeDetail): ProbeDetail => ({
  service,
  failure,
  failedPercent,
  lookupError,
  recoveredMs,
});

export class OwnProbeDetails {
  #sent = '';

  /** Corrects the recorded details after every step. A report that is in transit is not repeated in its epoch. */
  follow({ inSync, state, epoch }: Replica, self: string, results: readonly ProbeDetail[], effects: Effects): void {
    const recorded = reportingOf(state).probeDetails.find(({ node }) => node === self)?.details ?? [];
    if (!inSync || results.length + recorded.length === 0) return;
    const details = results.map(detailOf);
    const text = JSON.stringify(details);
    const report = text === JSON.stringify(recorded.map(detailOf)) ? '' : `${epoch} ${text}`;
    if (report !== '' && report !== this.#sent) effects.send.push({ type: 'probe-details', details });
    this.#sent = report;
  }
}
