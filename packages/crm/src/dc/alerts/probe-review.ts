/** On the DC, confirms the findings of the client probes once they have lasted. */

import { FINDING_DELAY_MS } from '../../health/client-probes.ts';
import type { ResourceAssessment } from '../../health/services.ts';
import type { ConfirmedFinding } from '../../replicated/messages/alert-messages.ts';

export class ProbeReview {
  /** When each current finding was first seen, by service and finding. */
  #sinceMs = new Map<string, number>();

  /** Returns the confirmed findings, and the time until each of the others is confirmed. */
  review(assessments: ReadonlyMap<string, ResourceAssessment>, clusterMs: number) {
    const before = this.#sinceMs;
    this.#sinceMs = new Map();
    const findings: ConfirmedFinding[] = [];
    const waitsMs: number[] = [];
    for (const [service, { probe }] of assessments) {
      if (!probe) continue;
      const { finding, isConfirmed } = probe;
      const sinceMs = before.get(`${service} ${finding}`) ?? clusterMs;
      this.#sinceMs.set(`${service} ${finding}`, sinceMs);
      const waitMs = sinceMs + FINDING_DELAY_MS[finding] - clusterMs;
      if (isConfirmed || waitMs <= 0) findings.push({ service, finding, sinceMs });
      else waitsMs.push(waitMs);
    }
    return { findings, waitsMs };
  }
}
