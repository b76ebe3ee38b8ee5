/**
 * The fault matrix of the databases, with a client that checks every acknowledged write. It prints how long writes paused.
 *
 * - `NYX_TEST_FAULTS` lists the faults to run, such as `switchover,blocked-port,frozen-primary/power-cut`.
 * - `NYX_TEST_PROTECTION` is `devices` or `witness`. By default, the whole matrix runs with each, and a part with devices.
 * - `NYX_TEST_DATABASE_MB` fills the database first.
 */
import { loadavg } from 'node:os';
import { expect } from 'vitest';
import type { Share } from '../../../documentation/shares.ts';
import type { HostSite } from '../../host-site.ts';
import type { Database } from './database.ts';
import { FURTHER_FAULTS, leaveNyx, SINGLE_FAULTS } from './faults.ts';
import { DISK_FAULTS, LASTING_FAULTS } from './lasting-faults.ts';
import type { DatabasePair } from './pair.ts';
import { REPLACED_DATA_FAULTS } from './replaced-data.ts';
import { PROTECTIONS, type SiteKind, setUpDatabase } from './set-up.ts';
import type { Fault } from './trial.ts';
import { Writer } from './writer.ts';

const PASSING_FAULTS: Readonly<Record<string, Fault>> = { ...FURTHER_FAULTS, ...REPLACED_DATA_FAULTS };
const FAULTS: Readonly<Record<string, Fault>> = {
  ...SINGLE_FAULTS,
  ...LASTING_FAULTS,
  ...PASSING_FAULTS,
  ...DISK_FAULTS,
  'leave-nyx': leaveNyx,
};

/** The faults that one site goes through. */
export interface MatrixPart extends SiteKind {
  readonly title: string;
  readonly faults: readonly string[];
  /** Whether it runs every documented command. */
  readonly isWhole: boolean;
}

function faultsNamed(name: string): readonly string[] {
  const found = Object.keys(FAULTS).filter((each) => each === name || each.startsWith(`${name}/`));
  if (found.length === 0) throw new Error(`NYX_TEST_FAULTS: ${name} is none of ${Object.keys(FAULTS).join(', ')}`);
  return found;
}

/** A switchover and a power cut show whether the copy that has come back is whole. */
const withSequel = (name: string): string[] =>
  name in PASSING_FAULTS ? [name, 'switchover', 'primary-power-cut'] : [name];

/** Returns the parts that the environment selects. With `isBrief`, the default is the single faults. */
export function matrixParts(isBrief: boolean): readonly MatrixPart[] {
  const { NYX_TEST_FAULTS, NYX_TEST_PROTECTION, NYX_TEST_DATABASE_MB } = process.env;
  const isWhole = !isBrief && !NYX_TEST_FAULTS;
  const byDefault = isWhole ? Object.keys(FAULTS).flatMap(withSequel) : Object.keys(SINGLE_FAULTS);
  const names = NYX_TEST_FAULTS ? NYX_TEST_FAULTS.split(',').flatMap(faultsNamed) : byDefault;
  const wanted = NYX_TEST_PROTECTION || (isWhole ? PROTECTIONS.join() : 'devices');
  const protections = PROTECTIONS.filter((each) => wanted.split(',').includes(each));
  if (protections.length === 0) throw new Error(`NYX_TEST_PROTECTION: ${wanted} is none of ${PROTECTIONS.join(', ')}`);
  const parts = protections.flatMap((protection) =>
    [false, true].map((hasDataDisk) => ({
      title: hasDataDisk ? `${protection} and a data disk` : protection,
      protection,
      hasDataDisk,
      mebibytes: Number(NYX_TEST_DATABASE_MB ?? 0),
      faults: names.filter((name) => name in DISK_FAULTS === hasDataDisk),
      isWhole: isWhole && !hasDataDisk,
    })),
  );
  return parts.filter(({ faults }) => faults.length > 0);
}

/** Returns the `check` of a trial. */
export const checker = (pair: DatabasePair, writer: Writer, title: string) => async (event: string) => {
  const { acknowledged, lost, pauseMs } = await writer.tally();
  const pause = `longest pause ${(pauseMs / 1000).toFixed(1)} s at load ${loadavg()[0]?.toFixed(1)}`;
  const subject = `${title}: ${event}`;
  process.stdout.write(`${subject}: ${acknowledged} acknowledged, ${lost.length} lost, ${pause}\n`);
  expect({ lost, fenced: pair.fenced }, subject).toEqual({ lost: [], fenced: [] });
};

export async function runMatrix(site: HostSite, database: Database, part: MatrixPart, pages: Share): Promise<void> {
  const pair = await setUpDatabase(site, database, part, pages);
  const writer = new Writer(site, database, () => pair.describe());
  const checkOf = (name: string) => checker(pair, writer, `${database.id}, ${part.protection}, ${name}`);
  await checkOf('setup')('no fault');
  for (const name of part.faults)
    await FAULTS[name]?.({ database, pair, writer, check: checkOf(name) }, await pair.untilRedundant());
}
