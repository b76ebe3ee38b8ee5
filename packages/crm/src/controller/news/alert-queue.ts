/**
 * The queue of undelivered alerts: which alert is sent next, when, and how long it is kept.
 *
 * Each recipient gets one alert at a time. The pause after a failure doubles with each consecutive failure. Then the
 * alert with the fewest attempts goes next, so a rejected alert does not block the others. Only `service` and
 * `redundancy` alerts keep their order, because operators take the latest one as the current state. Alerts older than a
 * day are dropped.
 */
import type { AlertEffect } from '../effects.ts';
import { NEWS_MS } from '../state/troubles.ts';

const PAUSE_FIRST_MS = 1000;
const PAUSE_MAX_MS = 300_000;

export interface KeptAlert extends AlertEffect {
  readonly attempts: number;
}

interface Lane {
  kept: readonly KeptAlert[];
  underWay: KeptAlert | null;
  /** The number of consecutive failed deliveries to this recipient. */
  failures: number;
  notBeforeMs: number;
  reason: string;
}

const isNews = ({ atMs }: KeptAlert, nowMs: number): boolean => nowMs - atMs <= NEWS_MS;

const isSame =
  (one: AlertEffect) =>
  (other: AlertEffect): boolean =>
    one.alert === other.alert && one.news.seq === other.news.seq;

const mayBeNext = ({ news: { kind } }: KeptAlert, index: number, kept: readonly KeptAlert[]): boolean =>
  (kind !== 'service' && kind !== 'redundancy') || kept.findIndex(({ news }) => news.kind === kind) === index;

export class AlertQueue {
  readonly #lanes = new Map<string, Lane>();

  /** Replaces the pending alerts. An alert that is not in the list is dropped, even if it is being sent. */
  owe(alerts: readonly AlertEffect[]): void {
    for (const id of new Set([...this.#lanes.keys(), ...alerts.map(({ alert }) => alert)])) {
      const lane = this.#lanes.get(id) ?? { kept: [], underWay: null, failures: 0, notBeforeMs: 0, reason: '' };
      lane.kept = alerts
        .filter(({ alert }) => alert === id)
        .map((alert) => lane.kept.find(isSame(alert)) ?? { ...alert, attempts: 0 });
      if (lane.kept.length > 0 || lane.underWay !== null) this.#lanes.set(id, lane);
      else this.#lanes.delete(id);
    }
  }

  /** Returns the alerts to send now, at most one per recipient. Call {@link delivered} or {@link failed} for each. */
  due(nowMs: number): readonly KeptAlert[] {
    const due: KeptAlert[] = [];
    for (const lane of this.#lanes.values()) {
      lane.kept = lane.kept.filter((alert) => alert === lane.underWay || isNews(alert, nowMs));
      if (lane.underWay !== null || lane.notBeforeMs > nowMs) continue;
      const candidates = lane.kept.filter(mayBeNext);
      const attempts = Math.min(...candidates.map((alert) => alert.attempts));
      lane.underWay = candidates.find((alert) => alert.attempts === attempts) ?? null;
      if (lane.underWay !== null) due.push(lane.underWay);
    }
    return due;
  }

  delivered({ alert: id }: AlertEffect): void {
    const lane = this.#lanes.get(id);
    if (!lane) return;
    lane.kept = lane.kept.filter((alert) => alert !== lane.underWay);
    lane.underWay = null;
    lane.failures = 0;
  }

  /** `reason` is a sentence without a final period. */
  failed({ alert: id }: AlertEffect, reason: string, nowMs: number): void {
    const lane = this.#lanes.get(id);
    if (!lane) return;
    lane.kept = lane.kept.map((alert) =>
      alert === lane.underWay ? { ...alert, attempts: alert.attempts + 1 } : alert,
    );
    lane.underWay = null;
    lane.notBeforeMs = nowMs + Math.min(PAUSE_MAX_MS, PAUSE_FIRST_MS * 2 ** Math.min(lane.failures, 20));
    lane.failures += 1;
    lane.reason = reason;
  }

  /** Returns the time at which the next alert is due for an idle recipient, or `null` if there is none. */
  nextAtMs(): number | null {
    const waiting = [...this.#lanes.values()].filter(({ kept, underWay }) => underWay === null && kept.length > 0);
    return waiting.length === 0 ? null : Math.min(...waiting.map(({ notBeforeMs }) => notBeforeMs));
  }

  /** Describes the failed deliveries in a phrase that follows "cannot deliver". Returns `null` if there are none. */
  trouble(): string | null {
    const troubled = [...this.#lanes].filter(([, { kept }]) => kept.some(({ attempts }) => attempts > 0));
    const parts = troubled.map(([id, { kept, reason }]) =>
      kept.length === 1 ? `an alert to ${id}: ${reason}` : `${kept.length} alerts to ${id}: ${reason}`,
    );
    return parts.length === 0 ? null : parts.join('; ');
  }
}
