/** The DC's decisions about services that failures have left without a node. See `retries.ts` and `fallbacks.ts` in `dc/planning`. */

import { type Static, Type } from 'typebox';
import { Count, Epoch, Name, Nullable, Num, OneOf, ReadonlyFields, ReadonlyList } from '../../schema-parts.ts';

const Place = ReadonlyFields({ resource: Name, node: Name });

export const RetryProgress = ReadonlyFields({
  service: Name,
  /** The primitives that its attempts may start or promote, beginning with those that it lacks. */
  resources: ReadonlyList(Name),
  /** While `waiting`, where the next attempt is planned. The DC chooses again when it is due. */
  nodes: ReadonlyList(Name),
  /** The banned primitives that get no attempt only because it would move running resources. For the status. */
  untried: ReadonlyList(Place),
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
  waived: ReadonlyList(Place),
});
export type RetryUpdate = Static<typeof RetryUpdate>;

export const FallbackUpdate = Type.Object({
  type: Type.Literal('fallback'),
  epoch: Epoch,
  /** The instance to which its service returns now. */
  begun: Nullable(Place),
  /** The instances whose fallback has ended, or will not happen. */
  ended: ReadonlyList(Place),
});
export type FallbackUpdate = Static<typeof FallbackUpdate>;
