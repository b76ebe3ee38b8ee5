/**
 * Runs resource agents that are external programs, with one process per operation, in the resource's cgroup. A {@link
 * ProgramConvention} defines how the programs of an agent class are found, called and interpreted.
 */

import { describeDuration, errorMessage, t, toEnglish } from '@nyx/foundation';
import { type OperationRequest, OUTPUT_TAIL_MAX } from '../contract.ts';
import { errorSummaryLine } from '../core/error-summary-line.ts';
import { describeOcfExit, OCF_EXIT } from '../core/ocf-exit-code.ts';
import { ocfExitReason, printableTail } from '../core/printable-text.ts';
import { type ResourceAgentClass, type RunOutcome, secretValues, unimplemented, withoutRun } from './agent-class.ts';
import { agentBaseEnvironment, loggingVariables } from './agent-environment.ts';
import { type AgentFile, type AgentFileOrMissing, firstLineOf, missingInterpreterError } from './agent-files.ts';
import type { AgentLog } from './agent-log.ts';
import {
  type AgentProcess,
  type AgentProcessContext,
  type AgentProcessEnd,
  type AgentProcessOutcome,
  startAgentProcess,
} from './agent-process.ts';
import { type GroupProcesses, verifyWithCgroup } from './cgroup-verification.ts';
import { OPERATION_MARKER, type OperationRecords, READ_ONLY_ACTIONS } from './operation-records.ts';

const METADATA_BYTES_MAX = 1 << 20;

/** The calling convention of an agent class, such as OCF or LSB. */
export interface ProgramConvention {
  find(agent: string): Promise<AgentFileOrMissing>;
  /** Returns the program's only argument, or `null` if the agent class does not support the action. */
  argument(request: OperationRequest): string | null;
  /** Returns the complete environment, built on the host's `base` environment. */
  environment(
    request: OperationRequest,
    file: AgentFile,
    base: Readonly<Record<string, string>>,
  ): Readonly<Record<string, string>>;
  /** Maps the program's exit code to an OCF exit code. */
  exitCode(request: OperationRequest, exitCode: number): number;
}

/** Converts the way a process ended to the status, exit code and exit reason of an operation result. */
export function describeEnd(
  end: AgentProcessEnd,
  request: Pick<OperationRequest, 'timeoutMs'>,
): Pick<RunOutcome, 'status' | 'exitCode' | 'exitReason'> {
  const exitCode = OCF_EXIT.genericError;
  switch (end.kind) {
    case 'exited':
      return { status: 'done', exitCode: end.exitCode, exitReason: '' };
    case 'signalled':
      return { status: 'error', exitCode, exitReason: t`the agent was killed by ${end.signal}` };
    case 'cancelled':
      return { status: 'cancelled', exitCode, exitReason: t`the operation was canceled` };
    case 'timed-out': {
      const exitReason = end.stuck
        ? t`timed out after ${describeDuration(request.timeoutMs)}, and the agent is still running after SIGKILL`
        : t`timed out after ${describeDuration(request.timeoutMs)}`;
      return { status: 'timed-out', exitCode, exitReason };
    }
    case 'not-started':
      return { status: 'not-launched', exitCode, exitReason: t`the agent could not be started: ${end.reason}` };
  }
}

/**
 * Corrects the ending of an operation that consists of several steps, one of which could not be launched. The earlier
 * steps of a start may have taken effect, so the start has failed and needs a stop. A stop or monitor can be repeated.
 */
export const afterEarlierSteps = <Ending extends Pick<RunOutcome, 'status'>>(
  { action }: OperationRequest,
  ending: Ending,
): Ending =>
  ending.status === 'not-launched' && action !== 'stop' && action !== 'monitor'
    ? { ...ending, status: 'error' }
    : ending;

/** Returns the outcome of an operation that consists of one agent process. */
export function runOutcome(request: OperationRequest, outcome: AgentProcessOutcome): RunOutcome {
  const { end, ...rest } = outcome;
  const described = describeEnd(end, request);
  const secrets = secretValues(request);
  const given = ocfExitReason(outcome.stderr, secrets);
  const errorLine = given || errorSummaryLine(printableTail(outcome.stderr, OUTPUT_TAIL_MAX, secrets));
  if (described.status === 'done') {
    return { ...rest, ...described, exitReason: reasonOf(request, described.exitCode, given, errorLine) };
  }
  if (described.status === 'cancelled' || errorLine === '') return { ...rest, ...described };
  return { ...rest, ...described, exitReason: `${described.exitReason}: ${errorLine}` };
}

