/**
 * Tests watchdog feeding in virtual time: no stall, crash or restart may delay the reset beyond the time that peers
 * wait.
 */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLog } from '@nyx/foundation';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { GuardTerms } from '../contract.ts';
import { resetWithinMs } from '../core/guard/guard-terms.ts';
import type { WatchdogFacts } from '../core/guard/watchdog-core.ts';
import { Watchdog, type WatchdogDevice } from './watchdog.ts';
import { WatchdogStore } from './watchdog-store.ts';

const TERMS = { watchdogTimeoutMs: 10_000, detectionMs: 700 };

const SETTINGS = { device: 'a model', timeoutMs: TERMS.watchdogTimeoutMs };
const scratch = mkdtempSync(join(tmpdir(), 'nyx-watchdog-'));

afterAll(() => rmSync(scratch, { recursive: true }));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/**
 * Models a host that runs resources. Its watchdog is fed by a write, an open, a timeout change, or a close without the
 * magic character.
 */
class Host implements WatchdogDevice {
  readonly path = 'a model';
  resetAtMs = Number.POSITIVE_INFINITY;
  partitionedAtMs: number | null = null;
  /**
   * How long the simulated ring process stalls just before each of its next watchdog feeds. The network partition
   * begins with the first stall.
   */
  stallsMs: number[] = [];
  isConfigured = true;
  canStop = true;
  isInBmc = false;
  /** Whether the host has a kernel timer and a keeper. */
  hasDeadlines = false;
  feedsUnderDeadline = 0;
  failingWrites = 0;
  writes = 0;
  readonly published: (GuardTerms | null)[] = [];
  unhealthy: WatchdogFacts['unhealthy'] = [];
  readonly directory = mkdtempSync(join(scratch, 'host-'));
  readonly #countdownMs: number;
  #isOpen = false;

  constructor(countdownMs: number) {
    this.#countdownMs = countdownMs;
  }

  open(mayFeed: () => boolean): ReturnType<WatchdogDevice['open']> {
    this.#isOpen = true;
    if (!this.isInBmc) {
      this.#restartCountdown();
      if (mayFeed()) this.#restartCountdown();
    }
    return { timeoutMs: TERMS.watchdogTimeoutMs, driver: 'a model', isInBmc: this.isInBmc };
  }

  keepOpen(): boolean {
    return this.hasDeadlines;
  }

  feed(): void {
    this.writes++;
    if (this.failingWrites-- > 0) throw new Error('EINVAL');
    this.#restartCountdown();
  }

