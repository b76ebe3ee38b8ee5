/**
 * Starts processes with libc's `posix_spawn`.
 *
 * Node.js uses fork, which copies the manager's page tables for every agent. That costs five times as much and grows
 * with the manager's memory. `posix_spawn` shares the parent's memory until exec. Node.js does not track these
 * children, so this module reaps them on SIGCHLD.
 */
import { constants } from 'node:fs';
import { access } from 'node:fs/promises';
import { constants as osConstants } from 'node:os';
import { delimiter, join } from 'node:path';
import type { HostProcesses, Pipe, ProcessCommand, ProcessEnd, StartProcess } from '@nyx/agents';
import { type Availability, available, errorText, unavailable } from './availability.ts';
import { type CLibrary, cLibrary } from './c-library.ts';

// Constants from spawn.h. The buffer size covers libc's two opaque structures (80 and 336 bytes).
const STRUCTURE_BYTES = 512;
const SPAWN_SETSIGDEF = 0x04;
const SPAWN_SETSIGMASK = 0x08;
const SPAWN_SETSID = 0x80;
const SIGNAL_SET_BYTES = 128;
const WNOHANG = 1;
/** `O_CLOEXEC`, which is the same on all architectures that Node runs on under Linux. */
const CLOSE_ON_EXEC = 0o2000000;

const SIGNAL_NAMES = new Map(Object.entries(osConstants.signals).map(([name, number]) => [number, name]));

/** Decodes a `waitpid` status into an exit code or signal. */
function endOf(status: number): ProcessEnd {
  const signal = status & 0x7f;
  if (signal === 0) return { error: null, exitCode: (status >> 8) & 0xff, signal: null };
  return { error: null, exitCode: null, signal: SIGNAL_NAMES.get(signal) ?? `signal ${signal}` };
}

const failure = (code: string, file: string): Error =>
  Object.assign(new Error(`cannot start ${file}: ${code}`), { code });

/** Looks up a command name in PATH. Returns the name unchanged if it contains a slash or is not found. */
async function resolveFile({ file, environment }: ProcessCommand): Promise<string> {
  if (file.includes('/')) return file;
  const paths = (environment.PATH ?? '').split(delimiter).map((directory) => join(directory, file));
  const checks = await Promise.allSettled(paths.map((path) => access(path, constants.X_OK)));
  return paths.find((_, index) => checks[index]?.status === 'fulfilled') ?? file;
}

class LightProcesses implements HostProcesses {
  readonly #library: CLibrary;
  /** Spawn attributes: default signal handlers, no blocked signals, and a new session. */
  readonly #attributes = new Uint8Array(STRUCTURE_BYTES);
  readonly #running = new Map<number, (end: ProcessEnd) => void>();

  constructor(library: CLibrary) {
    this.#library = library;
    library.posix_spawnattr_init(this.#attributes);
    library.posix_spawnattr_setflags(this.#attributes, SPAWN_SETSIGDEF | SPAWN_SETSIGMASK | SPAWN_SETSID);
    library.posix_spawnattr_setsigdefault(this.#attributes, new Uint8Array(SIGNAL_SET_BYTES).fill(0xff));
    library.posix_spawnattr_setsigmask(this.#attributes, new Uint8Array(SIGNAL_SET_BYTES));
    process.on('SIGCHLD', () => this.#reap());
  }

  readonly start: StartProcess = async (command, onEnd) => {
    const started = await this.#spawn(command);
    if (typeof started !== 'number') {
      onEnd({ error: started });
      return undefined;
    }
    this.#running.set(started, onEnd);
    // Check for exited children now: this child may have exited before it was registered, so its SIGCHLD would have
    // been missed.
    this.#reap();
    return started;
  };

  readonly openPipe = (): Pipe => {
    const fds = new Int32Array(2);
    if (this.#library.pipe2(fds, CLOSE_ON_EXEC) !== 0)
      throw new Error(`cannot create a pipe: ${this.#library.lastError()}`);
    const [readFd = -1, writeFd = -1] = fds;
    return { readFd, writeFd };
  };

  /** Returns the PID of the new process, or the error that prevented it from starting. */
  async #spawn(command: ProcessCommand): Promise<number | Error> {
    const environment = Object.entries(command.environment).map(([name, value]) => `${name}=${value}`);
    const given = [command.file, ...command.args];
    // libc would truncate a string at the first NUL byte.
    if ([...given, ...environment].some((text) => text.includes('\0'))) return failure('EINVAL', command.file);
    const pid = new Int32Array(1);
    const call = (path: string, args: readonly string[]): Promise<number> =>
      this.#withStreams(command, (actions) =>
        this.#library.posix_spawn(pid, path, actions, this.#attributes, [...args, null], [...environment, null]),
      );
    const file = await resolveFile(command);
    let errno = await call(file, given);
    // Run a script without a shebang line with /bin/sh, as execvp does.
    if (this.#library.errorName(errno) === 'ENOEXEC') errno = await call('/bin/sh', ['sh', file, ...command.args]);
    return errno === 0 && pid[0] !== undefined ? pid[0] : failure(this.#library.errorName(errno), command.file);
  }

  async #withStreams(
    { stdinFd, stdoutFd, stderrFd }: ProcessCommand,
    call: (actions: Uint8Array) => Promise<number>,
  ): Promise<number> {
    const library = this.#library;
    const actions = new Uint8Array(STRUCTURE_BYTES);
    library.posix_spawn_file_actions_init(actions);
    try {
      if (stdinFd === null) library.posix_spawn_file_actions_addopen(actions, 0, '/dev/null', constants.O_RDONLY, 0);
      else library.posix_spawn_file_actions_adddup2(actions, stdinFd, 0);
      library.posix_spawn_file_actions_adddup2(actions, stdoutFd, 1);
      library.posix_spawn_file_actions_adddup2(actions, stderrFd, 2);
      library.posix_spawn_file_actions_addclosefrom_np(actions, 3);
      library.posix_spawn_file_actions_addchdir_np(actions, '/');
      return await call(actions);
    } finally {
      library.posix_spawn_file_actions_destroy(actions);
    }
  }

  /** Polls every child, because one SIGCHLD can stand for several exits. */
  #reap(): void {
    const status = new Int32Array(1);
    for (const [pid, onEnd] of this.#running) {
      if (this.#library.waitpid(pid, status, WNOHANG) === 0) continue;
      this.#running.delete(pid);
      onEnd(endOf(status[0] ?? 0));
    }
  }
}

/** Creates the process spawner. Call it only once per process: it installs a permanent SIGCHLD handler. */
export async function lightProcesses(): Promise<Availability<HostProcesses>> {
  try {
    return available(new LightProcesses(await cLibrary()));
  } catch (error) {
    return unavailable(
      `posix_spawn is unavailable, so agents are started with fork, which is slower: ${errorText(error)}`,
    );
  }
}
