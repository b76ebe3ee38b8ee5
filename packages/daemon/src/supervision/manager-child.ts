/**
 * Runs the manager as a child process, and starts, kills and restarts it as {@link managerLifecycle} decides. The ring
 * never blocks on the manager.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { type Log, within } from '@nyx/foundation';
import type { RingStatus } from '@nyx/membership';
import { driveMachine } from './machine-driver.ts';
import { managerLifecycle } from './manager-lifecycle.ts';

const MANAGER_PROGRAM = fileURLToPath(new URL('../nyx-manager.ts', import.meta.url));

/**
 * By default V8's young generation grows to 48 MB at the first burst of work and never shrinks. This limit saves that
 * memory without slowing the manager.
 */
const YOUNG_HEAP = '--max-semi-space-size=4';
/**
 * By default the old generation grows to four times its live objects before V8 collects it. With hundreds of resources,
 * the discarded plans would take most of the manager's memory.
 */
const OLD_HEAP = '--heap-growing-percent=75';

/** The variables that tune libuv and glibc's allocator (mallopt(3)). Both read them only when the process starts. */
export const MANAGER_ENVIRONMENT = {
  // On a frozen disk, each writer blocks one thread of libuv's pool: the state, the logs, the configuration file, the secrets
  // and each file of the API. The default of four would leave none to launch an agent or to resolve the witness's name.
  UV_THREADPOOL_SIZE: '16',
  // By default glibc has up to eight arenas per CPU, and each keeps its freed memory. Every start of the query worker would
  // use another arena, and leave about 6 MiB there.
  MALLOC_ARENA_MAX: '1',
  // By default this threshold rises with the largest freed block. The 19 MiB of a password hash, and the buffers of the
  // state log, would then no longer return to the kernel.
  MALLOC_MMAP_THRESHOLD_: String(128 * 1024),
};

/** The name under which the manager registers for supervision. */
export const MANAGER_SUPERVISION_NAME = 'nyx-manager';

/** The manager's exit status at the end of a shutdown. After `unclean`, managed resources may still run on this node. */
export const MANAGER_EXIT_STATUS = { left: 64, unclean: 65 } as const;
/** The manager's exit status if it cannot read its stored state. It is restarted like after any other failure. */
export const STATE_UNREADABLE_STATUS = 66;
export type ManagerExit = keyof typeof MANAGER_EXIT_STATUS;

/** A manager in uninterruptible sleep does not exit when it is killed. */
const KILL_WAIT_MS = 5000;

export interface ManagerChild {
  readonly view: RingStatus['manager'];
  /** Kills the manager because it missed its heartbeats. It is then restarted. */
  unresponsive(reason: string): void;
  /** Asks the manager to move all resources away and leave the cluster. A manager that crashes meanwhile is restarted. */
  leave(): void;
  /** Resolves at the end of a shutdown, whether `leave` or `nyxctl daemon stop` has begun it. */
  readonly exited: Promise<ManagerExit>;
  /**
   * Disables restarts and kills the manager after `graceMs`. The delay lets it reply to the client that requested the
   * shutdown. Resources keep running.
   */
  end(graceMs: number): Promise<void>;
}

const managerStateOf = (value: unknown): RingStatus['manager']['state'] => {
  if (value === 'stopped') return 'down';
  return value === 'starting' || value === 'resting' ? 'restarting' : 'up';
};

const spawnProgram = (commandLine: readonly string[]): ChildProcess =>
  spawn(process.execPath, [YOUNG_HEAP, OLD_HEAP, MANAGER_PROGRAM, ...commandLine], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    env: { ...process.env, ...MANAGER_ENVIRONMENT },
  });

/** Starts the manager with this process's arguments and restarts it whenever it fails. */
export function superviseManager(commandLine: readonly string[], log: Log): ManagerChild {
  let child: ChildProcess | null = null;
  let isStateUnreadable = false;
  /**
   * Resolves when the manager closes the IPC channel, which signals that its SIGTERM handler is installed. An earlier
   * SIGTERM would kill it.
   */
  let heedsSignal: Promise<void> = Promise.resolve();
  const exit = Promise.withResolvers<ManagerExit>();

  const perform = (action: string) => {
    const running = child;
    if (action === 'spawn') spawnManager();
    else if (action === 'kill') running?.kill('SIGKILL');
    else if (action === 'reportEnd') exit.resolve('unclean');
    else if (action === 'requestLeave') void heedsSignal.then(() => running?.kill('SIGTERM'));
  };
  const driver = driveMachine(managerLifecycle, perform);

  const ended = (reason: string, status: number | null) => {
    child = null;
    isStateUnreadable = status === STATE_UNREADABLE_STATUS;
    if (status === MANAGER_EXIT_STATUS.left) {
      log.log('info', 'the manager has shut down gracefully');
      exit.resolve('left');
    }
    if (status === MANAGER_EXIT_STATUS.left || status === MANAGER_EXIT_STATUS.unclean) driver.send({ type: 'stop' });
    driver.send({ type: 'exited', reason });
    if (driver.snapshot.value !== 'stopped') log.log('warn', 'the manager exited and will be restarted', { reason });
  };

  const spawnManager = () => {
    const process_ = spawnProgram(commandLine);
    child = process_;
    heedsSignal = new Promise((resolve) => process_.once('disconnect', resolve));
    process_.once('spawn', () => driver.send({ type: 'spawned' }));
    process_.once('error', (error) => {
      if (process_.pid === undefined) ended(`failed to start: ${error.message}`, null);
    });
    process_.once('exit', (code, signal) => ended(signal === null ? `exit status ${code}` : `signal ${signal}`, code));
  };

  return {
    get view() {
      const { restarts, reason } = driver.snapshot.context;
      return { state: managerStateOf(driver.snapshot.value), restarts, reason, isStateUnreadable };
    },
    unresponsive(reason) {
      log.log('error', 'ending the manager, which has missed a heartbeat or lost its connection', { reason });
      driver.send({ type: 'unresponsive' });
    },
    leave() {
      driver.send({ type: 'leave' });
    },
    exited: exit.promise,
    async end(graceMs) {
      driver.send({ type: 'stop' });
      driver.stop();
      const running = child;
      if (running === null) return;
      const timer = setTimeout(() => running.kill('SIGKILL'), graceMs);
      await within(once(running, 'exit'), graceMs + KILL_WAIT_MS);
      clearTimeout(timer);
    },
  };
}
