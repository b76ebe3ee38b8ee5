/** The client's calls for the audit trail. */
import type { AuditListing, AuditQuery, LocalAction } from '@nyx/crm/contract';
import type { Transport } from './transport.ts';

const PATH = '/api/v1/audit';

export interface AuditCalls {
  list(query: AuditQuery): Promise<AuditListing>;
  /** Works only on the local socket. */
  record(action: LocalAction): Promise<void>;
}

export const auditCalls = (transport: Transport): AuditCalls => ({
  list(filters) {
    const query = Object.fromEntries(Object.entries(filters).map(([name, value]) => [name, String(value)]));
    return transport.request('GET', PATH, { query, timeoutMs: 30_000 }) as Promise<AuditListing>;
  },
  record: async (body) => void (await transport.request('POST', PATH, { body })),
});
