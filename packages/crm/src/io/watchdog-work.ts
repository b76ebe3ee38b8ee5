/** Passes the witness code's watchdog requests to the ring, which operates the device. */
import type { RingClient } from '@nyx/membership/client';
import type { WitnessAnswer, WitnessRequest } from '../effects.ts';

type WatchdogWork = Extract<WitnessRequest, { readonly kind: 'arm' | 'disarm' | 'reset' | 'ask-silence' }>;

/** Never rejects: an error becomes the answer `failed`. */
export async function performWatchdogWork(ring: RingClient, work: WatchdogWork): Promise<WitnessAnswer> {
  try {
    switch (work.kind) {
      case 'arm':
        return { kind: 'armed', watchdog: { settings: work.settings, ...(await ring.watchdog.arm(work.settings)) } };
      case 'disarm':
        await ring.watchdog.disarm();
        return { kind: 'done' };
      case 'reset':
        await ring.watchdog.reset(work.isTest);
        return { kind: 'done' };
      case 'ask-silence':
        return { kind: 'silence', silentMs: await ring.watchdog.silentMs(work.peer, work.enforceMs) };
    }
  } catch (error) {
    return { kind: 'failed', reason: error instanceof Error ? error.message : String(error) };
  }
}
