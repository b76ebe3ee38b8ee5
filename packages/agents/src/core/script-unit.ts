/** Decides what the systemd unit with an init script's name means for the script's service (decision 0128). */
import { isManaged } from './unit-drop-in.ts';
import { isBusy, type UnitState } from './unit-state.ts';

/** True if the unit replaces the script, and is neither masked nor generated from it. */
export const isNative = (unit: UnitState | null): boolean =>
  unit?.loadState === 'loaded' && unit.fileState !== 'generated';

/** True if the unit is active exactly while its daemon runs. An umbrella unit, such as `postfix.service`, is not. */
export const followsDaemon = (unit: UnitState | null): boolean =>
  unit !== null && (unit.mainProcessId > 0 || (isNative(unit) && !unit.remainsAfterExit));

/**
 * True if a monitor need not ask the script. After the crash of a unit that the cluster runs, a script that finds its
 * daemon by name could take an orphan for the service.
 */
export const isMonitoredByUnit = (unit: UnitState | null, shouldRun: boolean): boolean =>
  unit !== null && followsDaemon(unit) && (isBusy(unit) || (shouldRun && isManaged(unit)));
