/**
 * Decides the plan of every slot. Each begins with its own demands and its blocked stops. The rules below then add demands
 * until none is missing. Demands are never withdrawn, so this ends.
 *
 * The rules look at operations in flight as they look at planned steps, so the order holds over a sequence of plans.
 * See `docs/decisions/0043-order-without-memory.md`.
 */

import { type Activation, isActivation } from '../compile/pairs.ts';
import { type Colocation, type Dependency, OPPOSITE, type Precedence, type Relations } from '../compile/relations.ts';
import type { Slot } from '../compile/slot.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import type { Observation } from '../observe/observation.ts';
import { blockedStops, bySlot, hasRole } from './blocked-stops.ts';
import { block, type Demand, due, findDemand, ownDemands } from './demands.ts';
import {
  isInterrupted,
  minimumOf,
  type PrerequisiteState,
  prerequisiteStates,
  type SlotPlans,
} from './prerequisite.ts';
import type { Situation } from './situation.ts';
import { planSlot, type SlotPlan } from './slot-plan.ts';
import { entryOf, isListed, type SlotState } from './slot-state.ts';
import { isPlanned, ofKind, onNode } from './step.ts';

/** Derives demands on the slots of `affects` from the plans of the slots that it `reads`. */
interface Rule {
  readonly reads: readonly Slot[];
  readonly affects: readonly Slot[];
  readonly demandsOn: (plans: SlotPlans) => (plan: SlotPlan) => readonly Demand[];
}

export function planSlots(situation: Situation, all: readonly SlotState[], relations: Relations): SlotPlans {
  const plans = initialPlans(situation, all, relations);
  const { dependencies, precedences, colocations } = relations;
  const rules = [
    ...dependencies.map(needsPrerequisite),
    ...colocations.map((colocation) => needsPrimary(situation.observation, colocation)),
    ...precedences.flatMap(needsDeactivation),
    ...promotionLimits(situation.slots),
  ];
  // These come last. A restart for the sake of a start that turns out to be blocked would be repeated by every plan.
  const lateRules = dependencies.flatMap((dependency) => followsInstances(situation, dependency));
  const readers = bySlot([...rules, ...lateRules], ({ reads }) => reads);
  const isLate = new Set(lateRules);
  const [open, openLate] = [new Set(rules), new Set(lateRules)];
  const apply = (rule: Rule): void => {
    const demandsOn = rule.demandsOn(plans);
    for (const slot of rule.affects) {
      const plan = entryOf(plans, slot);
      const added = demandsOn(plan).filter(
        ({ type, operation, node }) => !findDemand(plan.demands, type, operation, node),
      );
      if (added.length === 0) continue;
      plans.set(slot, planSlot(plan.state, [...plan.demands, ...added]));
      for (const reader of readers.get(slot) ?? []) (isLate.has(reader) ? openLate : open).add(reader);
    }
  };
  // The iteration of a set also visits what is added meanwhile.
  const applyOpen = (): void => {
    for (const rule of open) if (open.delete(rule)) apply(rule);
  };
  applyOpen();
  for (const rule of openLate) {
    openLate.delete(rule);
    apply(rule);
    applyOpen();
  }
  return plans;
}

function initialPlans(situation: Situation, all: readonly SlotState[], relations: Relations): Map<Slot, SlotPlan> {
  const states = new Map(all.map((state) => [state.slot, state]));
  const demands = new Map(all.map((state) => [state.slot, ownDemands(situation, state)]));
  const blocks = blockedStops({ situation, states, demands }, relations);
  return new Map(
    all.map((state) => {
      const { slot } = state;
      return [slot, planSlot(state, [...entryOf(demands, slot), ...(blocks.get(slot) ?? [])])];
    }),
  );
}

/** Takes the copies for which `reasonOn` gives a reason out of the role. */
const leaving = (
  { state }: SlotPlan,
  activation: Activation,
  reasonOn: (node: string) => PlanReason | null,
): readonly Demand[] =>
  state.copies.flatMap((copy) => {
    const reason = hasRole(copy, activation) ? reasonOn(copy.node) : null;
    return reason ? due(OPPOSITE[activation], copy.node, reason) : [];
  });

