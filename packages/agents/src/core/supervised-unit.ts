/** Decides whether the ring may restart a supervised program in its systemd unit. See docs/reference/client.md. */
import { systemdUnit } from '@nyx/foundation';
import { isManaged } from './unit-drop-in.ts';
import { type UnitLookup, withOwners } from './unit-graph.ts';
import { isBusy, runs, type UnitState } from './unit-state.ts';

export const RESOURCES_CONTROL_GROUP = 'nyx-resources';

export interface SupervisedUnit {
  readonly name: string;
  /** The required units that were running at the registration. A oneshot service may be required without running. */
  readonly requirements: readonly string[];
}

/** True if an agent has started the process. The arguments are the texts of its `cgroup` and `environ` in /proc. */
export const isResourceProcess = (groups: string, environment: string): boolean =>
  groups.includes(`/${RESOURCES_CONTROL_GROUP}/`) || `\0${environment}`.includes('\0OCF_RESOURCE_INSTANCE=');

/** Returns the system service in the text of /proc/PID/cgroup. systemd escapes some names with an underscore. */
export const serviceOf = (groups: string): string | null =>
  /^(?:0:|\d+:name=systemd):(?:\/[^/\n]+\.slice)*\/_?([^/\n]+\.service)(?:\/|$)/m.exec(groups)?.[1] ?? null;

/**
 * True if the unit is a resource or a part of one. Only the configuration names a resource that the cluster does not run
 * here. Its text is searched, because parsing a large one would stall the ring, and a wrong match only prevents a restart.
 */
function belongsToCluster(unit: UnitState, lookup: UnitLookup, configuration: string): boolean {
  const agents = configuration.replace(/^[ \t]*#.*/gm, '').matchAll(/\b(?:systemd|service|lsb):([\w.@+:\\-]+)/g);
  const configured = new Set([...agents].map(([, type = '']) => systemdUnit(type)));
  return withOwners(unit, lookup).some((each) => isManaged(each) || configured.has(each.id));
}

/** Returns what would restart a process of the service `name`: that unit, the cluster, or nothing. */
export function ownerOf(
  name: string,
  processId: number,
  lookup: UnitLookup,
  configuration: string,
): SupervisedUnit | 'cluster' | null {
  const [unit] = lookup([name]);
  if (unit && belongsToCluster(unit, lookup, configuration)) return 'cluster';
  if (unit?.mainProcessId !== processId) return null;
  return {
    name,
    requirements: lookup(unit.requirements)
      .filter(runs)
      .map(({ id }) => id),
  };
}

type RestartStep =
  { readonly type: 'start' } | { readonly type: 'wait' } | { readonly type: 'declined'; readonly reason: string };

/** Decides what follows the exit of the unit's main process. `wasTerminated`: the ring has asked it to exit. */
export function restartStep(
  { name, requirements }: SupervisedUnit,
  wasTerminated: boolean,
  lookup: UnitLookup,
  configuration: string,
): RestartStep {
  const declined = (reason: string): RestartStep => ({ type: 'declined', reason });
  const [unit] = lookup([name]);
  const isShutdown = lookup(['shutdown.target']).some(isBusy);
  const missing = lookup(requirements).find((each) => !runs(each));
  if (unit?.loadState !== 'loaded') return declined(`${name} is masked or no longer exists`);
  if (belongsToCluster(unit, lookup, configuration)) return declined(`the cluster manages ${name}`);
  if (isShutdown) return declined('the host is shutting down');
  // systemd is still cleaning up, or is restarting the unit itself.
  if (isBusy(unit)) return { type: 'wait' };
  if (unit.exitedDuringStop || (unit.activeState === 'inactive' && !wasTerminated))
    return declined(`${name} was stopped, or has exited successfully`);
  if (missing) return declined(`${name} requires ${missing.id}, which has stopped`);
  return { type: lookup(requirements).some(({ hasJob }) => hasJob) ? 'wait' : 'start' };
}
