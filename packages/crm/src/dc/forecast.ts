/**
 * Predicts which actions of a hypothetical plan the gates would hold back, for `simulate` and dry runs.
 *
 * Most actions of such a plan are not ready yet: a start follows a stop or fencing. So the gates get the state in which
 * all earlier work has succeeded. An action that they still hold back waits for something that the plan cannot change.
 */

import type { AssumedEvent, InjectedNodeState } from '@nyx/scheduler';
import { sendNodeEvent } from '../replicated/apply/nodes/transitions.ts';
import { type ConditionEvent, isMember, isOnline } from '../replicated/machines/node-machine.ts';
import { unfencingError } from '../replicated/rules/access.ts';
import { may, wouldHaveQuorum } from '../replicated/rules/authority.ts';
import { type ClusterState, findNode } from '../replicated/state/cluster-state.ts';
import { instanceRecord } from '../replicated/state/instance.ts';
import { GATES, type GateInput, type GateResult } from './gates.ts';

/** The other gates only put the actions of a plan in order. */
const LASTING_GATES = ['authority', 'launch', 'exclusivity', 'unfencing'] as const;

/** The scheduler assumes that a node that is `down` runs nothing, as after fencing. */
const NODE_EVENTS: Partial<Record<InjectedNodeState, readonly ConditionEvent[]>> = {
  up: ['ARRIVED', 'CAUGHT_UP'],
  down: ['FENCED'],
  unclean: ['UNREACHABLE'],
  shutdown: ['LEAVE_REQUESTED'],
};

/** Changes the node's condition if `assumed` is about its membership. */
export function assumeNode(state: ClusterState, name: string, assumed: InjectedNodeState): void {
  const node = findNode(state, name);
  if (!node || (assumed === 'up' && isOnline(node))) return;
  for (const event of NODE_EVENTS[assumed] ?? []) sendNodeEvent(state, node, event);
}

const voterNames = ({ nodes }: ClusterState): string[] =>
  nodes.filter((node) => isMember(node) || node.condition === 'manager-gone').map(({ name }) => name);

/** Applies the assumptions about nodes and quorum, and then the fencing of the plan. */
function assumePartition(input: GateInput, assumptions: readonly AssumedEvent[]): GateInput {
  const { state, configuration, plan } = input;
  const before = voterNames(state);
  for (const each of assumptions) if (each.kind === 'node') assumeNode(state, each.node, each.state);
  const voters = voterNames(state);
  const quorate =
    assumptions.findLast((each) => each.kind === 'quorum')?.quorate ??
    (voters.join() === before.join() ? may(input, 'fence') : wouldHaveQuorum(configuration, { voters }));
  if (!quorate) return { ...input, quorate, partitionRole: 'non-primary' };
  for (const { kind, operation, node } of plan.graph.actions)
    if (kind === 'fence' && operation !== 'on' && node !== null) assumeNode(state, node, 'down');
  const isContested = input.partitionRole === 'contender' && state.nodes.some(({ condition }) => condition === 'lost');
  return { ...input, quorate, partitionRole: isContested ? 'contender' : 'primary' };
}

/** Each member records the membership if its disk works, and probes and stops the resources whose agents it can launch. */
function assumeMembersSucceed({ state, plan }: GateInput): void {
  const members = state.nodes.filter(isOnline);
  state.primary.component = { ...state.primary.component, members: members.map(({ name }) => name) };
  state.primary.recordedOn = members.filter(({ diskError }) => diskError === null).map(({ name }) => name);
  if (state.primary.survivorOnDisk !== null && state.primary.recordedOn.includes(state.primary.survivorOnDisk))
    state.primary.survivorOnDisk = null;
  for (const resource of new Set(plan.graph.actions.flatMap(({ recordedAs }) => recordedAs ?? []))) {
    for (const { name: node } of members) {
      const instance = instanceRecord(state, { resource, node });
      if (!instance.launchFailure)
        Object.assign(instance, { state: 'stopped', isConfirmedUnpromoted: true, pending: [] });
    }
  }
}

/**
 * Returns the actions that would stay held back, and the input that the gates had. The model and the plan must already
 * reflect `assumptions`. Modifies the state, so the caller must pass a copy.
 */
export function forecastGates(
  current: GateInput,
  assumptions: readonly AssumedEvent[],
): Pick<GateResult, 'held'> & { readonly input: GateInput } {
  const input = assumePartition(current, assumptions);
  assumeMembersSucceed(input);
  const held = input.plan.graph.actions.flatMap((action) => {
    if (action.inFlight || ['pseudo', 'notify', 'monitor'].includes(action.kind)) return [];
    const gate = LASTING_GATES.find((name) => GATES[name]([action], input).length === 0);
    const node = action.migrateTarget ?? action.node ?? '';
    const willBeUnfenced = gate === 'unfencing' && unfencingError(input.state, input.configuration, node) === null;
    return gate === undefined || willBeUnfenced ? [] : [{ action, gate }];
  });
  return { input, held };
}
