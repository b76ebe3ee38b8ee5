/**
 * Keeps an on-disk record of every running agent process, so that a manager restarted after a crash can find the agents
 * that are still running.
 *
 * A record is written before the process starts; the pid and start time are added right after. If the manager crashes
 * in between, the process is found by a marker in its environment. Records are stored under `/run`, so like the
 * processes they do not survive a reboot.
 *
 * A record is one line of JSON. The shell around an agent script appends the exit status (`agent-process.ts`).
 *
 * The record of an interrupted operation lists the killed processes, and is kept until all of them have exited.
 */

import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { hasNewerFormat, t } from '@nyx/foundation';
import { ensureOwnDirectorySync, replaceFileSync } from '@nyx/foundation/files';
import type { OperationRequest } from '../contract.ts';
import {
  exitOf,
  findSessionLeader,
  isSameProcessAlive,
  livingProcesses,
  type ProcessIdentity,
  processIdentity,
  sendSignal,
} from '../host/process-identity.ts';

/** The environment variable that links an agent process to its record. */
export const OPERATION_MARKER = 'NYX_OPERATION';

const FORMAT = 1;
const SUFFIX = '.json';
/** How long the sweep waits for a process that may finish, but whose operation is not resumed. */
const SWEEP_MS = 30_000;
const KILL_WAIT_MS = 5000;
/** Actions without side effects. It does not matter if their processes outlive the operation. */
export const READ_ONLY_ACTIONS: ReadonlySet<string> = new Set(['monitor', 'validate-all', 'meta-data']);

type KilledProcess = Pick<ProcessIdentity, 'pid' | 'startTicks'>;

/** An interrupted operation, and one of its processes that has not exited. */
export interface UnfinishedOperation {
  readonly action: string;
  readonly pid: number;
}

interface StoredOperation {
  readonly format: number;
  readonly operationId: string;
  readonly resource: string;
  readonly agent: string;
  readonly action: string;
  /** Until when the process may keep running without its manager, on the host's monotonic clock. */
  readonly deadlineMs: number;
  readonly pid: number | null;
  readonly startTicks: number | null;
  /** The killed processes; set once the operation has been interrupted. */
  readonly killed?: readonly KilledProcess[];
}

/** The fields recorded for an operation of a resource agent or fence agent. */
export type RecordedOperation = Pick<OperationRequest, 'operationId' | 'resource' | 'agent' | 'action' | 'timeoutMs'>;

/** The record of an operation that a previous manager began. */
export interface InheritedRecord extends Pick<RunRecord, 'marker' | 'stored'> {
  /** Its process, if that was still running during the sweep. */
  readonly process: ProcessIdentity | null;
  /** The time until its timeout; negative once that has expired. */
  remainingMs(): number;
  /** The exit status of its agent script, or `null` if none is recorded. */
  exitStatus(): number | null;
}

const hostClockMs = (): number => Number(process.hrtime.bigint()) / 1e6;

function isStoredOperation(value: unknown): value is StoredOperation {
  const stored = value as Partial<Record<keyof StoredOperation, unknown>> | null;
  const isNumberOrNull = (field: unknown): boolean => field === null || typeof field === 'number';
  return (
    typeof stored === 'object' &&
    stored?.format === FORMAT &&
    [stored.operationId, stored.resource, stored.agent, stored.action].every((field) => typeof field === 'string') &&
    typeof stored.deadlineMs === 'number' &&
    isNumberOrNull(stored.pid) &&
    isNumberOrNull(stored.startTicks) &&
    (stored.killed === undefined || Array.isArray(stored.killed))
  );
}

const isAlive = ({ pid, startTicks }: KilledProcess): boolean => isSameProcessAlive(pid, startTicks);

/** Kills the process group, and returns its members that have not exited yet. */
function killGroup(pid: number): readonly KilledProcess[] {
  if (!sendSignal(-pid, 'SIGKILL')) return [];
  return livingProcesses()
    .filter(({ groupId }) => groupId === pid)
    .map(({ pid: member, startTicks }) => ({ pid: member, startTicks }));
}

const writeStored = (path: string, stored: StoredOperation): void =>
  replaceFileSync(path, `${JSON.stringify(stored)}\n`);

/** Thrown if an operation's record cannot be written. No process may be started without a record. */
export class RecordNotWritten extends Error {
  override readonly name = 'RecordNotWritten';
}

/** The on-disk record of one operation. */
export class RunRecord {
  /** The value of {@link OPERATION_MARKER} in the environment of the process. */
  readonly marker: string = randomUUID();
  readonly path: string;
  #stored: StoredOperation;

