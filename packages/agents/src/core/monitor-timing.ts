/** Decides when a monitor with `start-delay` or `interval-origin` runs. */
import type { OperationRequest, OperationResult } from '../contract.ts';

/** Returns the time until the next run that is at least `earliestMs` away and keeps to the interval origin, if any. */
export function alignedWaitMs(
  { intervalMs, intervalOriginMs }: Pick<OperationRequest, 'intervalMs' | 'intervalOriginMs'>,
  epochMs: number,
  earliestMs: number,
): number {
  if (intervalOriginMs === undefined) return earliestMs;
  return intervalOriginMs + Math.ceil((epochMs + earliestMs - intervalOriginMs) / intervalMs) * intervalMs - epochMs;
}

/** The OCF exit code of a monitor after each action has succeeded: running, not running or promoted. */
const MONITOR_CODE_AFTER: Readonly<Record<string, number>> = {
  start: 0,
  demote: 0,
  migrate_from: 0,
  reload: 0,
  stop: 7,
  promote: 8,
};

/** Returns the exit code of a monitor that agrees with this result, or `null` if the result proves no state. */
export function impliedMonitorCode(action: string, { status, exitCode }: OperationResult): number | null {
  if (status !== 'done') return null;
  if (action === 'monitor') return exitCode;
  return exitCode === 0 ? (MONITOR_CODE_AFTER[action] ?? null) : null;
}
