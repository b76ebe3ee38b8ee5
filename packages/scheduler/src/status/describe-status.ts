/** Describes the current state of nodes and resources from the observation, without scheduling anything. */

import type { CompiledResource } from '../compile/resources.ts';
import { controlOf, targetRoleOf } from '../compile/settings.ts';
import type { CloneSettings, Slot } from '../compile/slot.ts';
import { judgeResult } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { compareNames } from '../model/names.ts';
import type { CloneModel, MetaAttributes } from '../model/resource.ts';
import { type LocatedSlot, locate } from '../observe/locate.ts';
import { contactWith } from '../observe/nodes.ts';
import { activityOf } from '../observe/resource-activity.ts';
import type {
  ClusterStatus,
  CollectiveStatus,
  DescribedResource,
  InstancesStatus,
  PrimitiveStatus,
} from './cluster-status.ts';
import { describeNodes } from './describe-nodes.ts';

/** Returns the current cluster status. Throws `NYX_SCHEDULER_INVALID_MODEL` if the model exceeds a size limit. */
export function describeStatus(written: ClusterModel): ClusterStatus {
  const located = locate(written);
  const { model, resources, slots } = located;
  const { configured = [], removed = [] } = Object.groupBy(slots, ({ slot }) =>
    slot.isRemoved && slot.instance === null ? 'removed' : 'configured',
  );
  const byTop = Map.groupBy(configured, ({ slot }) => slot.top);
  return {
    nodes: describeNodes(located),
    resources: [
      ...resources.flatMap((resource) => describe(model, resource, byTop.get(resource.definition.id) ?? [])),
      ...removed.filter(isActive).map((each) => describeSlot(model, each)),
    ],
  };
}

const isActive = ({ copies }: LocatedSlot): boolean => copies.length > 0;

function describe(
  model: ClusterModel,
  { definition, clone }: CompiledResource,
  slots: readonly LocatedSlot[],
): readonly DescribedResource[] {
  if (definition.kind === 'clone' && clone) return [describeClone(model, definition, clone, slots)];
  const parts = slots.map((each) => describeSlot(model, each));
  return definition.kind === 'group' ? [describeGroup(model, definition.id, definition.meta, parts)] : parts;
}

const describeGroup = (
  model: ClusterModel,
  id: string,
  meta: MetaAttributes,
  parts: readonly DescribedResource[],
): CollectiveStatus => ({ kind: 'group', id, of: null, flags: settingFlags(model, meta), parts, instances: [] });

/** Returns the flags that a group or clone has by its own settings. */
function settingFlags(model: ClusterModel, own: MetaAttributes): readonly string[] {
  const meta = { ...model.resourceDefaults, ...own };
  const control = controlOf(model, meta);
  return [...targetFlags(targetRoleOf(meta, null)), ...(control === 'managed' ? [] : [control])];
}

const targetFlags = (role: Slot['targetRole']): readonly string[] =>
  role === null ? [] : [role === 'Stopped' ? 'disabled' : `target-role:${role}`];

function describeSlot(model: ClusterModel, located: LocatedSlot): PrimitiveStatus {
  const { slot, copies } = located;
  const { role, activeOn, failure } = activityOf(located);
  const { agent } = slot.primitive;
  return {
    kind: 'primitive',
    id: slot.id,
    agent: [agent.class, agent.provider, agent.type].filter((part) => part !== undefined).join(':'),
    role,
    failed: copies.some(({ recovery }) => recovery !== null),
    removed: slot.isRemoved,
    nodes: activeOn,
    flags: [
      ...(isOnlyOnAbsentNode(model, located) ? ['UNCLEAN'] : []),
      ...targetFlags(slot.targetRole),
      ...controlFlags(located),
      ...(failure?.ignored ? ['failure ignored'] : []),
      ...(!isActive(located) && nodesWithoutSoftware(located).length > 0 ? ['Not installed'] : []),
    ],
  };
}

const isOnlyOnAbsentNode = ({ nodes }: ClusterModel, { copies }: LocatedSlot): boolean =>
  copies.length === 1 && nodes.some((node) => node.name === copies[0]?.node && contactWith(node) === 'absent');

