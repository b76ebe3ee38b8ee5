/**
 * Delivers one manager's alerts to a shared recipient, using the production queue. An alert in flight arrives even if
 * its sender exits.
 */
import { type AlertEffect, AlertQueue } from '@nyx/crm/core';
import type { EventQueue } from '../../world/event-queue.ts';

const DELIVERY_MS = 40;
/** The time from sending an alert until the recipient has it. */
export const ON_ITS_WAY_MS = DELIVERY_MS / 2;

/** What happens to the deliveries from a host. A hung one fails at the deadline of the production shell. */
export type AlertRoute = 'working' | 'slow' | 'failing' | 'hung';
const DELAY_MS: Readonly<Record<AlertRoute, number>> = { working: 0, slow: 30_000, failing: 0, hung: 40_000 };

export interface AlertSenderPorts {
  readonly queue: EventQueue;
  readonly route: () => AlertRoute;
  readonly epochMs: () => number;
  /** Called when the alert reaches the recipient. */
  readonly show: (alert: AlertEffect) => void;
  /** Called when the recipient's confirmation reaches the manager. */
  readonly onDelivered: (alert: AlertEffect) => void;
}

export class SimulatedAlertSender {
  readonly #ports: AlertSenderPorts;
  readonly #alerts = new AlertQueue();
  #retryAtMs: number | null = null;

  constructor(ports: AlertSenderPorts) {
    this.#ports = ports;
  }

  owe(alerts: readonly AlertEffect[]): void {
    this.#alerts.setPending(alerts);
    this.#proceed();
  }

  #proceed(): void {
    const { queue, epochMs, show, onDelivered } = this.#ports;
    for (const alert of this.#alerts.due(epochMs())) {
      const route = this.#ports.route();
      const arrives = route === 'working' || route === 'slow';
      if (arrives) queue.after(DELAY_MS[route] + ON_ITS_WAY_MS, () => show(alert));
      queue.after(DELAY_MS[route] + DELIVERY_MS, () => {
        if (arrives) {
          this.#alerts.delivered(alert);
          onDelivered(alert);
        } else this.#alerts.failed(alert, route, epochMs());
        this.#proceed();
      });
    }
    const nextAtMs = this.#alerts.nextAtMs();
    if (nextAtMs !== null && nextAtMs !== this.#retryAtMs)
      queue.after(nextAtMs - epochMs() + 1, () => {
        // The clock may have stepped back, so that the same time needs another timer.
        if (this.#retryAtMs === nextAtMs) this.#retryAtMs = null;
        this.#proceed();
      });
    this.#retryAtMs = nextAtMs;
  }
}
