/** Stores the manager's watchdog order until the next boot, and the results of resets on disk. */

import { rmSync } from 'node:fs';
import { access, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { NyxError } from '@nyx/foundation';
import { replaceFile, replaceFileSync } from '@nyx/foundation/files';
import type { WatchdogSettings } from '../contract.ts';
import type { WatchdogOrder } from '../core/guard/watchdog-core.ts';
import { bootId, readIfThere } from './boot-mark.ts';

const SAMPLE_INTERVAL_MS = 100;
/** Covers the time between the last sample and the reset. A disk that needs half of it for a sample is too slow. */
const MEASUREMENT_MARGIN_MS = 1000;

export type StoredOrder = WatchdogOrder & WatchdogSettings;

/** A measurement holds only for the node, device, driver and timeout with which it was made. */
export interface MeasuredDevice {
  readonly path: string;
  readonly driver: string;
  readonly timeoutMs: number;
}

export class WatchdogStore {
  readonly #node: string;
  readonly #orderPath: string;
  readonly #orderHeader = `nyx-watchdog-order 1\n${bootId()}\n`;
  readonly #measurementPath: string;
  /** Read once, because the running ring must not wait for a disk. */
  #measurement: string;
  readonly #failurePath: string;
  /** The device that failed to reset this host. `mayBeDeleted` is false until the file exists, and during a check of it. */
  #failure: { readonly device: string; mayBeDeleted: boolean } | null;

  constructor(options: { readonly self: string; readonly runDirectory: string; readonly stateDirectory: string }) {
    this.#node = options.self;
    this.#orderPath = join(options.runDirectory, 'watchdog-order');
    this.#measurementPath = join(options.stateDirectory, 'watchdog-reset-time');
    // The previous process ended before the reset, so its last sample says nothing about the watchdog.
    if (this.loadOrder()?.isReset) rmSync(this.#measurementPath, { force: true });
    this.#measurement = readIfThere(this.#measurementPath) ?? '';
    this.#failurePath = join(options.stateDirectory, 'watchdog-failed');
    const device = readIfThere(this.#failurePath);
    this.#failure = device === null ? null : { device: device.trim(), mayBeDeleted: true };
  }

  /** Records that the device did not reset the host. If this rejects, only this process knows of the failure. */
  async saveFailure(device: string): Promise<void> {
    const failure = { device, mayBeDeleted: false };
    this.#failure = failure;
    await replaceFile(this.#failurePath, `${device}\n`);
    failure.mayBeDeleted = true;
  }

  /** Throws if the device has failed. It looks for the file in the background, so a later call notices its deletion. */
  refuseFailed(device: string): void {
    const failure = this.#failure;
    if (failure?.device !== device) return;
    if (failure.mayBeDeleted) {
      failure.mayBeDeleted = false;
      access(this.#failurePath)
        .catch(({ code }: NodeJS.ErrnoException) => {
          if (code === 'ENOENT' && this.#failure === failure) this.#failure = null;
        })
        .finally(() => {
          failure.mayBeDeleted = true;
        });
    }
    throw new Error(`${device} did not reset the host; repair or replace it, then delete ${this.#failurePath}`);
  }

  /** Throws `NYX_RING_STATE_UNUSABLE` if the file is unreadable or damaged. */
  loadOrder(): StoredOrder | null {
    const path = this.#orderPath;
    const text = readIfThere(path);
    if (!text?.startsWith(this.#orderHeader)) return null;
    const fields = /^(\d+) (\d+) (true|false) (.+)\n$/s.exec(text.slice(this.#orderHeader.length));
    if (!fields) throw new NyxError('NYX_RING_STATE_UNUSABLE', `${path} is damaged.`, { data: { path } });
    const [, detectionMs, timeoutMs, isReset, device = ''] = fields;
    return { device, timeoutMs: Number(timeoutMs), detectionMs: Number(detectionMs), isReset: isReset === 'true' };
  }

  /** Replaces or removes the order before it returns. Throws if that fails. */
  saveOrder(order: StoredOrder | null): void {
    if (order) {
      const line = `${order.detectionMs} ${order.timeoutMs} ${order.isReset} ${order.device}\n`;
      replaceFileSync(this.#orderPath, this.#orderHeader + line);
    } else rmSync(this.#orderPath, { force: true });
  }

  /** An upper bound of the time from the last feed to the reset, or `null` if it has not been measured. */
  measuredResetMs(device: MeasuredDevice): number | null {
    const survivedMs = this.#survivedMs(device);
    // Samples that end well before the timeout were ended by something other than the watchdog.
    if (survivedMs < device.timeoutMs - MEASUREMENT_MARGIN_MS / 2) return null;
    return Math.max(survivedMs, device.timeoutMs) + MEASUREMENT_MARGIN_MS;
  }

  /**
   * Keeps writing to disk how long the host has survived its last feed, until the reset. The longest time of all tests
   * counts. Discards the measurement and rejects if the disk fails or is slow, or if `signal` aborts.
   */
  async measure(device: MeasuredDevice, unfedMs: () => number, signal: AbortSignal): Promise<never> {
    try {
      for (let sampleMs = unfedMs(), previousMs = sampleMs; ; previousMs = sampleMs, sampleMs = unfedMs()) {
        if (sampleMs - previousMs > MEASUREMENT_MARGIN_MS / 2) throw new Error('the disk is too slow');
        this.#measurement = `${this.#headerOf(device)}${Math.max(sampleMs, this.#survivedMs(device))}\n`;
        await replaceFile(this.#measurementPath, this.#measurement);
        await delay(SAMPLE_INTERVAL_MS, null, { signal });
      }
    } finally {
      this.#measurement = '';
      await replaceFile(this.#measurementPath, '').catch(() => rm(this.#measurementPath, { force: true }));
    }
  }

  #headerOf({ path, driver, timeoutMs }: MeasuredDevice): string {
    return `nyx-watchdog-reset-time 1\n${JSON.stringify([this.#node, path, driver, timeoutMs])}\n`;
  }

  #survivedMs(device: MeasuredDevice): number {
    const header = this.#headerOf(device);
    return (this.#measurement.startsWith(header) && Number(this.#measurement.slice(header.length))) || 0;
  }
}
