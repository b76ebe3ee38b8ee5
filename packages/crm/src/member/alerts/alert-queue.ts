/**
 * The queue of undelivered alerts: which alert is sent next, when, and how long it is kept.
 *
 * Each recipient gets one alert at a time. The pause after a failure doubles with each consecutive failure. Then the
 * alert with the fewest attempts goes next, so a rejected alert does not block the others. Only service and
 * problem alerts keep their order, because operators take the latest one as the current state. Alerts older than a
 * day are dropped.
 */

import { joinClauses, t } from '@nyx/foundation';
import type { AlertEffect } from '../../effects.ts';
import { ALERT_MAX_AGE_MS } from '../../replicated/state/incidents.ts';

const PAUSE_FIRST_MS = 1000;
const PAUSE_MAX_MS = 300_000;

export interface QueuedAlert extends AlertEffect {
  readonly attempts: number;
}

interface RecipientQueue {
  queued: readonly QueuedAlert[];
  inFlight: QueuedAlert | null;
  /** The number of consecutive failed deliveries to this recipient. */
  failures: number;
  /** The pause after the last failure, by the wall clock. It also ends if the clock steps back to before the failure. */
  failedMs: number;
  notBeforeMs: number;
  reason: string;
}

const isFresh = ({ atMs }: QueuedAlert, nowMs: number): boolean => nowMs - atMs <= ALERT_MAX_AGE_MS;

const isSame =
  (one: AlertEffect) =>
  (other: AlertEffect): boolean =>
    one.alert === other.alert && one.payload.seq === other.payload.seq;

/** Returns the series within which alerts of this kind keep their order, or `null` if their order does not matter. */
export function seriesOf(kind: string): 'service' | 'problem' | null {
  if (['service-down', 'service-back', 'multiple-active'].includes(kind)) return 'service';
  return ['problem', 'problem-resolved', 'witness', 'divergence'].includes(kind) ? 'problem' : null;
}

/** No alert about a problem, such as that alerts cannot be delivered, overtakes one about a service. */
function mayBeNext({ payload: { kind } }: QueuedAlert, index: number, queued: readonly QueuedAlert[]): boolean {
  const series = seriesOf(kind);
  return (
    !series || queued.findIndex(({ payload }) => [series, 'service'].includes(seriesOf(payload.kind) ?? '')) === index
  );
}

export class AlertQueue {
  readonly #lanes = new Map<string, RecipientQueue>();

  /** Replaces the pending alerts. An alert that is not in the list is dropped, even if it is being sent. */
  setPending(alerts: readonly AlertEffect[]): void {
    for (const id of new Set([...this.#lanes.keys(), ...alerts.map(({ alert }) => alert)])) {
      const lane = this.#lanes.get(id) ?? {
        queued: [],
        inFlight: null,
        failures: 0,
        failedMs: 0,
        notBeforeMs: 0,
        reason: '',
      };
      lane.queued = alerts
        .filter(({ alert }) => alert === id)
        .map((alert) => lane.queued.find(isSame(alert)) ?? { ...alert, attempts: 0 });
      if (lane.queued.length > 0 || lane.inFlight !== null) this.#lanes.set(id, lane);
      else this.#lanes.delete(id);
    }
  }

  /** Returns the alerts to send now, at most one per recipient. Call {@link delivered} or {@link failed} for each. */
  due(nowMs: number): readonly QueuedAlert[] {
    const due: QueuedAlert[] = [];
    for (const lane of this.#lanes.values()) {
      lane.queued = lane.queued.filter((alert) => alert === lane.inFlight || isFresh(alert, nowMs));
      if (lane.inFlight !== null || (lane.failedMs <= nowMs && nowMs < lane.notBeforeMs)) continue;
      const candidates = lane.queued.filter(mayBeNext);
      const attempts = Math.min(...candidates.map((alert) => alert.attempts));
      lane.inFlight = candidates.find((alert) => alert.attempts === attempts) ?? null;
      if (lane.inFlight !== null) due.push(lane.inFlight);
    }
    return due;
  }

  delivered({ alert: id }: AlertEffect): void {
    const lane = this.#lanes.get(id);
    if (!lane) return;
    lane.queued = lane.queued.filter((alert) => alert !== lane.inFlight);
    lane.inFlight = null;
    lane.failures = 0;
  }

  /** `reason` is a sentence without a final period. */
  failed({ alert: id }: AlertEffect, reason: string, nowMs: number): void {
    const lane = this.#lanes.get(id);
    if (!lane) return;
    lane.queued = lane.queued.map((alert) =>
      alert === lane.inFlight ? { ...alert, attempts: alert.attempts + 1 } : alert,
    );
    lane.inFlight = null;
    lane.failedMs = nowMs;
    lane.notBeforeMs = nowMs + Math.min(PAUSE_MAX_MS, PAUSE_FIRST_MS * 2 ** Math.min(lane.failures, 20));
    lane.failures += 1;
    lane.reason = reason;
  }

  /** Ends the pause of a recipient that is known to be reachable again. */
  endPause(id: string): void {
    const lane = this.#lanes.get(id);
    if (lane) lane.notBeforeMs = 0;
  }

  /** Returns the time at which the next alert is due for an idle recipient, or `null` if there is none. */
  nextAtMs(): number | null {
    const waiting = [...this.#lanes.values()].filter(({ queued, inFlight }) => inFlight === null && queued.length > 0);
    return waiting.length === 0 ? null : Math.min(...waiting.map(({ notBeforeMs }) => notBeforeMs));
  }

  /** Describes the failed deliveries in a phrase that follows "could not deliver". Returns `null` if there are none. */
  describeFailures(): string | null {
    const failing = [...this.#lanes].filter(([, { queued }]) => queued.some(({ attempts }) => attempts > 0));
    const parts = failing.map(([id, { queued, reason }]) =>
      queued.length === 1 ? t`an alert to ${id}: ${reason}` : t`${queued.length} alerts to ${id}: ${reason}`,
    );
    return parts.length === 0 ? null : joinClauses(parts);
  }
}
