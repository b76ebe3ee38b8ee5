/** `POST report`: creates a support bundle. */
import { NyxError, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { limitPerCaller } from '../server/caller-limit.ts';
import { optionalBody } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const HOURS_DEFAULT = 24;
const Hours = Type.Integer({
  minimum: 1,
  maximum: 8760,
  description: 'How many hours of events and logs to include; 24 by default.',
});

export const reportRoutes: RoutePlugin = async (app, { createReport }) => {
  const limited = limitPerCaller(1, t`This node is already creating a report.`);
  app.post(
    '/report',
    {
      schema: {
        operationId: 'createReport',
        summary: 'Create and download a support bundle',
        description: 'Returns the archive of `nyxctl report`. Waits up to two minutes for the other nodes.',
        tags: ['status'],
        body: optionalBody(Type.Object({ hours: Type.Optional(Hours) }, { additionalProperties: false })),
        response: {
          200: { description: 'A compressed tar file.', content: { 'application/gzip': { schema: Type.Unknown() } } },
        },
      },
    },
    async ({ body }, reply) => {
      if (!createReport) throw new NyxError('NYX_API_REPORT_FAILED', t`This node cannot create a report.`);
      // A report loads every node, so all callers share the limit.
      const archive = await limited('', () => createReport(body?.hours ?? HOURS_DEFAULT));
      return reply.type('application/gzip').header('cache-control', 'no-store').send(archive);
    },
  );
};
