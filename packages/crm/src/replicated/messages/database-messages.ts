/** What a node reports about its copy of a replicated database. The fields are those of `DatabaseFacts` in `@nyx/agents`. */

import type { Static } from 'typebox';
import { Flag, Nullable, Num, OneOf, ReadonlyFields, Text, TextOrNull } from '../../schema-parts.ts';

export const DatabaseReport = ReadonlyFields({
  /** The ID of the primitive. */
  resource: Text,
  role: OneOf('stopped', 'silent', 'replica', 'primary'),
  data: TextOrNull,
  wasPrimary: Flag,
  promotionMark: TextOrNull,
  isEmpty: Flag,
  isAhead: Flag,
  unused: Nullable(ReadonlyFields({ lineage: Text, isCopy: Flag })),
  /** These two change with every write, so they are `null` while the replica is current. */
  position: Nullable(ReadonlyFields({ history: Text, offset: Num })),
  description: TextOrNull,
  /** `null` unless the role is `replica`. */
  run: TextOrNull,
  link: OneOf('none', 'connecting', 'streaming'),
  /** A silent server has the fault `link`. */
  fault: Nullable(ReadonlyFields({ kind: OneOf('link', 'apply', 'history'), message: Text })),
  lagSeconds: Num,
  /** The primary has been waiting for its replica for longer than it takes to store that the replica is not current. */
  commitsWait: Flag,
  rebuild: Nullable(
    ReadonlyFields({
      running: Flag,
      copiedBytes: Num,
      totalBytes: Num,
      error: TextOrNull,
      formerDirectory: TextOrNull,
    }),
  ),
});
export type DatabaseReport = Static<typeof DatabaseReport>;
