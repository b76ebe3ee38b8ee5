/** The messages by which members compare their replicas, and report and repair faults. See `replicated/integrity.ts`. */
import { Type } from 'typebox';
import { Count, Epoch } from '../../schema-parts.ts';

/** The digest of the DC's replica after `position` messages of the epoch. */
export const DigestMessage = Type.Object({
  type: Type.Literal('digest'),
  epoch: Epoch,
  position: Count,
  digest: Type.String(),
});

/** The sender cannot trust its replica. Sent once in each epoch. */
export const FaultMessage = Type.Object({
  type: Type.Literal('fault'),
  epoch: Epoch,
  reason: Type.String(),
  stack: Type.String(),
});

/** The sender had to drop a message of its own. See `member/unsent-messages.ts`. */
export const UnsentMessage = Type.Object({ type: Type.Literal('unsent'), reason: Type.String() });

/** An operator asks all members with a fault to restart their managers. */
export const ResyncMessage = Type.Object({ type: Type.Literal('resync') });
