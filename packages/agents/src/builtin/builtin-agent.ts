/**
 * What an agent that is part of Nyx provides. Built-in agents run within the manager and keep to the OCF's actions and exit codes. Those of the
 * provider `nyx` (`ocf:nyx:Mattermost`) exist nowhere else; others do what an agent of the field does, with fewer processes.
 */
import type { AgentMetadata } from '../core/agent-metadata.ts';
import type { MountedDevices } from '../io/mounted-devices.ts';

/** How a program of the host ended by itself. */
export interface ProgramEnd {
  readonly exitCode: number;
  readonly stdout: string;
  /** The line of its standard error that says what is wrong; empty where there is none. */
  readonly complaint: string;
}

/** The programs of the host, for one action. */
export interface HostPrograms {
  /** Runs a program to its end. Throws where it does not end by itself, and that is then how the action ended. */
  run(file: string, ...args: readonly string[]): Promise<ProgramEnd>;
  /** The same in the control group of the resource: what the program leaves running is the resource. */
  runAsResource(file: string, ...args: readonly string[]): Promise<ProgramEnd>;
  /** Starts a program that nobody waits for, and that is over by itself soon. */
  leave(file: string, ...args: readonly string[]): void;
  /** Kills the programs that earlier actions started with `leave`, and waits until they have exited. */
  endLeft(): Promise<void>;
  /** The processes in the control group of the resource; none where the host has no groups. */
  left(): readonly { readonly pid: number }[];
}

/** One action asked of a built-in agent. */
export interface BuiltinCall {
  readonly action: string;
  /** The instance's name. */
  readonly resource: string;
  readonly nodeName: string;
  readonly parameters: Readonly<Record<string, string>>;
  /** A directory for the agent's own state, which does not outlive the host's boot. */
  readonly stateDirectory: string;
  /** How long the action may take altogether. */
  readonly timeoutMs: number;
  /** Aborted when the time is up or the action is cancelled. */
  readonly signal: AbortSignal;
  readonly programs: HostPrograms;
  readonly devices: Pick<MountedDevices, 'mountsOf'>;
}

export interface BuiltinAnswer {
  /** An exit code of the OCF. */
  readonly exitCode: number;
  /** One sentence for people, of a failure or of a success that is not whole; empty where there is nothing to say. */
  readonly exitReason: string;
}

/**
 * Thrown by a built-in agent when the host is not in the plain state that the agent handles. The OCF script then runs the operation
 * (`io/hand-over.ts`). The message says what is unusual. An `Unresponsive` error from `io/host-files.ts` has the same effect.
 */
export class NotPlain extends Error {
  override readonly name = 'NotPlain';
}

export interface BuiltinAgent {
  /** Does the action. May reject, which is taken as a generic error with the error's message. It ends soon once `signal` is aborted. */
  run(call: BuiltinCall): Promise<BuiltinAnswer>;
}

/** One that describes itself, because nothing else on the host does. */
export interface DescribedAgent extends BuiltinAgent {
  readonly metadata: AgentMetadata;
}

/** The provider of agents that exist nowhere else. */
export const BUILTIN_PROVIDER = 'nyx';

export const ocfAnswer = (exitCode: number, exitReason = ''): BuiltinAnswer => ({ exitCode, exitReason });

/** Looks every few milliseconds until `isSo`, for `limitMs` at most; says whether it became so. Rejects once `signal` is aborted. */
export async function becomes(
  isSo: () => boolean | Promise<boolean>,
  limitMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  for (let [waitedMs, pauseMs] = [0, 1]; ; pauseMs = Math.min(2 * pauseMs, 20)) {
    if (await isSo()) return true;
    if (waitedMs >= limitMs) return false;
    signal.throwIfAborted();
    const next = Math.min(pauseMs, limitMs - waitedMs);
    await new Promise((resolve) => setTimeout(resolve, next));
    waitedMs += next;
  }
}
