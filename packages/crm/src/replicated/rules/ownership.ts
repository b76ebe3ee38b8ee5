/**
 * Ownership: the proof that an unreachable peer cannot have started or promoted a resource.
 *
 * A node acts on a message as soon as it has delivered it, and its peers may never receive that message. So after a partition, the
 * fact that a resource is recorded as stopped on the peer proves nothing. A node can rely only on its own results: it delivers every
 * result that it sent before it sees the next membership. And no peer starts a resource until this node has reported it stopped, or
 * has been fenced.
 *
 * A node therefore owns a resource from the moment it is running (or promoted) there. Only the current members see a stop (or
 * demotion): to any other node, a restart looks the same as a resource that never stopped. So the node remains the owner after a stop.
 * That ends with the next membership change, because a member that saw the stop may then be unreachable.
 */

import { type ClusterState, onlineNames } from '../state/cluster-state.ts';
import { findInstance, type Instance, type InstanceKey } from '../state/instance.ts';

type Subject = InstanceKey & { readonly kind: keyof Instance['ownership'] };

/** Whether no node outside the current membership can have started (or promoted) the resource in place of this node. */
export const isOwner = (state: ClusterState, { kind, resource, node }: Subject): boolean =>
  (findInstance(state, resource, node)?.ownership[kind] ?? 'none') !== 'none';

/** Updates ownership after a result has been applied. Only a result that is not a failure makes a node the owner. */
export function updateOwnership({ state, ownership, isConfirmedUnpromoted }: Instance, isSuccess: boolean): void {
  if (isSuccess && (state === 'started' || state === 'promoted')) ownership.start = 'active';
  if (isSuccess && state === 'promoted') ownership.promote = 'active';
  if (ownership.start === 'active' && state === 'stopped') ownership.start = 'released';
  if (ownership.promote === 'active' && isConfirmedUnpromoted) ownership.promote = 'released';
}

/**
 * Applies a membership change. A node no longer owns the resources that it has stopped. A node that is absent or has to
 * catch up owns nothing, since this state may lack its latest results.
 */
export function expireOwnership(state: ClusterState): void {
  const online = new Set(onlineNames(state));
  for (const { node, ownership } of state.instances) {
    for (const kind of ['start', 'promote'] as const) {
      if (ownership[kind] === 'released' || !online.has(node)) ownership[kind] = 'none';
    }
  }
}
