/** The services that are being retried. The records are replicated, so a new DC continues with the same delays. */

import { withoutNumber } from '@nyx/config';
import { memoized } from '@nyx/foundation';
import type { RetryProgress } from '../messages/retry-messages.ts';
import type { Instance } from './instance.ts';

/** The part of the replicated state that holds the records. Each change replaces the whole list. */
interface WithRetries {
  retries: readonly RetryProgress[];
}

const byResource = memoized((retries: readonly RetryProgress[]) =>
  Map.groupBy(
    retries.flatMap((retry) => retry.resources.map((resource) => ({ resource, retry }))),
    ({ resource }) => resource,
  ),
);

/** Returns the retries that concern this primitive or instance. */
export const retriesOf = ({ retries }: WithRetries, resource: string): readonly RetryProgress[] =>
  byResource(retries)
    .get(withoutNumber(resource))
    ?.map(({ retry }) => retry) ?? [];

/** Whether the resource belongs to a service that has had an attempt, and has not run steadily since. */
export const isRetried = (state: WithRetries, resource: string): boolean =>
  retriesOf(state, resource).some(({ attempts }) => attempts > 0);

/** Whether the current transition is only another attempt for this resource, whose routine events are not logged. */
export const isInAttempt = (
  state: WithRetries & { readonly transition: { readonly isAttempt: boolean } },
  resource: string,
): boolean => state.transition.isAttempt && isRetried(state, resource);

/** Returns the cluster time of the next attempt that concerns the resource, or `null` if none is scheduled. */
export function nextAttemptMs(state: WithRetries, resource: string): number | null {
  const waiting = retriesOf(state, resource).filter(({ phase }) => phase === 'waiting');
  return waiting.length === 0 ? null : Math.min(...waiting.map(({ sinceMs, durationMs }) => sinceMs + durationMs));
}

/** Forgets the retries that concern the instances, so that their next failure begins a new incident. */
export function forgetRetries(state: WithRetries, instances: readonly Instance[]): void {
  const affected = new Set(instances.flatMap(({ resource }) => retriesOf(state, resource)));
  if (affected.size > 0) state.retries = state.retries.filter((each) => !affected.has(each));
}
