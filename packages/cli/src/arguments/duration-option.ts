/** Parses options whose value is a duration. */
import { parseDurationMs } from '@nyx/foundation';
import type { GivenOptions } from '../command.ts';
import { UsageError } from './usage-error.ts';

/**
 * Returns the value of a duration option in milliseconds, or `fallbackMs` if it was not given. Throws a {@link
 * UsageError} for an invalid value.
 */
export function durationOption(options: GivenOptions, name: string, fallbackMs: number): number {
  const text = options.value(name);
  if (text === null) return fallbackMs;
  const milliseconds = parseDurationMs(text);
  if (milliseconds === null || milliseconds <= 0) {
    throw new UsageError(`Invalid duration for --${name}: ${text}.`, 'Use a number and a unit, such as 30s or 5min.');
  }
  return milliseconds;
}
