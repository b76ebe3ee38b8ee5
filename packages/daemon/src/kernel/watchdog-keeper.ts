/**
 * The keeper is a sleeping process that shares the ring's descriptor of the watchdog device. Linux feeds the device when
 * its last descriptor is closed, so without the keeper the death of a stalled ring process would be a late feed. The
 * device can be open only once, so the next ring process copies the descriptor from the keeper.
 */

import { spawn } from 'node:child_process';
import { closeSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFileSync } from '@nyx/foundation/files';
import type { CLibrary } from './c-library.ts';

/** These system calls (Linux 5.6) have the same numbers on all architectures. */
const PIDFD_OPEN = 434;
const PIDFD_GETFD = 438;
const KEPT_FD = 3;
const KEEPER_SCRIPT = "trap '' HUP INT TERM; echo -1000 >/proc/self/oom_score_adj; exec sleep infinity";

export class WatchdogKeeper {
  readonly #library: CLibrary;
  readonly #device: string;
  readonly #pidFile: string;

  constructor(library: CLibrary, device: string, runDirectory: string) {
    this.#library = library;
    this.#device = device;
    this.#pidFile = join(runDirectory, 'watchdog-keeper.pid');
  }

  /** Returns a copy of the keeper's descriptor, or `null` if there is no keeper or the kernel refuses. */
  take(): number | null {
    const pid = this.#pid();
    const pidFd = pid === null ? -1 : this.#library.syscall(PIDFD_OPEN, pid, 0, 0);
    if (pidFd < 0) return null;
    const fd = this.#library.syscall(PIDFD_GETFD, pidFd, KEPT_FD, 0);
    closeSync(pidFd);
    return fd < 0 ? null : fd;
  }

  /** Starts a keeper for `fd` unless one runs. Returns false, and leaves none, if a successor could not use it. */
  keep(fd: number): boolean {
    if (this.#pid() !== null) return true;
    const keeper = spawn('/bin/sh', ['-c', KEEPER_SCRIPT], {
      cwd: '/',
      detached: true,
      stdio: ['ignore', 'ignore', 'ignore', fd],
    });
    keeper.on('error', () => {}).unref();
    let copy: number | null = null;
    try {
      replaceFileSync(this.#pidFile, `${keeper.pid}\n`);
      copy = this.take();
    } finally {
      if (copy !== null) closeSync(copy);
      else if (keeper.pid !== undefined) keeper.kill('SIGKILL');
    }
    return copy !== null;
  }

  release(): void {
    const pid = this.#pid();
    if (pid !== null) process.kill(pid, 'SIGKILL');
    rmSync(this.#pidFile, { force: true });
  }

  /** The PID may have been reused, so it counts only if that process holds the device. */
  #pid(): number | null {
    try {
      const pid = Number(readFileSync(this.#pidFile, 'utf8'));
      const [kept, device] = [statSync(`/proc/${pid}/fd/${KEPT_FD}`), statSync(this.#device)];
      return kept.dev === device.dev && kept.ino === device.ino ? pid : null;
    } catch {
      return null;
    }
  }
}
