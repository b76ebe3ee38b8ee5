/**
 * Runs one agent process and enforces its timeout.
 *
 * The process gets its own session, normal scheduling priority and OOM score, optional stdin, and bounded output buffers. On timeout
 * its process group gets SIGTERM and, after a grace period, SIGKILL. SIGTERM comes shortly before the timeout, or
 * exactly at it if the agent knows its timeout. The run ends when the process exits, not when its output closes,
 * because a daemon that it started may keep the pipes open forever.
 */

import { closeSync, constants, openSync, readSync } from 'node:fs';
import { Socket } from 'node:net';
import { constants as system } from 'node:os';
import { errorMessage, type MonotonicClock } from '@nyx/foundation';
import { readKernelFile, readKernelLink } from '../host/kernel-files.ts';
import { exitOf, hasOrdinaryScheduling, type ProcessIdentity, sendSignal } from '../host/process-identity.ts';
import type { OutputReader } from './agent-log.ts';
import type { PipePool } from './pipe-pool.ts';
import type { ProcessEnd, StartProcess } from './start-process.ts';

const GRACE_MAX_MS = 2000;
/** How long to wait for a process to exit after SIGKILL before reporting it as stuck. */
const KILL_WAIT_MS = 5000;
/** Output beyond this size is read slowly, so that an agent that prints endlessly cannot keep the manager busy. */
const EAGER_BYTES_MAX = 1 << 20;
const SLOW_READ_MS = 10;
const DRAIN_BYTES_MAX = 1 << 20;
const READ_BYTES = 65_536;
const DEFAULT_OUTPUT_BYTES_MAX = 65_536;
const NO_OUTPUT = new Uint8Array();

/**
 * The shell gives up the manager's protection from the OOM killer, joins the cgroup and then execs the agent. So neither
 * the agent nor its service ever runs with that protection, or outside the cgroup.
 */
const PREPARING_SCRIPT = '{ echo 0 >/proc/self/oom_score_adj; echo 0 >"$0"; } 2>/dev/null; exec "$@"';

/**
 * This shell stays the agent's parent, so that the agent can outlive the manager. It keeps the read ends of the output
 * pipes open, or the agent's next line would kill it with SIGPIPE. It appends the exit status to a file, because the next
 * manager cannot wait for a process that is not its child. After SIGTERM, the first status in the file is that signal's.
 */
const RECORDING_SCRIPT = `trap 'echo 143 >>"$0"' TERM
exec 5>&2 2>/dev/null
command exec 3</proc/self/fd/1 4</proc/self/fd/5
(exec "$@" 2>&5 3<&- 4<&- 5>&-)
set -- $?
echo $1 >>"$0"
exit $1`;

export interface AgentProcessRequest {
  readonly file: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** The text for the process's stdin. If omitted, stdin is `/dev/null`. */
  readonly input?: string;
  readonly timeoutMs: number;
  /**
   * True if the agent knows its timeout and may use all of it; such agents escalate to a forced stop shortly before the
   * timeout. The grace period then begins after the timeout.
   */
  readonly knowsTimeout?: boolean;
  readonly stdoutBytesMax?: number;
  /** Called for stdout and for stderr. Each reader gets all output of its stream as it arrives. */
  readonly openReader?: () => OutputReader;
  /** The `cgroup.procs` file of the cgroup for the process and all its descendants. */
  readonly joinGroup?: string;
  /** Lets the process outlive the manager. Its exit status is appended to this file, as a shell reports it. */
  readonly statusFile?: string;
}

/** How the process ended. `stuck` means that it survived SIGKILL. */
export type AgentProcessEnd =
  | { readonly kind: 'exited'; readonly exitCode: number }
  | { readonly kind: 'signalled'; readonly signal: string }
  | { readonly kind: 'timed-out'; readonly stuck: boolean }
  | { readonly kind: 'cancelled'; readonly stuck: boolean }
  | { readonly kind: 'not-started'; readonly reason: string };

