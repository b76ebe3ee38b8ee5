/**
 * Terminates and restarts supervised processes.
 *
 * A process is identified by its PID and start time, so a process that reuses the PID is never signaled. Its
 * executable, arguments, working directory, environment and user are read from /proc at registration. A program
 * without a {@link ProgramStarter} is restarted as a child of the ring process, in its own session, so it survives the ring.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync, readlinkSync } from 'node:fs';
import { errorMessage, NyxError } from '@nyx/foundation';

const WATCH_MS = 50;
/** Index of `starttime` in /proc/PID/stat, counted from the field after the command name. */
const START_FIELD = 19;

/** With `retry`, the program is not running, and the ring tries again after its backoff. */
export type StartOutcome =
  | { readonly type: 'started'; readonly processId: number }
  | { readonly type: 'retry' }
  | { readonly type: 'declined'; readonly reason: string };

/** Restarts one program through the service manager to which it belongs. No method rejects. */
export interface ProgramStarter {
  /** Called before the ring terminates the running process. Resolves to the first signal to send. */
  beforeTermination(): Promise<NodeJS.Signals>;
  /** Starts nothing once `isWanted` returns false. */
  start(isWanted: () => boolean): Promise<StartOutcome>;
}

/** Resolves to `null` if the ring may start the program itself. Rejects with the reason if it cannot be restarted. */
export type FindStarter = (processId: number) => Promise<ProgramStarter | null>;

/** Everything needed to identify a process and start it again. */
interface ProcessImage {
  readonly processId: number;
  /** The process's start time, in clock ticks since boot. */
  readonly startedAt: string;
  readonly program: string;
  readonly argv: readonly string[];
  readonly directory: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly userId: number;
  readonly groupId: number;
  readonly starter: ProgramStarter | null;
}

export interface ProcessEvents {
  /** Called when the process has exited, possibly more than once. `processId` is `null` if the process was unknown. */
  onEnded(name: string, processId: number | null): void;
  onRestarted(name: string, processId: number): void;
  onRestartFailed(name: string, reason: string): void;
  onRestartDeclined(name: string, reason: string): void;
}

export class ProcessControl {
  readonly #events: ProcessEvents;
  readonly #images = new Map<string, ProcessImage>();
  readonly #watches = new Map<string, NodeJS.Timeout>();

  constructor(events: ProcessEvents) {
    this.#events = events;
  }

  /** Records how the process was started. Throws `NYX_RING_REQUEST_INVALID` if that cannot be read from /proc. */
  remember(name: string, processId: number, starter: ProgramStarter | null): void {
    if (processId === process.pid) throw unusable(processId, 'the ring process cannot supervise itself');
    try {
      this.#images.set(name, { ...readImage(processId), starter });
    } catch (cause) {
      throw unusable(processId, (cause as NodeJS.ErrnoException).code ?? String(cause));
    }
  }

