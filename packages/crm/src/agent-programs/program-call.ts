/** Types for a call of a Pacemaker-compatible command and its result. The other files here implement the commands. */

import type { ClusterCommand } from '@nyx/contract';
import type { ClusterModel, Simulation } from '@nyx/scheduler';
import type { AttributeChange } from '../replicated/messages/messages.ts';
import type { AttributeTable } from '../replicated/state/agent-attributes.ts';

export interface ProgramCall {
  /** The command name, such as `crm_attribute`. */
  readonly program: string;
  readonly words: readonly string[];
  /** The calling agent's `OCF_RESOURCE_INSTANCE`, or an empty string if it is not set. */
  readonly resource: string;
}

export interface ProgramAnswer {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Set if Nyx does not support the call (exit code 64): the program and the problem, as one line of English. */
  readonly refusal?: string;
}

/** The manager operations that the commands use. A rejected request throws a `NyxError`. */
export interface ProgramCluster {
  readonly self: { readonly name: string; readonly id: number };
  readonly name: string;
  /** Returns this node's view of the cluster. Waits briefly if the node has no cluster state yet. */
  known(): Promise<KnownCluster>;
  /** Writes attributes. Resolves once the new values can be read on this node. */
  write(changes: readonly AttributeChange[]): Promise<void>;
  submit(command: ClusterCommand): Promise<unknown>;
  /**
   * Like `submit`, but waits up to ten minutes until this partition may make changes, that is, until lost nodes have
   * been fenced.
   */
  submitWithRetry(command: ClusterCommand): Promise<unknown>;
  /** Resolves once the node is confirmed as fenced, or at once if it was fenced within the last `toleranceMs`. */
  fence(node: string, toleranceMs: number): Promise<void>;
  /** Returns the pending fencing actions and the past ones that are still in the event log, newest first. */
  fencingRecords(): readonly FencingRecord[];
  /** Returns the actions that the scheduler would take now. */
  plan(): Promise<Simulation>;
}

export interface FencingRecord {
  readonly target: string;
  readonly action: string;
  /** The node that executed or is executing the action, or null if none has been chosen yet. */
  readonly by: string | null;
  readonly state: 'pending' | 'success' | 'failed';
  /** When the action ended or, if it is pending, when it was first requested (ISO 8601). */
  readonly at: string;
}

export interface KnownCluster {
  readonly model: ClusterModel;
  readonly attributes: AttributeTable;
}

/** Makes the command exit with a nonzero code and print the message. */
export class ProgramFailure extends Error {
  readonly exitCode: number;

  constructor(exitCode: number, message: string) {
    super(message);
    this.exitCode = exitCode;
  }
}

export type AgentProgram = (call: ProgramCall, cluster: ProgramCluster) => Promise<string> | string;
