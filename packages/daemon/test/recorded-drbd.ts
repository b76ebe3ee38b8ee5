/**
 * The unedited output of `drbdsetup events2 --now --statistics all`, recorded from DRBD 8.4.11 and 9.2.18 with drbd-utils
 * 9.22 in the guests of `test/machines`.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

type Version = '8.4' | '9.2';

const directoryOf = (version: Version): string => join(import.meta.dirname, `drbd-${version}`);

export const recordedDrbdState = (sample: string, version: Version = '8.4'): string =>
  readFileSync(join(directoryOf(version), `${sample}.txt`), 'utf8');

export const recordedSamples = (version: Version): string[] =>
  readdirSync(directoryOf(version)).map((file) => basename(file, '.txt'));
