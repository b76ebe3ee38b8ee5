/**
 * Outdates the records of a lost node once its resource has been taken over without fencing. The scheduler reads them
 * again as soon as the node's ring responds, and would stop the resource as multiple-active.
 */

import { placesOf, weakRequirementOf } from '@nyx/config';
import { isOnline } from '../../machines/node-machine.ts';
import { findNode } from '../../state/cluster-state.ts';
import { endOnFailPolicies, type Instance, instancesOf, sendEvent } from '../../state/instance.ts';
import { mayBePromotedAt, mayRun } from '../../state/instance-queries.ts';
import type { ApplyContext } from '../context.ts';

/**
 * Discards the history of the instances whose place `successor` has taken. They keep their start parameters, so they
 * still count as possibly running in every safety check, and their probes find a real second copy.
 *
 * `isStartedByNyx` is false if a probe has found the successor, which proves nothing about earlier `on-fail` policies.
 */
export function supersedeRecords(
  { state, configuration }: ApplyContext,
  successor: Instance,
  isStartedByNyx: boolean,
): void {
  const { resource } = successor;
  if (!configuration || (successor.state !== 'started' && successor.state !== 'promoted')) return;
  if (configuration.fencing.enabled && weakRequirementOf(configuration, resource) === null) return;
  const places = placesOf(configuration, resource);
  const all = instancesOf(state, [resource]);
  const running = all.filter(mayRun);
  const promoted = all.filter(({ node }) => successor.state === 'promoted' && mayBePromotedAt(state, resource, node));
  // A stopped instance can have a failure that would stop the resource on every node.
  const hasMoved = isStartedByNyx && places.running === 1 && state.lastNode[resource] !== successor.node;
  const superseded = [
    ...(running.length > places.running ? running : []),
    ...(promoted.length > places.promoted ? promoted : []),
    ...(hasMoved ? all.filter(({ failures }) => failures.length > 0) : []),
  ];
  for (const instance of superseded) {
    const node = findNode(state, instance.node);
    if (isOnline(node) || !node?.uncertain) continue;
    sendEvent(instance, 'RESULTS_MISSED');
    sendEvent(instance, 'REPROBE');
    if (isStartedByNyx) endOnFailPolicies(instance);
  }
}
