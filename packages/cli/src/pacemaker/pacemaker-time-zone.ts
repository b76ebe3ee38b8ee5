/** Finds the time zone in which Pacemaker evaluates its rules. */
import { readlinkSync } from 'node:fs';
import type { PacemakerTimeZone } from '@nyx/import';
import { UsageError } from '../arguments/usage-error.ts';

/** Returns the name of the zone file that this host's services use, or `undefined` if /etc/localtime is not a link. */
function systemTimeZone(): string | undefined {
  try {
    return readlinkSync('/etc/localtime').replace(/^.*\/zoneinfo\/(posix\/)?/, '');
  } catch {
    return undefined;
  }
}

/** Determines the time zone of the Pacemaker hosts. `isLive` means that this host is one of them. */
export async function readTimeZone(given: string | null, isLive: boolean): Promise<PacemakerTimeZone> {
  const { isKnownTimeZone } = await import('@nyx/scheduler');
  if (given !== null) {
    if (isKnownTimeZone(given)) return { name: given, assumed: false };
    throw new UsageError(
      `"${given}" is not a known time zone.`,
      'Use an IANA name such as Asia/Tokyo. To see it, run on a Pacemaker host: timedatectl',
    );
  }
  const system = systemTimeZone();
  // The operator's TZ variable does not apply to the running Pacemaker.
  if (isLive && system !== undefined && isKnownTimeZone(system)) return { name: system, assumed: false };
  const guesses = [process.env.TZ ?? system, new Intl.DateTimeFormat().resolvedOptions().timeZone];
  return { name: guesses.find((name) => name !== undefined && isKnownTimeZone(name)) ?? 'UTC', assumed: true };
}
