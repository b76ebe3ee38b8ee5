/** Flattens the tree of configured resources into slots, each with the settings that it inherits. */

import { NyxError, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { PrimitiveModel, ResourceAgent, ResourceModel } from '../model/resource.ts';
import { primitivesIn } from '../model/resource-tree.ts';
import { type Discovery, discoveryIn } from './discovery.ts';
import { cloneSettings, inheritedSettings, slotSettings } from './settings.ts';
import type { CloneSettings, Slot } from './slot.ts';

/** A top-level primitive, group or clone. */
export interface CompiledResource {
  readonly definition: ResourceModel;
  readonly clone: CloneSettings | null;
  /** One slot for each primitive, in order. In a clone, they are the patterns from which `instanceSlot` makes instances. */
  readonly members: readonly Slot[];
}

const SLOTS_MAX = 100_000;

/**
 * Returns the resources in configuration order. The model's time-based settings must be resolved already. Throws
 * `NYX_SCHEDULER_INVALID_MODEL` if there would be too many slots.
 */
export function compileResources(model: ClusterModel): readonly CompiledResource[] {
  const discovery = discoveryIn(model);
  let count = 0;
  return model.resources.map((definition) => {
    const resource = compileResource(model, discovery, definition);
    count += resource.members.length * (resource.clone?.instances ?? 1);
    if (count <= SLOTS_MAX) return resource;
    const message = t`the cluster has more than ${SLOTS_MAX} resources; "${definition.id}" exceeds that limit`;
    throw new NyxError('NYX_SCHEDULER_INVALID_MODEL', message, { data: { resource: definition.id } });
  });
}

function compileResource(model: ClusterModel, discovery: Discovery, definition: ResourceModel): CompiledResource {
  const clone = definition.kind === 'clone' ? cloneSettings(model, definition) : null;
  const content = definition.kind === 'clone' ? definition.child : definition;
  const group = content.kind === 'group' ? content : null;
  const members = primitivesIn(content).map((primitive): Slot => {
    const settings = inheritedSettings(model, [primitive, content, definition]);
    return {
      ...slotSettings(model, primitive, settings, clone),
      id: primitive.id,
      primitive,
      top: definition.id,
      group: group?.id ?? null,
      instance: null,
      discoverableOn: discovery(primitive, settings, [definition.id, content.id]),
      isRemoved: false,
    };
  });
  return { definition, clone, members };
}

/** Returns a member's slot in one instance of its clone. It is removed if the clone has no instance with that number. */
export const instanceSlot = (member: Slot, clone: CloneSettings, number: number): Slot => ({
  ...member,
  id: `${member.id}:${number}`,
  instance: { clone, number },
  isRemoved: number >= clone.instances,
});

/** Returns the slot of a resource that only the history knows. It is never probed. */
export function removedSlot(model: ClusterModel, id: string, agent: ResourceAgent): Slot {
  const primitive: PrimitiveModel = { kind: 'primitive', id, agent, parameters: {}, settings: {}, operations: [] };
  return {
    id,
    primitive,
    top: id,
    group: null,
    instance: null,
    discoverableOn: new Set(),
    isRemoved: true,
    ...slotSettings(model, primitive, model.resourceDefaults ?? {}, null),
    // It may have been a clone, so copies on several nodes are no reason to block it.
    multipleActive: 'stop-start',
  };
}
