/** The messages in which a node reports on its resource agents and their secrets. `messages.ts` lists all messages. */
import { Type } from 'typebox';
import { Count, Name, Nullable } from './message-parts.ts';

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

/** The metadata of agents on the sender's node. It is null for an agent that is missing or cannot be read. */
export const Described = Type.Object({
  type: Type.Literal('described'),
  agents: Type.Record(
    Type.String(),
    Nullable(
      Type.Object({
        agent: Name,
        operations: Type.Array(
          Type.Object({
            name: Name,
            timeoutMs: Nullable(Count),
            intervalMs: Nullable(Count),
            depth: Count,
            role: Nullable(Type.String()),
          }),
        ),
      }),
    ),
  ),
});
