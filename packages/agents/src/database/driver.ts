/**
 * The interface of a database's driver. A driver knows how to talk to one kind of server, and decides nothing.
 * `local-database.ts` has the steps that all servers share, and never overlaps two calls, except `copy` with the others.
 *
 * Every method throws an `Error` with the server's message if it fails, and settles soon after `call.signal` is aborted.
 */
import type { HostPrograms } from '../builtin/builtin-agent.ts';
import type { AgentMetadata, ParameterDescription } from '../core/agent-metadata.ts';
import type { DatabaseContext, PrimaryFacts, RebuildProgress, ReplicaFacts, SilentFacts } from './database-contract.ts';

/** The exit code of a start that only a new copy of the data can repair. The status then offers the rebuild. */
export const NEEDS_COPY = 90;

/** A failure that has an OCF exit code other than the generic one. */
export class DriverError extends Error {
  override readonly name = 'DriverError';
  readonly exitCode: number;

  constructor(exitCode: number, message: string) {
    super(message);
    this.exitCode = exitCode;
  }
}

export interface DriverCall extends DatabaseContext {
  readonly signal: AbortSignal;
  readonly timeoutMs: number;
  /** Start the server with `runAsResource`, which puts it into the resource's cgroup. */
  readonly programs: Pick<HostPrograms, 'runAsResource'>;
}

/** Where a server keeps its files, and how to recognize its processes. */
export interface ServerLayout {
  /** The data directory, which is also the working directory of the server's processes. */
  readonly directory: string;
  /** The user that owns the data. */
  readonly user: string;
  readonly pidFile: string;
  /** The names of its processes in `/proc/PID/comm`. */
  readonly processNames: readonly string[];
  /** Requests a prompt, clean shutdown. */
  readonly stopSignal: NodeJS.Signals;
}

export interface DatabaseServer {
  /** Throws a {@link DriverError} if the parameters do not say where the data is. */
  layout(): Promise<ServerLayout>;
  /** Throws a {@link DriverError} if a parameter, a program or a setting rules out a start. */
  validate(): Promise<void>;
  /** Returns {@link FileFacts.data}. Needs no server. */
  identifyData(): Promise<string | null>;
  /** Asks the running server. Starts no process while its session lasts. `unused` need not consider Nyx's own marks. */
  observe(call: DriverCall): Promise<PrimaryFacts | ReplicaFacts | SilentFacts>;
  /** Starts the server as a read-only replica with the link `none`, whatever it was before, and waits until it answers. */
  start(call: DriverCall): Promise<void>;
  /** Runs before the stop signal, for example to keep waiting commits from being acknowledged. A failure is ignored. */
  prepareStop(call: DriverCall): Promise<void>;
  /** Returns once the replica has applied all that it has received. Resumes the applying if it was paused. */
  applyReceived(call: DriverCall): Promise<void>;
  /** Makes the replica a synchronous primary: it acknowledges no commit alone, not even for a moment. */
  promote(call: DriverCall): Promise<void>;
  /** Makes the primary a replica with the link `none`. It acknowledges no waiting commit that its replica lacks. */
  demote(call: DriverCall): Promise<void>;
  synchronize(call: DriverCall, isOn: boolean): Promise<void>;
  /** May restart the server. Data that cannot follow is no error of the call: `observe` reports the fault `history`. */
  follow(call: DriverCall, mayDiscard: boolean): Promise<void>;
  disconnect(call: DriverCall): Promise<void>;
  /** Asks the peer how much space a copy needs. Throws unless the peer is a primary. */
  sizeOfPrimary(call: DriverCall): Promise<number>;
  /** Fills the empty `directory` with data that can follow the peer without discarding anything. */
  copy(
    call: DriverCall,
    directory: string,
    onProgress: (copiedBytes: RebuildProgress['copiedBytes']) => void,
  ): Promise<void>;
  /** Ends the session with the server. The next call opens another. */
  close(): void;
}

export interface ServerSettings {
  readonly resource: string;
  readonly nodeName: string;
  /** With the defaults of the metadata, and with secrets resolved. */
  readonly parameters: Readonly<Record<string, string>>;
}

export interface DatabaseDriver {
  readonly metadata: AgentMetadata;
  /** Does no I/O. It is called again when the parameters change. */
  open(settings: ServerSettings): DatabaseServer;
}

/** Describes a parameter. One without a default is required, and an empty default makes it optional. */
export const driverParameter = (
  name: string,
  shortDescription: string,
  defaultValue?: string,
  type: ParameterDescription['type'] = 'string',
): ParameterDescription => ({
  name,
  shortDescription,
  type,
  required: defaultValue === undefined,
  defaultValue: defaultValue || null,
  deprecated: false,
  replacedBy: null,
  options: [],
});
