/**
 * Graceful shutdown of the ring process. The ring's leave message tells peers that no resources run on this node, so it
 * is sent only after the manager has moved all resources away.
 */
import type { EventEmitter } from 'node:events';
import { isNyxError, type Log } from '@nyx/foundation';
import type { RunningRing } from '@nyx/membership';
import type { ServiceNotices } from './service-notices.ts';
import type { ManagerChild } from './supervision/manager-child.ts';

export interface LeaveParts {
  readonly ring: Pick<RunningRing, 'leave' | 'close' | 'ended'>;
  readonly manager: Pick<ManagerChild, 'leave'>;
  readonly notices: Pick<ServiceNotices, 'stopping'>;
  /** Emits SIGTERM and SIGINT. */
  readonly signals: EventEmitter;
  readonly log: Log;
}

/** Leaves the ring gracefully. If that fails, closes the ring without a leave message. */
export async function leaveRing(ring: LeaveParts['ring'], log: Log): Promise<void> {
  try {
    await ring.leave();
  } catch (error) {
    log.log('error', 'could not leave the ring gracefully', { error: isNyxError(error) ? error.code : String(error) });
    await ring.close();
  }
}

/**
 * Handles SIGTERM and SIGINT. On the first signal, the manager moves all resources away and the node then leaves the
 * ring. If the manager fails, the ring closes without a leave message, so peers assume that resources still run here. A
 * second signal closes the ring immediately.
 */
export function leaveOnSignal({ ring, manager, notices, signals, log }: LeaveParts): Promise<'left' | 'closed'> {
  return new Promise((resolve) => {
    let isAsked = false;
    const endAbruptly = async () => {
      await ring.close();
      resolve('closed');
    };
    const onSignal = async (signal: NodeJS.Signals) => {
      if (isAsked) {
        log.log('warn', 'received a second signal, exiting without a graceful shutdown', { signal });
        return endAbruptly();
      }
      isAsked = true;
      log.log('info', 'leaving the cluster', { signal });
      notices.stopping();
      // If the ring has already ended, use its result and not the manager's exit status: the manager's last action is
      // to make this node leave the ring, and it may be killed right after.
      const how = await Promise.race([ring.ended, manager.leave()]);
      if (how === 'left') {
        await leaveRing(ring, log);
        return resolve('left');
      }
      log.log('error', 'the manager could not stop the local resources, so peers will treat this node as lost');
      await endAbruptly();
    };
    signals.on('SIGTERM', onSignal);
    signals.on('SIGINT', onSignal);
  });
}
