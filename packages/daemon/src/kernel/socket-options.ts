/** Sets the options of the ring's UDP sockets that Node.js does not expose. See socket(7) and linux/udp.h. */
import type { RingOptions } from '@nyx/membership';
import { type Availability, available, errorText, unavailable } from './availability.ts';
import { type CLibrary, cLibrary } from './c-library.ts';

type SocketOptions = NonNullable<RingOptions['socketOptions']>;

const SOL_SOCKET = 1;
const SOL_UDP = 17;
const OPTIONS = {
  SO_BINDTODEVICE: [SOL_SOCKET, 25],
  SO_ATTACH_FILTER: [SOL_SOCKET, 26],
  UDP_ENCAP: [SOL_UDP, 100],
} as const;
const UDP_ENCAP_L2TPINUDP = 3;
/** The classic BPF program `ret #-1`. It is outside the JavaScript heap, so its address does not change. */
const ACCEPT_ALL = Buffer.allocUnsafeSlow(8).fill('06000000ffffffff', 'hex');

/** Returns the functions with which the ring protects its sockets. Never rejects. */
export async function openSocketOptions(): Promise<Availability<SocketOptions>> {
  try {
    return available(socketOptions(await cLibrary()));
  } catch (error) {
    return unavailable(`cannot load the C library (${errorText(error)}); links have less protection against floods`);
  }
}

function socketOptions(library: CLibrary): SocketOptions {
  const set = (fd: number, name: keyof typeof OPTIONS, value: ArrayBufferView): void => {
    const [level, option] = OPTIONS[name];
    const bytes = new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
    if (library.setsockopt(fd, level, option, bytes, bytes.length) === 0) return;
    throw new Error(`${name} failed with ${library.lastError()}`);
  };
  return {
    bindToInterface: (fd, name) => set(fd, 'SO_BINDTODEVICE', Buffer.from(`${name ?? ''}\0`)),
    // Linux verifies the checksum before it runs any filter. The value is a 64-bit, little-endian `struct sock_fprog`.
    verifyChecksumsOnArrival: (fd) => set(fd, 'SO_ATTACH_FILTER', BigUint64Array.of(1n, library.addressOf(ACCEPT_ALL))),
    // Linux has no option for this, but reports no ICMP errors to a tunnel's socket. No tunnel is attached to the
    // socket, so its datagrams arrive as usual.
    ignoreIcmpErrors: (fd) => set(fd, 'UDP_ENCAP', Int32Array.of(UDP_ENCAP_L2TPINUDP)),
  };
}
