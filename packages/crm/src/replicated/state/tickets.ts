/**
 * Ticket changes, and the scheduler's model of tickets. Tickets are stored as agent attributes, because booth writes
 * them.
 */

import type { TicketState } from '@nyx/contract';
import type { TicketModel } from '@nyx/scheduler';
import type { AttributeChange } from '../messages/messages.ts';
import { type AttributeTable, plannedValues } from './agent-attributes.ts';

const ATTRIBUTES: Readonly<Record<TicketState, readonly [name: string, value: string]>> = {
  granted: ['granted', 'true'],
  revoked: ['granted', 'false'],
  standby: ['standby', 'true'],
  active: ['standby', 'false'],
};

/** The attribute changes that put a ticket into `state`. */
export function ticketChanges(ticket: string, state: TicketState, epochMs: number): readonly AttributeChange[] {
  const change = ([name, value]: readonly [string, string]): AttributeChange => ({
    scope: 'ticket',
    owner: ticket,
    name,
    value,
    delayMs: null,
  });
  const grantedAt = ['last-granted', String(Math.floor(epochMs / 1000))] as const;
  return [change(ATTRIBUTES[state]), ...(state === 'granted' ? [change(grantedAt)] : [])];
}

export function hasTicketState(table: AttributeTable, ticket: string, state: TicketState): boolean {
  const [name, value] = ATTRIBUTES[state];
  return (plannedValues(table, 'ticket', ticket)[name] ?? 'false') === value;
}

/** The scheduler's model of every ticket that has any attribute. */
export const ticketModels = (table: AttributeTable): readonly TicketModel[] =>
  [...new Set(table.flatMap(({ scope, owner }) => (scope === 'ticket' ? [owner] : [])))].map((id) => {
    const { granted, standby } = plannedValues(table, 'ticket', id);
    return { id, granted: granted === 'true', standby: standby === 'true' };
  });
