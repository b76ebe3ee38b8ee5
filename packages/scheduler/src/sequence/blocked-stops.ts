/**
 * Finds the copies that cannot go down, whether or not the plan wants them to.
 *
 * That is so if the node is out of reach, or if the copy is stuck: its slot is blocked, or another stuck or unmanaged
 * copy needs it.
 */

import { type Activation, isActivation } from '../compile/pairs.ts';
import { type Dependency, OPPOSITE, type Relations } from '../compile/relations.ts';
import type { Slot } from '../compile/slot.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import { block, type Deactivation, type Demand, findDemand, quorumTakes, requiresFencing } from './demands.ts';
import type { Situation } from './situation.ts';
import { entryOf, type ReachedCopy, type SlotState } from './slot-state.ts';

export const hasRole = ({ role }: Pick<ReachedCopy, 'role'>, activation: Activation): boolean =>
  activation === 'start' || role === 'Promoted';

/** A copy that must keep the role which `activation` gives it. */
interface Stuck {
  readonly state: SlotState;
  readonly copy: ReachedCopy;
  readonly activation: Activation;
  readonly reason: PlanReason | null;
  /** True if a later member of the slot's group is blocked or unmanaged. */
  readonly isHeld?: boolean;
}

interface Facts {
  readonly situation: Situation;
  readonly states: ReadonlyMap<Slot, SlotState>;
  readonly demands: ReadonlyMap<Slot, readonly Demand[]>;
}

/** Returns the blocked stops and demotions of each slot that has any. `facts.demands` are the slots' own. */
export function blockedStops(
  facts: Facts,
  { dependencies, precedences }: Relations,
): ReadonlyMap<Slot, readonly Demand[]> {
  const blocks = new Map<Slot, readonly Demand[]>();
  const keep = ({ state: { slot }, copy: { node }, activation, reason }: Stuck): void => {
    const deactivations: readonly Deactivation[] = activation === 'promote' ? ['demote', 'stop'] : ['stop'];
    const added = deactivations.map((operation) => block(operation, reason, node));
    blocks.set(slot, [...(blocks.get(slot) ?? []), ...added]);
  };
  const stuck: Stuck[] = [];
  for (const state of facts.states.values())
    for (const copy of state.copies) {
      const whole = { state, copy, activation: 'promote', reason: null } as const;
      if (copy.reach === 'joining' || copy.reach === 'unfenceable') keep(whole);
      else if (copy.reach === 'agent' && state.isBlocked) stuck.push(whole);
    }
  stuck.push(...dependencies.flatMap((dependency) => neededByUnmanaged(facts, dependency)));
  if (stuck.length === 0) return blocks;

  const dependenciesOf = bySlot(dependencies, ({ dependents, isSymmetric }) => (isSymmetric ? dependents : []));
  const precedencesOf = bySlot(precedences, ({ kind, first }) => (kind === 'mandatory' ? first.slots : []));
  const seen = new Set<string>();
  // The list grows during the iteration.
  for (const each of stuck) {
    const { state, copy, activation, isHeld = state.isBlocked } = each;
    const key = `${state.slot.id} ${copy.node} ${activation} ${isHeld}`;
    if (seen.has(key)) continue;
    seen.add(key);
    if (state.isBlocked || mayBeBlocked(facts, each)) keep(each);
    const keeps = (role: Activation): boolean =>
      role === 'start' || (activation === 'promote' && copy.role === 'Promoted');
    const after = (task: Deactivation) => ({ code: 'unrunnable', resource: state.slot.id, task }) as const;
    for (const dependency of dependenciesOf.get(state.slot) ?? []) {
      if (!keeps(dependency.then)) continue;
      for (const needed of neededBy(facts, dependency, copy, after(OPPOSITE[dependency.then])))
        stuck.push(isHeld && dependency.constraint === null ? { ...needed, isHeld } : needed);
    }
    for (const { first, then } of precedencesOf.get(state.slot) ?? []) {
      if (isActivation(first.operation) || isActivation(then.operation) || !keeps(OPPOSITE[first.operation])) continue;
      if (!intendsToStay(facts, state, copy, OPPOSITE[first.operation]))
        stuck.push(...copiesOf(facts, then.slots, OPPOSITE[then.operation], after(first.operation)));
    }
  }
  return blocks;
}

