/** Connects this node's audit trail to those of the other nodes, for `nyxctl audit`. */
import type { StartApiOptions } from '@nyx/api';
import { AuditQuery, NodeAuditRecords } from '@nyx/contract';
import { GroupSurvey } from '@nyx/doctor';
import type { Log } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';

export const auditSurvey =
  (ring: RingClient, log: Log): NonNullable<StartApiOptions['shareAuditTrail']> =>
  async (respond) => {
    const survey = new GroupSurvey(await ring.join('nyx.audit'), {
      command: 'nyxctl audit',
      question: AuditQuery,
      answer: NodeAuditRecords,
      respond,
      log,
    });
    return (query, limitMs) => survey.ask(query, limitMs);
  };
