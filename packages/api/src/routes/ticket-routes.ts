/** `tickets`: in a multi-site cluster, a ticket allows the resources that depend on it to run at one site. */
import { TicketState } from '@nyx/crm/contract';
import { Type } from 'typebox';
import { ChangeQuery, COMMAND_RESPONSES, carryOutCommand } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const ticketRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/tickets/:ticket',
    {
      schema: {
        operationId: 'setTicket',
        summary: 'Grant a ticket, revoke it, or keep it in standby',
        description:
          'What the ticket allows is started once it is granted, and stopped when it is revoked or in standby.',
        tags: ['resources'],
        params: Type.Object({ ticket: Type.String({ description: 'A ticket that a constraint is about.' }) }),
        querystring: ChangeQuery,
        body: Type.Object({ state: TicketState }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params: { ticket }, body: { state }, query }, reply) =>
      carryOutCommand(service, { type: 'ticket', ticket, state }, query, reply),
  );
};
