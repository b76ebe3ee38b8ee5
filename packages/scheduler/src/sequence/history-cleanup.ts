/** Clears the failures that no longer count, and deletes the history of resources and agents that are no longer configured. */

import type { SlotPlans } from './prerequisite.ts';
import type { Situation } from './situation.ts';
import type { SlotPlan } from './slot-plan.ts';
import { entryOf, isInService, ownerOn, sharedName } from './slot-state.ts';
import { ofKind, onNode, planned, type SlotStep } from './step.ts';

export function cleanupSteps(situation: Situation, plans: SlotPlans): readonly SlotStep[] {
  const { slots, observation } = situation;
  const isUsable = (node: string): boolean => isInService(entryOf(observation.nodes, node));
  const byId = new Map(slots.map((slot) => [slot.id, slot]));
  const failures = new Map(observation.obsoleteFailures.map((each) => [`${each.slot} ${each.node}`, each]));
  const clearings = [...failures.values()]
    .filter(({ node }) => isUsable(node))
    .map(({ slot, node, reason }) => planned('clearFailCount', entryOf(byId, slot), node, reason));
  const deletions = [...Map.groupBy(plans.values(), ({ state }) => sharedName(state.slot)).values()].flatMap(
    (instances) =>
      [...(instances[0]?.state.records.keys() ?? [])]
        .filter((node) => isObsoleteOn(instances, node) && isUsable(node))
        .map((node) => {
          const owner = ownerOn(
            situation,
            instances.map(({ state }) => state.slot),
            node,
          );
          return planned('deleteHistory', owner, node);
        }),
  );
  return [...clearings, ...deletions];
}

/** The history of a removed resource, or of another agent than the configured one, is needed only until that has stopped. */
function isObsoleteOn(instances: readonly SlotPlan[], node: string): boolean {
  const { state } = instances[0] as SlotPlan;
  const { isRemoved, instance, control } = state.slot;
  // A surplus instance of a clone may share its entry with the configured ones.
  const isObsolete = isRemoved ? instance === null && control === 'managed' : state.records.get(node)?.hasOtherAgent;
  if (!isObsolete) return false;
  return instances.every(
    ({ state: { copies }, changes }) =>
      onNode(copies, node).length === 0 || ofKind(onNode(changes, node), 'stop').length > 0,
  );
}
