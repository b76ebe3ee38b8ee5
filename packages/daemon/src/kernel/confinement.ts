/**
 * Removes the listener's privileges in two steps: one before Node.js starts, and one after the program is loaded.
 * Every function throws if the kernel refuses a restriction, so the listener never serves without it.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { getPriority, setPriority } from 'node:os';
import { assert } from '@nyx/foundation';
import { setOomScoreAdjustment } from '@nyx/foundation/files';
import { type CLibrary, cLibrary } from './c-library.ts';
import { allowOnlyServing, forbidIoUring } from './system-call-filter.ts';

/** The options of prctl(2), without their prefix `PR_SET_`. */
const PROCESS_OPTIONS = { PDEATHSIG: 1, DUMPABLE: 4, SECUREBITS: 28, NO_NEW_PRIVS: 38 } as const;
/** The resources of setrlimit(2), without their prefix `RLIMIT_`. */
const RESOURCES = { DATA: 2, CORE: 4, NOFILE: 7 } as const;
const SIGKILL = 9;
/** SECBIT_NOROOT and its lock: user 0 gets no capabilities from execve(2). */
const NO_ROOT = 3;
const NICE = 10;
/** How much private memory the process may map after its start, for its heap and its buffers together. */
const GROWTH_BYTES_MAX = 384 * 2 ** 20;
const DESCRIPTORS_MAX = 2048;

export interface Confinement {
  /** The user and group to change to, or `null` to keep the current ones. */
  readonly account: { readonly uid: number; readonly gid: number } | null;
  /** The process with which this one must end, or `null` under a service manager. */
  readonly parentPid: number | null;
}

function setOption(library: CLibrary, name: keyof typeof PROCESS_OPTIONS, value: number): void {
  if (library.prctl(PROCESS_OPTIONS[name], value, 0, 0, 0) !== 0)
    throw new Error(`cannot set the process option ${name} (${library.lastError()})`);
}

function lowerLimit(library: CLibrary, name: keyof typeof RESOURCES, value: number): void {
  const limits = new BigUint64Array(2);
  library.getrlimit(RESOURCES[name], limits);
  if (
    library.setrlimit(
      RESOURCES[name],
      limits.map((limit) => (limit < value ? limit : BigInt(value))),
    ) !== 0
  )
    throw new Error(`cannot set the resource limit ${name} (${library.lastError()})`);
}

/**
 * Executes this program again, with `flag` added and an empty environment, under the restrictions that a systemd unit
 * would have applied. They cannot be added later: Node.js creates its threads and io_uring instances at startup.
 */
export async function executeRestricted({ account }: Confinement, flag: string): Promise<never> {
  assert(process.execve && process.getuid, 'the listener must run on Linux');
  const library = await cLibrary();
  setOomScoreAdjustment(1000);
  if (account === null && process.getuid() === 0) setOption(library, 'SECUREBITS', NO_ROOT);
  setOption(library, 'NO_NEW_PRIVS', 1);
  forbidIoUring(library);
  return process.execve(process.execPath, [process.execPath, ...process.execArgv, ...process.argv.slice(1), flag], {});
}

/** Drops all remaining privileges. Afterwards the process cannot open a file, so it cannot load a module either. */
export async function confine({ account, parentPid }: Confinement): Promise<void> {
  assert(process.setgroups && process.setgid && process.setuid, 'the listener must run on Linux');
  const library = await cLibrary();
  // An asynchronous read starts libuv's thread pool, which the filter would prevent later.
  const dataKiB = Number(/^VmData:\s*(\d+)/m.exec(await readFile('/proc/self/status', 'utf8'))?.[1]);
  lowerLimit(library, 'DATA', dataKiB * 1024 + GROWTH_BYTES_MAX);
  lowerLimit(library, 'CORE', 0);
  lowerLimit(library, 'NOFILE', DESCRIPTORS_MAX);
  for (const thread of readdirSync('/proc/self/task').map(Number))
    setPriority(thread, Math.max(NICE, getPriority(thread)));
  if (account !== null) {
    process.setgroups([]);
    process.setgid(account.gid);
    process.setuid(account.uid);
    // Inherited securebits can make a process keep its capabilities when it changes its user.
    if (!/^CapPrm:\s*0+$/m.test(readFileSync('/proc/self/status', 'utf8')))
      throw new Error('cannot drop the capabilities');
  }
  // A change of user resets these two options.
  setOption(library, 'DUMPABLE', 0);
  if (parentPid !== null) {
    setOption(library, 'PDEATHSIG', SIGKILL);
    if (process.ppid !== parentPid) throw new Error('the manager has exited');
  }
  allowOnlyServing(library);
}