export interface AgentProcessOutcome {
  readonly end: AgentProcessEnd;
  readonly stdout: Uint8Array;
  readonly stderr: Uint8Array;
  readonly durationMs: number;
}

/** The dependencies needed to run an agent process. */
export interface AgentProcessContext {
  readonly pipes: PipePool;
  readonly startProcess: StartProcess;
  readonly clock: MonotonicClock;
}

/** A running agent process. */
export interface AgentProcess {
  readonly outcome: Promise<AgentProcessOutcome>;
  /** Sends SIGTERM, then SIGKILL after a grace period. */
  cancel(): void;
}

const ORDINARY_SCHEDULING = ['chrt', '--other', '0'];

function commandLine(request: AgentProcessRequest): [file: string, args: string[]] {
  const command = [...(hasOrdinaryScheduling() ? [] : ORDINARY_SCHEDULING), request.file, ...request.args];
  // A command without a path, such as `ip` or `systemctl`, does the manager's own work and leaves no process behind.
  const losesProtection = request.file.includes('/') && Number(readKernelFile('/proc/self/oom_score_adj')) !== 0;
  if (losesProtection || request.joinGroup !== undefined)
    command.unshift('/bin/sh', '-c', PREPARING_SCRIPT, request.joinGroup ?? '/dev/null');
  if (request.statusFile !== undefined) command.unshift('/bin/sh', '-c', RECORDING_SCRIPT, request.statusFile);
  const [file = request.file, ...args] = command;
  return [file, args];
}

/** Interprets an exit status as a shell reports it: 128 plus the signal's number, if a signal killed the process. */
export function endOfShellStatus(status: number): AgentProcessEnd {
  const [signal] = Object.entries(system.signals).find(([, number]) => status === 128 + number) ?? [];
  return signal === undefined ? { kind: 'exited', exitCode: status } : { kind: 'signalled', signal };
}

/** The child's stdout or stderr, of which a bounded tail is kept. */
class CapturedStream {
  readonly tail: OutputTail;
  readonly #fd: number;
  readonly #socket: Socket;
  readonly #reader: OutputReader | undefined;
  #byteCount = 0;
  #slowRead: NodeJS.Timeout | null = null;

