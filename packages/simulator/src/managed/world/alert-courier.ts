/** Brings alerts of one manager to the chat that all share, with the production queue. A message under way arrives although its sender ends. */
import { type AlertEffect, AlertQueue } from '@nyx/crm/core';
import type { EventQueue } from '../../world/event-queue.ts';

const DELIVERY_MS = 40;
/** From when a manager lets go of a message until people have it. */
export const ON_ITS_WAY_MS = DELIVERY_MS / 2;

export interface CourierPorts {
  readonly queue: EventQueue;
  readonly epochMs: () => number;
  /** The chat shows it. */
  readonly show: (alert: AlertEffect) => void;
  /** The receiver's answer is here. */
  readonly onDelivered: (alert: AlertEffect) => void;
}

export class AlertCourier {
  readonly #ports: CourierPorts;
  readonly #alerts = new AlertQueue();

  constructor(ports: CourierPorts) {
    this.#ports = ports;
  }

  owe(alerts: readonly AlertEffect[]): void {
    this.#alerts.owe(alerts);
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
