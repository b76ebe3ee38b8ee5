/**
 * Follows the dependencies of a systemd unit to find the work that belongs to it. See systemd.unit(5).
 *
 * The state of a unit says nothing about that work. systemd reports a unit as stopped while its workers are still
 * stopping, and never stops the service that a timer, socket or path has activated.
 */
import { CLUSTER_UNIT, DEPENDENCIES_TARGET, isManaged, type ShutdownOrder } from './unit-drop-in.ts';
import { isBusy, type UnitState } from './unit-state.ts';

/** Returns the units with these names. A name may be a pattern. */
export type UnitLookup = (names: readonly string[]) => readonly UnitState[];

/** Returns `first` and the units that `next` leads to from there, each once. Never passes through Nyx's own units. */
function reachable(first: readonly UnitState[], next: (unit: UnitState) => readonly UnitState[]): readonly UnitState[] {
  const found = new Map(first.map((unit) => [unit.id, unit]));
  // Iterating a map also visits the entries that are added meanwhile.
  for (const unit of found.values()) {
    for (const other of next(unit))
      if (![CLUSTER_UNIT, DEPENDENCIES_TARGET].includes(other.id)) found.set(other.id, other);
  }
  return [...found.values()];
}

/** Returns the parts of `unit` and the services that it activates, transitively, without those of single connections. */
export const partsOf = (unit: UnitState, lookup: UnitLookup): readonly UnitState[] =>
  reachable([unit], ({ parts, triggers }) => lookup([...parts, ...triggers])).slice(1);

/** Returns `unit` and the units of which it is a part, or that activate it, transitively. */
export const withOwners = (unit: UnitState, lookup: UnitLookup): readonly UnitState[] =>
  reachable([unit], ({ id, partOf, triggeredBy, requirements }) => [
    ...lookup([...partOf, ...triggeredBy]),
    ...lookup(requirements).filter(({ parts }) => parts.includes(id)),
  ]);

/**
 * Returns `units` and everything that must now stop with them: the units to which systemd propagates a stop, and the
 * services that ran only for units that have stopped. The result can therefore grow with each unit that stops.
 */
export function stoppingWith(units: readonly UnitState[], lookup: UnitLookup): readonly UnitState[] {
  const haveStopped = (names: readonly string[]): boolean => !lookup(names).some(isBusy);
  return reachable(units, (unit) => {
    const propagated = lookup([...unit.parts, ...unit.dependents]);
    if (isBusy(unit)) return propagated;
    return [
      ...propagated,
      ...lookup([...unit.triggers, ...unit.connections]).filter(({ triggeredBy }) => haveStopped(triggeredBy)),
      ...lookup(unit.neededServices).filter(
        ({ stopsWhenUnneeded, neededBy }) => stopsWhenUnneeded && haveStopped(neededBy),
      ),
    ];
  });
}

/**
 * Returns the units whose processes count as leftovers of the stopped `unit`. A part does not count if it is a resource
 * of its own, or if it runs for another unit too.
 */
export function leftoverParts(unit: UnitState, lookup: UnitLookup): readonly UnitState[] {
  const runsForOthers = (part: UnitState, owner: string): boolean =>
    isBusy(part) &&
    (isManaged(part) ||
      lookup([...part.partOf, ...part.triggeredBy]).some((each) => each.id !== owner && isBusy(each)));
  return reachable([unit], ({ id, parts, triggers, connections }) =>
    lookup([...parts, ...triggers, ...connections]).filter((part) => !runsForOthers(part, id)),
  ).slice(1);
}

/** Returns those of the stopping `units` whose job waits for none of the others. */
export function nextToStop(units: readonly UnitState[]): readonly UnitState[] {
  const queued = units.filter(({ hasJob }) => hasJob);
  const waiting = new Set(queued.flatMap(({ after }) => after));
  return queued.filter(({ id, activeState }) => !waiting.has(id) && activeState !== 'deactivating');
}

/** Returns a test for the units that are ordered after nyxd, directly or through other loaded units. */
export function orderedAfterCluster(lookup: UnitLookup): (unit: UnitState) => boolean {
  const later = reachable(lookup([CLUSTER_UNIT]), ({ before }) =>
    lookup(before.filter((name) => name !== 'shutdown.target')),
  );
  const names = new Set(later.map(({ id }) => id));
  return ({ after }) => after.some((name) => names.has(name));
}

/**
 * Decides which units of a resource outlive nyxd at shutdown. For one that is ordered after nyxd, that would close a
 * cycle, which systemd breaks by dropping any job in it, possibly the stop of nyxd.
 */
export function shutdownOrder(unit: UnitState, lookup: UnitLookup): ShutdownOrder {
  const isLate = orderedAfterCluster(lookup);
  // Nyx could not release a part that refuses its requests, and each new transient part would cost a `daemon-reload`.
  const held = partsOf(unit, lookup).filter(
    (part) => !isLate(part) && !part.refusesStop && part.fileState !== 'transient',
  );
  return { holdsUnit: !isLate(unit), heldParts: held.map(({ id }) => id).toSorted() };
}
