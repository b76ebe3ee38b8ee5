/** Orders the steps of slots that a group or a constraint relates. */

import {
  type Colocation,
  type Dependency,
  OPPOSITE,
  type Precedence,
  type Relations,
  type Stage,
} from '../compile/relations.ts';
import type { Slot } from '../compile/slot.ts';
import type { OrderedOperation } from '../model/constraint.ts';
import { hasRole } from './blocked-stops.ts';
import { clonesOf } from './order-slots.ts';
import { type Ordering, probesOf } from './ordering.ts';
import { minimumOf, type PrerequisiteState, prerequisiteStates } from './prerequisite.ts';
import type { Situation } from './situation.ts';
import type { SlotPlan } from './slot-plan.ts';
import { entryOf, isListed, reachOf } from './slot-state.ts';
import { isInFlight, ofKind, onNode, placeOf, planned, ROLE_CHANGES, type SlotStep } from './step.ts';

interface Context extends Ordering {
  /** Returns the probe that a node without a manager will run when its manager returns. It counts as in flight until then. */
  readonly awaitedProbe: (slot: Slot, node: string) => SlotStep;
}

export function orderRelations(ordering: Ordering, { dependencies, precedences, colocations }: Relations): void {
  const awaited = new Map<string, SlotStep>();
  const awaitedProbe = (slot: Slot, node: string): SlotStep => {
    const key = `${slot.id} ${node}`;
    if (!awaited.has(key)) {
      const [begun] = onNode(entryOf(ordering.plans, slot).state.probes, node);
      awaited.set(key, begun ?? { ...planned('probe', slot, node), state: 'in-flight' });
    }
    return entryOf(awaited, key);
  };
  const context = { ...ordering, awaitedProbe };
  for (const dependency of dependencies) orderDependency(context, dependency);
  for (const precedence of precedences) orderPrecedence(context, precedence);
  for (const [{ isOrdered }, slots] of clonesOf(ordering.slots)) {
    for (const operation of isOrdered ? ROLE_CHANGES : []) {
      const steps = slots.flatMap((slot) => ofKind(entryOf(ordering.plans, slot).changes, operation));
      ordering.waits.add('dependency', unfinished(context, { slots, operation }), steps);
    }
  }
  for (const colocation of colocations) if (colocation.isApart) orderApart(context, colocation);
}

const isJoining = ({ observation }: Situation, node: string): boolean => {
  const { contact, fencing } = entryOf(observation.nodes, node);
  return contact === 'joining' && fencing === null;
};

/** A dependent goes down before its prerequisite changes, even if the change is a start, and comes up afterward. */
function orderDependency(context: Context, dependency: Dependency): void {
  const { plans, waits } = context;
  const { alternatives, first, then, needs, isSymmetric, isLocal } = dependency;
  const prerequisites = alternatives.flat().map((slot) => entryOf(plans, slot));
  const dependents = dependency.dependents
    .filter(({ control }) => control === 'managed')
    .map((slot) => entryOf(plans, slot));
  const isIdle = ({ changes, migration }: SlotPlan): boolean => changes.length + migration.length === 0;
  if (prerequisites.every(isIdle) && dependents.every(isIdle)) return;
  const seenFrom = prerequisiteStates(plans, dependency);
  const probes = probesOf(context, alternatives.flat());
  const migrations = prerequisites.flatMap(({ migration }) => migration);
  const needsItToRun = then === 'start';
  const ofAll = (kind: OrderedOperation) =>
    needs === 'all' ? prerequisites.flatMap(({ changes }) => ofKind(changes, kind)) : [];

  const activations = dependents.flatMap(({ changes, migration }) => [
    ...ofKind(changes, then),
    ...(needsItToRun ? ofKind(migration, 'migrateTo', 'migrateFrom') : []),
  ]);
  for (const [node, steps] of Map.groupBy(activations, placeOf)) {
    const awaited = awaitedBeforeActivation(context, dependency, seenFrom(node), node, probes);
    const [migrating, starting] = [steps.filter((step) => step.migration), steps.filter((step) => !step.migration)];
    waits.add('dependency', awaited, starting);
    waits.add('precedence', ofAll(first), starting);
    // The prerequisite may go down on the source, but only after the migration.
    waits.add('dependency', ofKind(awaited, first, 'probe'), migrating);
    waits.add('precedence', ofKind(migrations, 'migrateFrom'), steps);
  }
  if (!isSymmetric) return;

  const deactivations = dependents.flatMap(({ changes }) => ofKind(changes, OPPOSITE[then]));
  for (const [node, steps] of Map.groupBy(deactivations, (step) => (isLocal ? step.node : '')))
    waits.add('dependency', steps, seenFrom(node).changes);
  waits.add('precedence', deactivations, [
    ...(isLocal ? ofAll(OPPOSITE[first]) : []),
    ...ofKind(migrations, 'migrateTo', 'stop'),
  ]);
  // If a migration loses its target before it has ended, the plan has a restart, but the next one has another migration.
  const arrivals = ofKind(migrations, 'migrateFrom').filter(isInFlight);
  if (prerequisites.some(({ changes }) => changes.length > 0)) waits.add('dependency', arrivals, deactivations);
  for (const dependent of dependents) {
    const departures = needsItToRun ? ofKind(dependent.migration, 'stop') : [];
    for (const stop of departures)
      waits.add('dependency', [stop], ofKind(seenFrom(stop.node).changes, OPPOSITE[first]));
    waits.add('precedence', departures, [...(isLocal ? ofAll(OPPOSITE[first]) : []), ...ofKind(migrations, 'stop')]);
    orderUnknownDependent(context, dependency, dependent, seenFrom);
  }
}

