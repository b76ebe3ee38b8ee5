/** Loopback addresses for rings in tests. */

/**
 * Returns the address of a node on a link, both counted from 0. It includes 16 bits of the PID, because test files run
 * in parallel processes. Within one process, each test closes its rings before the next starts.
 */
export const loopbackAddress = (node: number, link: number): string =>
  `127.${1 + ((process.pid >> 8) % 254)}.${process.pid % 256}.${16 * link + node + 1}`;
