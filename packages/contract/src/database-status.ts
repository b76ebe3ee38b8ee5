/** The status of a replicated database, and the commands that change the cluster's record of its two copies. */

import { type Static, Type } from 'typebox';
import { Named, Nullable, Ref } from './schema-vocabulary.ts';

export const DatabaseCopyStatus = Named('DatabaseCopyStatus', {
  node: Type.String(),
  state: Type.Union([
    Type.Literal('primary', { description: 'The copy is the primary, or was the last one and may be promoted again.' }),
    Type.Literal('current', { description: 'The replica has every acknowledged write, and can take over.' }),
    Type.Literal('catching-up', { description: 'The replica is connecting, or lags too much to take over.' }),
    Type.Literal('broken', { description: 'The copy does not replicate. See `error`.' }),
    Type.Literal('rebuilding', { description: 'A new copy has been requested. See `rebuild`.' }),
    Type.Literal('held', {
      description:
        'The copy may have writes that the primary lacks, so it stays disconnected until an operator decides.',
    }),
    Type.Literal('outdated', { description: 'The copy is not current, and has no primary to replicate from.' }),
    Type.Literal('stopped', { description: "The replica's server is not running, or its node is offline." }),
    Type.Literal('unknown', { description: 'The cluster has no record of the copies yet.' }),
  ]),
  dataPresent: Nullable(
    Type.Boolean({ description: 'Whether the node has database files. Null until it has reported.' }),
  ),
  empty: Type.Boolean({ description: 'The server runs, and has only what a new installation has.' }),
  description: Nullable(
    Type.String({ description: 'The position of the data, to compare two copies. Null while the replica is current.' }),
  ),
  lagMs: Nullable(
    Type.Number({ description: 'The age of the oldest change that a running replica knows of and has not applied.' }),
  ),
  error: Nullable(Type.String({ description: "Why the copy does not replicate, in the server's words." })),
  rebuild: Nullable(
    Type.Object({
      running: Type.Boolean(),
      copiedBytes: Type.Number(),
      totalBytes: Type.Number({ description: 'An estimate, or 0 before the copy has begun.' }),
      error: Nullable(Type.String({ description: 'Why the rebuild has failed.' })),
      formerDirectory: Nullable(Type.String({ description: 'Where the rebuild has put the former files.' })),
    }),
    { description: "The last rebuild since the start of the node's manager." },
  ),
});
export type DatabaseCopyStatus = Static<typeof DatabaseCopyStatus>;

export const DatabaseStatus = Named('DatabaseStatus', {
  resource: Type.String(),
  primary: Nullable(Type.String({ description: 'The node that the cluster has recorded as the primary.' })),
  commitsWait: Type.Boolean({ description: 'The primary waits for a replica that does not acknowledge.' }),
  copies: Type.Array(Ref(DatabaseCopyStatus)),
});
export type DatabaseStatus = Static<typeof DatabaseStatus>;

/** What a node has observed about the copies. `data` identifies a copy's files, and `run` what its server has received. */
const RecordChange = Type.Union([
  Type.Object({ type: Type.Literal('first') }, { description: 'The sender is the first primary on record.' }),
  Type.Object(
    { type: Type.Literal('alone'), data: Type.String() },
    { description: 'The sender is the primary, and the other copy is not current.' },
  ),
  Type.Object(
    { type: Type.Literal('replica'), node: Type.String(), data: Type.String(), run: Nullable(Type.String()) },
    { description: 'The copy replicates from the sender. With `run`, it is current.' },
  ),
  Type.Object({ type: Type.Literal('rebuilt'), isDone: Type.Boolean() }, { description: 'The rebuild has ended.' }),
]);

export const DatabaseCommand = Type.Union([
  Type.Object(
    { type: Type.Literal('record-database'), resource: Type.String(), change: RecordChange },
    { description: 'Change the record of the copies of a database. Only the nodes send this.' },
  ),
  Type.Object(
    {
      type: Type.Literal('promote-database'),
      resource: Type.String(),
      node: Type.String(),
      acceptDataLoss: Type.Boolean({
        description: 'Proceed even if the other copy may have writes that this one lacks.',
      }),
    },
    {
      description:
        'Make a copy the primary that the cluster cannot promote by itself. The other copy stays disconnected.',
    },
  ),
  Type.Object(
    { type: Type.Literal('rebuild-database'), resource: Type.String(), node: Type.String() },
    { description: "Replace a copy with the primary's data, and keep its former files in another directory." },
  ),
]);
