/**
 * The last stage of the scheduler: the steps that lead from the observation to the placement, and their order.
 * `docs/internals/scheduler/sequence.md` states its rules.
 */

import type { Schedule } from '../plan/schedule.ts';
import { graphOf } from './actions.ts';
import { groupDependencies } from './group-order.ts';
import { cleanupSteps } from './history-cleanup.ts';
import { monitorSteps } from './monitors.ts';
import { fencingSteps, nodeSteps } from './nodes.ts';
import { notificationsOf } from './notifications.ts';
import { orderChains } from './order-chains.ts';
import { orderRelations } from './order-relations.ts';
import { clonesOf, orderClone, orderSlot, stepsOf } from './order-slots.ts';
import type { Situation } from './situation.ts';
import { planSlots } from './slot-plans.ts';
import { sharedName, slotStates } from './slot-state.ts';
import type { Step } from './step.ts';
import { summaryOf } from './summary.ts';
import { Waits } from './waits.ts';

export function sequence(situation: Situation): Pick<Schedule, 'graph' | 'summary'> {
  const { slots, constraints } = situation;
  const states = slotStates(situation);
  const dependencies = [...groupDependencies(situation, states), ...constraints.relations.dependencies];
  const relations = { ...constraints.relations, dependencies };

  const plans = planSlots(situation, states, relations);
  const byName = [...Map.groupBy(plans.values(), ({ state }) => sharedName(state.slot)).values()];
  const others = Map.groupBy(
    [...cleanupSteps(situation, byName), ...monitorSteps(situation, byName)],
    ({ slot }) => slot,
  );

  const waits = new Waits();
  const ordering = { ...situation, plans, fencings: fencingSteps(situation), waits };
  for (const [slot, plan] of plans) orderSlot(waits, plan, others.get(slot) ?? []);
  for (const [clone, members] of clonesOf(slots))
    orderClone(
      waits,
      plans,
      clone,
      members,
      members.flatMap((slot) => others.get(slot) ?? []),
    );
  orderRelations(ordering, relations);
  orderChains(ordering, dependencies);
  const ofNodes = nodeSteps(ordering);
  const notifications = notificationsOf(ordering);

  const ofSlots: Step[] = [];
  for (const [slot, plan] of plans) ofSlots.push(...plan.state.probes, ...stepsOf(plan), ...(others.get(slot) ?? []));
  return {
    graph: graphOf(situation, [...ofNodes, ...ofSlots, ...notifications], waits.all),
    summary: summaryOf(ofNodes, plans.values()),
  };
}
