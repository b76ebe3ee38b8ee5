/** Adds the waits that reach along a whole chain of dependencies, and not only to the next slot. */

import type { Activation } from '../compile/pairs.ts';
import { type Dependency, OPPOSITE } from '../compile/relations.ts';
import type { Slot } from '../compile/slot.ts';
import { bySlot, hasRole } from './blocked-stops.ts';
import { quorumTakes } from './demands.ts';
import { type Ordering, probesOf } from './ordering.ts';
import { entryOf, sharedName } from './slot-state.ts';
import { isPlanned, ofKind, onNode, type Step } from './step.ts';
import type { Strength, Waits } from './waits.ts';

export function orderChains(ordering: Ordering, dependencies: readonly Dependency[]): void {
  const symmetric = dependencies.filter(({ isSymmetric }) => isSymmetric);
  orderAroundAbsent(ordering, symmetric, 'start');
  const onPromotions = symmetric.filter(({ first }) => first === 'promote');
  orderAroundAbsent(ordering, onPromotions, 'promote');
  orderAfterProbes(ordering, symmetric);
}

/** A slot that already lacks the role has no step that would pass the order on, so the steps on both sides of it are ordered. */
function orderAroundAbsent({ plans, waits }: Ordering, dependencies: readonly Dependency[], role: Activation): void {
  const endsOf = (slot: Slot, of: Activation): readonly Step[] => ofKind(entryOf(plans, slot).changes, OPPOSITE[of]);
  const leaving = [...plans.values()].filter(({ changes }) => ofKind(changes, 'demote', 'stop').length > 0);
  if (leaving.length < 2) return;
  const byPrerequisite = bySlot(dependencies, ({ alternatives }) => alternatives.flat());
  const dependenciesOn = (slot: Slot) => byPrerequisite.get(slot) ?? [];
  const lacksRole = (slot: Slot): boolean => !entryOf(plans, slot).state.copies.some((copy) => hasRole(copy, role));
  const absentIn = ({ dependents, then }: Dependency) =>
    role === 'start' || then === role ? dependents.filter(lacksRole) : [];
  const endsBeyond = collector(
    waits,
    'precedence',
    (slot) => dependenciesOn(slot).flatMap(({ dependents, then }) => dependents.flatMap((each) => endsOf(each, then))),
    (slot) => dependenciesOn(slot).flatMap(absentIn),
  );
  for (const { state } of leaving)
    for (const dependency of dependenciesOn(state.slot)) {
      const ends = new Set(absentIn(dependency).flatMap(endsBeyond));
      waits.add('precedence', [...ends], endsOf(state.slot, dependency.first));
    }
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

const isStoppedOnRequest = ({ targetRole, isRemoved }: Slot): boolean => isRemoved || targetRole === 'Stopped';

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
