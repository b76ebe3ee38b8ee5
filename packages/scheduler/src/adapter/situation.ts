/**
 * Restates the mutable working state as the readonly values that `sequence` reads. This folder decides nothing, and
 * exists only while observation and placement use the working state.
 */

import type { ObservedNode } from '../observe/observation.ts';
import type { Target } from '../place/placement.ts';
import type { Situation } from '../sequence/situation.ts';
import { isAvailable } from '../state/availability.ts';
import { type Cluster, type Node, primitivesOf, type Resource, ROLE, wholeTree } from '../state/cluster.ts';
import { canFence } from '../state/fencing-need.ts';
import { targetRole } from '../state/target.ts';
import { activeRole, observeSlots } from './observed-slots.ts';
import { obsoleteFailuresOf } from './records.ts';
import { slotsOf } from './slots.ts';

/** `cluster` must be the result of `run`. */
export function situationOf(cluster: Cluster): Situation {
  const primitives = inConfigurationOrder(cluster);
  const slots = observeSlots(cluster, primitives);
  const managesAny = cluster.resources.flatMap(wholeTree).some(({ managed }) => managed);
  return {
    model: cluster.model,
    slots: slotsOf(cluster, primitives),
    observation: {
      nodes: new Map(cluster.nodes.map((node) => [node.name, observeNode(cluster, node, managesAny)])),
      slots,
      obsoleteFailures: primitives.flatMap((each) => (each.managed ? obsoleteFailuresOf(cluster, each) : [])),
    },
    placement: new Map(primitives.map((each) => [each.id, targetOf(each)])),
  };
}

function inConfigurationOrder({ model, resources }: Cluster): readonly Resource[] {
  const places = new Map(model.resources.map(({ id }, place) => [id, place]));
  const placeOf = ({ id, removed }: Resource): number => (removed ? undefined : places.get(id)) ?? places.size;
  return resources
    .toSorted((left, right) => placeOf(left) - placeOf(right))
    .flatMap(primitivesOf)
    .sort((left, right) => Number(left.removed) - Number(right.removed));
}

function observeNode(cluster: Cluster, node: Node, managesAny: boolean): ObservedNode {
  const { presence } = node.model;
  const reason = node.uncleanReason;
  return {
    name: node.name,
    contact: presence === 'member' ? 'online' : presence === 'joining' ? 'joining' : 'absent',
    fencing: reason && { reason, isPossible: managesAny && canFence(cluster, node) },
    isAvailable: isAvailable(node),
    isShuttingDown: node.shutdown,
    isInMaintenance: node.maintenance,
    attributes: node.attributes,
  };
}

function targetOf(resource: Resource): Target {
  const { assignedTo, nextRole, removed, parent } = resource;
  if (assignedTo && (nextRole > ROLE.stopped || !resource.managed))
    return { role: activeRole(resource, nextRole), node: assignedTo.name };
  const stopped = { role: 'Stopped', node: null } as const;
  if (targetRole(resource) === ROLE.stopped) return { ...stopped, reason: null };
  return { ...stopped, reason: { code: removed && !parent ? 'removed' : assignedTo ? 'quorum-freeze' : 'no-node' } };
}
