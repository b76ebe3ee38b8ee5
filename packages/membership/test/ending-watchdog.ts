/** A fake watchdog for tests. Opening arms it, and it fires unless it is fed. */
import { performance } from 'node:perf_hooks';
import type { WatchdogDevice } from '../src/index.ts';

const WATCHDOG_MS = 1200;

/** A watchdog device that calls `onFired` where a real one would reset the host. */
export class EndingWatchdog implements WatchdogDevice {
  readonly path = 'a test';
  onFired: () => void = () => {};
  firedAtMs: number | null = null;
  #timer: NodeJS.Timeout | null = null;

  open(): { timeoutMs: number; driver: string } {
    this.feed();
    return { timeoutMs: WATCHDOG_MS, driver: 'a test' };
  }
  feed(): void {
    this.disarm();
    this.#timer = setTimeout(() => {
      this.firedAtMs = performance.now();
      this.onFired();
    }, WATCHDOG_MS);
  }
  disarm(): void {
    if (this.#timer) clearTimeout(this.#timer);
  }
}
