/** Connects directly to the local ring process through its socket. */
import { connectRing, type RingClient, type RingStatus } from '@nyx/membership/client';

/** Returns the status of the ring at `socketPath`, or at the default path for `null`. Throws `NYX_RING_UNREACHABLE`. */
export function askRing(socketPath: string | null): Promise<RingStatus> {
  return withRing(socketPath, (ring) => ring.status());
}

/** Connects to the ring at `socketPath` (the default path for `null`), calls `use`, and closes the connection. */
export async function withRing<Value>(
  socketPath: string | null,
  use: (ring: RingClient) => Promise<Value>,
): Promise<Value> {
  const client = await connectRing(socketPath === null ? {} : { socketPath });
  try {
    return await use(client);
  } finally {
    client.close();
  }
}