  /** Signals the process and calls `onEnded` once it has exited. */
  end(name: string, how: 'warn' | 'kill'): void {
    const image = this.#images.get(name);
    if (!image || !isThere(image)) {
      // Defer the callback, because the supervision state machine is still processing the current input.
      setImmediate(() => this.#events.onEnded(name, image?.processId ?? null));
      return;
    }
    if (how === 'kill') signal(image, 'SIGKILL');
    else if (image.starter) void image.starter.beforeTermination().then((first) => signal(image, first));
    else signal(image, 'SIGTERM');
    this.#watch(name, image);
  }

  /** Starts the program again. */
  restart(name: string): void {
    const image = this.#images.get(name);
    if (!image) {
      setImmediate(() => this.#events.onRestartFailed(name, 'the command line of the process is unknown'));
      return;
    }
    if (image.starter) {
      void this.#startThrough(image.starter, name, image);
      return;
    }
    let child: ChildProcess;
    try {
      child = startAgain(image);
    } catch (error) {
      // `spawn` throws some errors synchronously instead of emitting them.
      const reason = errorMessage(error);
      setImmediate(() => this.#events.onRestartFailed(name, reason));
      return;
    }
    child.once('error', (error) => {
      if (child.pid === undefined) this.#events.onRestartFailed(name, error.message);
    });
    child.unref();
    const { pid } = child;
    if (pid === undefined) return;
    this.#events.onRestarted(name, pid);
    this.#images.set(name, { ...image, processId: pid, startedAt: startOf(pid) });
    child.once('exit', () => this.#events.onEnded(name, pid));
  }

  forget(name: string): void {
    this.#images.delete(name);
    this.#stopWatch(name);
  }

  close(): void {
    this.#images.clear();
    for (const name of [...this.#watches.keys()]) this.#stopWatch(name);
  }

  async #startThrough(starter: ProgramStarter, name: string, image: ProcessImage): Promise<void> {
    // A registration or a later attempt replaces this copy, and so cancels this attempt.
    const attempt = { ...image };
    this.#images.set(name, attempt);
    const isWanted = (): boolean => this.#images.get(name) === attempt;
    const outcome = await starter.start(isWanted);
    if (!isWanted()) return;
    if (outcome.type === 'declined') return this.#events.onRestartDeclined(name, outcome.reason);
    if (outcome.type === 'retry') return this.#events.onEnded(name, null);
    const started = { ...image, processId: outcome.processId, startedAt: startOf(outcome.processId) };
    this.#images.set(name, started);
    this.#events.onRestarted(name, started.processId);
    this.#watch(name, started);
  }

  #watch(name: string, image: ProcessImage): void {
    this.#stopWatch(name);
    const timer = setInterval(() => {
      if (isThere(image)) return;
      this.#stopWatch(name);
      this.#events.onEnded(name, image.processId);
    }, WATCH_MS);
    this.#watches.set(name, timer);
  }

  #stopWatch(name: string): void {
    clearInterval(this.#watches.get(name));
    this.#watches.delete(name);
  }
}

function signal(image: ProcessImage, name: NodeJS.Signals): void {
  try {
    if (isThere(image)) process.kill(image.processId, name);
  } catch {
    // The process has just exited, or permission was denied. Polling shows whether it is still running.
  }
}

function startAgain(image: ProcessImage): ChildProcess {
  const isOther = process.getuid?.() === 0;
  return spawn(image.program, image.argv.slice(1), {
    argv0: image.argv[0] ?? image.program,
    cwd: image.directory,
    env: image.environment,
    detached: true,
    stdio: ['ignore', 'inherit', 'inherit'],
    ...(isOther ? { uid: image.userId, gid: image.groupId } : {}),
  });
}

const unusable = (processId: number, reason: string): NyxError =>
  new NyxError('NYX_RING_REQUEST_INVALID', `Cannot supervise process ${processId}: ${reason}.`);

/** Returns a process's state and start time. Throws if the process does not exist. */
function identityOf(processId: number): { readonly startedAt: string; readonly state: string } {
  const stat = readFileSync(`/proc/${processId}/stat`, 'latin1');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return { startedAt: fields[START_FIELD] ?? '', state: fields[0] ?? '' };
}

/** Returns a process's start time, or an empty string, which matches no process, if it has already exited. */
function startOf(processId: number): string {
  try {
    return identityOf(processId).startedAt;
  } catch {
    return '';
  }
}

/** True if this exact process is still running. A zombie does not count. */
function isThere({ processId, startedAt }: ProcessImage): boolean {
  try {
    const identity = identityOf(processId);
    return identity.startedAt === startedAt && identity.state !== 'Z' && identity.state !== 'X';
  } catch {
    return false;
  }
}

function readImage(processId: number): Omit<ProcessImage, 'starter'> {
  const at = `/proc/${processId}`;
  const listOf = (file: string): string[] => readFileSync(`${at}/${file}`, 'utf8').split('\0').slice(0, -1);
  const status = readFileSync(`${at}/status`, 'latin1');
  const idOf = (key: string): number => Number(new RegExp(`^${key}:\\s+\\d+\\s+(\\d+)`, 'm').exec(status)?.[1] ?? 0);
  const environment = listOf('environ').map((entry): [string, string] => {
    const [key = ''] = entry.split('=', 1);
    return [key, entry.slice(key.length + 1)];
  });
  const { startedAt } = identityOf(processId);
  return {
    processId,
    startedAt,
    program: readlinkSync(`${at}/exe`),
    argv: listOf('cmdline'),
    directory: readlinkSync(`${at}/cwd`),
    environment: Object.fromEntries(environment),
    userId: idOf('Uid'),
    groupId: idOf('Gid'),
  };
}
