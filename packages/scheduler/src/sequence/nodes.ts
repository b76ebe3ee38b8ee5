/** The steps of nodes, and what waits for them: fencing, unfencing and shutdown. Also the waits for free capacity. */

import type { PlanReason } from '../model/plan-reason.ts';
import type { ObservedNode } from '../observe/observation.ts';
import { awaitsFencing } from './demands.ts';
import { activationsOf, stepsOf } from './order-slots.ts';
import type { Ordering } from './ordering.ts';
import type { Situation } from './situation.ts';
import type { SlotPlan } from './slot-plan.ts';
import { entryOf, isInService, isListed, nodeModelOf } from './slot-state.ts';
import { isPlanned, ofKind, onNode, placeOf, type SlotStep, type Step } from './step.ts';

/** Returns the steps of all nodes, and adds their waits. */
export function nodeSteps(ordering: Ordering): readonly Step[] {
  const { model, observation, fencings, waits } = ordering;
  const nodes = [...observation.nodes.values()];
  const plans = [...ordering.plans.values()];
  const shutdowns = nodes.flatMap((node) => shutdownOf(ordering, plans, node));
  orderAfterFencing(ordering, plans);
  orderByCapacity(ordering, plans);
  // The DC carries out the plan, so it leaves last.
  const isOfDc = ({ node }: Step): boolean => node === model.dc;
  const [own, others] = [fencings.filter(isOfDc), fencings.filter((step) => !isOfDc(step))];
  waits.add('precedence', [...others, ...shutdowns], own);
  waits.add('precedence', [...fencings, ...shutdowns], shutdowns.filter(isOfDc));
  const concerned = plans.filter(({ state }) => state.slot.requires === 'unfencing');
  return [...fencings, ...nodes.flatMap((node) => unfencingOf(ordering, concerned, node)), ...shutdowns];
}

/** Returns the fence agent's run that is in flight, or else a planned one if there is a reason for it. */
function fenceStep({ model }: Situation, node: string, operation: string, reason: PlanReason | null): readonly Step[] {
  const begun = model.inFlight.find(
    (each) => each.kind === 'fence' && each.node === node && (each.fenceOperation === 'on') === (operation === 'on'),
  );
  const step = { kind: 'fence', slot: null, node, reason } as const;
  if (begun) return [{ ...step, state: 'in-flight', operation: begun.fenceOperation ?? operation }];
  return reason ? [{ ...step, state: 'planned', operation }] : [];
}

/** Returns the fencings that are in flight, or are due and possible. */
export const fencingSteps = (situation: Situation): readonly Step[] =>
  [...situation.observation.nodes.values()].flatMap(({ name, fencing }) =>
    fenceStep(situation, name, 'off', fencing?.isPossible ? fencing.reason : null),
  );

/**
 * A slot that requires fencing comes up only when every node is fenced that must be. A fencing also comes before the
 * steps that it implies. The other instances of a clone may need every instance to answer, so they wait too, except for
 * a demotion.
 */
function orderAfterFencing({ observation, fencings, waits }: Ordering, plans: readonly SlotPlan[]): void {
  if (fencings.length === 0) return;
  for (const fencing of fencings) {
    const node = entryOf(observation.nodes, fencing.node ?? '');
    // The node has returned while its fence agent is still running.
    if (node.fencing === null) continue;
    waits.add('safety', [fencing], plans.filter(({ state }) => awaitsFencing(state, node)).flatMap(activationsOf));
  }
  for (const members of Map.groupBy(plans, ({ state: { slot } }) => slot.instance?.clone ?? slot).values()) {
    const copies = members.flatMap(({ state }) => state.copies).filter(({ reach }) => reach === 'fencing');
    const changes = members.flatMap((each) => each.changes);
    const isClone = members.some(({ state }) => state.slot.instance);
    for (const fencing of fencings.filter(({ node }) => onNode(copies, node).length > 0))
      waits.add(
        'safety',
        [fencing],
        changes.filter(({ kind, node }) => node === fencing.node || (isClone && kind !== 'demote')),
      );
  }
}

/** A node that has never been unfenced is unfenced if it probes or runs a slot that needs that. That stops nothing (decision 0036). */
function unfencingOf(ordering: Ordering, concerned: readonly SlotPlan[], node: ObservedNode): readonly Step[] {
  const { name } = node;
  const waitingOf = (plan: SlotPlan): readonly SlotStep[] =>
    [...plan.state.probes, ...activationsOf(plan)].filter((step) => placeOf(step) === name);
  // The manager unfences no node that is shutting down, so its probes would wait forever.
  const isDue = isInService(node) && !node.isShuttingDown && !nodeModelOf(ordering.model, name)?.unfencedAt;
  const first = isDue && concerned.find((plan) => waitingOf(plan).length + onNode(plan.outcome, name).length > 0);
  const steps = fenceStep(
    ordering,
    name,
    'on',
    first ? { code: 'needs-unfencing', resource: first.state.slot.id } : null,
  );
  if (steps.length > 0) ordering.waits.add('safety', steps, concerned.flatMap(waitingOf));
  return steps;
}

/** A node shuts down after all its steps, unless a managed slot cannot leave it. */
function shutdownOf({ model, waits }: Ordering, plans: readonly SlotPlan[], node: ObservedNode): readonly Step[] {
  const { name } = node;
  if (!node.isShuttingDown || !isInService(node)) return [];
  const isLeft = ({ state, outcome }: SlotPlan): boolean =>
    state.control === 'managed' && onNode(outcome, name).length > 0;
  if (!node.isInMaintenance && plans.some(isLeft)) return [];
  const shutdown: Step = { kind: 'shutdown', slot: null, node: name, state: 'planned', reason: null };
  const steps = plans.flatMap((plan) => [
    ...onNode(stepsOf(plan), name),
    ...onNode(plan.state.probes, name).filter(({ slot }) => !isListed(model.unlaunchable, slot, name)),
  ]);
  waits.add('safety', steps, [shutdown]);
  return [shutdown];
}

/** If the placement counts capacity, the slots that leave a node do so before others arrive. */
function orderByCapacity({ model, plans: bySlot, waits }: Ordering, plans: readonly SlotPlan[]): void {
  if (model.options.placementStrategy === 'default') return;
  const steps = plans.filter(({ state }) => state.slot.utilization.size > 0).flatMap(stepsOf);
  const isOn = (places: readonly { readonly node: string }[], step: SlotStep) =>
    onNode(places, placeOf(step)).length > 0;
  const leaving = ofKind(steps, 'stop').filter((step) => !isOn(entryOf(bySlot, step.slot).outcome, step));
  const arriving = ofKind(steps, 'start', 'migrateTo').filter(
    (step) => isPlanned(step) && !isOn(entryOf(bySlot, step.slot).state.copies, step),
  );
  for (const [node, arrivals] of Map.groupBy(arriving, placeOf)) waits.add('optional', onNode(leaving, node), arrivals);
}
