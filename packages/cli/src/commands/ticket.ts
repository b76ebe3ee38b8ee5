/**
 * `ticket`: manually grants and revokes tickets, which decide which site of a multi-site setup may run certain
 * resources.
 */
import type { TicketState } from '@nyx/crm/contract';
import { CHANGE_OPTIONS, carryOutChange } from '../change.ts';
import type { Command } from '../command.ts';

const bringing = (
  verb: string,
  state: TicketState,
  { next, ...description }: Pick<Command, 'summary' | 'details'> & { readonly next: string | null },
): Command => ({
  ...description,
  argumentsUsage: 'TICKET',
  argumentCount: [1, 1],
  options: CHANGE_OPTIONS,
  examples: [`nyxctl ticket ${verb} berlin`],
  async run(context, [ticket = ''], options) {
    return carryOutChange(context, options, {
      ask: (wait) => context.api().ticket(ticket, state, wait),
      next: next === null ? 'status' : `ticket ${next} ${ticket}`,
      stopsOnPurpose: next !== null,
    });
  },
});

export const ticketGrant = bringing('grant', 'granted', {
  summary: 'Allow what needs a ticket to run here',
  details: [
    'TICKET is one that a constraint is about. Revoke it at the other sites first: each cluster knows of its own tickets alone, unless booth ' +
      'grants them.',
  ],
  next: null,
});

export const ticketRevoke = bringing('revoke', 'revoked', {
  summary: 'Take a ticket back',
  details: ['What needs the ticket ends as on-loss of its constraint says: it is stopped, unless that says otherwise.'],
  next: 'grant',
});

export const ticketStandby = bringing('standby', 'standby', {
  summary: 'Keep a ticket and stop what needs it',
  details: [
    'What needs the ticket is stopped in order, and no node is isolated for it, whatever on-loss says: then another site can have it.',
  ],
  next: 'activate',
});

export const ticketActivate = bringing('activate', 'active', {
  summary: 'End the standby of a ticket',
  details: ['What needs the ticket runs again, where the ticket is granted.'],
  next: null,
});