  constructor(directory: string, request: RecordedOperation) {
    this.path = join(directory, this.marker + SUFFIX);
    const { operationId, resource, agent, action, timeoutMs } = request;
    const deadlineMs = hostClockMs() + timeoutMs;
    this.#stored = { format: FORMAT, operationId, resource, agent, action, deadlineMs, pid: null, startTicks: null };
    try {
      writeStored(this.path, this.#stored);
    } catch (cause) {
      const { code = String(cause) } = cause as NodeJS.ErrnoException;
      throw new RecordNotWritten(t`cannot write to ${directory} (${code})`, { cause });
    }
  }

  get stored(): StoredOperation {
    return this.#stored;
  }

  started(pid: number): void {
    this.#stored = { ...this.#stored, pid, startTicks: processIdentity(pid)?.startTicks ?? null };
    try {
      writeStored(this.path, this.#stored);
    } catch {
      // The process is already running, so the operation must go on. A restarted manager finds it by its marker.
    }
  }
}

export class OperationRecords {
  readonly #directory: string;
  readonly #own = new Set<string>();
  /** The records of interrupted operations, by file name. */
  readonly #interrupted = new Map<string, StoredOperation>();
  /** By operation ID. */
  readonly #inherited = new Map<string, InheritedRecord>();

  constructor(directory: string) {
    this.#directory = directory;
    ensureOwnDirectorySync(directory);
  }

  /** Records that `request` is about to run. Throws {@link RecordNotWritten} if that fails. */
  begin(request: RecordedOperation): RunRecord {
    const record = new RunRecord(this.#directory, request);
    this.#own.add(record.marker + SUFFIX);
    return record;
  }

  /**
   * Ends the record of an operation. `isInterrupted` means that its process did not exit on its own: the rest of the
   * process group is then killed, and the operation stays {@link unfinished} until all members have exited.
   */
  end({ marker, stored }: RunRecord | InheritedRecord, isInterrupted = false): void {
    this.#inherited.delete(stored.operationId);
    this.#retire(marker + SUFFIX, stored, isInterrupted && stored.pid !== null ? killGroup(stored.pid) : []);
  }

  /**
   * Returns an interrupted operation on the resource that can still take effect, or `null`. Includes operations found
   * by the startup sweep.
   */
  unfinished(resource: string): UnfinishedOperation | null {
    for (const [name, stored] of this.#interrupted) {
      const survivor = stored.killed?.find(isAlive);
      if (!survivor) this.#retire(name, stored, []);
      else if (stored.resource === resource) return { action: stored.action, pid: survivor.pid };
    }
    return null;
  }

  /**
   * Removes the operation's on-disk record, unless some of its killed processes have not exited yet and can still
   * change the resource.
   */
  #retire(name: string, stored: StoredOperation | null, killed: readonly KilledProcess[]): void {
    const path = join(this.#directory, name);
    if (stored === null || killed.length === 0 || READ_ONLY_ACTIONS.has(stored.action)) {
      this.#interrupted.delete(name);
      this.#own.delete(name);
      rmSync(path, { force: true });
      return;
    }
    this.#interrupted.set(name, { ...stored, killed });
    this.#own.add(name);
    try {
      writeStored(path, { ...stored, killed });
    } catch {
      // Ignore a failure to update the operation record (/run may be full). The earlier version remains, and lets a
      // restarted manager find the agent's main process.
    }
  }

  /** See {@link AgentExecutor.sweepLeftovers}. Skips the records of this manager's own operations. */
  async sweep(spared: readonly string[]): Promise<readonly string[]> {
    const names = readdirSync(this.#directory).filter((name) => !this.#own.has(name));
    for (const name of names) if (name.endsWith('.new')) rmSync(join(this.#directory, name), { force: true });
    const ids = new Set(spared);
    await Promise.all(names.filter((name) => name.endsWith(SUFFIX)).map((name) => this.#sweepOne(name, ids)));
    return [...this.#inherited.keys()];
  }

  /** Returns the record of an operation that the sweep has spared. It stays on disk until {@link end}. */
  inherited(operationId: string): InheritedRecord | undefined {
    return this.#inherited.get(operationId);
  }

  async #sweepOne(name: string, spared: ReadonlySet<string>): Promise<void> {
    const path = join(this.#directory, name);
    const { stored, isNewer } = readRecord(path);
    if (isNewer) return;
    if (!stored || stored.killed) return this.#retire(name, stored, stored?.killed?.filter(isAlive) ?? []);
    const marker = name.slice(0, -SUFFIX.length);
    const found = await identify(stored, marker);
    const remainingMs = (): number => stored.deadlineMs - hostClockMs();
    if (spared.has(stored.operationId)) {
      this.#own.add(name);
      this.#inherited.set(stored.operationId, {
        marker,
        stored: { ...stored, pid: found?.pid ?? null },
        process: found,
        remainingMs,
        exitStatus: () => readRecord(path).exitStatus,
      });
      return;
    }
    const waitMs = READ_ONLY_ACTIONS.has(stored.action) ? 0 : Math.min(SWEEP_MS, remainingMs());
    const killed = found && !(await exitOf([found], waitMs)) ? killGroup(found.pid) : [];
    await exitOf(killed, KILL_WAIT_MS);
    this.#retire(name, stored, killed.filter(isAlive));
  }
}

interface ReadRecord {
  readonly stored: StoredOperation | null;
  readonly exitStatus: number | null;
  /** The record is from a later release. */
  readonly isNewer: boolean;
}

function readRecord(path: string): ReadRecord {
  try {
    const [json = '', status] = readFileSync(path, 'utf8').split('\n');
    const value: unknown = JSON.parse(json);
    const stored = isStoredOperation(value) ? value : null;
    return { stored, exitStatus: status ? Number(status) : null, isNewer: hasNewerFormat(json, FORMAT) };
  } catch {
    return { stored: null, exitStatus: null, isNewer: false };
  }
}

/** Returns the process that a record refers to, or `null` if it is no longer running. */
async function identify(stored: StoredOperation, marker: string): Promise<ProcessIdentity | null> {
  if (stored.pid === null || stored.startTicks === null) return findSessionLeader(OPERATION_MARKER, marker);
  return isSameProcessAlive(stored.pid, stored.startTicks) ? processIdentity(stored.pid) : null;
}
