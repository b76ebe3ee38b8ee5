/**
 * I/O layer of the watchdog: opens the device, passes this node's health to the state machine, and feeds the device if
 * permitted.
 *
 * The peers' waiting time (`resetWithinMs`) depends on one rule: each feed needs its own permission, based on facts
 * read after the previous feed returned. A stall can then delay at most one feed. Under the manager's order, a
 * kernel timer limits that delay.
 */
import { errorMessage, type Log, type MonotonicClock, t } from '@nyx/foundation';
import type { GuardTerms, WatchdogGuarantee, WatchdogSettings, WatchdogView } from '../contract.ts';
import { lateFeedsMs } from '../core/guard/guard-terms.ts';
import { FEED_GRACE_MS, WatchdogCore, type WatchdogEffects, type WatchdogFacts } from '../core/guard/watchdog-core.ts';
import type { MeasuredDevice, StoredOrder, WatchdogStore } from './watchdog-store.ts';

interface OpenedWatchdog {
  readonly timeoutMs: number;
  readonly driver: string;
  /**
   * True if the timer is in a BMC. It starts only with the first write. Each write waits for the BMC and cannot be
   * interrupted, so no kernel timer limits a late feed.
   */
  readonly isInBmc?: boolean;
}

/** A watchdog device. Opening it arms it, and from then on it resets the host unless it is fed. */
export interface WatchdogDevice {
  /** The device path, used in messages. */
  readonly path: string;
  /**
   * Arms the device and returns its timeout. Opening may feed it once. Any further step that feeds it is taken only
   * if `mayFeed` returns true just before. Throws if the device is missing or busy, or does not report its timeout.
   * Calls `liftDeadline` before it first waits for a BMC.
   */
  open(mayFeed: () => boolean, liftDeadline?: () => void): OpenedWatchdog;
  /** Feeds the device once, before it returns. Throws if the write fails, and can then be called again. */
  feed(): void;
  /** Disarms and closes the device. Throws, and leaves it open, if the driver cannot be stopped. */
  disarm(): void;
  /** Keeps the device open beyond this process, so that a crash does not feed it. Returns false if that is impossible. */
  keepOpen?(): boolean;
}

/** The host's support for a watchdog that is armed at run time. */
export interface WatchdogHost {
  /** Makes the device available without opening it. Rejects if it is missing or could never be disarmed. */
  prepare(path: string): Promise<void>;
  device(settings: WatchdogSettings): WatchdogDevice;
  /**
   * Runs `action`, and has the kernel kill this process if `leftMs` passes before the action returns or calls `lift`.
   * `null` if the host cannot do that.
   */
  readonly withDeadline: (<Result>(leftMs: () => number, action: (lift: () => void) => Result) => Result) | null;
}

export interface WatchdogOwner {
  /** The device that the ring feeds from its start. */
  readonly device: WatchdogDevice | null;
  readonly host: WatchdogHost | null;
  readonly store: WatchdogStore;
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
  readonly #ending = new AbortController();
  #measuring = new AbortController();
  #timer: NodeJS.Timeout | null = null;
  #order: StoredOrder | null;
  #device: WatchdogDevice | null;
  /** `null` while this process does not have the device open. */
  #opened: MeasuredDevice | null = null;
  /** Whether the device stays open if this process dies, or `null` if that has not been tried. */
  #isKeptOpen: boolean | null = null;
  #isInBmc = false;
  #hasFeedFailed = false;

  constructor(owner: WatchdogOwner) {
    this.#owner = owner;
    this.#core = new WatchdogCore(owner.detectionMs, owner.hasBeenQuorate, owner.device !== null);
    this.#order = owner.store.loadOrder();
    this.#core.step({ type: 'order', order: this.#order });
    // The peer relies on the order, whatever the configuration file says by now.
    this.#device = (this.#order && owner.host?.device(this.#order)) ?? owner.device;
  }

  /**
   * Opens the watchdog device, if one is configured or ordered. If feeding is not permitted yet, the device is opened
   * later. An unusable device does not prevent startup and is not published.
   */
  start(): void {
    this.#check();
  }

  view(): WatchdogView {
    return this.#device ? this.#core.view(this.#owner.clock.nowMs()) : NONE;
  }

