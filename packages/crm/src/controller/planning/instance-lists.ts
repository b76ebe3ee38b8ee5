/**
 * What an agent is told of its clone: which instance it is, and in lists what the others are and will be doing.
 *
 * Agents read the lists in notifications and in the actions themselves. They describe the cluster as the work on the clone began, because
 * agents find out from them what changes: who is promoted in place of whom.
 */
import type { GraphAction, ResourceAssignment, Schedule } from '@nyx/scheduler';
import { type CloneConfiguration, type ClusterConfiguration, instanceCount } from '../../configuration/index.ts';
import type { CloneFacts, InstanceLists } from '../messages.ts';

/** The operations of clones that instances are told of, in the order in which they come. */
export const TOLD_OPERATIONS = ['demote', 'stop', 'start', 'promote'] as const;
export type ToldOperation = (typeof TOLD_OPERATIONS)[number];

export const isTold = (kind: GraphAction['kind']): kind is ToldOperation =>
  (TOLD_OPERATIONS as readonly string[]).includes(kind);

/** What the instance on the node knows of its clone. `resource` is its name in the plan, or on record. */
export function cloneFacts(
  configuration: ClusterConfiguration,
  clone: CloneConfiguration,
  isNotified: boolean,
  { resource, node }: { readonly resource: string; readonly node: string },
  plan: Schedule,
): CloneFacts {
  const isThere = ({ currentNodes, nextNode }: ResourceAssignment): boolean =>
    currentNodes.includes(node) || nextNode === node;
  const instance = resource.includes(':')
    ? resource
    : plan.assignment.resources.find((each) => each.resource.startsWith(`${resource}:`) && isThere(each))?.resource;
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

/** The lists that follow from a plan. */
export function listsOf(configuration: ClusterConfiguration, clone: CloneConfiguration, plan: Schedule): InstanceLists {
  const instances = plan.assignment.resources.filter(({ top }) => top === clone.id);
  const names = new Set(instances.map(({ resource }) => resource));
  const planned = (kind: ToldOperation): InstanceLists['start'] =>
    plan.graph.actions.flatMap((action) =>
      action.kind === kind && action.resource !== null && names.has(action.resource) && action.node !== null
        ? [{ resource: action.resource, node: action.node }]
        : [],
    );
  const present = (is: (role: ResourceAssignment['currentRole']) => boolean): InstanceLists['start'] =>
    instances.flatMap(({ resource, currentRole, currentNodes }) =>
      is(currentRole) ? currentNodes.map((node) => ({ resource, node })) : [],
    );
  const available = instances.flatMap(({ candidates }) => candidates.filter((each) => each.available));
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
 * The lists of work that goes on: the present as it was when that began, and all that was done and is still to be done. What was planned and
 * given up is not in them: agents take the first of those to be promoted for the new one.
 */
export function continued(before: InstanceLists, now: InstanceLists): InstanceLists {
  const isIn = (list: InstanceLists['start'], { node }: { readonly node: string }): boolean =>
    list.some((other) => other.node === node);
  const wasDone: Readonly<Record<ToldOperation, (place: InstanceLists['start'][number]) => boolean>> = {
    start: (place) => isIn(now.active, place),
    // What was stopped or demoted may have been started or promoted again since.
    stop: (place) => !isIn(now.active, place) || isIn(before.start, place),
    promote: (place) => isIn(now.promoted, place),
    demote: (place) => !isIn(now.promoted, place) || isIn(before.promote, place),
  };
  const both = (kind: ToldOperation): InstanceLists['start'] => [
    ...before[kind].filter((place) => isIn(now[kind], place) || wasDone[kind](place)),
    ...now[kind].filter((place) => !isIn(before[kind], place)),
  ];
  const start = both('start');
  const asBefore = (kind: ToldOperation) =>
    both(kind).map((place) => numberedAsIn([...before.active, ...start], place));
  return { ...before, start, stop: asBefore('stop'), promote: asBefore('promote'), demote: asBefore('demote') };
}

/** Each plan numbers the instances of an anonymous clone anew, and one set of lists must have one number for each. */
function numberedAsIn(known: InstanceLists['start'], place: InstanceLists['start'][number]) {
  const [primitive] = place.resource.split(':');
  const there = known.filter(({ resource, node }) => node === place.node && resource.startsWith(`${primitive}:`));
  return there.find(({ resource }) => resource === place.resource) ?? there[0] ?? place;
}
