/**
 * Interfaces for time, randomness and logging. The daemon supplies real implementations, and the simulator
 * deterministic ones.
 *
 * A core (a state machine without I/O) never reads a clock: each of its inputs carries `nowMs`. These interfaces are
 * for the I/O code around the cores, and for objects that need a source of time or randomness.
 */

/**
 * A monotonic clock in milliseconds from an arbitrary origin. It never goes back, and keeps running while the process
 * is stalled.
 */
export interface MonotonicClock {
  nowMs(): number;
}

/** Wall-clock time, for timestamps and for dates in rules. It may jump, so it must not be used for timeouts. */
export interface WallClock {
  /** Milliseconds since 1970-01-01T00:00:00Z. */
  epochMs(): number;
}

/** A source of randomness. The real one is cryptographic; the simulator's is seeded. */
export interface Random {
  /** Returns `count` random bytes. */
  bytes(count: number): Uint8Array;
  /** Returns a uniformly distributed integer from 0 to `bound - 1`. `bound` must be from 1 to 2^48. */
  below(bound: number): number;
}

export type LogLevel = 'trace' | 'debug' | 'info' | 'warn' | 'error' | 'fatal';

/** A structured log. `fields` must not contain secrets. The message is one sentence without a final period. */
export interface Log {
  log(level: LogLevel, message: string, fields?: Readonly<Record<string, unknown>>): void;
  /** Returns a log that adds `bindings` to each line. */
  child(bindings: Readonly<Record<string, unknown>>): Log;
}

/** A log that discards everything. */
export const silentLog: Log = {
  log() {},
  child() {
    return silentLog;
  },
};
