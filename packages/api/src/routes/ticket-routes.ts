/** `tickets`: in a multi-site cluster, a ticket allows the resources that depend on it to run at one site. */
import { TicketState } from '@nyx/contract';
import { Type } from 'typebox';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const ticketRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/tickets/:ticket',
    {
      schema: {
        operationId: 'setTicket',
        summary: 'Grant or revoke a ticket, or put it in standby (experimental)',
        description:
          'Resources that depend on the ticket start when it is granted, and stop when it is revoked or in standby.',
        tags: ['resources'],
        params: Type.Object({
          ticket: Type.String({ description: 'The name of a ticket that a constraint refers to.' }),
        }),
        querystring: ChangeQuery,
        body: Type.Object({ state: TicketState }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params: { ticket }, body: { state }, query }, reply) =>
      executeCommand(service, { type: 'ticket', ticket, state }, query, reply),
  );
};
