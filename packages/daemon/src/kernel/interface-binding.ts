/** Binds sockets to network interfaces (SO_BINDTODEVICE in socket(7)), which Node.js cannot do. */
import type { RingOptions } from '@nyx/membership';
import { type Availability, available, errorText, unavailable } from './availability.ts';
import { cLibrary } from './c-library.ts';

const SOL_SOCKET = 1;
const SO_BINDTODEVICE = 25;

/** Returns the function with which the ring binds its sockets. Never rejects. */
export async function openInterfaceBinding(): Promise<Availability<NonNullable<RingOptions['bindToInterface']>>> {
  try {
    const library = await cLibrary();
    return available((fd, name) => {
      const value = Buffer.from(`${name ?? ''}\0`);
      if (library.setsockopt(fd, SOL_SOCKET, SO_BINDTODEVICE, value, value.length) === 0) return;
      throw new Error(`SO_BINDTODEVICE failed with ${library.lastError()}`);
    });
  } catch (error) {
    return unavailable(`cannot load the C library (${errorText(error)}); links are not bound to their interfaces`);
  }
}
