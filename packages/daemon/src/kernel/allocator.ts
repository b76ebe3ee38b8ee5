/** Tunes glibc's memory allocator. See mallopt(3). */
import { cLibrary } from './c-library.ts';

const M_MMAP_THRESHOLD = -3;
const LARGE_BLOCK_BYTES = 4 * 2 ** 20;

/**
 * Makes freed large blocks return to the kernel. By default glibc keeps them for each thread, so a few sign-in attempts
 * would leave the 19 MiB of a password hash in every thread of the pool. Does nothing without glibc.
 */
export async function releaseLargeBlocks(): Promise<void> {
  (await cLibrary().catch(() => null))?.mallopt(M_MMAP_THRESHOLD, LARGE_BLOCK_BYTES);
}
