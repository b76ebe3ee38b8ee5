/**
 * Delays the shutdown of the last member until the alert that the services are down has been delivered, because no node
 * can send it afterward. An unresponsive recipient delays the shutdown by at most ten seconds.
 */

import { isSupporting } from '@nyx/config';
import type { ClusterModel } from '@nyx/scheduler';
import type { Effects } from '../../effects.ts';
import { assessResources, assessServices, type ServiceView } from '../../health/services.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import { areAllMembersLeaving } from '../../replicated/rules/departure.ts';

export const SHUTDOWN_ALERT_TIMER = 'alerts/shutdown';
const DELAY_MAX_MS = 10_000;
/** The time for a delivery to be recorded on disk, so that the alert is not repeated after a restart. */
const WRITTEN_MS = 1000;
const CHECK_INTERVAL_MS = 200;

export class ShutdownAlert {
  /** When the delay began, and when an alert was last seen pending. */
  #delay: { readonly sinceMs: number; pendingMs: number } | null = null;

  /**
   * Returns whether the DC, which has stopped all resources, must delay its shutdown. If so, arms a timer for the next
   * check.
   */
  delaysShutdown(view: ServiceView & { readonly nowMs: number }, model: ClusterModel, effects: Effects): boolean {
    const { state, configuration, nowMs } = view;
    if (configuration.alerts.length === 0 || !areAllMembersLeaving(state)) return false;
    const hasUnreportedOutage = [...assessServices(view, assessResources(view, model))].some(
      ([id, health]) =>
        health.is === 'down' &&
        !health.isUncertain &&
        !isSupporting(configuration, id) &&
        !reportingOf(state).incidents.some(({ subject, isAlerted }) => subject === id && isAlerted),
    );
    this.#delay ??= { sinceMs: nowMs, pendingMs: nowMs };
    if (hasUnreportedOutage || reportingOf(state).pendingAlerts.length > 0) this.#delay.pendingMs = nowMs;
    if (nowMs >= Math.min(this.#delay.sinceMs + DELAY_MAX_MS, this.#delay.pendingMs + WRITTEN_MS)) return false;
    effects.timers.push({ type: 'arm', id: SHUTDOWN_ALERT_TIMER, delayMs: CHECK_INTERVAL_MS });
    return true;
  }
}
