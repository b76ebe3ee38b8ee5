/** The DC's decisions about services that failures have left without a node. See `dc/planning/retries.ts`. */

import { type Static, Type } from 'typebox';
import { Count, Epoch, Name, Num, OneOf, ReadonlyFields, ReadonlyList } from '../../schema-parts.ts';

export const RetryProgress = ReadonlyFields({
  service: Name,
  /** The primitives that its attempts may start or promote. */
  resources: ReadonlyList(Name),
  /** While `waiting`, where the next attempt is planned. The DC chooses again when it is due. */
  nodes: ReadonlyList(Name),
  attempts: Count,
  /** `waiting` for the next attempt, `trying`, or `watching` whether another attempt becomes necessary. */
  phase: OneOf('waiting', 'trying', 'watching'),
  /** When the phase began, in cluster time. */
  sinceMs: Num,
  /** How long the phase lasts. 0 for `trying`, which does not end by time. */
  durationMs: Count,
});
export type RetryProgress = Static<typeof RetryProgress>;

export const RetryUpdate = Type.Object({
  type: Type.Literal('retry'),
  epoch: Epoch,
  changed: ReadonlyList(RetryProgress),
  /** The services that are no longer retried. */
  ended: ReadonlyList(Name),
  /** The instances whose failures so far stop banning them from their nodes. */
  waived: ReadonlyList(ReadonlyFields({ resource: Name, node: Name })),
});
export type RetryUpdate = Static<typeof RetryUpdate>;