/**
 * Returns the exit reason of an agent that exited on its own. It is empty on success, and for a probe that reports "not
 * running" without an explicit reason.
 */
function reasonOf(request: OperationRequest, exitCode: number, given: string, errorLine: string): string {
  const isProbe = request.action === 'monitor' && request.intervalMs === 0;
  if (exitCode === OCF_EXIT.success || exitCode === OCF_EXIT.runningPromoted) return '';
  if (given !== '' || (isProbe && exitCode === OCF_EXIT.notRunning)) return given;
  // The agent set no exit reason, so combine the meaning of its exit code with the error from its output.
  const meaning = exitCode === OCF_EXIT.genericError ? '' : describeOcfExit(exitCode);
  return errorLine.includes(toEnglish(meaning))
    ? errorLine
    : [meaning, errorLine].filter((words) => words !== '').join(': ');
}

/** The resources' cgroups, if the host supports them. */
export interface AgentGroups extends GroupProcesses {
  /**
   * Returns the `cgroup.procs` file of the cgroup to run the operation in, or `null` to stay in the manager's cgroup.
   */
  groupFor(request: OperationRequest): string | null;
}

/** What an agent class needs to run processes for a resource. */
export interface AgentClassParts {
  readonly records: OperationRecords;
  readonly surroundings: AgentProcessContext;
  readonly groups: AgentGroups;
}

/** Returns the class of the programs that follow `convention`. They also get the variables in `environment`. */
export const programClass = (
  convention: ProgramConvention,
  environment: Readonly<Record<string, string>>,
  { records, surroundings, groups }: AgentClassParts,
  log: AgentLog,
): ResourceAgentClass => ({
  run(request) {
    let running: AgentProcess | null = null;
    let isCancelled = false;
    let isInterrupted = false;
    const execute = async (): Promise<RunOutcome> => {
      const agent = await convention.find(request.agent);
      if ('missing' in agent) return withoutRun('not-installed', agent.missing);
      const firstLine = await firstLineOf(agent.path);
      // Check for a missing interpreter here. The wrapper shell that joins the cgroup would report it with an exit code
      // that agents also use.
      const flaw = await missingInterpreterError(agent.path, firstLine);
      if (flaw !== null) return withoutRun('not-launched', flaw);
      const argument = convention.argument(request);
      if (argument === null) return unimplemented(request);
      if (isCancelled) return withoutRun('cancelled', t`the operation was canceled`);
      const record = records.begin(request);
      try {
        const group = groups.groupFor(request);
        const base = {
          ...loggingVariables(firstLine),
          ...agentBaseEnvironment(environment),
          [OPERATION_MARKER]: record.marker,
        };
        const process = await startAgentProcess(
          {
            file: agent.path,
            args: [argument],
            environment: convention.environment(request, agent, base),
            timeoutMs: request.timeoutMs,
            knowsTimeout: true,
            ...(READ_ONLY_ACTIONS.has(request.action) ? {} : { statusFile: record.path }),
            ...(group === null ? {} : { joinGroup: group }),
            ...(request.action === 'meta-data'
              ? { stdoutBytesMax: METADATA_BYTES_MAX }
              : { openReader: () => log.reader(request) }),
          },
          surroundings,
          (pid) => record.started(pid),
        );
        running = process;
        if (isCancelled) process.cancel();
        const outcome = await process.outcome;
        isInterrupted = outcome.end.kind !== 'exited';
        const ended = runOutcome(request, withOcfExitCode(convention, request, outcome));
        return await verifyWithCgroup(request, ended, groups, surroundings.clock);
      } finally {
        records.end(record, isInterrupted);
      }
    };
    const outcome = execute().catch((error: unknown) =>
      running === null
        ? withoutRun('not-launched', errorMessage(error))
        : withoutRun('error', t`the operation could not be completed: ${String(error)}`),
    );
    return {
      outcome,
      cancel() {
        isCancelled = true;
        running?.cancel();
      },
    };
  },
});

function withOcfExitCode(
  convention: ProgramConvention,
  request: OperationRequest,
  outcome: AgentProcessOutcome,
): AgentProcessOutcome {
  const { end } = outcome;
  if (end.kind !== 'exited') return outcome;
  return { ...outcome, end: { ...end, exitCode: convention.exitCode(request, end.exitCode) } };
}