  #restartCountdown(): void {
    const stallMs = this.stallsMs.shift();
    if (stallMs !== undefined) {
      this.partitionedAtMs ??= Date.now();
      vi.setSystemTime(Date.now() + stallMs);
    }
    if (Date.now() < this.resetAtMs) this.resetAtMs = Date.now() + this.#countdownMs;
  }

  disarm(): void {
    if (!this.canStop) throw new Error('nowayout');
    if (this.#isOpen) this.resetAtMs = Number.POSITIVE_INFINITY;
    this.#isOpen = false;
  }

  kill(ring: Watchdog): void {
    ring.end(false);
    if (this.#isOpen) this.#restartCountdown();
    this.#isOpen = false;
  }

  startRing(detectionMs = TERMS.detectionMs): Watchdog {
    const facts = (): WatchdogFacts => {
      const answeredMs = Date.now() - (this.partitionedAtMs ?? Date.now());
      return {
        unhealthy: this.unhealthy,
        peerAnsweredMs: answeredMs,
        isOperational: true,
        quorate: true,
        twoNode: false,
        runsResources: true,
        answeredMs,
      };
    };
    const withDeadline = <Result>(_: () => number, action: (lift: () => void) => Result): Result => {
      const { writes } = this;
      const result = action(() => {});
      this.feedsUnderDeadline += this.writes - writes;
      return result;
    };
    const ring = new Watchdog({
      device: this.isConfigured ? this : null,
      host: {
        prepare: () => Promise.resolve(),
        device: () => this,
        withDeadline: this.hasDeadlines ? withDeadline : null,
      },
      store: new WatchdogStore({ self: 'one', runDirectory: this.directory, stateDirectory: this.directory }),
      detectionMs,
      hasBeenQuorate: true,
      clock: { nowMs: () => Date.now() },
      log: silentLog,
      facts,
      publish: (guard) => this.published.push(guard),
      rememberQuorate() {},
    });
    ring.start();
    return ring;
  }
}

/**
 * Random delays, as fractions of the watchdog's countdown. Values just below 1 are the worst case, because they end
 * just before the watchdog would reset the host.
 */
const shares = fc.array(fc.oneof(fc.constantFrom(0, 0.9, 0.99), fc.double({ min: 0, max: 3, noNaN: true })), {
  minLength: 1,
  maxLength: 5,
});

it('a partitioned host is reset before its peers count it as fenced, whatever stalls and restarts follow', () => {
  const property = fc.property(
    fc.constantFrom(1, 1.5, 2),
    shares,
    shares,
    fc.boolean(),
    (slowness, stalls, lifetimes, beginsWithRestart) => {
      const countdownMs = slowness * TERMS.watchdogTimeoutMs;
      const host = new Host(countdownMs);
      let ring = host.startRing();
      if (beginsWithRestart) host.kill(ring);
      host.stallsMs = stalls.map((share) => Math.floor(share * countdownMs));
      if (beginsWithRestart) ring = host.startRing();
      while (host.partitionedAtMs === null) vi.advanceTimersToNextTimer();
      for (const share of lifetimes) {
        vi.advanceTimersByTime(Math.floor(share * countdownMs));
        host.kill(ring);
        ring = host.startRing();
      }
      ring.end(false);
      expect(host.resetAtMs - host.partitionedAtMs).toBeLessThan(resetWithinMs(TERMS));
    },
  );
  fc.assert(property, {
    examples: [
      [2, [0.9], [0.99, 0.99, 0.99], false],
      [2, [0.99, 0.99, 0.99], [0], true],
    ],
  });
});

/** Restarts the ring during a partition, while the previous process's countdown is still running. */
function restartedWithoutQuorum(): { host: Host; ring: Watchdog } {
  const host = new Host(TERMS.watchdogTimeoutMs);
  host.kill(host.startRing());
  host.partitionedAtMs = Date.now();
  vi.advanceTimersByTime(2 * TERMS.detectionMs);
  return { host, ring: host.startRing() };
}

it('a restarted ring takes the device over as soon as a quorum answers', async () => {
  const { host, ring } = restartedWithoutQuorum();
  expect(ring.view()).toMatchObject({ state: 'starved', reason: expect.stringContaining('no reply from a quorum') });
  host.partitionedAtMs = null;
  await vi.advanceTimersByTimeAsync(3 * TERMS.watchdogTimeoutMs);
  expect(ring.view().state).toBe('fed');
  expect(host.resetAtMs).toBeGreaterThan(Date.now());
});

it('a graceful shutdown stops the countdown even if the restarted ring had not opened the device', async () => {
  const { host, ring } = restartedWithoutQuorum();
  ring.end(true);
  await vi.advanceTimersByTimeAsync(0);
  expect(host.resetAtMs).toBe(Number.POSITIVE_INFINITY);
});

async function ordered(isConfigured = false): Promise<{ host: Host; ring: Watchdog }> {
  const host = Object.assign(new Host(TERMS.watchdogTimeoutMs), { isConfigured });
  const ring = host.startRing();
  await ring.arm(SETTINGS);
  return { host, ring };
}

/** Lets two countdowns pass. */
function fateOf(host: Host): 'reset' | 'fed' | 'disarmed' {
  vi.advanceTimersByTime(2 * TERMS.watchdogTimeoutMs);
  if (host.resetAtMs === Number.POSITIVE_INFINITY) return 'disarmed';
  return host.resetAtMs > Date.now() ? 'fed' : 'reset';
}

it.each([
  ['configured', async (host: Host) => host.startRing()],
  [
    'ordered',
    async (host: Host) => {
      host.isConfigured = false;
      const ring = host.startRing();
      await ring.arm(SETTINGS);
      return ring;
    },
  ],
])('a failed write to a device that is %s is repeated, but only while feeding is permitted', async (_, start) => {
  const host = new Host(TERMS.watchdogTimeoutMs);
  const ring = await start(host);
  host.failingWrites = 20;
  expect(fateOf(host)).toBe('fed');
  expect(host.published).toEqual(host.isConfigured ? [TERMS, null, TERMS] : []);

  host.failingWrites = Number.POSITIVE_INFINITY;
  vi.advanceTimersByTime(1000);
  expect(ring.view()).toMatchObject({ state: 'unusable', reason: 'EINVAL' });
  host.partitionedAtMs = Date.now() - 2 * TERMS.detectionMs;
  Object.assign(host, { failingWrites: 0, writes: 0 });
  expect([fateOf(host), host.writes]).toEqual(['reset', 0]);
});

it('a graceful shutdown disarms a device whose last write has failed', () => {
  const host = Object.assign(new Host(TERMS.watchdogTimeoutMs), { failingWrites: Number.POSITIVE_INFINITY });
  const ring = host.startRing();
  vi.advanceTimersByTime(1000);
  ring.end(true);
  expect(fateOf(host)).toBe('disarmed');
});

it("a BMC's watchdog is neither published nor promised before a write has started it", async () => {
  const failing = { isInBmc: true, failingWrites: Number.POSITIVE_INFINITY };
  const host = Object.assign(new Host(TERMS.watchdogTimeoutMs), failing);
  const ring = host.startRing();
  await expect(ring.arm(SETTINGS)).rejects.toThrow('EINVAL');
  expect([fateOf(host), host.published]).toEqual(['disarmed', []]);
  host.failingWrites = 0;
  expect([fateOf(host), host.published]).toEqual(['fed', [TERMS]]);
});

it.each([
  { isInBmc: false, lastFeedWithinMs: 850 },
  { isInBmc: true, lastFeedWithinMs: 40_700 },
])('only a device outside the BMC has a deadline and the short bound: %o', async ({ isInBmc, lastFeedWithinMs }) => {
  const host = Object.assign(new Host(TERMS.watchdogTimeoutMs), { isConfigured: false, hasDeadlines: true, isInBmc });
  expect(await host.startRing().arm(SETTINGS)).toMatchObject({ lastFeedWithinMs });
  expect(host.resetAtMs).toBe(Date.now() + TERMS.watchdogTimeoutMs);
  expect(fateOf(host)).toBe('fed');
  expect(host.feedsUnderDeadline).toBe(isInBmc ? 0 : host.writes);
});

it('an order and its detection time outlast a graceful exit of the ring', async () => {
  const { host, ring } = await ordered();
  ring.end(true);
  host.startRing(60_000);
  expect(fateOf(host)).toBe('fed');
  host.partitionedAtMs = Date.now();
  expect(fateOf(host)).toBe('reset');
});

it('an order can be repeated but not changed, and gives the long bound without a kernel timer', async () => {
  const { host, ring } = await ordered();
  expect(await ring.arm(SETTINGS)).toEqual({ driver: 'a model', timeoutMs: 10_000, lastFeedWithinMs: 40_700 });
  await expect(ring.arm({ ...SETTINGS, timeoutMs: 20_000 })).rejects.toThrow('already armed');
  expect(fateOf(host)).toBe('fed');
});

it('a restarted ring disarms without its peer, and a refused order leaves nothing behind', async () => {
  const { host, ring } = await ordered();
  host.kill(ring);
  host.partitionedAtMs = Date.now() - 1000;
  const next = host.startRing();
  next.disarm();
  await expect(next.arm(SETTINGS)).rejects.toThrow('does not answer');
  host.partitionedAtMs = null;
  expect(fateOf(host)).toBe('disarmed');
  host.kill(next);
  host.startRing();
  expect(fateOf(host)).toBe('disarmed');
});

it('withdrawing the order leaves a configured watchdog armed', async () => {
  const { host, ring } = await ordered(true);
  ring.disarm();
  expect(fateOf(host)).toBe('fed');
});

it('a device that cannot be stopped is fed without the peer once the order is withdrawn', async () => {
  const { host, ring } = await ordered();
  Object.assign(host, { canStop: false, partitionedAtMs: Date.now() });
  ring.disarm();
  expect(fateOf(host)).toBe('fed');
});

it('under an order, a failed manager has time to restart, but not forever', async () => {
  const { host } = await ordered();
  host.unhealthy = [{ name: 'manager', reason: 'it exited' }];
  expect([fateOf(host), fateOf(host), fateOf(host)]).toEqual(['fed', expect.anything(), 'reset']);
});

it('nothing revokes an order to reset', async () => {
  const { host, ring } = await ordered();
  ring.reset(false);
  ring.end(true);
  const next = host.startRing();
  expect(() => next.disarm()).toThrow('about to reset');
  await expect(next.arm(SETTINGS)).rejects.toThrow('about to reset');
  expect(fateOf(host)).toBe('reset');
});

it('a device that ignores an order to reset is refused until an operator deletes the record of that', async () => {
  const host = Object.assign(new Host(100 * TERMS.watchdogTimeoutMs), { isConfigured: false });
  const ring = host.startRing();
  await ring.arm(SETTINGS);
  ring.reset(false);
  vi.advanceTimersByTime(2.5 * TERMS.watchdogTimeoutMs);
  expect(() => ring.disarm()).toThrow('about to reset');
  vi.advanceTimersByTime(TERMS.watchdogTimeoutMs);
  expect(ring.view().state).toBe('fed');
  expect(() => ring.reset(false)).toThrow('did not reset the host');
  await expect(ring.arm(SETTINGS)).rejects.toThrow('did not reset the host');
  ring.disarm();
  expect(fateOf(host)).toBe('disarmed');

  const record = join(host.directory, 'watchdog-failed');
  await vi.waitUntil(() => existsSync(record), 60_000);
  host.kill(ring);
  const next = host.startRing();
  await expect(next.arm(SETTINGS)).rejects.toThrow(`delete ${record}`);
  rmSync(record);
  await vi.waitFor(() => next.arm(SETTINGS), 60_000);
});
