/** Describes launch failures to the operator: in events, in warnings and as the reason for a resource's state. */
import { type ClusterConfiguration, namesInState, primitiveOf, serviceLayout, topLevelOf } from '@nyx/config';
import { type ClusterEvent, messageOf } from '../../reporting/catalog.ts';
import { type Phrase, phrase } from '../../reporting/phrases.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { type Instance, instancesOf } from '../state/instance.ts';
import { mayRun } from '../state/instance-queries.ts';
import { isDiscoveryDisabled } from './discovery.ts';

/** Returns the cause of an instance's launch failure and its consequence, as an event. */
export function launchFailureEvent(instance: Instance): Extract<ClusterEvent, { code: `launch-failed-${string}` }> {
  const { resource, node, state, launchFailure } = instance;
  const parameters = { resource, node, reason: launchFailure?.reason ?? '' };
  if (state === 'unknown') return { code: 'launch-failed-unprobed', parameters };
  return { code: mayRun(instance) ? 'launch-failed-running' : 'launch-failed-stopped', parameters };
}

export const describeLaunchFailure = (instance: Instance): string => messageOf(launchFailureEvent(instance));

/** Returns the `instances` with a launch failure, except those on nodes where the resource is not meant to run. */
export const reportedLaunchFailures = (
  state: ClusterState,
  configuration: ClusterConfiguration,
  instances: readonly Instance[] = state.instances,
): readonly Instance[] =>
  instances.filter(
    ({ resource, node, launchFailure }) =>
      launchFailure !== null && !(launchFailure.probe && isDiscoveryDisabled(state, configuration, resource, node)),
  );

/** Explains why a stopped group member does not start, if a launch failure keeps another member from moving. Else `null`. */
export function describeWaitForMember(
  state: ClusterState,
  configuration: ClusterConfiguration,
  resource: string,
): Phrase | null {
  const placed = primitiveOf(configuration, resource);
  if (!placed?.group || instancesOf(state, [resource]).some(mayRun)) return null;
  const members = serviceLayout(configuration).members.get(topLevelOf(placed)) ?? [];
  const names = members.flatMap((each) => namesInState(configuration, each));
  const member = instancesOf(state, names).find((each) => each.launchFailure !== null && mayRun(each));
  return member ? phrase('awaits-group-member', { resource: member.resource, node: member.node }) : null;
}
