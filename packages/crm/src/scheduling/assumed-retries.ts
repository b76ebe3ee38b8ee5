/** Lets the decision to fence a member count on the retries that would follow on the other nodes. */

import { type ClusterConfiguration, primitiveOf, serviceLayout, topLevelOf } from '@nyx/config';
import type { ClusterModel } from '@nyx/scheduler';
import { isWaivable } from '../replicated/rules/waivers.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';
import { findInstance, instancesOn } from '../replicated/state/instance.ts';

function servicesOf(configuration: ClusterConfiguration, resource: string): readonly string[] {
  const placed = primitiveOf(configuration, resource);
  return (placed && serviceLayout(configuration).usersOf.get(topLevelOf(placed))) ?? [];
}

/**
 * Returns the model with waived fail counts for the services that lack the resources `down`. A retry is only a chance, so
 * the model is unchanged if `target`, the node to fence, runs anything for another service.
 */
export function assumingRetries(
  view: ConfiguredState,
  model: ClusterModel,
  target: string,
  down: readonly string[],
): ClusterModel {
  const { state, configuration } = view;
  const critical = down.filter((name) => primitiveOf(configuration, name)?.meta.critical);
  const services = new Set(critical.flatMap((name) => servicesOf(configuration, name)));
  const isOnlyTheirs = (name: string): boolean => servicesOf(configuration, name).every((id) => services.has(id));
  const running = instancesOn(state, target).filter((each) => each.state === 'started' || each.state === 'promoted');
  if (!running.every(({ resource }) => isOnlyTheirs(resource))) return model;
  const failCounts = model.failCounts.map((each) => {
    const instance = findInstance(state, each.resource, each.node);
    return instance && isOnlyTheirs(each.resource) && isWaivable(view, instance) ? { ...each, isWaived: true } : each;
  });
  return { ...model, failCounts };
}