  constructor(readFd: number, bytesMax: number, reader?: OutputReader) {
    this.#reader = reader;
    this.tail = new OutputTail(bytesMax);
    this.#fd = readFd;
    this.#socket = new Socket({ fd: readFd, readable: true, writable: false });
    this.#socket.on('error', () => {});
    this.#socket.on('data', (chunk: Buffer) => {
      this.#add(chunk);
      this.#byteCount += chunk.length;
      if (this.#byteCount <= EAGER_BYTES_MAX) return;
      this.#socket.pause();
      this.#slowRead = setTimeout(() => this.#socket.resume(), SLOW_READ_MS);
    });
  }

  /**
   * Reads the output that the process wrote before it exited, without waiting for other processes that have the pipe
   * open.
   */
  drainAndClose(): void {
    if (!this.#socket.destroyed) this.#drain();
    if (this.#slowRead) clearTimeout(this.#slowRead);
    this.#reader?.end();
  }

  #add(chunk: Uint8Array): void {
    this.tail.add(chunk);
    this.#reader?.add(chunk);
  }

  #drain(): void {
    this.#socket.pause();
    // Reading emits the data that a paused socket has buffered.
    while (this.#socket.readableLength > 0) this.#socket.read();
    const buffer = Buffer.allocUnsafe(READ_BYTES);
    try {
      for (let drained = 0; drained < DRAIN_BYTES_MAX;) {
        const byteCount = readSync(this.#fd, buffer);
        if (byteCount === 0) break;
        this.#add(buffer.subarray(0, byteCount));
        drained += byteCount;
      }
    } catch {
      // EAGAIN: the pipe is empty. Any remaining writer is another process, such as a daemon that the agent started.
    }
    this.#socket.destroy();
  }
}

/** Waits for a process to exit and enforces its timeout. */
class RunningProcess implements AgentProcess {
  readonly outcome: Promise<AgentProcessOutcome>;
  readonly #pid: number | undefined;
  readonly #streams: readonly CapturedStream[];
  readonly #isRecorded: boolean;
  readonly #clock: MonotonicClock;
  readonly #startedMs: number;
  readonly #timers = new Set<NodeJS.Timeout>();
  #ending: 'timed-out' | 'cancelled' | null = null;
  #settle: (outcome: AgentProcessOutcome) => void = () => {};

  constructor(
    pid: number | undefined,
    ended: Promise<ProcessEnd>,
    startedMs: number,
    streams: readonly CapturedStream[],
    {
      timeoutMs,
      knowsTimeout = false,
      statusFile,
    }: Pick<AgentProcessRequest, 'timeoutMs' | 'knowsTimeout' | 'statusFile'>,
    surroundings: AgentProcessContext,
  ) {
    this.#streams = streams;
    this.#isRecorded = statusFile !== undefined;
    this.#clock = surroundings.clock;
    this.#startedMs = startedMs;
    this.outcome = new Promise((resolve) => {
      this.#settle = resolve;
    });
    this.#pid = pid;
    void ended.then((end) => this.#ended(end));
    const graceMs = Math.min(GRACE_MAX_MS, timeoutMs / 10);
    this.#after(knowsTimeout ? timeoutMs : timeoutMs - graceMs, () => this.#terminate('timed-out', graceMs));
  }

  cancel(): void {
    if (this.#timers.size > 0) this.#terminate('cancelled', GRACE_MAX_MS);
  }

  #after(delayMs: number, act: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      act();
    }, delayMs);
    this.#timers.add(timer);
  }

  #terminate(ending: 'timed-out' | 'cancelled', graceMs: number): void {
    const pid = this.#pid;
    if (pid === undefined || this.#ending !== null) return;
    this.#ending = ending;
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers.clear();
    sendSignal(-pid, 'SIGTERM');
    this.#after(graceMs, () => {
      sendSignal(-pid, 'SIGKILL');
      this.#after(KILL_WAIT_MS, () => this.#finish({ kind: ending, stuck: true }));
    });
  }

  #ended(end: ProcessEnd): void {
    if (end.error !== null) this.#finish(notStarted(end.error));
    else if (this.#ending !== null) {
      // The operation timed out or was canceled, so kill the rest of the process group too.
      if (this.#pid !== undefined) sendSignal(-this.#pid, 'SIGKILL');
      this.#finish({ kind: this.#ending, stuck: false });
    } else if (end.exitCode === null) this.#finish({ kind: 'signalled', signal: end.signal ?? 'unknown' });
    else this.#finish(this.#isRecorded ? endOfShellStatus(end.exitCode) : { kind: 'exited', exitCode: end.exitCode });
  }

  #finish(end: AgentProcessEnd): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers.clear();
    for (const stream of this.#streams) stream.drainAndClose();
    const [stdout = NO_OUTPUT, stderr = NO_OUTPUT] = this.#streams.map(({ tail }) => tail.bytes());
    this.#settle({ end, stdout, stderr, durationMs: this.#clock.nowMs() - this.#startedMs });
  }
}

const notStarted = (error: unknown): AgentProcessEnd => ({ kind: 'not-started', reason: errorMessage(error) });

function neverRan(end: AgentProcessEnd): AgentProcess {
  return { outcome: Promise.resolve({ end, stdout: NO_OUTPUT, stderr: NO_OUTPUT, durationMs: 0 }), cancel() {} };
}

/**
 * Starts the process. Never rejects: a failure to start is reported in the outcome. `onStarted` is called as soon as
 * the pid is known.
 */
