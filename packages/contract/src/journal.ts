/**
 * The event log (called the journal in the code): the cluster's events in agreed order. An event refers to the event
 * that caused it, if any, so a failover can be traced back from its end to its trigger.
 */

import { type Static, Type } from 'typebox';
import { EVENT_KINDS, type JournalKind, LATER_KIND, type LaterKind } from './event-kinds.ts';
import { Nullable } from './schema-vocabulary.ts';

export const JournalKindSchema = Type.Unsafe<JournalKind | LaterKind>(
  Type.Union(
    [
      ...Object.entries(EVENT_KINDS).map(([kind, { description }]) => Type.Literal(kind, { description })),
      Type.String({ description: LATER_KIND.description }),
    ],
    { $id: 'JournalKind' },
  ),
);

/** Unknown kinds, codes and fields are valid, because a later release may have written the event. */
export const JournalEntry = Type.Object(
  {
    seq: Type.Integer({ minimum: 1, description: 'The position of the event in the order that all members agree on.' }),
    at: Type.String({
      format: 'date-time',
      description:
        'When the event was observed, by the clock of the node that logged it. A recovery is logged once it has lasted, so its time can be before that of earlier events.',
    }),
    by: Type.String({ description: 'The node that logged the event.' }),
    kind: JournalKindSchema,
    code: Type.String({
      description: 'Identifies the message template, for example `resource-moved`. Later releases may add codes.',
    }),
    parameters: Type.Record(Type.String(), Type.Unknown(), {
      description: 'The values in the message, such as names and numbers. They depend on `code`.',
    }),
    message: Type.String({ description: 'The event as an English sentence, rendered from `code` and `parameters`.' }),
    node: Nullable(Type.String()),
    resource: Nullable(Type.String()),
    cause: Nullable(Type.Integer(), {
      description: 'The sequence number of the event that caused this event.',
    }),
    data: Type.Unsafe<Record<string, string | number | boolean | null>>(
      Type.Record(Type.String(), Type.Unknown(), {
        description: 'Machine-readable details, such as durationMs, operation, exitCode, from and to.',
      }),
    ),
  },
  { $id: 'JournalEntry' },
);
/**
 * One event. Programs can rely on these fields in `data`:
 * - `node-lost`: `silentMs` (from the node's last response to the new membership).
 * - `link-down`: `repliedAt` (the last reply on the link), if it is known.
 * - `fencing-started`, `fencing-succeeded`, `fencing-failed`: `agent`, `device`, `action`, `attempt`; once finished,
 *   also `durationMs` (including the delay) and `delayMs`.
 * - Operations: `operation`, `intervalMs`, `exitCode`, `expectedExitCode`, `durationMs`; also `alsoOn` for a probe that
 *   finds a resource that is active elsewhere too.
 * - `launch-failed`: `operation`, `reason`.
 * - `multiple-active`: `nodes`.
 * - `failover`: `from`, `to`, `originSeq` (the first fault or command that led to it; a start or promotion has it too).
 * - `settled`: `version`.
 * - `service-back`: `from`, `to`, `awayMs` (the time between two confirmations that the service ran; null if unknown).
 */
export type JournalEntry = Static<typeof JournalEntry>;
