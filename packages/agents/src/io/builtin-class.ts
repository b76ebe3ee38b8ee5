/** Runs built-in agents with the same timeouts and result format as external agents. */

import { assert, errorMessage } from '@nyx/foundation';
import { type BuiltinAgent, type BuiltinAnswer, type BuiltinCall, UnusualHostState } from '../builtin/builtin-agent.ts';
import { BUILTIN_AGENTS, BUILTIN_REPLACEMENTS } from '../builtin/builtin-agents.ts';
import type { OperationRequest } from '../contract.ts';
import { ocfInstanceName } from '../core/ocf-environment.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { oneLine, printableOutput } from '../core/printable-text.ts';
import { Unresponsive } from '../host/host-files.ts';
import type { MountedDevices } from '../host/mounted-devices.ts';
import { type OperationRun, type RunOutcome, withoutRun } from './agent-class.ts';
import type { AgentLog } from './agent-log.ts';
import { verifyWithCgroup } from './cgroup-verification.ts';
import { Interrupted } from './host-commands.ts';
import { RecordNotWritten } from './operation-records.ts';
import { type AgentClassParts, afterEarlierSteps, describeEnd } from './program-class.ts';
import { type BackgroundPrograms, RecordedPrograms } from './recorded-programs.ts';

type Ending = Pick<RunOutcome, 'status' | 'exitCode' | 'exitReason' | 'handedOver' | 'isHostSlow'>;

/** Returns the class of the built-in agents, which keep their own state in `stateDirectory`. */
export function builtinClass(
  stateDirectory: string,
  parts: AgentClassParts,
  devices: MountedDevices,
  log: AgentLog,
): { run(request: OperationRequest, agent?: BuiltinAgent): OperationRun } {
  const { clock } = parts.surroundings;
  const background: BackgroundPrograms = new Set();
  const run = (
    request: OperationRequest,
    agent = BUILTIN_AGENTS.get(request.agent) ?? BUILTIN_REPLACEMENTS.get(request.agent),
  ): OperationRun => {
    const startedMs = clock.nowMs();
    assert(agent !== undefined, 'only built-in agents are given to this class');
    const programs = new RecordedPrograms(request, parts, background, log);
    const abort = new AbortController();
    let stopped: 'cancelled' | 'timed-out' | null = null;
    const stop = (kind: 'cancelled' | 'timed-out'): void => {
      stopped ??= kind;
      abort.abort();
      programs.cancel();
    };
    const timer = setTimeout(() => stop('timed-out'), request.timeoutMs);
    const call = {
      action: request.action,
      checkLevel: request.checkLevel,
      isRetry: request.meta?.['retry-attempt'] === 'true',
      resource: ocfInstanceName(request),
      nodeName: request.node.name,
      parameters: request.parameters,
      stateDirectory,
      timeoutMs: request.timeoutMs,
      signal: abort.signal,
      programs,
      devices,
    };
    const ended = (ending: Ending, stuck = false): Ending =>
      stopped === null ? ending : describeEnd({ kind: stopped, stuck }, request);
    // Wait for the agent to return even after a timeout, or the next operation could overlap with this one. Every wait
    // inside a built-in agent is bounded.
    const ran = launch(agent, call, request).then(
      (answer) => ended({ status: 'done', ...answer }),
      (error: unknown) => ended(failure(request, error), isStuck(error)),
    );
    const outcome = ran.then((ending) => {
      clearTimeout(timer);
      programs.end();
      const durationMs = clock.nowMs() - startedMs;
      return verifyWithCgroup(request, { ...withoutRun('done', ''), ...ending, durationMs }, parts.groups, clock);
    });
    return { outcome, cancel: () => stop('cancelled') };
  };
  return { run };
}

/** Writes the record of a start in advance, so that a full `/run` prevents the start before it has any effect. */
async function launch(
  agent: BuiltinAgent,
  call: BuiltinCall & { readonly programs: RecordedPrograms },
  request: OperationRequest,
): Promise<BuiltinAnswer> {
  if (request.action === 'start' || request.isLaunchCheck) call.programs.begin();
  if (request.isLaunchCheck) for (const program of agent.programs ?? []) await call.programs.run(program, '-V');
  return agent.run(call);
}

const isStuck = (error: unknown): boolean => error instanceof Interrupted && 'stuck' in error.end && error.end.stuck;

function failure(request: OperationRequest, error: unknown): Ending {
  if (error instanceof Interrupted) return afterEarlierSteps(request, describeEnd(error.end, request));
  const exitReason = oneLine(printableOutput(errorMessage(error)));
  const isHandedOver = error instanceof UnusualHostState || error instanceof Unresponsive;
  return {
    status: error instanceof RecordNotWritten ? 'not-launched' : 'error',
    exitCode: OCF_EXIT.genericError,
    exitReason,
    ...(isHandedOver ? { handedOver: exitReason } : {}),
    ...(error instanceof Unresponsive ? { isHostSlow: true } : {}),
  };
}
