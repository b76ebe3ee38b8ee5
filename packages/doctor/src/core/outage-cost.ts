/** Says what a short network outage costs a cluster with a witness and watchdogs, for `doctor` and `witness add`. */
import { type ClusterConfiguration, detectionExcessMs, shortestWatchdogMs, WATCHDOG_TIMEOUT_MAX_MS } from '@nyx/config';
import { describeDuration, formatDuration, listed, t } from '@nyx/foundation';
import { type OperationEvent, stopTimeOf } from './stop-time.ts';

export interface OutageCost {
  /** Whether the active node would stop its services in time, or be reset by its watchdog. */
  readonly outcome: 'stop' | 'reset' | 'unknown';
  /** A sentence without the final period. */
  readonly message: string;
  /** Whole sentences. Empty for `stop`. */
  readonly remedy: string;
}

/** Returns `null` if the cluster has no witness with watchdogs. */
export function outageCost(configuration: ClusterConfiguration, events: readonly OperationEvent[]): OutageCost | null {
  const { witness, timing } = configuration;
  if (!witness?.watchdog) return null;
  const { ms, slowest, unmeasured } = stopTimeOf(configuration, events);
  const neededMs = shortestWatchdogMs(witness.location.timeoutMs, timing, ms);
  // A node does not ask the witness before it has noticed the loss of its peer.
  const outage = describeDuration(detectionExcessMs(timing) + witness.location.timeoutMs);
  const timeout = describeDuration(witness.watchdog.timeoutMs);
  if (slowest !== null && neededMs > witness.watchdog.timeoutMs) {
    return {
      outcome: 'reset',
      message: t`a network outage of more than ${outage} can reset the active host: stopping ${slowest} takes up to ${describeDuration(ms)}, and the watchdog timeout of ${timeout} leaves less time`,
      remedy:
        neededMs > WATCHDOG_TIMEOUT_MAX_MS
          ? t`No watchdog timeout is long enough. To avoid the reset, use fence devices instead of watchdog.self-fencing.`
          : t`For a clean stop, raise watchdog.timeout to at least ${formatDuration(neededMs)}. Each added second delays a failover by the watchdog by one to two seconds.`,
    };
  }
  if (unmeasured.length > 0) {
    return {
      outcome: 'unknown',
      message: t`a network outage of more than ${outage} can stop the services, and may reset the active host: the event log does not show how long it takes to stop ${listed(unmeasured)}`,
      remedy: t`Move or restart each service once, and then run: [[nyxctl doctor]]`,
    };
  }
  const message =
    slowest === null
      ? t`a network outage of more than ${outage} can stop the services`
      : t`a network outage of more than ${outage} can stop the services. They stop within ${describeDuration(ms)}, so the watchdog timeout of ${timeout} is long enough`;
  return { outcome: 'stop', message, remedy: '' };
}
