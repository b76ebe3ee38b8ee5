/**
 * Alerts that are still to be delivered: what is tried next, and when, and how long each is kept.
 *
 * One message at a time goes to each receiver. After a failure there is a pause, longer with each in a row; then the message that
 * was tried least is next, so that one which is refused holds up no other. Only news of services, and of redundancy, keep their order:
 * people take the last one for what is so. What is older than a day is no news any more.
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
  /** How often in a row the receiver could not be told. */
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

  /** Everything that is to be delivered from now on. What is not among it any more is forgotten, also while it is under way. */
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

  /** What is to be sent now, one to each receiver. Each is answered by {@link delivered} or {@link failed}. */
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

  /** `reason` is a sentence without its full stop. */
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

  /** When something is due next that is not under way, `null` where nothing waits. */
  nextAtMs(): number | null {
    const waiting = [...this.#lanes.values()].filter(({ kept, underWay }) => underWay === null && kept.length > 0);
    return waiting.length === 0 ? null : Math.min(...waiting.map(({ notBeforeMs }) => notBeforeMs));
  }

  /** What could not be delivered, in words that follow "cannot deliver"; `null` where nothing is amiss. */
  trouble(): string | null {
    const troubled = [...this.#lanes].filter(([, { kept }]) => kept.some(({ attempts }) => attempts > 0));
    const parts = troubled.map(([id, { kept, reason }]) =>
      kept.length === 1 ? `an alert to ${id}: ${reason}` : `${kept.length} alerts to ${id}: ${reason}`,
    );
    return parts.length === 0 ? null : parts.join('; ');
  }
}
