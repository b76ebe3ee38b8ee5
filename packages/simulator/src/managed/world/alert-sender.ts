/**
 * Delivers one manager's alerts to a shared recipient, using the production queue. An alert in flight arrives even if
 * its sender exits.
 */
import { type AlertEffect, AlertQueue } from '@nyx/crm/core';
import type { EventQueue } from '../../world/event-queue.ts';

const DELIVERY_MS = 40;
/** The time from sending an alert until the recipient has it. */
export const ON_ITS_WAY_MS = DELIVERY_MS / 2;

export interface AlertSenderPorts {
  readonly queue: EventQueue;
  readonly epochMs: () => number;
  /** Called when the alert reaches the recipient. */
  readonly show: (alert: AlertEffect) => void;
  /** Called when the recipient's confirmation reaches the manager. */
  readonly onDelivered: (alert: AlertEffect) => void;
}

export class SimulatedAlertSender {
  readonly #ports: AlertSenderPorts;
  readonly #alerts = new AlertQueue();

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
      queue.after(ON_ITS_WAY_MS, () => show(alert));
      queue.after(DELIVERY_MS, () => {
        this.#alerts.delivered(alert);
        onDelivered(alert);
        this.#proceed();
      });
    }
  }
}
