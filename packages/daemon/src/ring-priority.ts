/**
 * Gives the ring process real-time priority, unless it only observes and would compete with Pacemaker for the CPU.
 *
 * The record of the handover ends that exception. The configuration file would be too late: it loses the key `observing`
 * only after Nyx has begun to manage, and never if an operator has edited it.
 */
import { existsSync, watchFile } from 'node:fs';
import type { Log } from '@nyx/foundation';
import type { RingStatus } from '@nyx/membership';
import { endRealtime, setRealtime } from './kernel/realtime.ts';
import { undoRecordIn } from './local-configuration.ts';
import type { LocalFiles } from './operator/reload.ts';

type Priority = RingStatus['realtime'];

/** A low real-time priority: above all normal processes, below other real-time tasks on the host. */
const REALTIME_PRIORITY = 2;
/**
 * How long the real-time ring process may use the CPU without blocking before it gets SIGXCPU. A healthy process never
 * reaches this limit.
 */
const REALTIME_LIMIT_MS = 2000;

const CHECK_EVERY_MS = 1000;

export const OBSERVER_PRIORITY: Priority = { active: false, reason: 'Nyx only observes' };

async function raise(log: Log): Promise<Priority> {
  const outcome = await setRealtime({ pid: process.pid, priority: REALTIME_PRIORITY, limitMs: REALTIME_LIMIT_MS });
  if (outcome.isAvailable) return { active: true, reason: `SCHED_RR, priority ${outcome.port.priority}` };
  log.log('warn', outcome.reason);
  return { active: false, reason: outcome.reason };
}

/** Sets this process's priority now, and at each handover or rollback. Returns the function that reports it. */
export async function followPriority(
  stateDirectory: string,
  { settings, read }: Pick<LocalFiles, 'settings'> & { readonly read: () => Promise<LocalFiles> },
  log: Log,
): Promise<() => Priority> {
  process.on('SIGXCPU', () =>
    log.log('error', 'the ring process exceeded its real-time CPU limit', { limitMs: REALTIME_LIMIT_MS }),
  );
  const record = undoRecordIn(stateDirectory);
  const hasRecord = existsSync(record);
  let priority = settings.isObserving && !hasRecord ? OBSERVER_PRIORITY : await raise(log);
  async function follow(hasBegun: boolean): Promise<void> {
    if (hasBegun && priority === OBSERVER_PRIORITY) priority = await raise(log);
    // An operator may also delete the record together with the backups.
    if (hasBegun || !priority.active || !(await read()).settings.isObserving) return;
    await endRealtime(process.pid);
    priority = OBSERVER_PRIORITY;
  }
  let last = Promise.resolve();
  if (settings.isObserving || hasRecord)
    watchFile(record, { persistent: false, interval: CHECK_EVERY_MS }, (file) => {
      last = last
        .then(() => follow(file.isFile()))
        .catch((error: unknown) => log.log('warn', 'could not end real-time scheduling', { reason: String(error) }));
    });
  return () => priority;
}