/**
 * A dependent comes up only if its prerequisite will be up. Under a symmetrical order, it also goes down unless an
 * alternative is steady.
 */
function needsPrerequisite(dependency: Dependency): Rule {
  const { constraint, alternatives, dependents, then, isSymmetric } = dependency;
  const minimum = minimumOf(dependency);
  const demandsOn = (plans: SlotPlans) => {
    const seenFrom = prerequisiteStates(plans, dependency);
    const lack = (node: string): PlanReason | null =>
      seenFrom(node).future.length < minimum ? absenceOf(plans, dependency) : null;
    // The previous member of a group stays on its old node if its stop is blocked.
    const lackToBegin = (node: string): PlanReason | null =>
      constraint === null && onNode(seenFrom(node).future, node).length === 0
        ? absenceOf(plans, dependency)
        : lack(node);
    const loss = (node: string): PlanReason | null => {
      const prerequisite = seenFrom(node);
      if (isInterrupted(prerequisite)) return lack(node) ?? interruptionOf(dependency, prerequisite);
      return minimum > 1 ? lack(node) : null;
    };
    return (plan: SlotPlan): readonly Demand[] => {
      const { node } = plan.state.target;
      const lacking = node === null ? null : lackToBegin(node);
      const blocks = lacking ? [block(then, lacking)] : [];
      if (!isSymmetric) return blocks;
      const ends = ofKind(plan.migration, 'migrateFrom')[0]?.migration;
      if (!ends || then !== 'start') return [...blocks, ...leaving(plan, then, loss)];
      const nodes = [ends.source, ends.target];
      return nodes.every(loss) || stopsAndStarts(nodes.map(seenFrom)) ? [...blocks, block('migrate', null)] : blocks;
    };
  };
  return { reads: [...alternatives.flat(), ...dependents], affects: dependents, demandsOn };
}

/** A clone stops before it starts, so a dependent's live migration could neither precede its stops nor follow its starts. */
function stopsAndStarts(views: readonly PrerequisiteState[]): boolean {
  const steps = views.flatMap(({ changes }) => changes).filter(isPlanned);
  return new Set(steps.map(({ kind }) => kind)).size > 1;
}

function absenceOf(plans: SlotPlans, { alternatives, first, constraint, needs, isLocal }: Dependency): PlanReason {
  if (constraint !== null && needs !== 'all' && !isLocal && alternatives.length > 1)
    return { code: 'too-few', constraint };
  const members = alternatives.flat();
  const isAbsent = (slot: Slot): boolean => !entryOf(plans, slot).outcome.some((each) => hasRole(each, first));
  return { code: 'unrunnable', resource: (members.find(isAbsent) ?? members[0])?.primitive.id ?? '', task: first };
}

const interruptionOf = ({ alternatives, first }: Dependency, { changes }: PrerequisiteState): PlanReason => ({
  code: 'required',
  resource: (changes[0]?.slot ?? alternatives[0]?.[0])?.primitive.id ?? '',
  task: first,
});

/** A dependent restarts with the instances of a clone that it follows, although another instance is steady. */
function followsInstances({ model }: Situation, dependency: Dependency): readonly Rule[] {
  const { alternatives, dependents, first, then, follows, isSymmetric } = dependency;
  if (follows === 'none' || !isSymmetric) return [];
  const demandsOn = (plans: SlotPlans) => {
    const activating = alternatives
      .flat()
      .flatMap((slot) => ofKind(entryOf(plans, slot).changes, first))
      .filter((step) => isPlanned(step) && !isListed(model.unlaunchable, step.slot, step.node))
      // A probe may still show that the start is needless.
      .filter(({ slot, node }) => onNode(entryOf(plans, slot).state.probes, node).length === 0);
    return (plan: SlotPlan): readonly Demand[] =>
      leaving(plan, then, (node) => {
        const [followed] = follows === 'all' ? activating : onNode(activating, node);
        const isArriving = plan.migration.some((step) => step.migration?.target === node);
        return followed && !isArriving ? { code: 'required', resource: followed.slot.primitive.id, task: first } : null;
      });
  };
  return [{ reads: alternatives.flat(), affects: dependents, demandsOn }];
}

