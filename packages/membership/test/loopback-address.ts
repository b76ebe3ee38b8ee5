/** Where the rings of tests listen. */

/**
 * The address of a node on a link, both counted from 0. It has sixteen bits of the process id: files of tests run side by side, each in a
 * process of its own, and within one the rings of a test are closed before the next begins.
 */
export const loopbackAddress = (node: number, link: number): string =>
  `127.${1 + ((process.pid >> 8) % 254)}.${process.pid % 256}.${16 * link + node + 1}`;
