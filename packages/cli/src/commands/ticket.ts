/**
 * `ticket`: manually grants and revokes tickets, which decide which site of a multi-site setup may run certain
 * resources.
 */
import type { TicketState } from '@nyx/contract';
import { CHANGE_OPTIONS, runChange } from '../change.ts';
import type { Command } from '../command.ts';

const EXPERIMENTAL = 'Tickets are experimental: any release may change or remove them, even after version 1.0.';

const ticketCommand = (
  verb: string,
  state: TicketState,
  { next, ...description }: Pick<Command, 'details'> & { readonly next: string | null },
): Command => ({
  ...description,
  details: [...(description.details ?? []), EXPERIMENTAL],
  argumentsUsage: 'TICKET',
  options: CHANGE_OPTIONS,
  examples: [`nyxctl ticket ${verb} berlin`],
  async run(context, [ticket = ''], options) {
    return runChange(context, options, {
      ask: (wait) => context.api().ticket(ticket, state, wait),
      next: next === null ? 'status' : `ticket ${next} ${ticket}`,
    });
  },
});

export const ticketGrant = ticketCommand('grant', 'granted', {
  details: [
    'Allows the resources that depend on TICKET to run here. A constraint must refer to TICKET. Revoke the ticket at the other sites first: ' +
      'unless booth manages the tickets, each cluster knows only its own.',
  ],
  next: null,
});

export const ticketRevoke = ticketCommand('revoke', 'revoked', {
  details: [
    "The constraint's on-loss setting decides what happens to the resources that depend on the ticket. By default they are stopped.",
  ],
  next: 'grant',
});

export const ticketStandby = ticketCommand('standby', 'standby', {
  details: [
    'The cluster keeps the ticket but cleanly stops the resources that depend on it. No node is fenced, regardless of on-loss. Use this before moving the ticket to another site.',
  ],
  next: 'activate',
});

export const ticketActivate = ticketCommand('activate', 'active', {
  details: ['If the ticket is granted, the resources that depend on it start again.'],
  next: null,
});
