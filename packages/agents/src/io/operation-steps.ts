/**
 * Builds one operation from several steps, such as agent runs and checks, that share one timeout and are canceled
 * together.
 */

import { describeDuration, t } from '@nyx/foundation';
import type { OperationRequest } from '../contract.ts';
import { type OperationRun, type ResourceAgentClass, type RunOutcome, withoutRun } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';

/**
 * Elapsed time is deducted from the timeout in multiples of this value, so an agent that starts immediately gets the
 * full configured timeout. This matters because scripts round the timeout down to whole seconds.
 */
const CHARGED_UNIT_MS = 100;
const POLL_MS = 20;

export interface OperationSteps {
  /** Returns the time left until the operation's timeout; negative once it has expired. */
  remainingMs(): number;
  /** Runs the operation with `agentClass` in the remaining time, optionally with different `parameters`. */
  run(agentClass: ResourceAgentClass, parameters?: OperationRequest['parameters']): Promise<RunOutcome>;
  /** Waits briefly before a check is repeated. Resolves with `false` if the operation has timed out or was canceled. */
  pause(durationMs?: number): Promise<boolean>;
}

/** Runs `body` as one operation. If it rejects, the operation ends with the status `error`. */
export function inSteps(
  request: OperationRequest,
  { clock }: Pick<AgentProcessContext, 'clock'>,
  body: (steps: OperationSteps) => Promise<RunOutcome>,
): OperationRun {
  const startedMs = clock.nowMs();
  const elapsedMs = (): number => clock.nowMs() - startedMs;
  let running: OperationRun | null = null;
  let isCancelled = false;
  let isCutShort = false;
  const cancelled = withoutRun('cancelled', t`the operation was canceled`);
  const steps: OperationSteps = {
    remainingMs: () => request.timeoutMs - elapsedMs(),
    async run(agentClass, parameters = request.parameters) {
      if (isCancelled) return cancelled;
      const timeoutMs = request.timeoutMs - Math.floor(elapsedMs() / CHARGED_UNIT_MS) * CHARGED_UNIT_MS;
      if (timeoutMs <= 0) return withoutRun('timed-out', t`timed out after ${describeDuration(request.timeoutMs)}`);
      running = agentClass.run({ ...request, parameters, timeoutMs });
      return running.outcome.finally(() => {
        running = null;
      });
    },
    async pause(durationMs = POLL_MS) {
      isCutShort = isCancelled;
      if (isCancelled || steps.remainingMs() <= 0) return false;
      await new Promise((resolve) => setTimeout(resolve, durationMs));
      return true;
    },
  };
  return {
    outcome: body(steps)
      .catch((error: unknown) => withoutRun('error', t`the operation could not be run: ${String(error)}`))
      .then((outcome) => ({ ...(isCutShort ? cancelled : outcome), durationMs: elapsedMs() })),
    cancel() {
      isCancelled = true;
      running?.cancel();
    },
  };
}
