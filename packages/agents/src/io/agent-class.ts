/**
 * The interface of a resource agent class (OCF, systemd, LSB, built-in), which runs one operation. Each class has its
 * own file in this directory.
 */

import { secretsInParameter, t } from '@nyx/foundation';
import type { Implementation } from '../contract.ts';
import { type OperationRequest, type OperationResult, type OperationStatus, OUTPUT_TAIL_MAX } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { printableTail, withoutSecrets } from '../core/printable-text.ts';

/** How one operation ended. It is combined with the request to form an `OperationResult`. */
export interface RunOutcome {
  readonly status: OperationStatus;
  readonly exitCode: number;
  readonly exitReason: string;
  readonly stdout: Uint8Array;
  readonly stderr: Uint8Array;
  readonly durationMs: number;
  readonly implementation?: Implementation;
  readonly handedOver?: string;
  /** The built-in agent has handed over only because a file call took too long. */
  readonly isHostSlow?: true;
  readonly isPackageStop?: true;
}

/** An operation in progress. `outcome` never rejects. */
export interface OperationRun {
  readonly outcome: Promise<RunOutcome>;
  cancel(): void;
}

export interface ResourceAgentClass {
  run(request: OperationRequest): OperationRun;
}

const NOTHING = new Uint8Array();

/** Returns the outcome of an operation for which no agent process ran. */
export function withoutRun(status: OperationStatus, exitReason: string): RunOutcome {
  const exitCode = status === 'not-installed' ? OCF_EXIT.notInstalled : OCF_EXIT.genericError;
  return { status, exitCode, exitReason, stdout: NOTHING, stderr: NOTHING, durationMs: 0 };
}

/** Returns the outcome of an action that the agent class does not implement. */
export const unimplemented = ({ agent, action }: OperationRequest): RunOutcome => ({
  ...withoutRun('done', t`${agent} has no action ${action}`),
  exitCode: OCF_EXIT.unimplemented,
});

/**
 * Returns the parameter values to redact from an agent's output. They include passwords that are written in the
 * configuration, because logs and events have more readers than the configuration, and outlive its stored versions.
 */
export const secretValues = (request: {
  readonly parameters: Readonly<Record<string, string>>;
  readonly secretParameters?: readonly string[];
}): string[] =>
  Object.entries(request.parameters).flatMap(([name, value]) => [
    ...(request.secretParameters?.includes(name) ? [value] : []),
    ...secretsInParameter(name, value),
  ]);

export function operationResult(request: OperationRequest, outcome: RunOutcome): OperationResult {
  const { stdout, stderr, ...rest } = outcome;
  const secrets = secretValues(request);
  const { operationId, resource, action, intervalMs } = request;
  return {
    operationId,
    resource,
    action,
    intervalMs,
    ...rest,
    // A built-in agent quotes the commands that failed, and a systemd unit its journal.
    exitReason: withoutSecrets(rest.exitReason, secrets),
    ...(rest.handedOver === undefined ? {} : { handedOver: withoutSecrets(rest.handedOver, secrets) }),
    stdoutTail: printableTail(stdout, OUTPUT_TAIL_MAX, secrets),
    stderrTail: printableTail(stderr, OUTPUT_TAIL_MAX, secrets),
  };
}
