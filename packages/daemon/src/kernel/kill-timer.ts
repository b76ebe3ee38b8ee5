/** A kernel timer that kills this process. Unlike a clock check, it also works while the process is stalled. */
import type { WatchdogHost } from '@nyx/membership';
import type { CLibrary } from './c-library.ts';

const CLOCK_MONOTONIC = 1;
const TIMER_ABSTIME = 1;
const SIGKILL = 9;
const SECOND_NS = 1_000_000_000n;

/** Returns the implementation of `withDeadline`, or `null` if the kernel refuses the timer. */
export function killTimer(library: CLibrary): WatchdogHost['withDeadline'] {
  // `struct sigevent` has 64 bytes. The signal follows an 8-byte value, and SIGEV_SIGNAL is 0.
  const event = new Int32Array(16).fill(SIGKILL, 2, 3);
  const timer = new BigInt64Array(1);
  if (library.timer_create(CLOCK_MONOTONIC, event, timer) !== 0) return null;
  const set = (atNs: bigint): void => {
    const setting = BigInt64Array.of(0n, 0n, atNs / SECOND_NS, atNs % SECOND_NS);
    if (library.timer_settime(timer[0] ?? 0n, TIMER_ABSTIME, setting, null) !== 0)
      throw new Error(`cannot set a kernel timer (${library.lastError()})`);
  };
  return (leftMs, action) => {
    // The clock is read before `leftMs`, so a stall between the two makes the deadline earlier, never later.
    const atNs = process.hrtime.bigint() + BigInt(Math.floor(leftMs() * 1e6));
    set(atNs);
    try {
      // A timer that is set in the past fires only with the next interrupt.
      if (process.hrtime.bigint() >= atNs) process.kill(process.pid, 'SIGKILL');
      return action();
    } finally {
      set(0n);
    }
  };
}
