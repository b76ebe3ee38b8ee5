/** The cluster's record of which copies of a database have every acknowledged write. See `docs/internals/crm/databases.md`. */

import type { Static } from 'typebox';
import { Flag, Nullable, OneOf, ReadonlyFields, Text, TextOrNull } from '../../schema-parts.ts';

/** The feature level from which the nodes report their databases, and the cluster keeps this record. */
export const DATABASE_LEVEL = 2;

export const DatabaseRecord = ReadonlyFields({
  /** The ID of the primitive. */
  resource: Text,
  /** The copy that is the primary, or was the last one. `data` identifies its files. */
  primary: ReadonlyFields({ node: Text, data: Text }),
  /**
   * The other copy, if its files are known to descend from the primary's. It is current while it has a `run`, which
   * names what its server has received. An empty `run` outlasts a restart.
   */
  replica: Nullable(ReadonlyFields({ node: Text, data: Text, run: TextOrNull })),
  /**
   * When the other copy stays disconnected, because it may have acknowledged writes that the primary lacks.
   *
   * - `if-promoted`: after a forced `recover`, if it has been a primary.
   * - `always`: after `database promote`.
   * - `disputed`: it was promoted by hand. The recorded primary keeps its role, but is not promoted again.
   */
  hold: OneOf('never', 'if-promoted', 'always', 'disputed'),
  /** The other copy is to be replaced. */
  isRebuilding: Flag,
});
export type DatabaseRecord = Static<typeof DatabaseRecord>;

export const isCurrentReplica = ({ replica }: DatabaseRecord, node: string): boolean =>
  replica?.node === node && replica.run !== null;

export const withoutCurrentReplica = (record: DatabaseRecord): DatabaseRecord => ({
  ...record,
  replica: record.replica && { ...record.replica, run: null },
});
