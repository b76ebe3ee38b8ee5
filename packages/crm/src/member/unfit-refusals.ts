/**
 * Refuses the commands and stops that need agents on a node which cannot launch them. They would stop the resources that
 * need no process for that, and then leave a working service half stopped until the node is fenced.
 */

import { namesInState, primitiveOf } from '@nyx/config';
import type { ClusterCommand } from '@nyx/contract';
import { primitivesNamed } from '../replicated/apply/names.ts';
import { isLeaving } from '../replicated/machines/node-machine.ts';
import type { Partition } from '../replicated/rules/authority.ts';
import { type ClusterState, type ConfiguredState, findNode, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { isFit, isUnfit, isUnlaunchable, unfitReason } from '../replicated/state/fitness.ts';
import { type Instance, instancesOf, instancesOn, type OperationInFlight } from '../replicated/state/instance.ts';
import { dependentNames, mayRun } from '../replicated/state/instance-queries.ts';
import { unmanagedBy } from '../replicated/state/overrides.ts';
import { phrase, renderPhrase } from '../reporting/phrases.ts';
import { type Refusal, refusalFor } from '../reporting/refusals.ts';
import { hasServingRole } from '../scheduling/avoided-nodes.ts';

/** Returns why an unfit node blocks the command, or `null`. The replicas refuse a change that a disk cannot store. */
export function unfitRefusal(cluster: ConfiguredState, command: ClusterCommand, self: string): Refusal | null {
  const { state, configuration } = cluster;
  const ended = endedBy(cluster, command, self).filter(({ resource, node }) => {
    const placed = primitiveOf(configuration, resource);
    return isNodeOnline(state, node) && !(placed && unmanagedBy(state, configuration, placed, node));
  });
  const unfitTarget = command.type === 'move' && ended.length > 0 && targetRefusal(state, command.node);
  if (unfitTarget) return unfitTarget;
  const stuck = ended.find((instance) => isUnlaunchable(state, instance));
  const node = stuck && findNode(state, stuck.node);
  if (!stuck || !node) return null;
  const { resource, launchFailure } = stuck;
  const reason =
    unfitReason(node) ??
    phrase('cannot-launch-agent', { node: node.name, resource, error: launchFailure?.reason ?? '' });
  const hasSuccessor = state.nodes.some((other) => other !== node && isFit(other));
  return refusalFor('stop-unlaunchable', { node: node.name, resource, reason: renderPhrase(reason), hasSuccessor });
}

/** Refuses a move to the node if it is unfit. */
export function targetRefusal(state: ClusterState, name: string | null): Refusal | null {
  const node = state.nodes.find((each) => each.name === name && isUnfit(each));
  const reason = node && unfitReason(node);
  return reason ? refusalFor('target-unfit', { node: node.name, reason: renderPhrase(reason) }) : null;
}

/** The instances that the command would stop or demote. */
function endedBy(cluster: ConfiguredState, command: ClusterCommand, self: string): readonly Instance[] {
  const { state, configuration } = cluster;
  // A forced shutdown, as by systemd, cannot be refused.
  if (command.type === 'leave') return command.stopServices ? [] : instancesOn(state, self).filter(mayRun);
  if (command.type === 'standby')
    return state.instances.filter(
      (each) => mayRun(each) && (command.nodes === 'all' || command.nodes.includes(each.node)),
    );
  if (command.type !== 'move' && command.type !== 'stop' && command.type !== 'restart') return [];
  const names = primitivesNamed(configuration, command.resource).flatMap((each) => namesInState(configuration, each));
  const all = instancesOf(state, [
    ...new Set([...names, ...names.flatMap((name) => dependentNames(configuration, name))]),
  ]);
  return all.filter((each) =>
    command.type === 'move' ? each.node !== command.node && hasServingRole(cluster, each) : mayRun(each),
  );
}

/**
 * Returns the node's launch error if it must not even try the operation, or else `null`. That covers the stops which no
 * command announces, as after a changed parameter. A recovery, a shutdown or a loss of quorum tries anyway.
 */
export function stopRefusal({ state, partitionRole }: Partition, { kind, node }: OperationInFlight): string | null {
  const record = findNode(state, node);
  if ((kind !== 'stop' && kind !== 'demote') || !record?.launchError) return null;
  const isRecovery = instancesOn(state, node).some((each) =>
    [each.state, each.beforeOperation?.state].includes('failed'),
  );
  return isRecovery || isLeaving(record) || partitionRole !== 'primary' ? null : record.launchError;
}
