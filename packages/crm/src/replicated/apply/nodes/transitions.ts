/** Changes the condition of a node, and updates everything that depends on it. No other code sets a condition. */

import { assertNever } from '@nyx/foundation';
import { phrase } from '../../../reporting/phrases.ts';
import { type ConditionEvent, isMember, isOnline, nextCondition } from '../../machines/node-machine.ts';
import { recordBookmark } from '../../reporting/record.ts';
import { forgoFallbacks } from '../../rules/fallbacks.ts';
import { withoutTransientOf } from '../../state/agent-attributes.ts';
import {
  type ClusterState,
  isIncarnationFenced,
  isNodeFabricFenced,
  type NodeRecord,
} from '../../state/cluster-state.ts';
import { endFencing, endFencingOfMember, markUnsettled, sendFencingEvent } from '../../state/fencing-operation.ts';
import { fenceRaceWeights, mayRunOn } from '../../state/instance-queries.ts';
import { endInstancesOn, noteNodeLeft, reprobeNode } from '../instances/node-events.ts';
import { sendAccessEvent } from './unfencing.ts';

/** These events have an effect even if the node is already in the condition that they lead to. */
const REENTERING: readonly ConditionEvent[] = ['ARRIVED', 'FENCED'];

/** Applies an event to a node. Returns whether its condition has changed. */
export function sendNodeEvent(state: ClusterState, node: NodeRecord, event: ConditionEvent): boolean {
  const condition = nextCondition(node.condition, event);
  const hasChanged = condition !== node.condition;
  if (!hasChanged && !REENTERING.includes(event)) return false;
  node.condition = condition;
  forgoFallbacks(state);
  if (!isOnline(node)) {
    abandonFencingBy(state, node.name);
    node.memberSince = 0;
  }
  // `announceConditions` writes the event that explains an absence.
  if (hasChanged && !isMember(node)) {
    node.isNewlyAbsent = true;
    recordBookmark(state, `node ${node.name}`, null);
  }
  enter(state, node);
  return hasChanged;
}

/** The latest trigger is the node's absence, so `announceConditions` need not add another. */
export function noteAbsenceTriggered(state: ClusterState, node: NodeRecord): void {
  node.isNewlyAbsent = false;
  recordBookmark(state, `node ${node.name}`, 'trigger');
}

function enter(state: ClusterState, node: NodeRecord): void {
  const { name, condition } = node;
  switch (condition) {
    case 'joining':
      // The node reports these again once it has caught up.
      update(node, { diskError: null, launchError: null, exitedResources: [], networkFailure: null });
      sendAccessEvent(node, 'UNFENCING_ABANDONED');
      return endFencingOfMember(state, name);
    case 'online':
      update(node, { uncertain: false, hasMissedDeadline: false, lateFencingMs: 0 });
      node.memberSince = 1 + Math.max(...state.nodes.map(({ memberSince }) => memberSince));
      reprobeNode(state, name);
      return endFencingOfMember(state, name);
    case 'pending':
      node.uncertain = true;
      return;
    case 'lost':
      return enterLost(state, node);
    case 'fenced':
      sendAccessEvent(node, 'UNFENCING_ABANDONED');
      endInstancesOn(state, name, isNodeFabricFenced(state, name));
      node.fenceRequests = [];
      return enterGone(state, node);
    case 'left':
      noteNodeLeft(state, name);
      return enterGone(state, node);
    case 'never-seen':
    case 'leaving':
    case 'manager-gone':
      return;
    default:
      assertNever(condition, 'unhandled node condition');
  }
}

function update(node: NodeRecord, fields: Partial<NodeRecord>): void {
  Object.assign(node, fields);
}

function enterLost(state: ClusterState, node: NodeRecord): void {
  const held = fenceRaceWeights(state);
  const selfHeld = state.nodes.filter(isOnline).reduce((sum, { name }) => sum + (held.get(name) ?? 0), 0);
  node.heldAtLoss = { selfHeld, peerHeld: held.get(node.name) ?? 0 };
  node.uncertain = true;
  // The result of fencing can be delivered before the loss of the node.
  if (isIncarnationFenced(node, node.incarnation)) sendNodeEvent(state, node, 'FENCED');
}

/** Whether the node was fenced, or has shut down without leaving an unmanaged resource running. */
export const hasEndedResources = (state: ClusterState, { name, condition }: NodeRecord): boolean =>
  condition === 'fenced' || (condition === 'left' && mayRunOn(state, name).length === 0);

function enterGone(state: ClusterState, node: NodeRecord): void {
  update(node, { isOnRecord: false, hasMissedDeadline: false, uncertain: false });
  if (hasEndedResources(state, node)) state.agentAttributes = withoutTransientOf(state.agentAttributes, node.name);
  endFencing(state, node.name);
}

/** The node will never report the results of the fence agents that it was running, so those attempts count as failed. */
function abandonFencingBy(state: ClusterState, node: string): void {
  for (const target of state.nodes) {
    const operation = target.fencing;
    if (operation?.by !== node) continue;
    if (operation.phase === 'powering-on') {
      endFencing(state, operation.target);
      continue;
    }
    markUnsettled(state, operation, false);
    sendFencingEvent(operation, 'ATTEMPT_FAILED');
    operation.steps += 1;
    operation.by = null;
    operation.lastError = phrase('runner-left', { node });
    sendAccessEvent(target, 'FENCE_AGENT_LOST');
  }
}
