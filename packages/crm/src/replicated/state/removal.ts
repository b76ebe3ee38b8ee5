/**
 * The record of resources that have left the configuration, but have not stopped everywhere yet. See
 * `docs/internals/crm/removal.md`.
 */
import type { Static } from 'typebox';
import { ReadonlyFields, ReadonlyList, Text } from '../../schema-parts.ts';

/** The definitions of an earlier document that are still in effect. */
const FormerPart = ReadonlyFields({
  document: Text,
  /** The top-level resources that keep their members, parameters, orders and colocations. */
  held: ReadonlyList(Text),
  /** The retired primitives that no resource waits for: they may run only on a fenced node, or their stop has failed. */
  detached: ReadonlyList(Text),
});
export type FormerPart = Static<typeof FormerPart>;

export const Removal = ReadonlyFields({
  /** No resource is in two parts. */
  parts: ReadonlyList(FormerPart),
  /** The primitives of `parts` that must stop. */
  retired: ReadonlyList(Text),
  /** The top-level resources of the committed document that are not in effect yet. */
  deferred: ReadonlyList(Text),
});
export type Removal = Static<typeof Removal>;

export const detachedIn = (removal: Removal | null): ReadonlySet<string> =>
  new Set(removal?.parts.flatMap(({ detached }) => detached));
