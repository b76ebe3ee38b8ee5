/**
 * Defines an *unfit* node: a member that responds, but cannot store the cluster state or cannot launch agents
 * (decision 0092). Each node reports its own fitness (`member/fitness-tests.ts`).
 */

import { type Phrase, phrase } from '../../reporting/phrases.ts';
import { isOnline } from '../machines/node-machine.ts';
import { type ClusterState, findNode, type NodeRecord } from './cluster-state.ts';
import { type Instance, instancesOn } from './instance.ts';

export type Fitness = Pick<NodeRecord, 'name' | 'diskError' | 'launchError'>;

/** Returns why the node is unfit, as a clause that names it, or `null` if it is fit. */
export function unfitReason({ name: node, diskError, launchError }: Fitness): Phrase | null {
  if (diskError !== null && launchError !== null)
    return phrase('cannot-store-or-launch', { node, diskError, launchError });
  if (diskError !== null) return phrase('cannot-store', { node, error: diskError });
  return launchError === null ? null : phrase('cannot-launch', { node, error: launchError });
}

/** The report of a node that has left or is lost is out of date, so such a node is neither fit nor unfit. */
export const isUnfit = (node: NodeRecord | undefined): boolean =>
  node !== undefined && isOnline(node) && unfitReason(node) !== null;

export const isFit = (node: NodeRecord | undefined): boolean => isOnline(node) && !isUnfit(node);

/** Whether Nyx cannot rely on stopping or probing the instance, because of its node or of its own agent. */
export const isUnlaunchable = (state: ClusterState, instance: Instance): boolean =>
  instance.launchFailure !== null || (findNode(state, instance.node)?.launchError ?? null) !== null;

/** Whether the node is unfit, or unfit for one resource, as when only that agent is missing. */
export const isUnfitForAny = (state: ClusterState, node: NodeRecord): boolean =>
  isUnfit(node) ||
  (isOnline(node) && instancesOn(state, node.name).some(({ launchFailure }) => launchFailure !== null));

/** Whether the kernel shows that the instance has died, although no monitor can confirm that. */
export const hasExitedUnmonitored = (state: ClusterState, instance: Instance | undefined): boolean =>
  instance !== undefined &&
  findNode(state, instance.node)?.exitedResources.includes(instance.resource) === true &&
  isUnlaunchable(state, instance);
