/**
 * Computes the clone details for an agent: its instance number, and lists of all instances' roles and planned actions.
 *
 * Agents read the lists in notifications and in the operations themselves. The lists describe the cluster as it was
 * when the work on the clone began, so that an agent can see, for example, which instance a promotion replaces.
 */

import { type CloneConfiguration, type ClusterConfiguration, instanceCount } from '@nyx/config';
import type { ResourceAssignment, Schedule } from '@nyx/scheduler';
import type { CloneFacts, InstanceLists, NotifiedOperation } from '../../replicated/messages/messages.ts';
import type { InstanceKey } from '../../replicated/state/instance.ts';

/** Returns the clone details for the instance on the node. `resource` is its name in the plan or in the state. */
export function cloneFacts(
  configuration: ClusterConfiguration,
  clone: CloneConfiguration,
  isNotified: boolean,
  { resource, node }: InstanceKey,
  plan: Schedule,
): CloneFacts {
  const isOnNode = ({ currentNodes, nextNode }: ResourceAssignment): boolean =>
    currentNodes.includes(node) || nextNode === node;
  const instance = resource.includes(':')
    ? resource
    : plan.assignment.resources.find((each) => each.resource.startsWith(`${resource}:`) && isOnNode(each))?.resource;
  return {
    instance: Number(instance?.split(':')[1] ?? 0),
    max: instanceCount(configuration, clone),
    nodeMax: clone.perNode,
    globallyUnique: clone.unique,
    notify: isNotified,
    promotable: clone.promotion !== null,
    promotedMax: clone.promotion?.maximum ?? 0,
    promotedNodeMax: clone.promotion?.perNode ?? 0,
  };
}

/** Computes the notification lists from a plan. */
export function listsOf(configuration: ClusterConfiguration, clone: CloneConfiguration, plan: Schedule): InstanceLists {
  const instances = plan.assignment.resources.filter(({ top }) => top === clone.id);
  const names = new Set(instances.map(({ resource }) => resource));
  const planned = (kind: NotifiedOperation): InstanceKey[] =>
    plan.graph.actions.flatMap((action) =>
      action.kind === kind && action.resource !== null && names.has(action.resource) && action.node !== null
        ? [{ resource: action.resource, node: action.node }]
        : [],
    );
  const present = (is: (role: ResourceAssignment['currentRole']) => boolean): InstanceKey[] =>
    instances.flatMap(({ resource, currentRole, currentNodes }) =>
      is(currentRole) ? currentNodes.map((node) => ({ resource, node })) : [],
    );
  const available = instances.flatMap(({ candidates }) =>
    candidates.filter((each) => each.available && each.bans.every(({ kind }) => kind !== 'opt-in')),
  );
  return {
    start: planned('start'),
    stop: planned('stop'),
    promote: planned('promote'),
    demote: planned('demote'),
    active: present((role) => role !== 'Stopped'),
    promoted: present((role) => role === 'Promoted'),
    unpromoted: present((role) => clone.promotion !== null && role !== 'Stopped' && role !== 'Promoted'),
    inactive: instances.filter(({ currentNodes }) => currentNodes.length === 0).map(({ resource }) => resource),
    availableNodes: [...new Set(available.map(({ node }) => node))],
    allNodes: configuration.nodes.map(({ name }) => name),
  };
}

/**
 * Updates the lists for work in progress. They keep the initial roles, and contain all finished and remaining actions.
 * Abandoned actions are removed, because agents take the first entry of `promote` as the new promoted instance.
 */
export function continueLists(before: InstanceLists, now: InstanceLists): InstanceLists {
  const isIn = (list: InstanceKey[], { node }: { readonly node: string }): boolean =>
    list.some((other) => other.node === node);
  const wasDone: Readonly<Record<NotifiedOperation, (place: InstanceKey) => boolean>> = {
    start: (place) => isIn(now.active, place),
    // A stopped or demoted instance may have been started or promoted again since.
    stop: (place) => !isIn(now.active, place) || isIn(before.start, place),
    promote: (place) => isIn(now.promoted, place),
    demote: (place) => !isIn(now.promoted, place) || isIn(before.promote, place),
  };
  const both = (kind: NotifiedOperation): InstanceKey[] => [
    ...before[kind].filter((place) => isIn(now[kind], place) || wasDone[kind](place)),
    ...now[kind].filter((place) => !isIn(before[kind], place)),
  ];
  const start = both('start');
  const asBefore = (kind: NotifiedOperation) =>
    both(kind).map((place) => numberedAsIn([...before.active, ...start], place));
  return { ...before, start, stop: asBefore('stop'), promote: asBefore('promote'), demote: asBefore('demote') };
}

/** Each plan renumbers the instances of an anonymous clone, but an instance needs the same number in all lists. */
function numberedAsIn(known: InstanceKey[], place: InstanceKey) {
  const [primitive] = place.resource.split(':');
  const there = known.filter(({ resource, node }) => node === place.node && resource.startsWith(`${primitive}:`));
  return there.find(({ resource }) => resource === place.resource) ?? there[0] ?? place;
}
