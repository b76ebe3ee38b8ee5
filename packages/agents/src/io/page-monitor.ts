/** Makes the start and the monitor of a systemd unit request its `monitor-url`. A unit can be active while its server hangs. */
import { setTimeout as pause } from 'node:timers/promises';
import { errorMessage, type MonotonicClock, t } from '@nyx/foundation';
import { requestFor, statusOf } from '@nyx/foundation/http';
import type { OperationRequest } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { type OperationRun, type ResourceAgentClass, type RunOutcome, withoutRun } from './agent-class.ts';
import { expectsRunning } from './systemd-class.ts';

const RETRY_MS = 200;

const isSuccess = ({ status, exitCode }: RunOutcome): boolean => status === 'done' && exitCode === OCF_EXIT.success;

/** Returns the error, or `null` after any response. A status such as 503 usually reports a backend, which a restart does not repair. */
const requestPage = (url: string, signal: AbortSignal): Promise<string | null> =>
  statusOf(requestFor(new URL(url), { agent: false, signal })).then(
    () => null,
    (error: unknown) => (signal.aborted ? t`no response` : errorMessage(error)),
  );

/**
 * A server that has just been started or restarted may not listen yet, so the request is repeated until the timeout. Before
 * each repetition, the unit's own monitor tells a crash from a restart, and waits for the latter.
 */
function runWithPage(
  units: ResourceAgentClass,
  request: OperationRequest,
  url: string,
  clock: MonotonicClock,
): OperationRun {
  const canceled = new AbortController();
  const startedMs = clock.nowMs();
  let run = units.run(request);
  const follow = async (): Promise<RunOutcome> => {
    let outcome = await run.outcome;
    // A monitor that has waited for a restart gets the whole timeout afterward.
    let leftMs = request.timeoutMs - (request.action === 'start' ? outcome.durationMs : 0);
    while (isSuccess(outcome)) {
      const askedMs = clock.nowMs();
      const timeout = AbortSignal.timeout(Math.max(RETRY_MS, Math.ceil(leftMs)));
      const error = await requestPage(url, AbortSignal.any([canceled.signal, timeout]));
      if (error === null) return outcome;
      await pause(RETRY_MS);
      leftMs -= clock.nowMs() - askedMs;
      if (canceled.signal.aborted) return withoutRun('cancelled', t`the operation was canceled`);
      if (leftMs <= RETRY_MS)
        return withoutRun('done', t`the unit is active, but does not respond at its monitor-url: ${error}`);
      run = units.run({ ...request, action: 'monitor', intervalMs: request.intervalMs || RETRY_MS });
      outcome = await run.outcome;
    }
    return outcome;
  };
  return {
    outcome: follow().then((outcome) => ({ ...outcome, durationMs: clock.nowMs() - startedMs })),
    cancel() {
      canceled.abort();
      run.cancel();
    },
  };
}

/** A probe only asks whether the unit is active. */
export const withPageMonitor = (units: ResourceAgentClass, clock: MonotonicClock): ResourceAgentClass => ({
  run(request) {
    const isDue = request.action === 'start' || (request.action === 'monitor' && expectsRunning(request));
    const url = isDue ? request.monitorUrl?.() : undefined;
    return url === undefined ? units.run(request) : runWithPage(units, request, url, clock);
  },
});
