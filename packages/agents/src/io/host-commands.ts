/** Runs the external commands of one operation in sequence, under a shared timeout. */
import { agentBaseEnvironment } from './agent-environment.ts';
import {
  type AgentProcess,
  type AgentProcessContext,
  type AgentProcessEnd,
  startAgentProcess,
} from './agent-process.ts';

const OUTPUT_BYTES_MAX = 1 << 20;

/** Thrown if a command timed out, was killed or could not be started, so its effect is unknown. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
  readonly end: Exclude<AgentProcessEnd, { kind: 'exited' }>;

  constructor(end: Exclude<AgentProcessEnd, { kind: 'exited' }>) {
    super(end.kind);
    this.end = end;
  }
}

export interface CommandOutput {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: Uint8Array;
}

export interface HostCommandsOptions {
  /** The timeout for all commands together. */
  readonly timeoutMs: number;
  readonly environment?: Readonly<Record<string, string>>;
  /** The `cgroup.procs` file of the cgroup for the commands and their descendants. */
  readonly joinGroup?: string;
  readonly onStarted?: (pid: number) => void;
}

export class HostCommands {
  readonly #options: HostCommandsOptions;
  readonly #surroundings: AgentProcessContext;
  #startedMs: number;
  #running: AgentProcess | null = null;
  #isCancelled = false;

  constructor(options: HostCommandsOptions, surroundings: AgentProcessContext) {
    this.#options = options;
    this.#surroundings = surroundings;
    this.#startedMs = surroundings.clock.nowMs();
  }

  /**
   * Runs a command. Throws {@link Interrupted} if it does not exit on its own, or if the timeout has already expired.
   */
  async call(file: string, ...args: readonly string[]): Promise<CommandOutput> {
    const { joinGroup, onStarted } = this.#options;
    const timeoutMs = this.#options.timeoutMs - (this.#surroundings.clock.nowMs() - this.#startedMs);
    if (this.#isCancelled) throw new Interrupted({ kind: 'cancelled', stuck: false });
    if (timeoutMs <= 0) throw new Interrupted({ kind: 'timed-out', stuck: false });
    const environment = agentBaseEnvironment({ LC_ALL: 'C.UTF-8', ...this.#options.environment });
    const request = {
      file,
      args,
      environment,
      timeoutMs,
      stdoutBytesMax: OUTPUT_BYTES_MAX,
      ...(joinGroup === undefined ? {} : { joinGroup }),
    };
    this.#running = await startAgentProcess(request, this.#surroundings, onStarted);
    if (this.#isCancelled) this.#running.cancel();
    const { end, stdout, stderr } = await this.#running.outcome;
    this.#running = null;
    if (end.kind !== 'exited') throw new Interrupted(end);
    return { exitCode: end.exitCode, stdout: new TextDecoder().decode(stdout), stderr };
  }

  /** Gives the following commands the whole timeout again. */
  renewTimeout(): void {
    this.#startedMs = this.#surroundings.clock.nowMs();
  }

  /** Kills the running command and prevents further ones. */
  cancel(): void {
    this.#isCancelled = true;
    this.#running?.cancel();
  }
}
