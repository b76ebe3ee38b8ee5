/** The records of the audit trail, which each node keeps outside the replicated state. See `docs/guides/audit.md`. */

import { type Static, Type } from 'typebox';
import { Closed, Nullable } from './schema-vocabulary.ts';

const textOrNull = (description: string) => Nullable(Type.String(), { description });

export const AuditRecord = Type.Object({
  id: Type.String({ description: 'Identifies the record, in the log too.' }),
  at: Type.String({
    format: 'date-time',
    description: "The time in UTC, by the node's clock. For several requests, that of the last one.",
  }),
  node: Type.String({ description: 'The node that received the request.' }),
  user: textOrNull('The caller, or the existing user that a failed sign-in named.'),
  credential: Nullable(Type.Object({ kind: Type.String(), id: Type.String() }), {
    description:
      'The kind is `socket`, `session`, `token`, `invitation` or `node`. Null if it is unknown. An expired or revoked token is named.',
  }),
  address: textOrNull("The client's IP address. Null on the local socket."),
  action: Type.String({ description: 'The `operationId` of the route, or the name of a local action.' }),
  object: Type.Record(Type.String(), Type.String(), {
    description: 'The names and settings that the action concerns.',
  }),
  result: Type.String({
    description: '`ok`, `unchanged`, an error code, or `started` if the node has recorded no result.',
  }),
  count: Type.Integer({ description: 'The number of requests. A field in which they differ is `*`.' }),
});
export type AuditRecord = Static<typeof AuditRecord>;

export const AuditQuery = Closed({
  user: Type.Optional(Type.String({ maxLength: 64, description: 'Only the records of this user.' })),
  since: Type.Optional(Type.String({ format: 'date-time', description: 'Only records at or after this time.' })),
  until: Type.Optional(Type.String({ format: 'date-time', description: 'Only records at or before this time.' })),
  failed: Type.Optional(Type.Boolean({ description: 'True for only failed requests, false for all others.' })),
  limit: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 1000,
      description: 'How many of the newest records to return; 100 by default.',
    }),
  ),
});
export type AuditQuery = Static<typeof AuditQuery>;

/** One node's answer to a query. */
export const NodeAuditRecords = Type.Object({
  records: Type.Array(AuditRecord, { description: 'Oldest first.' }),
  truncated: Type.Boolean({ description: 'Older records match too. Use `until` to get them.' }),
});
export type NodeAuditRecords = Static<typeof NodeAuditRecords>;

export const AuditListing = Type.Object(
  {
    ...NodeAuditRecords.properties,
    missingNodes: Type.Array(Type.String(), {
      description: 'The nodes that did not answer. Their records are missing.',
    }),
  },
  { description: 'The audit records of all nodes.' },
);
export type AuditListing = Static<typeof AuditListing>;

/** An action that `nyxctl` has performed through files or the ring's socket. */
export const LocalAction = Closed({
  action: Type.Enum(['backup', 'prepareWitness', 'rotateKey', 'reloadFiles', 'expectVotes']),
  result: Type.String({ pattern: '^(ok|failed|NYX_[A-Z_]{1,60})$' }),
});
export type LocalAction = Static<typeof LocalAction>;
