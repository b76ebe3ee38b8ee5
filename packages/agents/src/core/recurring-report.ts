/**
 * Decides which results of a recurring operation are reported to the controller: the first result, each change, and
 * each failure. A healthy resource therefore causes no work beyond running its monitor.
 */
import type { OperationRequest, OperationResult, RecurringReportCause } from '../contract.ts';
import { OCF_EXIT } from './ocf-exit-code.ts';

const EXPECTED: readonly number[] = [OCF_EXIT.success];
const DEGRADED: ReadonlySet<number> = new Set([OCF_EXIT.degraded, OCF_EXIT.degradedPromoted]);

/**
 * True if `result` is a failure. A degraded resource still works, so it is reported as a change and not as a failure.
 */
export function isRecurringFailure(
  request: OperationRequest,
  result: Pick<OperationResult, 'status' | 'exitCode'>,
): boolean {
  if (result.status !== 'done') return true;
  return !(request.expectedExitCodes ?? EXPECTED).includes(result.exitCode) && !DEGRADED.has(result.exitCode);
}

/** Returns why `result` must be reported, or `null` if it need not be. `previous` is the last reported result. */
export function recurringReportCause(
  request: OperationRequest,
  previous: OperationResult | null,
  result: OperationResult,
): RecurringReportCause | null {
  if (result.status === 'cancelled') return null;
  if (previous === null) return 'first';
  if (previous.status !== result.status || previous.exitCode !== result.exitCode) return 'changed';
  return isRecurringFailure(request, result) ? 'failed' : null;
}
