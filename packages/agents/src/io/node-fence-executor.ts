/**
 * Runs fence agents through their stdin protocol. It does not decide which node to fence.
 *
 * An action succeeds only if the agent exits in time and reports success. After a timeout, a signal or a failure to run
 * the agent, the target's state is unknown.
 */
import { errorMessage, type Log, listed, NyxError, quoted, t, within } from '@nyx/foundation';
import {
  type FenceExecutor,
  type FenceRequest,
  type FenceResult,
  type OperationStatus,
  OUTPUT_TAIL_MAX,
} from '../contract.ts';
import type { AgentMetadata } from '../core/agent-metadata.ts';
import { errorSummaryLine } from '../core/error-summary-line.ts';
import { defaultsOf, effectiveAction, fenceInput, fencePower, fenceSucceeded } from '../core/fence-protocol.ts';
import { type FenceInvocation, hideIpmiPassword } from '../core/ipmi-password.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { printableTail } from '../core/printable-text.ts';
import { CALL_IPMITOOL } from '../program-paths.ts';
import { secretValues } from './agent-class.ts';
import { agentBaseEnvironment } from './agent-environment.ts';
import { type AgentFile, findFenceAgent } from './agent-files.ts';
import {
  type AgentProcess,
  type AgentProcessContext,
  type AgentProcessOutcome,
  startAgentProcess,
} from './agent-process.ts';
import type { MetadataReader } from './metadata-reader.ts';
import { NameLookups } from './name-lookups.ts';
import { OPERATION_MARKER, type OperationRecords } from './operation-records.ts';

/** The fraction of an action's timeout that may be spent reading the agent's metadata. */
const METADATA_SHARE = 0.25;

export interface FenceExecutorParts {
  readonly searchPath: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly reader: MetadataReader;
  readonly records: OperationRecords;
  readonly surroundings: AgentProcessContext;
  readonly log: Log;
}

interface Running {
  process: AgentProcess | null;
  isCancelled: boolean;
}

function quotedError(output: string): string {
  const line = errorSummaryLine(output);
  return line && quoted(line);
}

type Ending = Pick<
  FenceResult,
  'status' | 'power' | 'lacksStatus' | 'exitCode' | 'exitReason' | 'stdoutTail' | 'stderrTail'
>;

function ending(status: OperationStatus, exitReason: string): Ending {
  const exitCode = status === 'not-installed' ? OCF_EXIT.notInstalled : OCF_EXIT.genericError;
  return { status, power: 'unknown', exitCode, exitReason, stdoutTail: '', stderrTail: '' };
}

const timedOut = ({ agent, timeoutMs }: FenceRequest): Ending =>
  ending('timed-out', t`${agent} timed out after ${timeoutMs} ms`);

/** Converts the process outcome to a fence result. The reason for a failure is taken from the agent's output. */
function endingOf(request: FenceRequest, metadata: AgentMetadata | null, outcome: AgentProcessOutcome): Ending {
  const secrets = secretValues(request);
  const stdoutTail = printableTail(outcome.stdout, OUTPUT_TAIL_MAX, secrets);
  const stderrTail = printableTail(outcome.stderr, OUTPUT_TAIL_MAX, secrets);
  const action = effectiveAction(request.action, metadata);
  const output = {
    stdoutTail,
    stderrTail,
    ...(request.action === 'status' && action !== 'status' && { lacksStatus: true as const }),
  };
  const { end } = outcome;
  switch (end.kind) {
    case 'exited': {
      const hasSucceeded = fenceSucceeded(action, end.exitCode);
      const errorLine =
        quotedError(stderrTail) || quotedError(stdoutTail) || t`${request.agent} exited with code ${end.exitCode}`;
      const power = fencePower(request, metadata, { exitCode: end.exitCode, stdout: stdoutTail });
      return { status: 'done', power, exitCode: end.exitCode, exitReason: hasSucceeded ? '' : errorLine, ...output };
    }
    case 'signalled':
      return { ...ending('error', t`${request.agent} was killed by ${end.signal}`), ...output };
    case 'cancelled':
      return { ...ending('cancelled', t`the fencing action was canceled`), ...output };
    case 'timed-out':
      return { ...timedOut(request), ...output };
    case 'not-started':
      return ending('error', t`${request.agent} could not be started: ${end.reason}`);
  }
}

/** Puts the cause first, because the reason may be shortened. */
function withFailedLookups(ended: Ending, names: readonly string[]): Ending {
  if (names.length === 0 || (ended.status !== 'done' && ended.status !== 'timed-out')) return ended;
  const exitReason = t`the DNS lookup of ${listed(names)} failed, so add its address to /etc/hosts or repair the name server: ${ended.exitReason}`;
  return { ...ended, exitReason };
}

export class NodeFenceExecutor implements FenceExecutor {
  readonly #parts: FenceExecutorParts;
  readonly #running = new Map<string, Running>();
  readonly #lookups: NameLookups;

  constructor(parts: FenceExecutorParts) {
    this.#lookups = new NameLookups(parts.surroundings.clock);
    this.#parts = parts;
  }

