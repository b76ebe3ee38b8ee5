/** Orders the steps of each slot, and those of the instances of each clone. */

import { unitsOf } from '../compile/names.ts';
import { neighbors } from '../compile/pairs.ts';
import type { CloneSettings, Slot } from '../compile/slot.ts';
import type { SlotPlans } from './prerequisite.ts';
import type { SlotPlan } from './slot-plan.ts';
import { entryOf } from './slot-state.ts';
import { isInFlight, isPlanned, ofKind, onNode, ROLE_CHANGES, type SlotStep } from './step.ts';
import type { Waits } from './waits.ts';

export const stepsOf = ({ changes, migration }: SlotPlan): readonly SlotStep[] =>
  migration.length === 0 ? changes : [...changes, ...migration];

/** The steps that make a slot active, or promoted, on a node. A live migration counts from its first half. */
export const activationsOf = (plan: SlotPlan): readonly SlotStep[] =>
  ofKind(stepsOf(plan), 'start', 'promote', 'migrateTo', 'migrateFrom');

/** `others` are the slot's monitors, cancellations and history cleanups. */
export function orderSlot(waits: Waits, plan: SlotPlan, others: readonly SlotStep[]): void {
  const { changes, migration, state } = plan;
  const steps = stepsOf(plan);
  if (steps.length + others.length === 0) return;
  const activations = activationsOf(plan);
  const deactivations = ofKind(changes, 'demote', 'stop');

  // The slot goes down everywhere before it comes up anywhere.
  waits.add('safety', [...deactivations, ...migration], ofKind(changes, 'start', 'promote'));
  waits.add('safety', ofKind(changes, 'start'), ofKind(changes, 'promote'));
  for (const [first, then] of neighbors(migration)) waits.add('safety', [first], [then]);
  // It comes up only when all probes have shown where it is, and no operation is in flight.
  const begun = steps.filter(isInFlight);
  waits.add('safety', [...state.probes, ...begun], activations);

  for (const [node, own] of Map.groupBy([...steps, ...others], (step) => step.node)) {
    const here = onNode(steps, node);
    const down = onNode(deactivations, node);
    const forgetting = ofKind(own, 'clearFailCount', 'deleteHistory');
    // On the target of a live migration, a probe may find half of the resource, and a stop would abort the migration.
    const arriving = begun.filter((step) => step.kind === 'migrateTo' && step.migration?.target === node);
    const probes = onNode(state.probes, node);
    const [monitors, cancellations] = [ofKind(own, 'monitor'), ofKind(own, 'cancel')];
    if (begun.length > 0) waits.add('safety', [...onNode(begun, node), ...arriving], [...own, ...probes]);
    waits.add('safety', probes, [...here, ...monitors]);
    waits.add('safety', ofKind(down, 'demote'), ofKind(down, 'stop'));
    waits.add('safety', cancellations, here);
    // The history is what makes a recovery due, so it is forgotten only after the slot has gone down.
    waits.add('safety', down, forgetting);
    waits.add('precedence', forgetting, [...onNode(activations, node), ...probes]);
    waits.add('safety', [...here, ...forgetting, ...cancellations], monitors);
  }
  if (begun.length === 0) return;
  for (const probe of state.probes) {
    const before = begun.filter(({ node, migration: ends }) => node === probe.node || ends?.target === probe.node);
    waits.add('safety', before, [probe]);
  }
}

/** Returns the slots of each clone. */
export function clonesOf(slots: readonly Slot[]): readonly (readonly [CloneSettings, readonly Slot[]])[] {
  return [...Map.groupBy(slots, ({ instance }) => instance?.clone)].flatMap(([clone, members]) =>
    clone ? [[clone, members] as const] : [],
  );
}

/** A clone demotes, stops, starts and promotes its instances in this order. `others` are as for {@link orderSlot}. */
export function orderClone(
  waits: Waits,
  plans: SlotPlans,
  clone: CloneSettings,
  slots: readonly Slot[],
  others: readonly SlotStep[],
): void {
  const changesOf = (members: readonly Slot[]) => members.flatMap((slot) => entryOf(plans, slot).changes);
  const changes = changesOf(slots);
  if (changes.length === 0) return;
  for (const [index, kind] of ROLE_CHANGES.entries())
    waits.add('precedence', ofKind(changes, ...ROLE_CHANGES.slice(0, index)), ofKind(changes, kind));
  // Another instance may be promoted until its demotion or stop, and a probe may find one.
  const probes = [...new Set(slots.flatMap((slot) => entryOf(plans, slot).state.probes))];
  waits.add('safety', [...ofKind(changes, 'demote', 'stop'), ...probes], ofKind(changes, 'promote'));
  // A new monitor would delay the notifications that its instance still has to receive.
  if (clone.notifies) waits.add('optional', changes, ofKind(others, 'monitor'));
  if (!clone.isOrdered) return;
  const instances = unitsOf(slots).map(changesOf);
  for (const kind of ROLE_CHANGES) {
    const turns = instances.map((steps) => ofKind(steps, kind).filter(isPlanned)).filter(({ length }) => length > 0);
    if (kind === 'demote' || kind === 'stop') turns.reverse();
    const begun = ofKind(changes, kind).filter(isInFlight);
    for (const [first, then] of neighbors([begun, ...turns])) waits.add('precedence', first, then);
  }
}
