/**
 * Makes an unfit node the last choice for a service. It keeps the services that work there, and gets another one only if
 * that could run on no fit node: an attempt is better than a certain outage.
 */

import { type ClusterConfiguration, namesInState, primitiveOf, serviceLayout } from '@nyx/config';
import {
  type ClusterModel,
  GENERATED,
  INFINITY,
  type LocationConstraint,
  type ResourceAssignment,
  type Schedule,
  schedule,
} from '@nyx/scheduler';
import { isMembershipDurableFor } from '../replicated/rules/durability.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';
import { isFit, isUnfit, isUnlaunchable } from '../replicated/state/fitness.ts';
import { type Instance, instancesOf } from '../replicated/state/instance.ts';
import { mayBePromotedAt, mayRun } from '../replicated/state/instance-queries.ts';
import { isLongSilent, probeResultOf } from '../replicated/state/probe-results.ts';

/** Returns the model in which unfit nodes get no further services, unless a service would then stay down. */
export function withAvoidedNodes(cluster: ConfiguredState, model: ClusterModel): ClusterModel {
  const { state, configuration } = cluster;
  const unfit = state.nodes.filter(isUnfit).map(({ name }) => name);
  if (unfit.length === 0) return model;
  if (!state.nodes.some((node) => isFit(node) && isMembershipDurableFor(state, configuration, node.name))) return model;
  const avoiding = avoidingNodes(cluster, model, unfit);
  const served = servedPrimitives(configuration, schedule(avoiding));
  return [...servedPrimitives(configuration, schedule(model))].every((id) => served.has(id)) ? avoiding : model;
}

/** Bans each service from those of `nodes` that do not hold it. Clone instances, such as replicas, may still start. */
export function avoidingNodes(cluster: ConfiguredState, model: ClusterModel, nodes: readonly string[]): ClusterModel {
  const bans = [...serviceLayout(cluster.configuration).members].flatMap(([resource, [first]]) => {
    if (first?.clone && !first.clone.promotion) return [];
    return nodes
      .filter((node) => !isHeldOn(cluster, resource, node))
      .map(
        (node): LocationConstraint => ({
          ...GENERATED.unfit(node),
          resource,
          node,
          score: -INFINITY,
          ...(first?.clone && { role: 'Promoted' }),
        }),
      );
  });
  return { ...model, constraints: { ...model.constraints, locations: [...model.constraints.locations, ...bans] } };
}

/** Whether a part of a service with this top-level resource is on the node, and should stay there. */
function isHeldOn(cluster: ConfiguredState, top: string, node: string): boolean {
  const { state, configuration } = cluster;
  const { services, usersOf } = serviceLayout(configuration);
  return (usersOf.get(top) ?? []).some((id) => {
    const parts = services.find((service) => service.id === id)?.parts ?? [];
    const instances = instancesOfTops(cluster, parts).filter((instance) => instance.node === node);
    const held = instances.filter((instance) => hasServingRole(cluster, instance));
    if (held.length === 0) return false;
    if (probeResultOf(state, id) !== 'silent' || held.some((instance) => isUnlaunchable(state, instance))) return true;
    // Monitors can succeed on a failed disk while clients get no answer. A move that has begun is completed.
    const isStopping = ({ resource, state: current }: Instance): boolean =>
      current === 'stopping' ||
      (current === 'stopped' &&
        state.transition.stopped.some((each) => each.resource === resource && each.node === node));
    return !isLongSilent(state, id) && !instances.some(isStopping);
  });
}

/** Returns the instances of the top-level resources' primitives, on all nodes. */
export function instancesOfTops(
  { state, configuration }: ConfiguredState,
  tops: readonly string[],
): readonly Instance[] {
  const members = tops.flatMap((top) => serviceLayout(configuration).members.get(top) ?? []);
  return instancesOf(
    state,
    members.flatMap((placed) => namesInState(configuration, placed)),
  );
}

/** Whether the instance may have a role that ties its service to the node: promoted for a clone, otherwise running. */
export function hasServingRole({ state, configuration }: ConfiguredState, instance: Instance): boolean {
  const clone = primitiveOf(configuration, instance.resource)?.clone;
  if (!clone) return mayRun(instance);
  return clone.promotion !== null && mayBePromotedAt(state, instance.resource, instance.node);
}

/** Returns the ids of the primitives that run after the plan, in an assignment that `counts`. A promotable one must be promoted. */
export function servedPrimitives(
  configuration: ClusterConfiguration,
  { assignment }: Schedule,
  counts: (assignment: ResourceAssignment) => boolean = () => true,
): ReadonlySet<string> {
  return new Set(
    assignment.resources.flatMap((each) => {
      const isServing = each.nextNode !== null && (each.nextRole === 'Started' || each.nextRole === 'Promoted');
      return isServing && counts(each) ? (primitiveOf(configuration, each.resource)?.primitive.id ?? []) : [];
    }),
  );
}
