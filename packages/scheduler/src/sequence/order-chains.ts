/** Adds the waits that reach along a whole chain of dependencies, and not only to the next slot. */

import type { Dependency } from '../compile/relations.ts';
import type { Slot } from '../compile/slot.ts';
import { bySlot } from './blocked-stops.ts';
import { quorumTakes } from './demands.ts';
import { type Ordering, probesOf } from './ordering.ts';
import { entryOf, sharedName } from './slot-state.ts';
import { isPlanned, ofKind, onNode, type Step } from './step.ts';
import type { Strength, Waits } from './waits.ts';

export function orderChains(ordering: Ordering, dependencies: readonly Dependency[]): void {
  const symmetric = dependencies.filter(({ isSymmetric }) => isSymmetric);
  orderAroundStopped(ordering, symmetric);
  orderAfterProbes(ordering, symmetric);
}

/** A slot that is already stopped has no stop that would pass the order on, so the stops on both sides of it are ordered. */
function orderAroundStopped({ plans, waits }: Ordering, dependencies: readonly Dependency[]): void {
  const stopsOf = (slot: Slot): readonly Step[] => ofKind(entryOf(plans, slot).changes, 'stop');
  const stopping = [...plans.keys()].filter((slot) => stopsOf(slot).length > 0);
  if (stopping.length < 2) return;
  const chained = dependencies.filter(({ first, then, isLocal }) => first === 'start' && then === 'start' && !isLocal);
  const dependenciesOn = bySlot(chained, ({ alternatives }) => alternatives.flat());
  const dependentsOf = (slot: Slot) => (dependenciesOn.get(slot) ?? []).flatMap(({ dependents }) => dependents);
  const stoppedDependentsOf = (slot: Slot) =>
    dependentsOf(slot).filter((each) => entryOf(plans, each).state.copies.length === 0);
  const stopsBeyond = collector(
    waits,
    'precedence',
    (slot) => dependentsOf(slot).flatMap(stopsOf),
    stoppedDependentsOf,
  );
  for (const slot of stopping) waits.add('precedence', stoppedDependentsOf(slot).flatMap(stopsBeyond), stopsOf(slot));
}

/**
 * A slot goes down only after its own probes. A probe of a prerequisite can make an interruption needless, so a healthy
 * copy also waits for the probes of all that it depends on, unless it must go down whatever they find.
 */
function orderAfterProbes(ordering: Ordering, dependencies: readonly Dependency[]): void {
  const { model, observation, plans, waits } = ordering;
  if (![...plans.values()].some(({ state }) => state.probes.length > 0)) return;
  const dependenciesOf = bySlot(dependencies, ({ dependents }) => dependents);
  const prerequisitesOf = (slot: Slot): readonly Slot[] =>
    isStoppedOnRequest(slot) ? [] : (dependenciesOf.get(slot) ?? []).flatMap(({ alternatives }) => alternatives.flat());
  const probesBehind = collector(waits, 'dependency', (slot) => probesOf(ordering, [slot]), prerequisitesOf);
  for (const { state, changes, migration } of plans.values()) {
    const { slot, copies, target, probes } = state;
    const leaving = ofKind([...changes, ...migration], 'demote', 'stop', 'migrateTo').filter(isPlanned);
    if (leaving.length === 0) continue;
    // A probe of an anonymous clone on another node is about another instance.
    if (sharedName(slot) === slot.id) waits.add('dependency', probesOf(ordering, [slot]), leaving);
    if (quorumTakes(model, slot) !== null || isStoppedOnRequest(slot)) continue;
    const avoidable = leaving.filter(
      ({ node }) =>
        entryOf(observation.nodes, node).isAvailable && onNode(copies, node).some(({ recovery }) => recovery === null),
    );
    if (avoidable.length === 0) continue;
    waits.add('dependency', probesBehind(slot), avoidable);
    // The start on another node waits for every probe, even one that cannot be launched.
    const departures = avoidable.filter(({ node }) => target.node !== null && node !== target.node);
    waits.add('dependency', probes, departures);
  }
}

const isStoppedOnRequest = ({ meta, isRemoved }: Slot): boolean =>
  isRemoved || meta['target-role']?.toLowerCase() === 'stopped';

/**
 * Returns a function that collects the steps of a slot and of all slots that `next` leads to. It visits each slot once,
 * and shortens long results with a barrier. A chain can be longer than the call stack allows, so it does not recurse.
 */
function collector(
  waits: Waits,
  strength: Strength,
  stepsOf: (slot: Slot) => readonly Step[],
  next: (slot: Slot) => readonly Slot[],
): (slot: Slot) => readonly Step[] {
  const entered = new Set<Slot>();
  const collected = new Map<Slot, readonly Step[]>();
  return (start) => {
    const stack = [start];
    for (let slot = stack.pop(); slot; slot = stack.pop()) {
      if (collected.has(slot)) continue;
      if (entered.has(slot)) {
        const steps = new Set([...stepsOf(slot), ...next(slot).flatMap((each) => collected.get(each) ?? [])]);
        collected.set(slot, waits.join(strength, [...steps]));
      } else {
        entered.add(slot);
        stack.push(slot, ...next(slot).filter((each) => !entered.has(each)));
      }
    }
    return entryOf(collected, start);
  };
}
