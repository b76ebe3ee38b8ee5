/**
 * The interface of built-in resource agents, which run inside the manager process and use OCF actions and exit codes.
 * `ocf:nyx:Mattermost` exists only in Nyx. The others reimplement a standard OCF script
 * and spawn fewer processes.
 */
import type { AgentMetadata } from '../core/agent-metadata.ts';
import type { MountedDevices } from '../host/mounted-devices.ts';

/** The result of an external program that exited on its own. */
export interface ProgramEnd {
  readonly exitCode: number;
  readonly stdout: string;
  /** The line of stderr that describes the error; empty if there is none. */
  readonly errorLine: string;
}

/** Runs external programs on behalf of one agent action. */
export interface HostPrograms {
  /**
   * Runs a program until it exits. Throws if the program does not exit on its own; that outcome then becomes the result
   * of the action.
   */
  run(file: string, ...args: readonly string[]): Promise<ProgramEnd>;
  /** Like `run`, but in the resource's cgroup, so processes that the program leaves running belong to the resource. */
  runAsResource(file: string, ...args: readonly string[]): Promise<ProgramEnd>;
  /** Starts a short-lived program in the background without waiting for it. */
  startInBackground(file: string, ...args: readonly string[]): void;
  /** Kills the background programs that earlier actions started, and waits until they have exited. */
  killBackground(): Promise<void>;
  /** Returns the processes in the resource's cgroup; empty if the host has no cgroups. */
  groupProcesses(): readonly { readonly pid: number }[];
}

/** One invocation of a built-in agent. */
export interface BuiltinCall {
  readonly action: string;
  /** `OCF_CHECK_LEVEL` of a monitor. */
  readonly checkLevel?: number | undefined;
  /** Whether a start belongs to a retry of a service that has failed on every node. */
  readonly isRetry?: boolean;
  /** The name of the resource instance. */
  readonly resource: string;
  readonly nodeName: string;
  readonly parameters: Readonly<Record<string, string>>;
  /** A directory for the agent's own state. A reboot clears it. */
  readonly stateDirectory: string;
  /** The timeout of the whole action. */
  readonly timeoutMs: number;
  /** Aborted when the action times out or is canceled. */
  readonly signal: AbortSignal;
  readonly programs: HostPrograms;
  readonly devices: Pick<MountedDevices, 'mountsOf'>;
}

export interface BuiltinAnswer {
  /** An OCF exit code. */
  readonly exitCode: number;
  /** One sentence for the operator that explains a failure or a partial success; otherwise empty. */
  readonly exitReason: string;
}

/**
 * Thrown by a built-in agent when the host is in an unusual state that the agent does not handle. The operation then
 * falls back to the OCF script (`io/hand-over.ts`). The message says what is unusual. An `Unresponsive` error from
 * `host/host-files.ts` has the same effect.
 */
export class UnusualHostState extends Error {
  override readonly name = 'UnusualHostState';
}

export interface BuiltinAgent {
  /** The programs that its start or stop needs, although its monitor does not. A launch check runs each with `-V`. */
  readonly programs?: readonly string[];
  /**
   * Runs the action. A rejection is reported as an OCF generic error with the error's message. Must settle soon after
   * `signal` is aborted.
   */
  run(call: BuiltinCall): Promise<BuiltinAnswer>;
}

/** A built-in agent that provides its own metadata, because it has no OCF script on the host. */
export interface DescribedAgent extends BuiltinAgent {
  readonly metadata: AgentMetadata;
}

export const ocfAnswer = (exitCode: number, exitReason = ''): BuiltinAnswer => ({ exitCode, exitReason });

/**
 * Polls the condition every few milliseconds for at most `limitMs`, and returns whether it became true. Rejects if
 * `signal` is aborted.
 */
export async function pollUntil(
  condition: () => boolean | Promise<boolean>,
  limitMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  for (let [waitedMs, pauseMs] = [0, 1]; ; pauseMs = Math.min(2 * pauseMs, 20)) {
    if (await condition()) return true;
    if (waitedMs >= limitMs) return false;
    signal.throwIfAborted();
    const next = Math.min(pauseMs, limitMs - waitedMs);
    await new Promise((resolve) => setTimeout(resolve, next));
    waitedMs += next;
  }
}
