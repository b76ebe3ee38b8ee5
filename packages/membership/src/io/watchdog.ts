/**
 * I/O layer of the watchdog: opens the device, passes this node's health to the state machine, and feeds the device if
 * permitted.
 *
 * The peers' waiting time (`resetWithinMs`) depends on one rule: each feed needs its own permission, based on facts
 * read after the previous feed returned. A stall can then delay at most one feed.
 */
import type { Log, MonotonicClock } from '@nyx/foundation';
import type { GuardTerms, WatchdogView } from '../contract.ts';
import { WatchdogCore, type WatchdogEffects, type WatchdogFacts } from '../core/guard/watchdog-core.ts';

/** A watchdog device. Opening it arms it, and from then on it resets the host unless it is fed. */
export interface WatchdogDevice {
  /** The device path, used in messages. */
  readonly path: string;
  /**
   * Arms the device and resolves to its timeout. Opening may feed it once. Any further step that feeds it is taken only
   * if `mayFeed` returns true just before. Rejects if the device is missing or busy, or does not report its timeout.
   */
  open(mayFeed: () => boolean): Promise<{ readonly timeoutMs: number }>;
  /** Feeds the device once, before it returns. Throws if the write fails. */
  feed(): void;
  /** Disarms and closes the device. */
  disarm(): void;
}

export interface WatchdogOwner {
  readonly device: WatchdogDevice | null;
  readonly detectionMs: number;
  readonly hasBeenQuorate: boolean;
  readonly clock: MonotonicClock;
  readonly log: Log;
  facts(): WatchdogFacts;
  /** Publishes this node's watchdog guarantees to all members. */
  publish(guard: GuardTerms | null): void;
  rememberQuorate(): void;
}

const NONE: WatchdogView = {
  state: 'unusable',
  timeoutMs: null,
  reason: 'no watchdog is configured',
  fedMsAgo: null,
};

export class Watchdog {
  readonly #owner: WatchdogOwner;
  readonly #core: WatchdogCore;
  #timer: NodeJS.Timeout | null = null;
  /** Resolves when the device is open or has turned out to be unusable; `null` before the first attempt. */
  #opening: Promise<void> | null = null;
  #isOpen = false;
  #isEnded = false;

  constructor(owner: WatchdogOwner) {
    this.#owner = owner;
    this.#core = new WatchdogCore(owner.detectionMs, owner.hasBeenQuorate);
  }

  /**
   * Opens the watchdog device, if one is configured. If feeding is not permitted yet, this resolves immediately and the
   * device is opened later. An unusable device does not prevent startup and is not published.
   */
  async start(): Promise<void> {
    this.#check();
    await this.#opening;
  }

  view(): WatchdogView {
    return this.#owner.device ? this.#core.view(this.#owner.clock.nowMs()) : NONE;
  }

  /** Records that the node has become quorate. */
  onQuorate(): void {
    const { rememberQuorate } = this.#core.step({ type: 'quorate' });
    if (rememberQuorate && this.#owner.device) this.#owner.rememberQuorate();
  }

  /**
   * Stops feeding the watchdog. The device is disarmed only if `isGraceful` is true, which means that the node needs no
   * fencing.
   */
  end(isGraceful: boolean): void {
    if (this.#isEnded) return;
    this.#perform(this.#core.step({ type: 'end', isGraceful, nowMs: this.#owner.clock.nowMs() }));
    this.#isEnded = true;
    if (this.#timer) clearTimeout(this.#timer);
  }

  #check(): void {
    const { clock } = this.#owner;
    this.#perform(this.#core.step({ type: 'check', facts: this.#owner.facts(), nowMs: clock.nowMs() }));
  }

  async #open(device: WatchdogDevice): Promise<void> {
    const { clock, log } = this.#owner;
    try {
      const { timeoutMs } = await device.open(() => this.#core.mayFeed(this.#owner.facts(), clock.nowMs()));
      this.#isOpen = true;
      log.log('info', 'the watchdog is armed', { device: device.path, timeoutMs });
      this.#perform(this.#core.step({ type: 'opened', timeoutMs, nowMs: clock.nowMs() }));
    } catch (error) {
      this.#giveUp(error);
    }
  }

  /**
   * Disarms the watchdog, opening the device first if necessary. A countdown that the previous ring process left
   * running can be stopped only through an open device.
   */
  #disarm(device: WatchdogDevice): void {
    if (this.#isOpen) device.disarm();
    else void (this.#opening ?? this.#open(device)).then(() => device.disarm()).catch((error) => this.#giveUp(error));
  }

  #perform(effects: WatchdogEffects): void {
    const { device, publish, log } = this.#owner;
    if (this.#isEnded || !device) return;
    if (effects.rememberQuorate) this.#owner.rememberQuorate();
    try {
      if (effects.device === 'open') this.#opening = this.#open(device);
      else if (effects.device === 'feed') device.feed();
      else if (effects.device === 'disarm') this.#disarm(device);
    } catch (error) {
      this.#giveUp(error);
      return;
    }
    if (effects.guard !== undefined) publish(effects.guard);
    if (effects.starvedReason === null) log.log('warn', 'resumed feeding the watchdog', { device: device.path });
    else if (effects.starvedReason !== undefined) {
      log.log('error', 'the watchdog is not fed and will reset this host', {
        device: device.path,
        reason: effects.starvedReason,
      });
    }
    this.#arm(effects.againMs);
  }

  #giveUp(error: unknown): void {
    const { device, clock, log, publish } = this.#owner;
    const reason = error instanceof Error ? error.message : String(error);
    log.log('error', 'the watchdog is unusable, so this host will not be reset if it hangs', {
      device: device?.path,
      reason,
    });
    const { guard } = this.#core.step({ type: 'unusable', reason, nowMs: clock.nowMs() });
    if (guard !== undefined && !this.#isEnded) publish(guard);
  }

  #arm(againMs: number | null): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = againMs === null ? null : setTimeout(() => this.#check(), againMs);
  }
}
