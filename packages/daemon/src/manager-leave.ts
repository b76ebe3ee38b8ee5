/**
 * Graceful shutdown of the manager when the systemd service is stopped. The stop comes from an operator, a host
 * shutdown or an upgrade, so it cannot be refused. If it will cause an outage, logged-in users are warned.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { ClusterService, StatusView } from '@nyx/contract';
import { isNyxError, type Log } from '@nyx/foundation';

/** How long to wait for this node to catch up with the cluster state. That normally takes a few seconds. */
const CATCHING_UP_MS = 30_000;
/** How long to wait for a restarting peer to return, so that it can take over. */
const PEER_RESTART_WAIT_MS = 120_000;
const CHECK_INTERVAL_MS = 200;

export interface StopParts {
  readonly manager: Pick<ClusterService, 'submit' | 'status'>;
  readonly log: Log;
  /** True if this node has a watchdog, which resets the host after any shutdown that is not graceful. */
  readonly hasWatchdog: boolean;
  /** Broadcasts a message to all users logged in on this host. */
  announce(text: string): void;
}

/**
 * Requests a graceful shutdown and resolves once it has begun. Rejects if this node cannot shut down gracefully. Waits
 * if the node is still catching up: if it exited without announcing its shutdown, its peers would treat it as lost and
 * fence it.
 */
export async function leaveOnStop({ manager, log, hasWatchdog, announce }: StopParts): Promise<void> {
  const begunMs = performance.now();
  let readyMs = begunMs;
  for (let stopServices = false; ; ) {
    try {
      await manager.submit({ type: 'leave', stopServices });
      return;
    } catch (error) {
      if (!isNyxError(error)) throw error;
      const nowMs = performance.now();
      const isPeerRestarting = error.code === 'NYX_CLUSTER_OTHER_RESTARTS';
      if (isPeerRestarting && nowMs - begunMs < PEER_RESTART_WAIT_MS) {
        readyMs = nowMs;
        await pause(CHECK_INTERVAL_MS);
      } else if (isPeerRestarting || error.code === 'NYX_CLUSTER_SERVICE_STOPS') {
        const text = `Nyx is stopping on this host and no other node can take over: ${error.message}.`;
        log.log('warn', text);
        announce(text);
        stopServices = true;
      } else if (error.code === 'NYX_CLUSTER_NODE_UNFIT') {
        const text = `The shutdown of Nyx on this host must wait: ${error.message}. ${error.remedy}`;
        log.log('warn', text);
        announce(text);
        stopServices = true;
      } else if (
        (error.code === 'NYX_CLUSTER_NOT_READY' || error.code === 'NYX_CLUSTER_OUTCOME_UNKNOWN') &&
        (hasWatchdog || isWorthWaiting(manager.status())) &&
        nowMs - readyMs < CATCHING_UP_MS
      ) {
        await pause(CHECK_INTERVAL_MS);
      } else throw error;
    }
  }
}

/** True if a peer is reachable (and would fence this node) or a resource may be running here. */
const isWorthWaiting = ({ nodes, resources, seenBy }: StatusView): boolean =>
  nodes.some(({ links }) => links.some(({ state }) => state === 'up')) || resources.some(({ node }) => node === seenBy);
