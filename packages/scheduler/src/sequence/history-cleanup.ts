/** Clears the failures that no longer count, and deletes the history of resources and agents that are no longer configured. */

import type { Situation } from './situation.ts';
import type { SlotPlan } from './slot-plan.ts';
import { entryOf, isInService, ownerOn } from './slot-state.ts';
import { ofKind, onNode, planned, type SlotStep } from './step.ts';

/** The slots in each list of `byName` share their entries in the history. */
export function cleanupSteps(situation: Situation, byName: readonly (readonly SlotPlan[])[]): readonly SlotStep[] {
  const { slots, observation } = situation;
  const isUsable = (node: string): boolean => isInService(entryOf(observation.nodes, node));
  const failures = new Map(observation.obsoleteFailures.map((each) => [`${each.slot} ${each.node}`, each]));
  const byId = new Map(failures.size === 0 ? [] : slots.map((slot) => [slot.id, slot]));
  const steps = [...failures.values()]
    .filter(({ node }) => isUsable(node))
    .map(({ slot, node, reason }) => planned('clearFailCount', entryOf(byId, slot), node, reason));
  for (const instances of byName)
    for (const node of instances[0]?.state.records.keys() ?? []) {
      if (!isObsoleteOn(instances, node) || !isUsable(node)) continue;
      const sharing = instances.map(({ state }) => state.slot);
      steps.push(planned('deleteHistory', ownerOn(situation, sharing, node), node));
    }
  return steps;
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
