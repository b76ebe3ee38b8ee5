/** What needs a ticket in a document, and what becomes of it when the ticket is gone. */

export interface TicketTerms {
  readonly ticket: string;
  /** As the constraint names it. */
  readonly allows: string;
  /** The names on record of that. */
  readonly resources: readonly string[];
  readonly isForPromotion: boolean;
  readonly onLoss: 'stop' | 'demote' | 'fence' | 'freeze';
}

export const ticketConstraint = ({ ticket, allows, isForPromotion, onLoss }: TicketTerms): string =>
  `{ ticket: ${ticket}, allows: ${isForPromotion ? 'promoted ' : ''}${allows}, on-loss: ${onLoss} }`;
