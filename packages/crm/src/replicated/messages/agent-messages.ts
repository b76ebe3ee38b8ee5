/** The messages in which a node reports on its resource agents and their secrets. `messages.ts` lists all messages. */

import { Type } from 'typebox';
import { Count, Name, Nullable, ReadonlyList, Table, TextOrNull } from '../../schema-parts.ts';

/** The sender refuses the proposal, because it cannot read a secret that the resource needs there. */
export const SecretUnreadable = Type.Object({
  type: Type.Literal('secret-unreadable'),
  commandId: Name,
  resource: Name,
  secret: Name,
  reason: Type.String(),
});

/** The sender can launch the resource's agent again, after a result with the status `not-launched`. */
export const Launchable = Type.Object({ type: Type.Literal('launchable'), resource: Name });

/** An operation in the metadata of an agent. */
const AdvertisedOperation = Type.Object({
  name: Name,
  timeoutMs: Nullable(Count),
  intervalMs: Nullable(Count),
  depth: Count,
  role: TextOrNull,
});

/** The metadata of agents on the sender's node. It is null for an agent that is missing or cannot be read. */
export const Described = Type.Object({
  type: Type.Literal('described'),
  agents: Table(Nullable(Type.Object({ agent: Name, operations: ReadonlyList(AdvertisedOperation) }))),
});