/** Returns the steps of a prerequisite that a start or promotion on `node` waits for. */
function awaitedBeforeActivation(
  context: Context,
  dependency: Dependency,
  { steady, changes }: PrerequisiteState,
  node: string,
  allProbes: readonly SlotStep[],
): readonly SlotStep[] {
  const { isLocal } = dependency;
  const joining = steady.filter((each) => isJoining(context, each.node));
  // A probe may find a second copy of a steady prerequisite, which then restarts.
  const probes = isLocal ? onNode(allProbes, node) : allProbes;
  if (steady.length - joining.length >= minimumOf(dependency)) return [...onNode(changes, node), ...probes];
  // The manager that is absent may have been stopping the prerequisite.
  const unconfirmed = joining.flatMap((each) =>
    each.members.map(({ state }) => context.awaitedProbe(state.slot, each.node)),
  );
  return [...changes, ...probes, ...unconfirmed];
}

/**
 * The last alternative does not change under a dependent that may be active: one that awaits its probe, its manager or the
 * fencing of its node.
 */
function orderUnknownDependent(
  context: Context,
  { then }: Dependency,
  { state: { slot, copies, unprobedOn } }: SlotPlan,
  seenFrom: (node: string) => PrerequisiteState,
): void {
  const exposed = (node: string): readonly SlotStep[] => {
    const { steady, changes } = seenFrom(node);
    return steady.length === 0 ? changes : [];
  };
  for (const probe of probesOf(context, [slot]))
    if (probe.slot === slot) context.waits.add('dependency', [probe], exposed(probe.node));
  // A dependent has no copy, and so no stop that could be awaited, if its manager was lost before it had probed it again.
  const isSuspectedOn = (node: string): boolean => isListed(context.model.suspected, slot, node);
  for (const fencing of context.fencings) {
    const node = fencing.node ?? '';
    if (isSuspectedOn(node) && reachOf(context, slot, { node, hasFailedStop: false }) === 'fencing')
      context.waits.add('dependency', [fencing], exposed(node));
  }
  const unattended = [
    ...copies.filter((copy) => copy.reach === 'joining' && hasRole(copy, then)).map(({ node }) => node),
    ...unprobedOn.filter(isSuspectedOn),
  ];
  for (const node of unattended) {
    const changes = exposed(node);
    if (changes.length > 0) context.waits.add('dependency', [context.awaitedProbe(slot, node)], changes);
  }
}

function orderPrecedence(context: Context, { first, then, kind }: Precedence): void {
  const { plans, waits } = context;
  const stepsIn = ({ slots, operation }: Stage): readonly SlotStep[] =>
    slots
      .map((slot) => entryOf(plans, slot))
      .flatMap((plan) => [
        ...ofKind(plan.changes, operation),
        ...(operation === 'start' ? ofKind(plan.migration, 'migrateTo', 'migrateFrom') : []),
        ...(operation === 'stop' && kind !== 'serialize' ? ofKind(plan.migration, 'stop') : []),
      ]);
  const [firsts, thens] = [stepsIn(first), stepsIn(then)];
  if (kind === 'optional') return waits.add('optional', firsts, thens);
  // The stages never overlap, whichever has begun. The second half of a live migration belongs to the first.
  const hasBegun = (step: SlotStep): boolean =>
    isInFlight(step) ||
    (step.kind === 'migrateFrom' && ofKind(entryOf(plans, step.slot).migration, 'migrateTo').every(isInFlight));
  const waiting = (steps: readonly SlotStep[]) => steps.filter((step) => !hasBegun(step));
  waits.add('dependency', [...firsts.filter(hasBegun), ...unfinished(context, first)], waiting(thens));
  waits.add('dependency', [...thens.filter(hasBegun), ...unfinished(context, then)], waiting(firsts));
  if (kind === 'mandatory') waits.add('precedence', waiting(firsts), waiting(thens));
  // Pair by pair, so that a cycle reverses only the pairs that are on it.
  else for (const step of waiting(thens)) waits.add('optional', waiting(firsts), [step]);
}

/** An agent outlives its manager. Returns the probes that will show that the stage has ended on the nodes without one. */
function unfinished(context: Context, { slots, operation }: Stage): readonly SlotStep[] {
  const operations = context.model.unfinished?.filter((each) => each.operation === operation) ?? [];
  if (operations.length === 0) return [];
  return slots.flatMap((slot) =>
    entryOf(context.plans, slot)
      .state.copies.filter(({ node, reach }) => reach === 'joining' && isListed(operations, slot, node))
      .map(({ node }) => context.awaitedProbe(slot, node)),
  );
}

/** Of two slots that must be apart, the one that has a location leaves it before the other arrives. */
function orderApart({ plans, waits, observation }: Ordering, colocation: Colocation): void {
  const { dependents, dependentRole, primaries, primaryRole, attribute } = colocation;
  const locationOf = (step: SlotStep) => entryOf(observation.nodes, placeOf(step)).attributes.get(attribute);
  const movesOf = (slots: readonly Slot[], role: Colocation['primaryRole']) => {
    const steps = slots.map((slot) => entryOf(plans, slot)).flatMap((each) => [...each.changes, ...each.migration]);
    return role === 'Promoted'
      ? { leaving: ofKind(steps, 'demote'), arriving: ofKind(steps, 'promote') }
      : { leaving: ofKind(steps, 'stop'), arriving: ofKind(steps, 'start', 'migrateTo') };
  };
  const [one, other] = [movesOf(dependents, dependentRole), movesOf(primaries.flat(), primaryRole)];
  for (const [{ leaving }, { arriving }] of [
    [one, other],
    [other, one],
  ] as const) {
    const departures = Map.groupBy(leaving, locationOf);
    for (const step of arriving) waits.add('optional', departures.get(locationOf(step)) ?? [], [step]);
  }
}