  /** See `WatchdogOrders` for this method, `disarm` and `reset`. Calls must not overlap. */
  async arm({ device, timeoutMs }: WatchdogSettings): Promise<WatchdogGuarantee> {
    const { host, store, detectionMs } = this.#owner;
    if (!host) throw new Error(t`this ring process has no access to watchdog devices`);
    const previous = this.#order;
    if (!previous) await host.prepare(device);
    this.#refuseAfterReset();
    store.refuseFailed(device);
    const order = previous ?? { device, timeoutMs, detectionMs, isReset: false };
    if (order.device !== device || order.timeoutMs !== timeoutMs)
      throw new Error(t`${order.device} is already armed with a timeout of ${order.timeoutMs} ms`);
    if (this.#device && this.#device.path !== device)
      throw new Error(t`this node already uses the watchdog ${this.#device.path}`);
    this.#setOrder(order);
    this.#device ??= host.device(order);
    this.#check();
    // The first check has only opened a device that starts with a feed.
    if (this.#opened && this.view().state === 'unusable') this.#check();
    const { state, reason } = this.view();
    if (!this.#opened || state !== 'fed') {
      if (!this.#opened && !previous) this.#device = this.#owner.device;
      if (!previous) this.disarm();
      throw new Error(reason);
    }
    const opened = this.#opened;
    const measuredResetMs = store.measuredResetMs(opened);
    const isPunctual = this.#isKeptOpen && host.withDeadline && !this.#isInBmc;
    const latenessMs = isPunctual ? FEED_GRACE_MS : lateFeedsMs(opened.timeoutMs);
    return {
      driver: opened.driver,
      timeoutMs: opened.timeoutMs,
      lastFeedWithinMs: order.detectionMs + latenessMs,
      ...(measuredResetMs !== null && { measuredResetMs }),
    };
  }

  disarm(): void {
    this.#refuseAfterReset();
    this.#order = null;
    // The device stops first. After a crash in between, the next process must not overlook a running countdown.
    this.#perform(this.#core.step({ type: 'order', order: null }));
    this.#owner.store.saveOrder(null);
  }

  reset(isTest: boolean): void {
    const { store, log } = this.#owner;
    if (!this.#order) throw new Error(t`the watchdog is not armed`);
    if (this.#order.isReset) return;
    store.refuseFailed(this.#order.device);
    // The next ring process may not open the device, so it could not learn the timeout that the driver uses.
    this.#setOrder({ ...this.#order, timeoutMs: (this.#opened ?? this.#order).timeoutMs, isReset: true });
    this.#check();
    if (!isTest || !this.#opened) return;
    this.#measuring = new AbortController();
    store
      .measure(this.#opened, () => this.view().fedMsAgo ?? 0, this.#measuring.signal)
      .catch((error: unknown) =>
        log.log('warn', 'cannot measure the reset time of the watchdog', { reason: String(error) }),
      );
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
    this.#perform(this.#core.step({ type: 'end', isGraceful, nowMs: this.#owner.clock.nowMs() }));
    this.#ending.abort();
    this.#measuring.abort();
    this.#checkAfter(null);
  }

  #refuseAfterReset(): void {
    if (this.#order?.isReset) throw new Error(t`the watchdog is about to reset this host`);
    if (this.#ending.signal.aborted) throw new Error(t`the ring process is exiting`);
  }

  #setOrder(order: StoredOrder): void {
    if (order !== this.#order) this.#owner.store.saveOrder(order);
    this.#order = order;
    this.#core.step({ type: 'order', order });
  }

  #recordFailure(order: StoredOrder): void {
    const { store, log } = this.#owner;
    log.log('error', 'the watchdog did not reset this host, and is no longer trusted', { device: order.device });
    this.#measuring.abort();
    store
      .saveFailure(order.device)
      .catch((error: unknown) => log.log('error', 'cannot store that the watchdog failed', { reason: String(error) }));
    this.#order = { ...order, isReset: false };
    store.saveOrder(this.#order);
  }

  #check(): void {
    const { clock } = this.#owner;
    this.#perform(this.#core.step({ type: 'check', facts: this.#owner.facts(), nowMs: clock.nowMs() }));
  }

  /**
   * Runs an action that feeds the device. Under an order, a stalled process dies instead of feeding late. A BMC has the
   * long bound instead, so a slow reply must not end the process.
   */
  #inTime<Result>(feed: (liftDeadline?: () => void) => Result): Result {
    const { host, facts } = this.#owner;
    const order = this.#order;
    if (!order || !host?.withDeadline || this.#isInBmc) return feed();
    return host.withDeadline(() => order.detectionMs + FEED_GRACE_MS - (facts().peerAnsweredMs ?? 0), feed);
  }

  #open(device: WatchdogDevice): void {
    const { clock, log, facts } = this.#owner;
    const mayFeed = (): boolean => this.#core.mayFeed(facts(), clock.nowMs());
    const { timeoutMs, driver, isInBmc = false } = this.#inTime((lift) => device.open(mayFeed, lift));
    this.#isInBmc = isInBmc;
    this.#opened = { path: device.path, driver, timeoutMs };
    this.#keepOpen(device);
    log.log('info', 'the watchdog is armed', { device: device.path, driver, timeoutMs });
    this.#perform(this.#core.step({ type: 'opened', timeoutMs, nowMs: clock.nowMs(), startsWithFeed: isInBmc }));
  }

  #feed(device: WatchdogDevice): void {
    const { log } = this.#owner;
    try {
      this.#inTime(() => device.feed());
      this.#keepOpen(device);
    } catch (error) {
      const fields = { device: device.path, reason: errorMessage(error) };
      if (!this.#hasFeedFailed)
        log.log('error', 'cannot feed the watchdog, which may reset this host unless a retry succeeds', fields);
      this.#hasFeedFailed = true;
      this.#perform(this.#core.step({ type: 'feed-failed', reason: fields.reason }));
      return;
    }
    if (this.#hasFeedFailed) log.log('warn', 'resumed feeding the watchdog', { device: device.path });
    this.#hasFeedFailed = false;
    this.#perform(this.#core.step({ type: 'fed' }));
  }

  /** Repeated with every feed, because the process that keeps the device open may have been killed. */
  #keepOpen(device: WatchdogDevice): void {
    if (!this.#order || this.#isKeptOpen === false) return;
    const isKeptOpen = device.keepOpen?.() ?? false;
    this.#isKeptOpen ??= isKeptOpen;
  }

  /**
   * Disarms the watchdog, opening the device first if necessary. A countdown that the previous ring process left
   * running can be stopped only through an open device.
   */
  #stop(device: WatchdogDevice): void {
    const { clock, log } = this.#owner;
    this.#opened ??= { path: device.path, ...device.open(() => false) };
    try {
      device.disarm();
    } catch (error) {
      log.log('error', 'cannot disarm the watchdog, so it will reset this host when nyxd exits', {
        reason: String(error),
      });
      this.#perform(this.#core.step({ type: 'opened', timeoutMs: this.#opened.timeoutMs, nowMs: clock.nowMs() }));
      return;
    }
    log.log('info', 'the watchdog is disarmed', { device: device.path });
    this.#opened = null;
    this.#isKeptOpen = null;
    this.#isInBmc = false;
    this.#hasFeedFailed = false;
    this.#device = this.#owner.device;
  }

  #perform(effects: WatchdogEffects): void {
    const { publish, log } = this.#owner;
    const device = this.#device;
    if (this.#ending.signal.aborted || !device) return;
    if (effects.rememberQuorate) this.#owner.rememberQuorate();
    this.#checkAfter(effects.againMs);
    try {
      if (effects.hasFailedToReset && this.#order) this.#recordFailure(this.#order);
      else if (effects.device === 'open') this.#open(device);
      else if (effects.device === 'feed') this.#feed(device);
      else if (effects.device === 'disarm') this.#stop(device);
    } catch (error) {
      this.#giveUp(error);
      return;
    }
    if (effects.guard !== undefined) publish(effects.guard);
    if (effects.starvedReason === null) log.log('warn', 'resumed feeding the watchdog', { device: device.path });
    else if (effects.awaitsContest) {
      const message =
        'the peer does not answer; the watchdog resets this host unless it may continue alone or stops its services';
      log.log('warn', message, { device: device.path });
    } else if (effects.starvedReason !== undefined) {
      log.log('error', 'the watchdog is not fed and will reset this host', {
        device: device.path,
        reason: effects.starvedReason,
      });
    }
  }

  #giveUp(error: unknown): void {
    const { clock, log } = this.#owner;
    const reason = errorMessage(error);
    if (reason !== this.view().reason) {
      const fields = { device: this.#device?.path, reason };
      log.log('error', 'the watchdog is unusable, so this host will not be reset if it hangs', fields);
    }
    this.#perform(this.#core.step({ type: 'unusable', reason, nowMs: clock.nowMs() }));
  }

  #checkAfter(againMs: number | null): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = againMs === null ? null : setTimeout(() => this.#check(), againMs);
  }
}
