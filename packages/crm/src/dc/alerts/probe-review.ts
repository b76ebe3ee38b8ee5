/** On the DC, confirms the findings of the client probes once they have lasted. */

import { FINDING_DELAY_MS } from '../../health/client-probes.ts';
import type { ResourceAssessment } from '../../health/services.ts';
import type { ConfirmedFinding } from '../../replicated/messages/alert-messages.ts';

export class ProbeReview {
  /** When each current finding was first seen, by service and finding. */
  #sinceMs = new Map<string, number>();

  /** Returns the confirmed findings, and the time until each of the others is confirmed. */
  review(
    assessments: ReadonlyMap<string, ResourceAssessment>,
    recorded: readonly ConfirmedFinding[],
    clusterMs: number,
  ) {
    // A new DC continues the findings of the previous one.
    const before = new Map([
      ...recorded.map(({ service, finding, sinceMs }) => [`${service} ${finding}`, sinceMs] as const),
      ...this.#sinceMs,
    ]);
    this.#sinceMs = new Map();
    const findings: ConfirmedFinding[] = [];
    const waitsMs: number[] = [];
    for (const [service, { probe }] of assessments) {
      if (!probe) continue;
      const { finding, isConfirmed } = probe;
      const sinceMs = before.get(`${service} ${finding}`) ?? clusterMs;
      this.#sinceMs.set(`${service} ${finding}`, sinceMs);
      const waitMs = sinceMs + FINDING_DELAY_MS[finding] - clusterMs;
      // The service's host is often the first to get a response after an outage, which is no possible outage of its own.
      const isEarly = finding === 'answered-locally' && waitMs > 0;
      if (isConfirmed || waitMs <= 0)
        findings.push({ service, finding: isEarly ? 'partly-answered' : finding, sinceMs });
      if (isEarly || (!isConfirmed && waitMs > 0)) waitsMs.push(waitMs);
    }
    return { findings, waitsMs };
  }
}