export async function startAgentProcess(
  request: AgentProcessRequest,
  surroundings: AgentProcessContext,
  onStarted: (pid: number) => void = () => {},
): Promise<AgentProcess> {
  const { pipes } = surroundings;
  const childFds: number[] = [];
  const streams: CapturedStream[] = [];
  try {
    const capture = async (bytesMax: number): Promise<[stream: CapturedStream, writeFd: number]> => {
      const pipe = await pipes.openOutput();
      const stream = new CapturedStream(pipe.readFd, bytesMax, request.openReader?.());
      childFds.push(pipe.writeFd);
      streams.push(stream);
      return [stream, pipe.writeFd];
    };
    const [stdout, stdoutFd] = await capture(request.stdoutBytesMax ?? DEFAULT_OUTPUT_BYTES_MAX);
    const [stderr, stderrFd] = await capture(DEFAULT_OUTPUT_BYTES_MAX);
    const stdinFd = request.input === undefined ? null : pipes.openInput(request.input);
    if (stdinFd !== null) childFds.push(stdinFd);
    const [file, args] = commandLine(request);
    const command = { file, args, environment: request.environment, stdinFd, stdoutFd, stderrFd };
    const { promise: ended, resolve: onEnd } = Promise.withResolvers<ProcessEnd>();
    const startedMs = surroundings.clock.nowMs();
    const pid = await surroundings.startProcess(command, onEnd);
    const running = new RunningProcess(pid, ended, startedMs, [stdout, stderr], request, surroundings);
    if (pid !== undefined) onStarted(pid);
    return running;
  } catch (error) {
    for (const stream of streams) stream.drainAndClose();
    return neverRan(notStarted(error));
  } finally {
    for (const fd of childFds) closeSync(fd);
  }
}

/**
 * Enforces the remaining timeout of a process that a previous manager started. Any exit of its own is reported as code 0;
 * its `statusFile` has the real one. Its output is read again, and is discarded if `openReader` is `null`.
 */
export function adoptAgentProcess(
  process: ProcessIdentity,
  remainingMs: number,
  openReader: (() => OutputReader) | null,
  surroundings: AgentProcessContext,
): AgentProcess {
  const pathOf = (fd: number) => `/proc/${process.pid}/fd/${fd}` as const;
  // Only the recording shell holds read ends. A command of a built-in agent has other files at these descriptors.
  const isRecorded = readKernelLink(pathOf(3)) === readKernelLink(pathOf(1));
  const streams = (isRecorded ? [3, 4] : []).map(pathOf).flatMap((path) => {
    try {
      const readFd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
      return [new CapturedStream(readFd, openReader ? DEFAULT_OUTPUT_BYTES_MAX : 0, openReader?.())];
    } catch {
      // The process has just exited.
      return [];
    }
  });
  const ended = exitOf([process]).then(() => ({ error: null, exitCode: 0, signal: null }));
  const limits = { timeoutMs: Math.max(0, remainingMs), knowsTimeout: true };
  return new RunningProcess(process.pid, ended, surroundings.clock.nowMs(), streams, limits, surroundings);
}

/** Keeps only the last bytes of a stream, which bounds the memory that an agent's output can use. */
class OutputTail {
  readonly #bytesMax: number;
  readonly #chunks: Uint8Array[] = [];
  #byteCount = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  add(chunk: Uint8Array): void {
    // Copy the chunk, because the caller may reuse its buffer.
    this.#chunks.push(Uint8Array.from(chunk));
    this.#byteCount += chunk.length;
    let oldest = this.#chunks[0];
    while (oldest && this.#byteCount - oldest.length >= this.#bytesMax) {
      this.#chunks.shift();
      this.#byteCount -= oldest.length;
      oldest = this.#chunks[0];
    }
  }

  bytes(): Uint8Array {
    return Buffer.concat(this.#chunks).subarray(-this.#bytesMax);
  }
}