/** Indexes relations by the slots that `slotsOf` selects. */
export function bySlot<Relation>(
  relations: readonly Relation[],
  slotsOf: (relation: Relation) => readonly Slot[],
): ReadonlyMap<Slot, readonly Relation[]> {
  const index = new Map<Slot, Relation[]>();
  for (const relation of relations)
    for (const slot of slotsOf(relation)) if (!index.get(slot)?.push(relation)) index.set(slot, [relation]);
  return index;
}

/**
 * A failed copy is recovered even under a stuck one, and without quorum every stop is attempted. Neither applies on a
 * node that shuts down, because that node is fenced if anything is left running.
 *
 * Neither applies to a held member of a group, whose stop could take a file system away under a process that the cluster must
 * not touch. Without quorum, that is safe only if the majority fences the node before it takes over.
 */
function mayBeBlocked({ situation: { model, observation } }: Facts, { state, copy, isHeld }: Stuck): boolean {
  if (copy.ending !== null) return false;
  if (entryOf(observation.nodes, copy.node).isShuttingDown) return true;
  const mayKeepRole = quorumTakes(model, state.slot) === null;
  return isHeld ? mayKeepRole || requiresFencing(state.slot) : mayKeepRole && copy.recovery === null;
}

const copiesOf = (
  { states }: Facts,
  slots: readonly Slot[],
  activation: Activation,
  reason: PlanReason,
): readonly Stuck[] =>
  slots
    .map((slot) => entryOf(states, slot))
    .flatMap((state) => state.copies.map((copy) => ({ state, copy, activation, reason })))
    .filter(({ copy }) => copy.reach === 'agent' && hasRole(copy, activation));

/** A stuck dependent needs one alternative that is meant to stay. If there is none, it needs all that are up. */
function neededBy(facts: Facts, dependency: Dependency, { node }: ReachedCopy, reason: PlanReason): readonly Stuck[] {
  const { alternatives, first, isLocal } = dependency;
  const candidates = alternatives.map((members) => ({
    size: members.length,
    copies: copiesOf(facts, members, first, reason).filter(({ copy }) => !isLocal || copy.node === node),
  }));
  const staying = candidates.find(
    ({ size, copies }) => copies.filter(({ state, copy }) => intendsToStay(facts, state, copy, first)).length >= size,
  );
  return (staying ? [staying] : candidates).flatMap(({ copies }) => copies);
}

/**
 * An unmanaged dependent keeps its prerequisites up on its node. Outside its group, that ends if they fail, are multiple-active
 * or lose quorum.
 */
function neededByUnmanaged(facts: Facts, dependency: Dependency): readonly Stuck[] {
  const isHeld = dependency.constraint === null;
  if (!dependency.isSymmetric || !(isHeld || facts.situation.model.quorate)) return [];
  const counts = ({ copy }: Stuck): boolean => isHeld || copy.recovery === null;
  return dependency.dependents
    .filter(({ control }) => control !== 'managed')
    .flatMap((slot) => {
      const reason = { code: 'unrunnable', resource: slot.id, task: OPPOSITE[dependency.then] } as const;
      return copiesOf(facts, [slot], dependency.then, reason)
        .filter(counts)
        .flatMap(({ copy }) => neededBy(facts, { ...dependency, isLocal: true }, copy, reason));
    })
    .filter((each) => each.state.control === 'managed' && (isHeld || each.state.copies.length === 1) && counts(each))
    .map((each) => (isHeld ? { ...each, isHeld } : each));
}

/** True if neither the placement nor the slot's own state takes the copy out of the role. */
function intendsToStay(
  { demands }: Facts,
  { slot, target }: SlotState,
  copy: ReachedCopy,
  activation: Activation,
): boolean {
  const deactivations: readonly Deactivation[] = activation === 'promote' ? ['stop', 'demote'] : ['stop'];
  return (
    target.role !== 'Stopped' &&
    target.node === copy.node &&
    hasRole(target, activation) &&
    !deactivations.some((operation) => findDemand(entryOf(demands, slot), 'due', operation, copy.node))
  );
}
