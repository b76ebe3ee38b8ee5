/**
 * Finds the nodes where a location's `discovery` setting disables the probes of a resource. No result is recorded
 * there, so no action may wait for one. The scheduler decides which probes run.
 */

import { type ClusterConfiguration, isExcludedFrom, locationsOf, primitiveOf } from '@nyx/config';
import type { Condition } from '@nyx/scheduler';
import { holds } from '@nyx/scheduler/replay';
import { plannedValues } from '../state/agent-attributes.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { findInstance } from '../state/instance.ts';
import { mayRunAt, stateOf } from '../state/instance-queries.ts';

/**
 * Whether a resource counts as stopped on a node without a probe: it is not probed there, and was not started there.
 */
export function isDiscoveryDisabled(
  state: ClusterState,
  configuration: ClusterConfiguration,
  resource: string,
  node: string,
): boolean {
  const placed = primitiveOf(configuration, resource);
  // A node that can never run the resource does not need its secrets, just as it does not need its agent.
  const instance = findInstance(state, resource, node);
  if (
    placed &&
    instance?.launchFailure?.probe &&
    instance.startedWith === null &&
    isExcludedFrom(configuration, placed, node)
  )
    return true;
  const locations = (placed ? locationsOf(configuration, placed) : []).filter(
    ({ discovery }) => discovery !== 'always',
  );
  if (locations.length === 0) return false;
  if (stateOf(state, resource, node) !== 'unknown' || mayRunAt(state, resource, node)) return false;
  const attributes = attributesOf(state, configuration, node);
  // A condition that cannot be evaluated here is left to the scheduler, which orders starts after its probes.
  const matchesNode = (nodes: string | Condition): boolean | null => {
    if (typeof nodes === 'string') return nodes === node;
    if (!usesOnlyAttributes(nodes)) return null;
    return holds(nodes, { nowMs: 0, nodeAttribute: (name) => attributes.get(name) ?? null });
  };
  const exclusive = locations.filter(({ discovery }) => discovery === 'exclusive');
  if (exclusive.length > 0) return !exclusive.some(({ nodes }) => matchesNode(nodes) === true);
  return locations.some(({ nodes }) => matchesNode(nodes) !== false);
}

/** Whether the resource still needs a probe on the node. */
export const awaitsProbe = (
  state: ClusterState,
  configuration: ClusterConfiguration,
  resource: string,
  node: string,
): boolean =>
  stateOf(state, resource, node) === 'unknown' && !isDiscoveryDisabled(state, configuration, resource, node);

const NODE_NAME = '#uname';

const attributesOf = (
  { agentAttributes }: ClusterState,
  { nodes }: ClusterConfiguration,
  node: string,
): ReadonlyMap<string, string> =>
  new Map(
    Object.entries({
      ...nodes.find(({ name }) => name === node)?.attributes,
      ...plannedValues(agentAttributes, 'permanent', node),
      ...plannedValues(agentAttributes, 'transient', node),
      [NODE_NAME]: node,
    }),
  );

/** Whether a condition uses only the node's name and attributes, and not the time, a parameter or the DC. */
function usesOnlyAttributes(condition: Condition): boolean {
  if (condition.kind === 'and' || condition.kind === 'or') return condition.parts.every(usesOnlyAttributes);
  if (condition.kind !== 'attribute' || (condition.valueSource ?? 'literal') !== 'literal') return false;
  return condition.attribute === NODE_NAME || !condition.attribute.startsWith('#');
}
