/**
 * Graceful shutdown of the ring process. The ring's leave message tells peers that no resources run on this node, so it
 * is sent only after the manager has moved all resources away.
 */
import type { EventEmitter } from 'node:events';
import { isNyxError, type Log } from '@nyx/foundation';
import type { RunningRing } from '@nyx/membership';
import type { ServiceNotices } from './service-notices.ts';
import type { ManagerChild, ManagerExit } from './supervision/manager-child.ts';

export interface LeaveParts {
  readonly ring: Pick<RunningRing, 'leave' | 'close' | 'ended'>;
  readonly manager: Pick<ManagerChild, 'leave' | 'exited'>;
  readonly notices: Pick<ServiceNotices, 'stopping'>;
  /** Emits SIGTERM and SIGINT. */
  readonly signals: EventEmitter;
  readonly log: Log;
}

/** Leaves the ring gracefully. If that fails, closes the ring without a leave message. */
async function leaveRing(ring: LeaveParts['ring'], log: Log): Promise<void> {
  try {
    await ring.leave();
  } catch (error) {
    log.log('error', 'could not leave the ring gracefully', { error: isNyxError(error) ? error.code : String(error) });
    await ring.close();
  }
}

/**
 * Resolves when the ring has ended. On SIGTERM or SIGINT, as after `nyxctl daemon stop`, the manager moves all resources away and
 * the node then leaves the ring. If the manager cannot do that, or on a second signal, the result is `unclean`: the ring
 * closes without a leave message, so peers assume that resources still run here.
 */
export async function awaitShutdown({
  ring,
  manager,
  notices,
  signals,
  log,
}: LeaveParts): Promise<ManagerExit | 'closed'> {
  const secondSignal = Promise.withResolvers<'unclean'>();
  let isAsked = false;
  const onSignal = (signal: NodeJS.Signals): void => {
    if (isAsked) {
      log.log('warn', 'received a second signal, exiting without a graceful shutdown', { signal });
      return secondSignal.resolve('unclean');
    }
    isAsked = true;
    log.log('info', 'leaving the cluster', { signal });
    notices.stopping();
    manager.leave();
  };
  signals.on('SIGTERM', onSignal);
  signals.on('SIGINT', onSignal);
  // The ring's result comes first: the manager's last action is to make this node leave the ring, and it may be killed
  // right after.
  const how = await Promise.race([ring.ended, manager.exited, secondSignal.promise]);
  if (how === 'left') await leaveRing(ring, log);
  if (how === 'unclean') {
    log.log('error', 'the manager could not stop the local resources, so peers will treat this node as lost');
    await ring.close();
  }
  return how;
}
