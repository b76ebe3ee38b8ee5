/**
 * Runs external programs for one operation of a built-in agent, and keeps an operation record for them as for an agent
 * process.
 */

import type { HostPrograms, ProgramEnd } from '../builtin/builtin-agent.ts';
import { type OperationRequest, OUTPUT_TAIL_MAX } from '../contract.ts';
import { errorSummaryLine } from '../core/error-summary-line.ts';
import { printableTail } from '../core/printable-text.ts';
import { secretValues } from './agent-class.ts';
import { agentBaseEnvironment } from './agent-environment.ts';
import type { AgentLog } from './agent-log.ts';
import { type AgentProcess, startAgentProcess } from './agent-process.ts';
import { HostCommands } from './host-commands.ts';
import { OPERATION_MARKER, type RunRecord } from './operation-records.ts';
import type { AgentClassParts } from './program-class.ts';

/** Background programs are killed after this time. */
const BACKGROUND_MAX_MS = 60_000;

/** The running background programs that built-in agents have started. */
export type BackgroundPrograms = Set<{ readonly resource: string; readonly started: Promise<AgentProcess> }>;

export class RecordedPrograms implements HostPrograms {
  readonly #request: OperationRequest;
  readonly #parts: AgentClassParts;
  readonly #background: BackgroundPrograms;
  readonly #log: AgentLog;
  readonly #startedMs: number;
  #record: RunRecord | null = null;
  /**
   * The external program that is running now, or `null`. If that program is interrupted, this stays set after the
   * operation ends.
   */
  #running: HostCommands | null = null;
  #isCancelled = false;

  constructor(request: OperationRequest, parts: AgentClassParts, background: BackgroundPrograms, log: AgentLog) {
    this.#log = log;
    this.#request = request;
    this.#parts = parts;
    this.#background = background;
    this.#startedMs = parts.surroundings.clock.nowMs();
  }

  run(file: string, ...args: readonly string[]): Promise<ProgramEnd> {
    return this.#run(null, file, args);
  }

  runAsResource(file: string, ...args: readonly string[]): Promise<ProgramEnd> {
    return this.#run(this.#parts.groups.groupFor(this.#request), file, args);
  }

  startInBackground(file: string, ...args: readonly string[]): void {
    const group = this.#parts.groups.groupFor(this.#request);
    const environment = agentBaseEnvironment({});
    const request = {
      file,
      args,
      environment,
      timeoutMs: BACKGROUND_MAX_MS,
      ...(group === null ? {} : { joinGroup: group }),
    };
    const program = { resource: this.#request.resource, started: startAgentProcess(request, this.#parts.surroundings) };
    this.#background.add(program);
    void program.started.then(({ outcome }) => outcome).then(() => this.#background.delete(program));
  }

  async killBackground(): Promise<void> {
    for (const { resource, started } of this.#background) {
      if (resource !== this.#request.resource) continue;
      const program = await started;
      program.cancel();
      await program.outcome;
    }
  }

  groupProcesses(): readonly { readonly pid: number }[] {
    return this.#parts.groups.processesOf(this.#request.resource);
  }

  /** Kills the running program and prevents further ones. */
  cancel(): void {
    this.#isCancelled = true;
    this.#running?.cancel();
  }

  /** Writes the operation record, unless that has been done. Throws `RecordNotWritten` if it cannot be written. */
  begin(): RunRecord {
    this.#record ??= this.#parts.records.begin(this.#request);
    return this.#record;
  }

  /** Ends the operation record. Call this when the operation has finished. */
  end(): void {
    if (this.#record) this.#parts.records.end(this.#record, this.#running !== null);
  }

  async #run(group: string | null, file: string, args: readonly string[]): Promise<ProgramEnd> {
    // Create the record lazily, because most monitors run no external program.
    const record = this.begin();
    const commands = new HostCommands(
      {
        timeoutMs: this.#request.timeoutMs - (this.#parts.surroundings.clock.nowMs() - this.#startedMs),
        environment: { [OPERATION_MARKER]: record.marker },
        onStarted: (pid) => record.started(pid),
        ...(group === null ? {} : { joinGroup: group }),
      },
      this.#parts.surroundings,
    );
    this.#running = commands;
    if (this.#isCancelled) commands.cancel();
    const { exitCode, stdout, stderr } = await commands.call(file, ...args);
    this.#running = null;
    // The exit reason has room for only one line.
    if (exitCode !== 0) {
      const reader = this.#log.reader(this.#request);
      reader.add(stderr);
      reader.end();
    }
    const errorLine = errorSummaryLine(printableTail(stderr, OUTPUT_TAIL_MAX, secretValues(this.#request)));
    return { exitCode, stdout, errorLine };
  }
}
