/** A ticket constraint: the resources that depend on a ticket, and what happens to them when it is lost. */

export interface TicketTerms {
  readonly ticket: string;
  /** The dependent resource or group, as named in the constraint. */
  readonly allows: string;
  /** The primitive resources that depend on the ticket, named as in the cluster state. */
  readonly resources: readonly string[];
  readonly isForPromotion: boolean;
  readonly onLoss: 'stop' | 'demote' | 'fence' | 'freeze';
}

export const ticketConstraint = ({ ticket, allows, isForPromotion, onLoss }: TicketTerms): string =>
  `{ ticket: ${ticket}, allows: ${isForPromotion ? 'promoted ' : ''}${allows}, on-loss: ${onLoss} }`;
