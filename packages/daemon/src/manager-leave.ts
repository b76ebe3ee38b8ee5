/**
 * How the manager takes leave when the service is stopped: a person, a shutdown or an upgrade has decided that, so it cannot be refused. What it
 * ends is said to everybody who could still prevent it.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { ClusterService, StatusView } from '@nyx/crm/contract';
import { isNyxError, type Log } from '@nyx/foundation';

/** A member that has just started catches up within seconds. */
const CATCHING_UP_MS = 30_000;
/** How long a node that is being restarted is waited for, so that it can take over. */
const TURN_MS = 120_000;
const LOOK_EVERY_MS = 200;

export interface StopParts {
  readonly manager: Pick<ClusterService, 'submit' | 'status'>;
  readonly log: Log;
  /** Tells everybody who is logged in on this host. */
  announce(text: string): void;
}

/**
 * Settles once the leave has begun. Rejects where this node cannot leave in order. A member that is catching up is given the time for it: if it
 * ended without a farewell, its peers would take it for lost and isolate it.
 */
export async function leaveOnStop({ manager, log, announce }: StopParts): Promise<void> {
  const begunMs = performance.now();
  let readyMs = begunMs;
  for (let stopServices = false; ; ) {
    try {
      await manager.submit({ type: 'leave', stopServices });
      return;
    } catch (error) {
      if (!isNyxError(error)) throw error;
      const nowMs = performance.now();
      const isOthersTurn = error.code === 'NYX_CLUSTER_OTHER_RESTARTS';
      if (isOthersTurn && nowMs - begunMs < TURN_MS) {
        readyMs = nowMs;
        await pause(LOOK_EVERY_MS);
      } else if (isOthersTurn || error.code === 'NYX_CLUSTER_SERVICE_STOPS') {
        const text = `Nyx is being stopped on this host, and no other node can take over: ${error.message}.`;
        log.log('warn', text);
        announce(text);
        stopServices = true;
      } else if (
        error.code === 'NYX_CLUSTER_NOT_READY' &&
        isWorthWaiting(manager.status()) &&
        nowMs - readyMs < CATCHING_UP_MS
      ) {
        await pause(LOOK_EVERY_MS);
      } else throw error;
    }
  }
}

/** Whether anybody is there who could miss this node, or something may run here that would be left behind. */
const isWorthWaiting = ({ nodes, resources, seenBy }: StatusView): boolean =>
  nodes.some(({ links }) => links.some(({ state }) => state === 'up')) || resources.some(({ node }) => node === seenBy);
