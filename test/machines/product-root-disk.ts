/** Prints the path of the cached root disk of the benchmarks' guests, and builds it if necessary. The lab's system disks use it too. */
import { ensureSshKey } from './image.ts';
import { PRODUCT_PACKAGES } from './user-mode/benchmarked-products.ts';
import { buildRootDisk } from './user-mode/disks.ts';

process.stdout.write(`${buildRootDisk(ensureSshKey(), PRODUCT_PACKAGES)}\n`);
