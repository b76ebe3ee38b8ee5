/** Runs the agents that are part of Nyx, with the same limits and results as those that are programs. */
import { BUILTIN_PROVIDER, type BuiltinAgent } from '../builtin/builtin-agent.ts';
import { BUILTIN_AGENTS, BUILTIN_TWINS } from '../builtin/builtin-agents.ts';
import type { OperationRequest } from '../contract.ts';
import { ocfInstanceName } from '../core/ocf-environment.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { oneLine, printableOutput } from '../core/printable-text.ts';
import { type OperationRun, type ResourceAgentClass, type RunOutcome, withoutRun } from './agent-class.ts';
import type { AgentProcessSurroundings } from './agent-process.ts';
import { verdictOf } from './group-verdict.ts';
import { Interrupted } from './host-commands.ts';
import type { OperationRecords } from './operation-records.ts';
import { type AgentGroups, describeEnd } from './program-class.ts';
import { RecordedPrograms } from './recorded-programs.ts';

type Ending = Pick<RunOutcome, 'status' | 'exitCode' | 'exitReason' | 'errorCode'>;

/**
 * How long an agent that was told to end may take, with a program that is killed by then. An action that is still at work must not be taken for
 * over: what comes next for the resource would meet it.
 */
const END_MAX_MS = 10_000;

const agentNamed = (name: string): BuiltinAgent | undefined => {
  const prefix = `ocf:${BUILTIN_PROVIDER}:`;
  return name.startsWith(prefix) ? BUILTIN_AGENTS.get(name.slice(prefix.length)) : BUILTIN_TWINS.get(name);
};

export class BuiltinAgentClass implements ResourceAgentClass {
  readonly #stateDirectory: string;
  readonly #records: OperationRecords;
  readonly #surroundings: AgentProcessSurroundings;
  readonly #groups: AgentGroups;

  constructor(
    stateDirectory: string,
    records: OperationRecords,
    surroundings: AgentProcessSurroundings,
    groups: AgentGroups,
  ) {
    this.#stateDirectory = stateDirectory;
    this.#records = records;
    this.#surroundings = surroundings;
    this.#groups = groups;
  }

  run(request: OperationRequest): OperationRun {
    const { clock, wallClock } = this.#surroundings;
    const [startedAtMs, startedMs] = [wallClock.epochMs(), clock.nowMs()];
    const agent = agentNamed(request.agent);
    if (!agent) {
      const known = [...BUILTIN_AGENTS.keys()].map((name) => `ocf:${BUILTIN_PROVIDER}:${name}`).join(', ');
      const reason = `there is no built-in agent ${request.agent}, only ${known}`;
      const outcome = withoutRun('not-installed', reason, startedAtMs, 'NYX_AGENT_NOT_INSTALLED');
      return { outcome: Promise.resolve(outcome), cancel() {} };
    }
    const programs = new RecordedPrograms(request, this.#records, this.#surroundings, this.#groups);
    const abort = new AbortController();
    const givenUp = Promise.withResolvers<Ending>();
    let stopped: Ending | null = null;
    const timers: NodeJS.Timeout[] = [];
    const stop = (kind: 'cancelled' | 'timed-out'): void => {
      if (stopped !== null) return;
      stopped = describeEnd({ kind, stuck: false }, request);
      abort.abort();
      programs.cancel();
      timers.push(setTimeout(() => givenUp.resolve(describeEnd({ kind, stuck: true }, request)), END_MAX_MS));
    };
    timers.push(setTimeout(() => stop('timed-out'), request.timeoutMs));
    const call = {
      action: request.action,
      resource: ocfInstanceName(request),
      nodeName: request.node.name,
      parameters: request.parameters,
      stateDirectory: this.#stateDirectory,
      timeoutMs: request.timeoutMs,
      signal: abort.signal,
      programs,
    };
    const ran = agent.run(call).then(
      (answer): Ending => stopped ?? { status: 'done', ...answer },
      (error: unknown): Ending => stopped ?? failure(request, error),
    );
    const outcome = Promise.race([givenUp.promise, ran]).then((ending) => {
      for (const timer of timers) clearTimeout(timer);
      programs.end();
      const durationMs = clock.nowMs() - startedMs;
      return verdictOf(request, { ...withoutRun('done', '', startedAtMs), ...ending, durationMs }, this.#groups, clock);
    });
    return { outcome, cancel: () => stop('cancelled') };
  }
}

function failure(request: OperationRequest, error: unknown): Ending {
  if (error instanceof Interrupted) return describeEnd(error.end, request);
  const exitReason = oneLine(printableOutput(error instanceof Error ? error.message : String(error)));
  return { status: 'error', exitCode: OCF_EXIT.genericError, exitReason };
}
