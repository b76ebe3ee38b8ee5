/**
 * Delays the shutdown of the last members until the alert that the services are down has been delivered, because no node
 * can send it afterward. They all wait, because the DC may be the one that cannot deliver.
 */

import { isSupporting } from '@nyx/config';
import type { ClusterModel } from '@nyx/scheduler';
import type { Effects } from '../../effects.ts';
import { assessResources, assessServices, type ServiceView } from '../../health/services.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import { areAllMembersLeaving } from '../../replicated/rules/departure.ts';
import { onlineNames } from '../../replicated/state/cluster-state.ts';
import { ALERT_TURN_MS, isAlerted } from '../../replicated/state/incidents.ts';
import { operationsOnOnlineNodes } from '../../replicated/state/instance-queries.ts';

export const SHUTDOWN_ALERT_TIMER = 'alerts/shutdown';
/** An unresponsive recipient must not keep a large cluster waiting for the turns of all its members. */
const TURNS_MAX = 5;
/** The time for a delivery to be recorded on disk, so that the alert is not repeated after a restart. */
const WRITTEN_MS = 1000;
const CHECK_INTERVAL_MS = 200;

export class ShutdownAlert {
  /** By node: when its delay began, and when an alert was last seen pending or to be expected. */
  readonly #delays = new Map<string, { readonly sinceMs: number; pendingMs: number }>();

  /**
   * Returns whether `node`, which has stopped all resources, must delay its shutdown. If so, arms a timer for the next
   * check.
   */
  delaysShutdown(
    view: ServiceView & { readonly nowMs: number },
    model: ClusterModel,
    node: string,
    effects: Effects,
  ): boolean {
    const { state, configuration, nowMs } = view;
    if (configuration.alerts.length === 0 || !areAllMembersLeaving(state)) return false;
    const hasUnreportedOutage = [...assessServices(view, assessResources(view, model))].some(
      ([id, health]) =>
        health.is === 'down' &&
        !health.isUncertain &&
        !isSupporting(configuration, id) &&
        !reportingOf(state).incidents.some((each) => each.subject === id && isAlerted(each)),
    );
    const isStopping = operationsOnOnlineNodes(state).length > 0;
    const delay = this.#delays.get(node) ?? { sinceMs: nowMs, pendingMs: nowMs };
    this.#delays.set(node, delay);
    if (isStopping || hasUnreportedOutage || reportingOf(state).pendingAlerts.length > 0) delay.pendingMs = nowMs;
    const allTurnsMs = Math.min(onlineNames(state).length, TURNS_MAX) * ALERT_TURN_MS;
    if (nowMs >= Math.min(delay.sinceMs + allTurnsMs, delay.pendingMs + WRITTEN_MS)) return false;
    effects.timers.push({ type: 'arm', id: SHUTDOWN_ALERT_TIMER, delayMs: CHECK_INTERVAL_MS });
    return true;
  }
}
