/**
 * The systemd drop-in files that Nyx installs for a unit while the cluster runs it.
 *
 * systemd stops units in the reverse of their start order. A unit that is ordered before `nyx-dependencies.target`
 * therefore keeps running at shutdown until nyxd has stopped or moved its resources in the right order. `Restart=no`
 * leaves failure recovery to the cluster.
 */
import type { UnitState } from './unit-state.ts';

export const CLUSTER_UNIT = 'nyxd.service';
export const DEPENDENCIES_TARGET = 'nyx-dependencies.target';
export const DROP_IN_NAME = '50-nyx.conf';

export interface DropIn {
  /** The unit that the file extends. */
  readonly unit: string;
  readonly path: string;
  /** `null` if the file must not exist. */
  readonly text: string | null;
}

/** Which units systemd must keep running until nyxd has stopped. */
export interface ShutdownOrder {
  readonly holdsUnit: boolean;
  readonly heldParts: readonly string[];
}

/** True if the cluster runs the unit on this host as a resource of its own. */
export const isManaged = ({ dropIns }: UnitState): boolean => dropIns.some((path) => path.endsWith(`/${DROP_IN_NAME}`));

/** Returns the drop-in files for the resource `unit`. `order` is `null` if the cluster does not run it here. */
export function dropInsFor(unit: string, order: ShutdownOrder | null): readonly DropIn[] {
  const head = `# Written by Nyx, which manages ${unit}. Nyx removes this file after stopping that unit.`;
  const file = (extended: string, name: string, lines: readonly string[] | null): DropIn => ({
    unit: extended,
    path: `/run/systemd/system/${extended}.d/${name}`,
    text: lines && [head, '[Unit]', ...lines, ''].join('\n'),
  });
  const own = [
    ...(order?.holdsUnit ? [`Before=${DEPENDENCIES_TARGET}`] : []),
    ...(unit.endsWith('.service') ? ['[Service]', 'Restart=no'] : []),
  ];
  const parts = order?.heldParts.map((part) => `After=${part}`) ?? [];
  return [
    file(unit, DROP_IN_NAME, order && own),
    file(DEPENDENCIES_TARGET, `parts-of-${unit}.conf`, parts.length > 0 ? parts : null),
  ];
}