function controlFlags({ control, isBlocked, copies, own }: LocatedSlot): readonly string[] {
  if (isBlocked) return ['blocked'];
  if (control === 'managed') return [];
  const isOnNodeInMaintenance = own.some(
    ({ node }) => node.maintenance && copies.some((copy) => copy.node === node.name),
  );
  return [isOnNodeInMaintenance ? 'maintenance' : control];
}

const nodesWithoutSoftware = ({ shared }: LocatedSlot): readonly string[] =>
  shared
    .filter(({ results }) => results.some(({ record }) => judgeResult(record) === 'cannot-run'))
    .map(({ node }) => node.name);

type Instance = readonly LocatedSlot[];

/** The ordinary instances of an anonymous clone are listed only by node, and all others individually. */
function describeClone(
  model: ClusterModel,
  { id, meta, child }: CloneModel,
  clone: CloneSettings,
  slots: readonly LocatedSlot[],
): CollectiveStatus {
  const shown = [...Map.groupBy(slots, ({ slot }) => slot.instance?.number).values()].filter((instance) =>
    instance.some((each) => isActive(each) || (clone.isUnique && !each.slot.isRemoved)),
  );
  const { listed = [], individual = [] } = Object.groupBy(shown, (instance) =>
    !clone.isUnique && isOrdinary(model, instance) ? 'listed' : 'individual',
  );
  const describeInstance = (instance: Instance): readonly DescribedResource[] => {
    const parts = instance.map((each) => describeSlot(model, each));
    const groupId = `${child.id}:${instance[0]?.slot.instance?.number}`;
    return child.kind === 'group' ? [describeGroup(model, groupId, { ...meta, ...child.meta }, parts)] : parts;
  };
  const targetRole = targetRoleOf({ ...model.resourceDefaults, ...meta, ...child.meta }, clone);
  const hasRoom = !clone.isUnique && listed.length < clone.instances;
  return {
    kind: 'clone',
    id,
    of: child.id === id ? null : child.id,
    flags: [
      ...(clone.isPromotable ? ['promotable'] : []),
      ...(clone.isUnique ? ['unique'] : []),
      ...settingFlags(model, meta),
    ],
    parts: individual.flatMap(describeInstance),
    instances: [
      ...runningInstances(clone, targetRole, listed),
      ...(hasRoom ? stoppedInstances(model, targetRole, slots) : []),
    ].filter(({ nodes }) => nodes.length > 0),
  };
}

const isOrdinary = (model: ClusterModel, instance: Instance): boolean =>
  instance.some(({ control, isBlocked }) => control === 'managed' && !isBlocked) &&
  instance.every(
    (each) => each.copies[0]?.recovery === null && !each.slot.isRemoved && !isOnlyOnAbsentNode(model, each),
  );

function runningInstances(
  clone: CloneSettings,
  targetRole: Slot['targetRole'],
  instances: readonly Instance[],
): readonly InstancesStatus[] {
  const nodesOf = (isPromoted: boolean): readonly string[] =>
    instances
      .filter((instance) => instance.some(({ copies }) => copies[0]?.role === 'Promoted') === isPromoted)
      .flatMap(([first]) => first?.copies[0]?.node ?? [])
      .toSorted(compareNames);
  const flags = targetRole === 'Unpromoted' ? targetFlags(targetRole) : [];
  return [
    { role: 'Promoted', flags: [], nodes: nodesOf(true) },
    { role: clone.isPromotable ? 'Unpromoted' : 'Started', flags, nodes: nodesOf(false) },
  ];
}

/** Lists the nodes on which no member of an anonymous clone is active. */
function stoppedInstances(
  model: ClusterModel,
  targetRole: Slot['targetRole'],
  slots: readonly LocatedSlot[],
): readonly InstancesStatus[] {
  const active = new Set(slots.flatMap(({ copies }) => copies.map(({ node }) => node)));
  const missing = new Set(slots.filter(({ slot }) => slot.instance?.number === 0).flatMap(nodesWithoutSoftware));
  const idle = model.nodes.flatMap(({ name }) => (active.has(name) ? [] : name)).sort(compareNames);
  const flags = targetRole === 'Stopped' ? targetFlags(targetRole) : [];
  return [
    { role: 'Stopped', flags, nodes: idle.filter((name) => !missing.has(name)) },
    { role: 'Stopped', flags: ['Not installed'], nodes: idle.filter((name) => missing.has(name)) },
  ];
}
