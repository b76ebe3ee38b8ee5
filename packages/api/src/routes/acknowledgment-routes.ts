/** `acknowledgments`: an acknowledged problem stays in the verdict, but does not affect the health of the cluster. */
import { needsAdministrator } from '@nyx/contract/problem-kinds';
import { Type } from 'typebox';
import { authorize } from '../access/route-table.ts';
import { principalOf } from '../server/access.ts';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const SHARED = {
  tags: ['operation'],
  params: Type.Object({ id: Type.String({ description: 'The id of an entry of `verdict.problems` in the status.' }) }),
  querystring: ChangeQuery,
  response: COMMAND_RESPONSES,
};

export const acknowledgmentRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/acknowledgments/:id',
    {
      schema: {
        operationId: 'acknowledgeProblem',
        summary: 'Acknowledge a warning',
        description:
          '`reason` is required. The acknowledgment ends when the cause of the problem changes or ends. An id that starts with `security-` needs an administrator.',
        ...SHARED,
      },
    },
    async ({ params: { id }, query }, reply) => {
      if (needsAdministrator({ id })) authorize(principalOf(reply.request), 'administrator');
      const summary = service.status().verdict.problems.find((problem) => problem.id === id)?.summary ?? '';
      return executeCommand(service, { type: 'acknowledge', id, summary }, query, reply);
    },
  );

  app.delete(
    '/acknowledgments/:id',
    { schema: { operationId: 'withdrawAcknowledgment', summary: 'Withdraw an acknowledgment', ...SHARED } },
    async ({ params: { id }, query }, reply) => executeCommand(service, { type: 'unacknowledge', id }, query, reply),
  );
};
