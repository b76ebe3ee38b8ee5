/**
 * Decides when a failed stop does not justify fencing.
 *
 * Fencing a node after a failed stop lets another node take the resource over. If no node could, fencing would only
 * take the node's healthy services down as well. The resource is then blocked, as with `on-fail: block`.
 */

import { type ClusterModel, judgeResult } from '@nyx/scheduler';
import { type ClusterConfiguration, primitiveOf } from '../../configuration/index.ts';
import { wouldHaveQuorum } from '../authority/authority.ts';
import { findInstance, type Instance } from '../instances/instance.ts';
import { isOnline } from '../nodes/node-machine.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { fencingOf, isFencingRequested, isUnderFencingOrder } from '../state/fencing-operation.ts';

/** A member that is not fenced, with the resources that it could not stop. */
export interface SparedNode {
  readonly node: string;
  readonly resources: readonly string[];
}

const hasFailedStop = ({ state, history }: Instance): boolean =>
  state !== 'stopped' && history.some((record) => record.operation === 'stop' && judgeResult(record) === 'failed');

const hasFailedProbe = ({ state, history }: Instance): boolean =>
  state !== 'stopped' &&
  history.some(
    (record) => record.operation === 'monitor' && record.intervalMs === 0 && judgeResult(record) === 'failed',
  );

/** The members that have a failed stop and that no other member could replace. */
export function sparedNodes(state: ClusterState, configuration: ClusterConfiguration): readonly SparedNode[] {
  const failedStops = state.instances.filter(hasFailedStop);
  if (failedStops.length === 0 || !configuration.fencing.enabled) return [];
  // An agent that is broken everywhere fails its probe on every node, so the decision waits for the other nodes' probes.
  const canManage = (node: string, resource: string): boolean => {
    const instance = findInstance(state, resource, node);
    if (!instance || instance.history.length === 0) return primitiveOf(configuration, resource) === undefined;
    return !hasFailedStop(instance) && !hasFailedProbe(instance);
  };
  const isBeingFenced = (node: string): boolean => isUnderFencingOrder(state, node) || isFencingRequested(state, node);
  const members = state.nodes.filter(isOnline);
  return members.flatMap(({ name: node }) => {
    const resources = failedStops.filter((entry) => entry.node === node).map(({ resource }) => resource);
    if (resources.length === 0 || fencingOf(state, node)?.phase === 'running') return [];
    const others = members
      .filter(({ name, condition }) => name !== node && condition !== 'leaving' && !isBeingFenced(name))
      .map(({ name }) => name);
    const keepsQuorum = wouldHaveQuorum(configuration, { voters: others });
    const hasSuccessor = resources.some((resource) =>
      others.some((other) => !state.attributes[other]?.standby && canManage(other, resource)),
    );
    return keepsQuorum && hasSuccessor ? [] : [{ node, resources }];
  });
}

/** Returns the model in which a failed stop on a spared node blocks the resource. */
export function withSparedNodes(
  state: ClusterState,
  configuration: ClusterConfiguration,
  model: ClusterModel,
): ClusterModel {
  const spared = sparedNodes(state, configuration).map(({ node }) => node);
  if (spared.length === 0) return model;
  const nodes = model.nodes.map((node) => (spared.includes(node.name) ? { ...node, blocksOnFailedStop: true } : node));
  return { ...model, nodes };
}
