/** Routes under `audit`: the merged audit trail of all nodes. */
import { AuditListing, AuditQuery, LocalAction } from '@nyx/contract';
import { NyxError, t, within } from '@nyx/foundation';
import { Type } from 'typebox';
import { newestOf } from '../audit/read-records.ts';
import { limitPerCaller } from '../server/caller-limit.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

const ANSWER_LIMIT_MS = 10_000;

async function listRecords({ service, audit, askAuditTrails }: RouteOptions, query: AuditQuery): Promise<AuditListing> {
  const answers = await askAuditTrails?.(query, ANSWER_LIMIT_MS);
  const { nodes, seenBy } = service.status();
  const parts = new Map(nodes.map(({ id, name }) => [name, answers?.get(id) ?? null]));
  // This node's records must be available even if the ring delivers nothing.
  if (!parts.get(seenBy)) parts.set(seenBy, await within(audit.read(query), ANSWER_LIMIT_MS));
  return {
    ...newestOf(
      [...parts.values()].filter((part) => part !== null),
      query,
    ),
    missingNodes: [...parts].flatMap(([name, part]) => (part === null ? [name] : [])),
  };
}

export const auditRoutes: RoutePlugin = async (app, options) => {
  const limited = limitPerCaller(2, t`Two queries of the audit trail are already running for this caller.`);
  app.get(
    '/audit',
    {
      schema: {
        operationId: 'listAuditRecords',
        summary: 'List the audit records of all nodes',
        description: 'Waits up to 10 seconds for the other nodes, and names those that did not answer.',
        tags: ['users'],
        querystring: AuditQuery,
        response: { 200: AuditListing },
      },
    },
    async ({ caller, query }) => limited(caller, () => listRecords(options, query)),
  );

  app.post(
    '/audit',
    {
      schema: {
        operationId: 'recordLocalAction',
        summary: 'Record an action that nyxctl has performed without the API',
        description: 'A request on the local socket is recorded as that action. A remote request is rejected.',
        tags: ['users'],
        body: LocalAction,
        response: { 204: Type.Null({ description: 'The action is recorded.' }) },
      },
    },
    async ({ clientAddress }, reply) => {
      if (clientAddress !== null)
        throw new NyxError('NYX_API_INVALID_REQUEST', t`Local actions can be recorded only through the local socket.`);
      reply.code(204);
      return null;
    },
  );
};
