/**
 * Decides when to notify systemd: READY once the ring has formed, WATCHDOG for as long as the ring's event loop runs,
 * and STOPPING during graceful shutdown.
 */
import type { RunningRing } from '@nyx/membership';
import type { ServiceNotification } from './kernel/service-notification.ts';

const READY_CHECK_MS = 50;

export class ServiceNotices {
  readonly #service: ServiceNotification | null;
  readonly #ring: RunningRing;
  readonly #timers = new Set<NodeJS.Timeout>();

  /** `service` is null if the process is not running under systemd. No notifications are sent then. */
  constructor(service: ServiceNotification | null, ring: RunningRing) {
    this.#service = service;
    this.#ring = ring;
  }

  /** `pauseMs` is added to systemd's watchdog timeout, which keeps counting while the host is paused. */
  start(pauseMs: number): void {
    const service = this.#service;
    if (service === null) return;
    const awaitReady = this.#every(READY_CHECK_MS, () => {
      if (this.#ring.status().state !== 'operational') return;
      clearInterval(awaitReady);
      this.#timers.delete(awaitReady);
      service.ready(this.#sentence());
    });
    const intervalMs = service.watchdogIntervalMs;
    if (intervalMs === null) return;
    const keepAlive = () => (pauseMs === 0 ? service.alive() : service.aliveFor(intervalMs + pauseMs));
    keepAlive();
    // Send three keep-alives per interval, so that losing one does not get a healthy process killed.
    this.#every(intervalMs / 3, () => {
      keepAlive();
      service.status(this.#sentence());
    });
  }

  stopping(): void {
    this.#service?.stopping('Moving resources away and leaving the cluster');
  }

  close(): void {
    for (const timer of this.#timers) clearInterval(timer);
    this.#service?.close();
  }

  #every(intervalMs: number, act: () => void): NodeJS.Timeout {
    const timer = setInterval(act, intervalMs);
    this.#timers.add(timer);
    return timer;
  }

  #sentence(): string {
    const { membership, manager } = this.#ring.status();
    const members = membership.configuration.members.map(({ name }) => name).join(', ');
    return `${membership.quorum.quorate ? 'Quorate' : 'Not quorate'} with ${members}; manager ${manager.state}`;
  }
}
