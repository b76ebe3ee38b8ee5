/**
 * The unedited output of `drbdsetup events2 --now --statistics all`, recorded from DRBD 8.4.11 with drbd-utils 9.22 in the
 * guests of `test/machines`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const recordedDrbdState = (sample: string): string =>
  readFileSync(join(import.meta.dirname, 'drbd-8.4', `${sample}.txt`), 'utf8');
