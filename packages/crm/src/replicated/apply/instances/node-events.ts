/** Applies what happens to a node to the instances on it. */
import type { ClusterState } from '../../state/cluster-state.ts';
import { endOnFailPolicies, type Instance, instancesOn, sendEvent } from '../../state/instance.ts';
import { mayRun } from '../../state/instance-queries.ts';
import { usesWitness } from '../../state/witness-terms.ts';

/** The node's manager has caught up. Its resources ran without supervision meanwhile, so all are probed. */
export function reprobeNode(state: ClusterState, node: string): void {
  for (const instance of instancesOn(state, node)) sendEvent(instance, 'NODE_JOINED');
}

/**
 * The node has been fenced, so its resources count as stopped. After fabric fencing they keep running, and their start
 * parameters are kept so that they can be stopped when the node rejoins. The same applies to clone instances with a witness,
 * because a node that runs nothing exclusive is not reset.
 */
export function endInstancesOn(state: ClusterState, node: string, isFabricFenced: boolean): void {
  const runsElsewhere = ({ resource }: Instance): boolean =>
    state.instances.some((other) => other.resource === resource && other.node !== node && mayRun(other));
  for (const instance of instancesOn(state, node)) {
    // The agents of MariaDB and MySQL apply the commits that a replica has received only in the post-demote notification.
    if (mayRun(instance) && runsElsewhere(instance))
      instance.fencingNotifications = instance.wasPromoted ? ['demote', 'stop'] : ['stop'];
    const { startedWith } = instance;
    const maySurvive = startedWith !== null && (isFabricFenced || (usesWitness(state) && startedWith.clone !== null));
    sendEvent(instance, maySurvive ? 'NODE_FABRIC_FENCED' : 'NODE_FENCED');
  }
}

/** A node that was fabric-fenced earlier has now been powered off. */
export function endFabricFencedInstancesOn(state: ClusterState, node: string): void {
  for (const instance of instancesOn(state, node)) {
    if (instance.state === 'fabricFenced') sendEvent(instance, 'NODE_FENCED');
  }
}

/** The node has shut down gracefully. The resources that it was not allowed to stop keep their state. */
export function noteNodeLeft(state: ClusterState, node: string): void {
  for (const instance of instancesOn(state, node)) {
    sendEvent(instance, 'RESULTS_MISSED');
    if (!mayRun(instance)) endOnFailPolicies(instance);
  }
}

/** The node's host has rebooted, so the starts from before that are no evidence that its instances run. */
export function noteReboot(state: ClusterState, node: string): void {
  for (const instance of instancesOn(state, node)) {
    if (instance.startedWith) instance.startedWith = { ...instance.startedWith, isAssumed: true };
  }
}

/** The state was read from disk. It is written with a delay, so a stopped instance may have been started since. */
export function noteStateFromDisk(state: ClusterState): void {
  for (const instance of state.instances) {
    sendEvent(instance, 'RESULTS_MISSED');
    instance.fencingNotifications = [];
  }
}
