/**
 * Tests watchdog feeding in virtual time: no stall, crash or restart may delay the reset beyond the time that peers
 * wait.
 */
import { silentLog } from '@nyx/foundation';
import fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { resetWithinMs } from '../core/guard/guard-terms.ts';
import type { WatchdogFacts } from '../core/guard/watchdog-core.ts';
import { Watchdog, type WatchdogDevice } from './watchdog.ts';

const TERMS = { watchdogTimeoutMs: 10_000, detectionMs: 700 };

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
  readonly #countdownMs: number;
  #isOpen = false;

  constructor(countdownMs: number) {
    this.#countdownMs = countdownMs;
  }

  open(mayFeed: () => boolean): Promise<{ timeoutMs: number }> {
    this.#isOpen = true;
    this.feed();
    if (mayFeed()) this.feed();
    return Promise.resolve({ timeoutMs: TERMS.watchdogTimeoutMs });
  }

  feed(): void {
    const stallMs = this.stallsMs.shift();
    if (stallMs !== undefined) {
      this.partitionedAtMs ??= Date.now();
      vi.setSystemTime(Date.now() + stallMs);
    }
    if (Date.now() < this.resetAtMs) this.resetAtMs = Date.now() + this.#countdownMs;
  }

  disarm(): void {
    if (this.#isOpen) this.resetAtMs = Number.POSITIVE_INFINITY;
    this.#isOpen = false;
  }

  kill(ring: Watchdog): void {
    ring.end(false);
    if (this.#isOpen) this.feed();
    this.#isOpen = false;
  }

  async startRing(): Promise<Watchdog> {
    const facts = (): WatchdogFacts => {
      const answeredMs = Date.now() - (this.partitionedAtMs ?? Date.now());
      return { unhealthy: [], isOperational: true, quorate: true, twoNode: false, runsResources: true, answeredMs };
    };
    const ring = new Watchdog({
      device: this,
      detectionMs: TERMS.detectionMs,
      hasBeenQuorate: true,
      clock: { nowMs: () => Date.now() },
      log: silentLog,
      facts,
      publish() {},
      rememberQuorate() {},
    });
    await ring.start();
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

it('a partitioned host is reset before its peers count it as fenced, whatever stalls and restarts follow', async () => {
  const property = fc.asyncProperty(
    fc.constantFrom(1, 1.5, 2),
    shares,
    shares,
    fc.boolean(),
    async (slowness, stalls, lifetimes, beginsWithRestart) => {
      const countdownMs = slowness * TERMS.watchdogTimeoutMs;
      const host = new Host(countdownMs);
      let ring = await host.startRing();
      if (beginsWithRestart) host.kill(ring);
      host.stallsMs = stalls.map((share) => Math.floor(share * countdownMs));
      if (beginsWithRestart) ring = await host.startRing();
      while (host.partitionedAtMs === null) vi.advanceTimersToNextTimer();
      for (const share of lifetimes) {
        vi.advanceTimersByTime(Math.floor(share * countdownMs));
        host.kill(ring);
        ring = await host.startRing();
      }
      ring.end(false);
      expect(host.resetAtMs - host.partitionedAtMs).toBeLessThan(resetWithinMs(TERMS));
    },
  );
  await fc.assert(property, {
    examples: [
      [2, [0.9], [0.99, 0.99, 0.99], false],
      [2, [0.99, 0.99, 0.99], [0], true],
    ],
  });
});

/** Restarts the ring during a partition, while the previous process's countdown is still running. */
async function restartedWithoutQuorum(): Promise<{ host: Host; ring: Watchdog }> {
  const host = new Host(TERMS.watchdogTimeoutMs);
  host.kill(await host.startRing());
  host.partitionedAtMs = Date.now();
  vi.advanceTimersByTime(2 * TERMS.detectionMs);
  return { host, ring: await host.startRing() };
}

it('a restarted ring takes the device over as soon as a quorum answers', async () => {
  const { host, ring } = await restartedWithoutQuorum();
  expect(ring.view()).toMatchObject({ state: 'starved', reason: expect.stringContaining('no reply from a quorum') });
  host.partitionedAtMs = null;
  await vi.advanceTimersByTimeAsync(3 * TERMS.watchdogTimeoutMs);
  expect(ring.view().state).toBe('fed');
  expect(host.resetAtMs).toBeGreaterThan(Date.now());
});

it('a graceful shutdown stops the countdown even if the restarted ring had not opened the device', async () => {
  const { host, ring } = await restartedWithoutQuorum();
  ring.end(true);
  await vi.advanceTimersByTimeAsync(0);
  expect(host.resetAtMs).toBe(Number.POSITIVE_INFINITY);
});
