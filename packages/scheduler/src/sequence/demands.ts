/**
 * What is asked of a slot, and what is denied to it. This file has the demands that follow from the slot's own state.
 * `blocked-stops.ts` and `slot-plans.ts` add those that follow from other slots.
 */

import type { Activation } from '../compile/pairs.ts';
import type { Slot } from '../compile/slot.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import type { ObservedNode } from '../observe/observation.ts';
import { hasOtherParameters } from '../settings/digests.ts';
import type { Situation } from './situation.ts';
import { entryOf, type ReachedCopy, type SlotState } from './slot-state.ts';

/** The operation that takes a copy out of a role. */
export type Deactivation = 'stop' | 'demote';

export interface Demand {
  /**
   * - `due`: the operation must run. A copy that goes down comes up again if the placement and the other demands allow it.
   * - `blocked`: the operation cannot run, even if it is due.
   */
  readonly type: 'due' | 'blocked';
  readonly operation: Activation | Deactivation | 'migrate';
  /** The node of the copy that is concerned. `null` for an activation or a migration, which are blocked on every node. */
  readonly node: string | null;
  readonly reason: PlanReason | null;
}

export const due = (operation: Deactivation, node: string, reason: PlanReason | null = null): Demand => ({
  type: 'due',
  operation,
  node,
  reason,
});

export const block = (
  operation: Demand['operation'],
  reason: PlanReason | null,
  node: string | null = null,
): Demand => ({
  type: 'blocked',
  operation,
  node,
  reason,
});

export const findDemand = (
  demands: readonly Demand[],
  type: Demand['type'],
  operation: Demand['operation'],
  node: string | null = null,
): Demand | undefined =>
  demands.find((each) => each.type === type && each.operation === operation && each.node === node);

/** The placement's own demands are not listed: `slot-plan.ts` reads them from the target. */
export function ownDemands(situation: Situation, state: SlotState): readonly Demand[] {
  const demands = [...withoutQuorum(situation.model, state)];
  for (const copy of state.copies) demands.push(...ofCopy(state, copy), ...ofDefinition(situation, state, copy));
  demands.push(...preconditions(situation, state), ...awaitingProbes(state));
  return demands;
}

/** Returns what the loss of quorum takes from the slot, or `null` if the slot may keep its role. */
export function quorumTakes({ quorate, options }: ClusterModel, { requires, instance }: Slot): Deactivation | null {
  if (quorate || requires === 'nothing') return null;
  if (options.noQuorumPolicy === 'demote') return instance?.clone.isPromotable ? 'demote' : 'stop';
  return options.noQuorumPolicy === 'stop' ? 'stop' : null;
}

function withoutQuorum(model: ClusterModel, { slot, copies }: SlotState): readonly Demand[] {
  if (model.quorate || slot.requires === 'nothing' || model.options.noQuorumPolicy === 'ignore') return [];
  const taken = quorumTakes(model, slot);
  if (taken === null) {
    const isInPartition = copies.length > 0 && copies.every(({ reach }) => reach === 'agent');
    return isInPartition ? [] : [block('start', { code: 'quorum-freeze' })];
  }
  const reason = { code: 'no-quorum' } as const;
  return [block('start', reason), block('promote', reason), ...copies.map(({ node }) => due(taken, node, reason))];
}

function ofCopy(state: SlotState, copy: ReachedCopy): readonly Demand[] {
  const { node, recovery, ending, reach, role } = copy;
  const { slot, copies, migration, target } = state;
  const isExpected = slot.multipleActive === 'stop-unexpected' && node === target.node;
  const isMultipleActive =
    copies.filter((each) => each.reach !== 'gone').length > 1 && migration?.stage !== 'sent' && !isExpected;
  const isLost = reach !== 'agent' && reach !== 'joining';
  const demands = isLost || isMultipleActive ? [due('stop', node)] : [];
  if (recovery) demands.push(due(recovery, node));
  if (ending) demands.push(due(ending, node));
  if (role === 'Promoted' && target.role === 'Started') demands.push(due('demote', node));
  return demands;
}

/** A copy whose agent or parameters have changed is restarted. */
function ofDefinition(
  { model, observation }: Situation,
  { slot, records }: SlotState,
  { node, reach }: ReachedCopy,
): readonly Demand[] {
  if (reach !== 'agent' || slot.isRemoved) return [];
  const { hasOtherAgent, definition } = records.get(node) ?? {};
  const { attributes } = entryOf(observation.nodes, node);
  const hasChanged = hasOtherAgent || (definition && hasOtherParameters(model, slot.primitive, attributes, definition));
  return hasChanged ? [due('stop', node, { code: 'parameters-changed' })] : [];
}

export const requiresFencing = ({ requires }: Slot): boolean => requires === 'fencing' || requires === 'unfencing';

/**
 * True if the slot comes up only after the fencing of the node. Even a slot that requires no fencing waits for a node that
 * is not lost, unless it is known to be stopped there.
 */
export function awaitsFencing({ slot, copies, knownOn }: SlotState, node: ObservedNode): boolean {
  if (requiresFencing(slot)) return true;
  const isOpen = slot.discoverableOn.has(node.name) && !knownOn.has(node.name);
  return node.contact !== 'absent' && (isOpen || copies.some((copy) => copy.node === node.name));
}

function preconditions({ observation }: Situation, state: SlotState): readonly Demand[] {
  const blockBoth = (reason: PlanReason | null) => [block('start', reason), block('promote', reason)];
  if (state.isBlocked) return blockBoth(null);

  for (const node of observation.nodes.values())
    if (node.fencing?.isPossible === false && awaitsFencing(state, node))
      return blockBoth({ code: 'unfenced', node: node.name });
  return [];
}

/** A slot that is not known to be active anywhere may be active on a node that cannot be probed yet. */
const awaitingProbes = ({ slot, copies, unprobedOn }: SlotState): readonly Demand[] =>
  unprobedOn.length > 0 && copies.length === 0
    ? [block('start', { code: 'unrunnable', resource: slot.primitive.id, task: 'monitor' })]
    : [];
