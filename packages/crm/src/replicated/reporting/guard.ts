/** Keeps an exception in reporting code from reaching a decision, where it would freeze the cluster. */

import type { ClusterState } from '../state/cluster-state.ts';

export interface ReportingFailure {
  readonly reason: string;
  /** The stack trace for a bug report. */
  readonly stack: string;
}

/** A failure is local to one member, so it is kept beside the state. Views of a state share its reporting part. */
const failures = new WeakMap<ClusterState['reporting'], ReportingFailure>();

/** Returns the result of `work`, which may change only the reporting part. If it throws, keeps the failure and returns `null`. */
export function guarded<Result>(state: ClusterState, activity: string, work: () => Result): Result | null {
  try {
    return work();
  } catch (error) {
    const { message, stack = '' } = error instanceof Error ? error : new Error(String(error));
    if (!failures.has(state.reporting)) failures.set(state.reporting, { reason: `${activity}: ${message}`, stack });
    return null;
  }
}

/** Returns the first failure since the last call, if there was one. */
export function takeFailure({ reporting }: ClusterState): ReportingFailure | null {
  const failure = failures.get(reporting) ?? null;
  failures.delete(reporting);
  return failure;
}
