/** The client's calls for the audit trail. */
import type { AuditListing, AuditQuery, LocalAction } from '@nyx/contract';
import { askAllNodes } from './ask-all-nodes.ts';
import type { Transport } from './transport.ts';

const PATH = '/api/v1/audit';

export interface AuditCalls {
  list(query: AuditQuery): Promise<AuditListing>;
  /** Works only on the local socket. */
  record(action: LocalAction): Promise<void>;
}

export const auditCalls = (transport: Transport): AuditCalls => ({
  list: (query) => askAllNodes(transport, PATH, query),
  record: async (body) => void (await transport.request('POST', PATH, { body })),
});
