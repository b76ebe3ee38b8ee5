/**
 * Keeps an on-disk record of every running agent process, so that a manager restarted after a crash can find the agents
 * that are still running.
 *
 * A record is written before the process starts; the pid and start time are added right after. If the manager crashes
 * in between, the process is found by a marker in its environment. Records are stored under `/run`, so like the
 * processes they do not survive a reboot.
 *
 * The record of an interrupted operation lists the killed processes, and is kept until all of them have exited.
 */

import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { t } from '@nyx/foundation';
import { ensureOwnDirectorySync, replaceFileSync } from '@nyx/foundation/files';
import type { LeftoverOperation, OperationRequest } from '../contract.ts';
import {
  findSessionLeader,
  isSameProcessAlive,
  livingProcesses,
  type ProcessIdentity,
  processAgeMs,
  processIdentity,
  sendSignal,
} from '../host/process-identity.ts';

/** The environment variable that links an agent process to its record. */
export const OPERATION_MARKER = 'NYX_OPERATION';

const FORMAT = 1;
const SUFFIX = '.json';
const POLL_MS = 20;
const KILL_WAIT_MS = 5000;
/** Actions without side effects. It does not matter if their processes outlive the operation. */
const READ_ONLY_ACTIONS: ReadonlySet<string> = new Set(['monitor', 'validate-all', 'meta-data']);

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
  /** How long after its start the process may keep running without its manager. */
  readonly timeoutMs: number;
  readonly pid: number | null;
  readonly startTicks: number | null;
  /** The killed processes; set once the operation has been interrupted. */
  readonly killed?: readonly KilledProcess[];
}

/** The fields recorded for an operation of a resource agent or fence agent. */
export type RecordedOperation = Pick<OperationRequest, 'operationId' | 'resource' | 'agent' | 'action' | 'timeoutMs'>;

const pause = (durationMs: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, durationMs));

function isStoredOperation(value: unknown): value is StoredOperation {
  const stored = value as Partial<Record<keyof StoredOperation, unknown>> | null;
  const isNumberOrNull = (field: unknown): boolean => field === null || typeof field === 'number';
  return (
    typeof stored === 'object' &&
    stored?.format === FORMAT &&
    [stored.operationId, stored.resource, stored.agent, stored.action].every((field) => typeof field === 'string') &&
    typeof stored.timeoutMs === 'number' &&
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

const writeStored = (path: string, stored: StoredOperation): void => replaceFileSync(path, JSON.stringify(stored));

/** Thrown if an operation's record cannot be written. No process may be started without a record. */
export class RecordNotWritten extends Error {
  override readonly name = 'RecordNotWritten';
}

/** The on-disk record of one operation. */
export class RunRecord {
  /** The value of {@link OPERATION_MARKER} in the environment of the process. */
  readonly marker = randomUUID();
  readonly #path: string;
  #stored: StoredOperation;

  constructor(directory: string, request: RecordedOperation) {
    this.#path = join(directory, this.marker + SUFFIX);
    const { operationId, resource, agent, action, timeoutMs } = request;
    this.#stored = { format: FORMAT, operationId, resource, agent, action, timeoutMs, pid: null, startTicks: null };
    try {
      writeStored(this.#path, this.#stored);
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
      writeStored(this.#path, this.#stored);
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
  end({ marker, stored }: RunRecord, isInterrupted = false): void {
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
  async sweep(waitMs: number): Promise<LeftoverOperation[]> {
    const names = readdirSync(this.#directory).filter((name) => !this.#own.has(name));
    const swept = names.map((name) => (name.endsWith(SUFFIX) ? this.#sweepOne(name, waitMs) : this.#discard(name)));
    return (await Promise.all(swept)).filter((leftover) => leftover !== null);
  }

  async #discard(name: string): Promise<null> {
    if (name.endsWith('.new')) rmSync(join(this.#directory, name), { force: true });
    return null;
  }

  async #sweepOne(name: string, waitMs: number): Promise<LeftoverOperation | null> {
    const stored = readStored(join(this.#directory, name));
    const identity = stored && !stored.killed ? await identify(stored, name.slice(0, -SUFFIX.length)) : null;
    let killed = stored?.killed?.filter(isAlive) ?? [];
    let outcome: LeftoverOperation['outcome'] = identity ? 'finished' : 'gone';
    if (
      stored &&
      identity &&
      !(await exitWithin([identity], Math.min(waitMs, stored.timeoutMs - processAgeMs(identity))))
    ) {
      killed = [...killGroup(identity.pid)];
      outcome = 'killed';
    }
    if (!(await exitWithin(killed, KILL_WAIT_MS))) outcome = 'stuck';
    this.#retire(name, stored, killed.filter(isAlive));
    if (!stored) return null;
    const { operationId, resource, agent, action } = stored;
    return { operationId, resource, agent, action, pid: (identity ?? killed[0])?.pid ?? null, outcome };
  }
}

function readStored(path: string): StoredOperation | null {
  try {
    const value: unknown = JSON.parse(readFileSync(path, 'utf8'));
    return isStoredOperation(value) ? value : null;
  } catch {
    return null;
  }
}

/** Returns the process that a record refers to, or `null` if it is no longer running. */
async function identify(stored: StoredOperation, marker: string): Promise<ProcessIdentity | null> {
  if (stored.pid === null || stored.startTicks === null) return findSessionLeader(OPERATION_MARKER, marker);
  return isSameProcessAlive(stored.pid, stored.startTicks) ? processIdentity(stored.pid) : null;
}

async function exitWithin(processes: readonly KilledProcess[], limitMs: number): Promise<boolean> {
  for (let waitedMs = 0; processes.some(isAlive); waitedMs += POLL_MS) {
    if (waitedMs >= limitMs) return false;
    await pause(POLL_MS);
  }
  return true;
}