/** The placement satisfies each colocation. If the primary will not be where it was placed, the dependent gives way. */
function needsPrimary({ nodes }: Observation, colocation: Colocation): Rule {
  const { dependents, dependentRole, primaries, primaryRole, isApart, attribute } = colocation;
  const locationOf = (node: string | null) => (node === null ? null : nodes.get(node)?.attributes.get(attribute));
  const activation = dependentRole === 'Promoted' ? 'promote' : 'start';
  const reason = { code: 'primary-blocked', resource: colocation.primary } as const;
  const demandsOn = (plans: SlotPlans) => {
    const instances = primaries.map((members) => members.map((slot) => entryOf(plans, slot)));
    const isNowhere = instances.flat().every(({ outcome }) => outcome.length === 0);
    const isUnknown = instances.flat().some(({ state }) => state.probes.length + state.unprobedOn.length > 0);
    return (plan: SlotPlan): readonly Demand[] => {
      const { node, role } = plan.state.target;
      if (node === null || (dependentRole !== null && role !== dependentRole)) return [];
      const isBeside = (each: { readonly node: string | null; readonly role: string }): boolean =>
        locationOf(each.node) === locationOf(node) && (primaryRole === null || each.role === primaryRole);
      const isPlaced = ({ state }: SlotPlan): boolean => isBeside(state.target);
      const arrives = ({ outcome }: SlotPlan): boolean => outcome.some(isBeside);
      const placed = instances.map((members) => members.filter(isPlaced)).filter(({ length }) => length > 0);
      const isViolated = isApart
        ? placed.length === 0 && instances.flat().some(arrives)
        : isNowhere || (placed.length > 0 && !placed.some((members) => members.every(arrives)));
      if (!isViolated) return [];
      // A probe may still find the primary in its role, so a dependent that has its own role keeps it until then.
      return [
        block(activation, reason),
        ...leaving(plan, activation, (on) => (on === node && !isUnknown ? reason : null)),
      ];
    };
  };
  return { reads: primaries.flat(), affects: dependents, demandsOn };
}

/** A start or promotion that a mandatory order puts after a stop or demotion cannot happen if that one is blocked. */
function needsDeactivation({ kind, first, then }: Precedence): readonly Rule[] {
  const activation = then.operation;
  if (kind !== 'mandatory' || isActivation(first.operation) || !isActivation(activation)) return [];
  const demandsOn = (plans: SlotPlans) => {
    const [blocked] = first.slots.flatMap((slot) => ofKind(entryOf(plans, slot).blocked, first.operation));
    return () =>
      blocked ? [block(activation, { code: 'unrunnable', resource: blocked.slot.id, task: blocked.kind })] : [];
  };
  return [{ reads: first.slots, affects: then.slots, demandsOn }];
}

/** No instance of a clone is promoted while another one stays promoted against the placement. */
function promotionLimits(slots: readonly Slot[]): readonly Rule[] {
  const promotable = slots.filter(({ instance }) => instance?.clone.isPromotable);
  return [...Map.groupBy(promotable, ({ instance }) => instance?.clone).values()].map((members) => ({
    reads: members,
    affects: members,
    demandsOn: (plans) => {
      const remaining = members.find((slot) => {
        const { outcome, state } = entryOf(plans, slot);
        const { node, role } = state.target;
        return outcome.some((each) => each.role === 'Promoted' && (role !== 'Promoted' || each.node !== node));
      });
      return () =>
        remaining ? [block('promote', { code: 'unrunnable', resource: remaining.id, task: 'demote' })] : [];
    },
  }));
}
