/**
 * Prevents two concurrent commands on different nodes from together stopping all services. Each command was checked
 * before it was sent (`member/submissions.ts`), but without knowledge of the other. This check computes no plan, so it detects
 * only that no node, or too few votes, would remain.
 */

import type { ClusterConfiguration } from '@nyx/config';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import { isLeaving, isOnline } from '../../machines/node-machine.ts';
import { activityOf, primitivesActiveOn } from '../../model/activity.ts';
import { wouldHaveQuorum } from '../../rules/authority.ts';
import { onlineNames } from '../../state/cluster-state.ts';
import { couldContinue } from '../../state/witness-terms.ts';
import type { ApplyContext } from '../context.ts';

/**
 * Refuses a `standby` or `leave` of the nodes `names` if no node would remain to run the services, or returns `null`. A
 * standby that is proposed but not yet committed counts too.
 */
export function lastNodeRefusal(
  context: ApplyContext,
  configuration: ClusterConfiguration,
  names: readonly string[],
  command: 'standby' | 'leave',
): Refusal | null {
  const { state } = context;
  const { attributes } = state.proposals.at(-1) ?? state.committed;
  const isAnyLeft = state.nodes.some(
    ({ name, condition }) =>
      (condition === 'online' || condition === 'joining') && !attributes[name]?.standby && !names.includes(name),
  );
  return isAnyLeft ? null : serviceStopRefusal(context, configuration, `last-node-${command}`, names);
}

/** Refuses the sender's shutdown if it would cost the quorum while other nodes are leaving, or returns `null`. */
export function lastVoteRefusal(context: ApplyContext, configuration: ClusterConfiguration): Refusal | null {
  const { state, sender } = context;
  if (configuration.defaults.withoutQuorum !== 'stop') return null;
  const others = state.nodes.filter((node) => isOnline(node) && node.name !== sender);
  const staying = others.filter((node) => !isLeaving(node)).map(({ name }) => name);
  if (staying.length === others.length || wouldHaveQuorum(configuration, { voters: staying })) return null;
  return serviceStopRefusal(context, configuration, 'last-vote', [sender]);
}

/** Refuses the sender's shutdown if its peer needs new arbitration terms that a disk cannot store, or returns `null`. */
export function handoverRefusal(context: ApplyContext, configuration: ClusterConfiguration): Refusal | null {
  const { state, sender } = context;
  const peer = onlineNames(state).find((name) => name !== sender);
  const unwritable = state.nodes.filter(({ diskError }) => diskError !== null).map(({ name }) => name);
  if (peer === undefined || couldContinue(state, peer) || unwritable.length === 0) return null;
  return serviceStopRefusal(context, configuration, 'no-handover', unwritable);
}

/** Returns a refusal that lists all running managed resources, or `null` if there are none. */
function serviceStopRefusal(
  { state, writer, partitionRole }: ApplyContext,
  configuration: ClusterConfiguration,
  code: 'last-node-standby' | 'last-node-leave' | 'last-vote' | 'no-handover',
  nodes: readonly string[],
): Refusal | null {
  if (partitionRole !== 'primary') return null;
  const ended = primitivesActiveOn(activityOf(state, configuration, writer), onlineNames(state), 'managed');
  if (ended.length === 0) return null;
  return refusalFor(code, { resources: ended, nodes });
}
