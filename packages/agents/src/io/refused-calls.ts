/**
 * Makes the calls of Pacemaker's programs that Nyx has refused visible to the operator. Agents often discard a program's
 * stderr and then blame something else, so the refusal reaches the log and the exit reason without the agent's help.
 */
import { t } from '@nyx/foundation';
import type { OperationRequest } from '../contract.ts';
import { ocfInstanceName } from '../core/ocf-environment.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { isRecurringFailure } from '../core/recurring-report.ts';
import type { OperationRun, ResourceAgentClass, RunOutcome } from './agent-class.ts';
import type { AgentLog } from './agent-log.ts';

interface Caller {
  /** The current or latest operation. A process that an agent has left running can call at any time. */
  request: OperationRequest;
  refusal: string | null;
}

function hasFailed(request: OperationRequest, outcome: RunOutcome): boolean {
  if (outcome.status !== 'done') return outcome.status === 'timed-out' || outcome.status === 'error';
  if (request.intervalMs > 0) return isRecurringFailure(request, outcome);
  if (request.action !== 'monitor') return outcome.exitCode !== OCF_EXIT.success;
  const expectedExitCodes = [OCF_EXIT.success, OCF_EXIT.notRunning, OCF_EXIT.runningPromoted];
  return isRecurringFailure({ ...request, expectedExitCodes }, outcome);
}

/**
 * Runs OCF agents. Each failure of a resource names the latest call that was refused since the resource's last start
 * began, because a start can survive a refusal that makes a later monitor fail.
 */
export class RefusedCalls implements ResourceAgentClass {
  readonly #agents: ResourceAgentClass;
  readonly #log: AgentLog;
  /** Keyed by `OCF_RESOURCE_INSTANCE`. */
  readonly #callers = new Map<string, Caller>();

  constructor(agents: ResourceAgentClass, log: AgentLog) {
    this.#agents = agents;
    this.#log = log;
  }

  /** Records a refusal. Does nothing if no agent has run under the name `instance`, as for a call by an operator. */
  report(instance: string, refusal: string): void {
    const caller = this.#callers.get(instance);
    if (caller) caller.refusal = this.#log.warn(caller.request, refusal);
  }

  run(request: OperationRequest): OperationRun {
    const instance = ocfInstanceName(request);
    const caller = this.#callers.get(instance) ?? { request, refusal: null };
    this.#callers.set(instance, caller);
    caller.request = request;
    if (request.action === 'start') caller.refusal = null;
    const run = this.#agents.run(request);
    const explained = (outcome: RunOutcome): RunOutcome => {
      const { refusal } = caller;
      if (refusal === null || !hasFailed(request, outcome) || outcome.exitReason.includes(refusal)) return outcome;
      // The refusal comes first, because a long exit reason is truncated.
      const exitReason =
        outcome.exitReason === ''
          ? t`a call of the agent was refused (${refusal})`
          : t`a call of the agent was refused (${refusal}), and the operation failed: ${outcome.exitReason}`;
      return { ...outcome, exitReason };
    };
    return { outcome: run.outcome.then(explained), cancel: () => run.cancel() };
  }
}
