/**
 * Reconnects to the ring whenever the connection is lost.
 *
 * Each connection is a new client that must rejoin its groups, and state from the previous connection is stale. For
 * that reason reconnection is an explicit loop in the program and is not transparent.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { NyxError } from '@nyx/foundation';
import { connectRing } from './connect-ring.ts';
import type { RingClient, RingClientOptions } from './ring-client.ts';

const RETRY_MS = 250;

/**
 * Yields a connection, and a new one each time the previous one closes, until `options.signal` is aborted. Retries
 * while the ring is unreachable, and throws any other error from {@link connectRing}.
 */
export async function* ringConnections(options: RingClientOptions = {}): AsyncGenerator<RingClient, void, undefined> {
  while (!options.signal?.aborted) {
    const ring = await connectIfThere(options);
    if (ring) {
      yield ring;
      await ring.closed;
    }
    // If the signal aborts the delay, the loop condition ends the loop.
    await delay(RETRY_MS, undefined, options.signal ? { signal: options.signal } : {}).catch(() => {});
  }
}

async function connectIfThere(options: RingClientOptions): Promise<RingClient | null> {
  try {
    return await connectRing(options);
  } catch (error) {
    const isAway =
      error instanceof NyxError && (error.code === 'NYX_RING_UNREACHABLE' || error.code === 'NYX_RING_CONNECTION_LOST');
    if (isAway) return null;
    throw error;
  }
}