  async execute(request: FenceRequest): Promise<FenceResult> {
    const { clock } = this.#parts.surroundings;
    const startedMs = clock.nowMs();
    const running: Running = { process: null, isCancelled: false };
    const isDuplicate = this.#running.has(request.operationId);
    if (!isDuplicate) this.#running.set(request.operationId, running);
    const failedLookups = this.#lookups.begin(request);
    const ended = isDuplicate
      ? ending('error', t`an operation with the ID ${request.operationId} is already in progress`)
      : await this.#performInTime(request, running).catch((error: unknown) =>
          ending('error', t`${request.agent} could not be run: ${errorMessage(error)}`),
        );
    if (!isDuplicate) this.#running.delete(request.operationId);
    const { operationId, device, action, target = null } = request;
    const succeeded = ended.status === 'done' && fenceSucceeded(ended.lacksStatus ? 'monitor' : action, ended.exitCode);
    const result = succeeded ? ended : withFailedLookups(ended, failedLookups());
    const durationMs = clock.nowMs() - startedMs;
    this.#log(request, result, succeeded, durationMs);
    return { operationId, device, action, target, succeeded, durationMs, ...result };
  }

  cancel(operationId: string): boolean {
    const running = this.#running.get(operationId);
    if (!running) return false;
    running.isCancelled = true;
    running.process?.cancel();
    return true;
  }

  async prepare(agent: string): Promise<Readonly<Record<string, string | null>> | null> {
    const file = await findFenceAgent(this.#parts.searchPath, agent);
    const metadata = 'missing' in file ? null : await this.#parts.reader.read(agent, file);
    return metadata === null || metadata instanceof NyxError ? null : defaultsOf(metadata);
  }

  async close(): Promise<void> {
    const processes = [...this.#running.values()].flatMap(({ process }) => process ?? []);
    for (const operationId of this.#running.keys()) this.cancel(operationId);
    await Promise.all(processes.map(({ outcome }) => outcome));
  }

  /**
   * A running agent enforces its own timeout. The steps before it read from the disk, which can hang, and the cluster
   * would then never try another device or member.
   */
  #performInTime(request: FenceRequest, running: Running): Promise<Ending> {
    const overdue = Promise.withResolvers<Ending>();
    const timer = setTimeout(() => {
      if (running.process !== null) return;
      running.isCancelled = true;
      overdue.resolve(timedOut(request));
    }, request.timeoutMs);
    return Promise.race([this.#perform(request, running), overdue.promise]).finally(() => clearTimeout(timer));
  }

  async #perform(request: FenceRequest, running: Running): Promise<Ending> {
    const { searchPath, reader, surroundings, log } = this.#parts;
    const deadlineMs = surroundings.clock.nowMs() + request.timeoutMs;
    const file = await findFenceAgent(searchPath, request.agent);
    if ('missing' in file) return ending('not-installed', file.missing);
    const read = await within(reader.read(request.agent, file), request.timeoutMs * METADATA_SHARE);
    // If the metadata is not available in time, fencing proceeds without it, using the newer parameter names.
    const metadata = read instanceof NyxError ? null : read;
    const run = (invocation: FenceInvocation): Promise<Ending> =>
      this.#runOnce(request, { file, metadata, ...invocation }, deadlineMs - surroundings.clock.nowMs(), running);
    const marker = surroundings.pipes.freshPath();
    const hidden = hideIpmiPassword(request, metadata, { wrapper: CALL_IPMITOOL, marker });
    if (hidden !== null) {
      const result = await run(hidden);
      const hasRunIpmitool = surroundings.pipes.remove(marker);
      if (hasRunIpmitool || result.status !== 'done' || fenceSucceeded(request.action, result.exitCode)) return result;
      // Another version of the agent may call ipmitool differently. Hiding the password must not prevent fencing.
      log.log('warn', `${request.agent} failed before it ran ipmitool; retrying without hiding the BMC password`, {
        device: request.device,
      });
    }
    return run({ parameters: request.parameters, environment: {} });
  }

  async #runOnce(
    request: FenceRequest,
    invocation: FenceInvocation & { readonly file: AgentFile; readonly metadata: AgentMetadata | null },
    timeoutMs: number,
    running: Running,
  ): Promise<Ending> {
    if (timeoutMs <= 0) return timedOut(request);
    const { records, surroundings } = this.#parts;
    const { file, metadata, parameters } = invocation;
    const environment = { ...this.#parts.environment, ...invocation.environment };
    const input = fenceInput({ ...request, parameters }, metadata);
    if ('refused' in input) return ending('error', input.refused);
    if (running.isCancelled) return ending('cancelled', t`the fencing action was canceled`);
    const { operationId, device, agent, action } = request;
    const mayFinish = request.isFabric === true && (action === 'on' || action === 'off');
    const record = records.begin({
      operationId,
      resource: device,
      agent,
      action,
      timeoutMs: mayFinish ? timeoutMs : 0,
    });
    try {
      const process = await startAgentProcess(
        {
          file: file.path,
          args: [],
          input: input.text,
          environment: { ...agentBaseEnvironment(environment), [OPERATION_MARKER]: record.marker },
          timeoutMs,
        },
        surroundings,
        (pid) => record.started(pid),
      );
      running.process = process;
      if (running.isCancelled) process.cancel();
      return endingOf(request, metadata, await process.outcome);
    } finally {
      running.process = null;
      records.end(record);
    }
  }

  #log(request: FenceRequest, result: Ending, succeeded: boolean, durationMs: number): void {
    const { device, agent, action, target, operationId } = request;
    const of = target === undefined ? '' : ` of ${target}`;
    const logLine = succeeded
      ? `fencing action ${action}${of} by ${device} succeeded`
      : `fencing action ${action}${of} by ${device} failed: ${result.exitReason}`;
    this.#parts.log.log(succeeded ? 'info' : 'error', logLine, {
      device,
      agent,
      action,
      target,
      operationId,
      status: result.status,
      exitCode: result.exitCode,
      durationMs: Math.round(durationMs),
      ...(action === 'status' && { power: result.power }),
      ...(!succeeded && result.stdoutTail && { stdout: result.stdoutTail }),
      ...(!succeeded && result.stderrTail && { stderr: result.stderrTail }),
    });
  }
}
