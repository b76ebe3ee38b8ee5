/** Collects the facts about a systemd unit that `core/unit-hazards.ts` judges. */
import { basename, join } from 'node:path';
import { DROP_IN_NAME } from '../core/unit-drop-in.ts';
import { HAZARD_PROPERTIES, startersOf, type UnitFacts } from '../core/unit-hazards.ts';
import { propertyItems, unitProperties } from '../core/unit-state.ts';
import { listDirectory, readSmallFile } from '../host/host-files.ts';
import type { SystemdUnits } from './systemd-units.ts';

const BUS_FILES_MAX = 500;
const BUS_DIRECTORIES = ['/usr/local/share/dbus-1/system-services', '/usr/share/dbus-1/system-services'];

/** Returns the files whose last assignment to `key` has a value that `isMeant` accepts. */
async function filesSetting(
  files: readonly string[],
  key: string,
  isMeant: (value: string) => boolean,
): Promise<readonly string[]> {
  const assignment = new RegExp(`^[ \\t]*${key}[ \\t]*=[ \\t]*(\\S+)`, 'gm');
  const found: string[] = [];
  // Read one file at a time, because the built-in agents wait in the same queue.
  for (const file of files) {
    const value = [...((await readSmallFile(file))?.text ?? '').matchAll(assignment)].at(-1)?.[1];
    if (value !== undefined && isMeant(value)) found.push(file);
  }
  return found;
}

async function busServiceFiles(): Promise<readonly string[]> {
  const listings = BUS_DIRECTORIES.map(async (directory) =>
    ((await listDirectory(directory, BUS_FILES_MAX)) ?? []).map((name) => join(directory, name)),
  );
  return (await Promise.all(listings)).flat().filter((file) => file.endsWith('.service'));
}

/** Returns the facts, or `null` if the unit is missing or masked. Rejects if systemd or a file system does not respond in time. */
export async function readUnitFacts(systemd: SystemdUnits, name: string): Promise<UnitFacts | null> {
  const show = async (names: readonly string[]): Promise<UnitFacts['starters']> => {
    if (names.length === 0) return [];
    const { stdout } = await systemd.systemctl('show', `--property=${HAZARD_PROPERTIES}`, '--', ...names);
    return stdout.trim().split(/\n\n+/).map(unitProperties);
  };
  const [unit] = await show([name]);
  if (unit?.('LoadState') !== 'loaded') return null;
  // systemd applies drop-in files in the order of their names, whatever their directories are.
  const later = propertyItems(unit, 'DropInPaths').filter((file) => basename(file) > DROP_IN_NAME);
  const names = propertyItems(unit, 'Names');
  return {
    unit,
    starters: await show(startersOf(unit)),
    busFiles: await filesSetting(await busServiceFiles(), 'SystemdService', (value) => names.includes(value)),
    restartFiles: await filesSetting(later, 'Restart', (value) => value !== 'no'),
  };
}
