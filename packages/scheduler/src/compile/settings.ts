/** Resolves the inheritance of settings, and derives what they mean for a slot and for a clone in this cluster. */

import { NyxError, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { CloneModel, PrimitiveModel, ResourceModel } from '../model/resource.ts';
import { primitivesIn } from '../model/resource-tree.ts';
import { INFINITY } from '../model/score.ts';
import { type AllSettings, DEFAULT_SETTINGS, inherit, type Settings } from '../model/settings.ts';
import type { CloneSettings, Slot } from './slot.ts';

/** Far above any real clone. It keeps a hostile CIB from exhausting the memory. */
const INSTANCES_MAX = 1000;

/** Returns what a resource sets or inherits. `lineage` is the resource and then its parents, and the nearest one wins. */
export const inheritedSettings = (
  { resourceDefaults = {} }: ClusterModel,
  lineage: readonly ResourceModel[],
): Settings =>
  inherit(
    resourceDefaults,
    lineage.map(({ settings }) => settings),
  );

export const withDefaults = (settings: Settings): AllSettings => ({ ...DEFAULT_SETTINGS, ...settings });

/** A systemd unit or an init script cannot be told its instance number. */
const takesParameters = ({ agent }: PrimitiveModel): boolean => !['systemd', 'lsb', 'service'].includes(agent.class);

/** Throws `NYX_SCHEDULER_INVALID_MODEL` if the clone has too many instances. */
export function cloneSettings(model: ClusterModel, clone: CloneModel): CloneSettings {
  const { id, child } = clone;
  const options = withDefaults(inheritedSettings(model, [clone]));
  const { perNode, promotable } = options;
  const instances = options.instances ?? model.nodes.length;
  if (instances > INSTANCES_MAX) {
    const message = t`"${id}" would have ${instances} instances; the limit is ${INSTANCES_MAX}`;
    throw new NyxError('NYX_SCHEDULER_INVALID_MODEL', message, { data: { resource: id } });
  }
  const isUnique = (options.unique ?? perNode > 1) && primitivesIn(child).every(takesParameters);
  return {
    id,
    instances,
    // An agent cannot tell two interchangeable instances on one node apart.
    perNode: isUnique ? perNode : Math.min(perNode, 1),
    isPromotable: promotable,
    promoted: promotable ? options.promoted : 0,
    promotedPerNode: promotable ? options.promotedPerNode : 0,
    hasPromotionScores: options.hasPromotionScores,
    isUnique,
    isOrdered: options.ordered,
    isInterleaved: options.interleave,
    notifies: options.notify,
    minimum: options.minimum,
  };
}

type SlotSettings = Omit<Slot, 'id' | 'primitive' | 'top' | 'group' | 'instance' | 'discoverableOn' | 'isRemoved'>;

/** `settings` includes the inherited ones. */
export function slotSettings(
  model: ClusterModel,
  primitive: PrimitiveModel,
  settings: Settings,
  clone: CloneSettings | null,
): SlotSettings {
  const all = withDefaults(settings);
  const { targetRole } = all;
  const requires = requirementOf(model, all);
  return {
    settings,
    requires,
    ignoresLostNodes: model.options.fencingEnabled && (requires === 'quorum' || requires === 'nothing'),
    control: controlOf(model, all),
    targetRole: targetRole === 'Stopped' || (targetRole === 'Unpromoted' && clone?.isPromotable) ? targetRole : null,
    priority: all.priority,
    stickiness: all.stickiness,
    isCritical: all.critical,
    migrationThreshold: all.migrationThreshold ?? INFINITY,
    failureTimeoutMs: all.failureTimeoutMs ?? 0,
    multipleActive: all.multipleActive,
    allowsLiveMigration: clone === null && all.liveMigration,
    utilization: primitive.utilization ? new Map(Object.entries(primitive.utilization)) : NO_UTILIZATION,
  };
}

export const NO_UTILIZATION: Slot['utilization'] = new Map();

function requirementOf({ options, fenceDevices }: ClusterModel, { requires }: AllSettings): Slot['requires'] {
  if (!options.fencingEnabled && requires !== 'nothing') return 'quorum';
  return requires ?? (fenceDevices.some(({ provides }) => provides === 'unfencing') ? 'unfencing' : 'fencing');
}

function controlOf({ options, isObserved }: ClusterModel, { maintenance, isManaged }: AllSettings): Slot['control'] {
  if (options.maintenanceMode || maintenance) return 'maintenance';
  return !isObserved && isManaged ? 'managed' : 'unmanaged';
}
