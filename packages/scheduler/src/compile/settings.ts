/** Reads the settings of a slot and of a clone from meta attributes, with the defaults of the model. */

import { NyxError, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { CloneModel, MetaAttributes, PrimitiveModel } from '../model/resource.ts';
import { primitivesIn } from '../model/resource-tree.ts';
import { INFINITY } from '../model/score.ts';
import { metaDurationMs, metaFlag, metaNumber, metaScore } from '../settings/meta.ts';
import type { CloneSettings, Slot } from './slot.ts';

/** Far above any real clone. It keeps a hostile CIB from exhausting the memory. */
const INSTANCES_MAX = 1000;

/** A systemd unit or an init script cannot be told its instance number. */
const takesParameters = (primitive: PrimitiveModel): boolean =>
  primitive.agent.class === 'ocf' || isFenceDevice(primitive);

/** Throws `NYX_SCHEDULER_INVALID_MODEL` if the clone has too many instances. */
export function cloneSettings(model: ClusterModel, { id, meta: own, child }: CloneModel): CloneSettings {
  const meta = { ...model.resourceDefaults, ...own };
  const instances = metaNumber(meta, 'clone-max', model.nodes.length);
  if (instances > INSTANCES_MAX) {
    const message = t`"${id}" would have ${instances} instances; the limit is ${INSTANCES_MAX}`;
    throw new NyxError('NYX_SCHEDULER_INVALID_MODEL', message, { data: { resource: id } });
  }
  const perNode = metaNumber(meta, 'clone-node-max', 1);
  const isUnique = metaFlag(meta, 'globally-unique', perNode > 1) && primitivesIn(child).every(takesParameters);
  const isPromotable = metaFlag(meta, 'promotable', false);
  return {
    id,
    instances,
    // An agent cannot tell two interchangeable instances on one node apart.
    perNode: isUnique ? perNode : Math.min(perNode, 1),
    isPromotable,
    promoted: isPromotable ? metaNumber(meta, 'promoted-max', 1) : 0,
    promotedPerNode: isPromotable ? metaNumber(meta, 'promoted-node-max', 1) : 0,
    hasPromotionScores: metaFlag(meta, 'promotion-scores', true),
    isUnique,
    isOrdered: metaFlag(meta, 'ordered', false),
    isInterleaved: metaFlag(meta, 'interleave', false),
    notifies: metaFlag(meta, 'notify', false),
    minimum: metaNumber(meta, 'clone-min', 0),
  };
}

/** The facts about the whole cluster that settings depend on. */
export interface SettingsContext {
  readonly model: ClusterModel;
  readonly hasUnfencing: boolean;
}

type Settings = Omit<Slot, 'id' | 'primitive' | 'top' | 'group' | 'instance' | 'discoverableOn' | 'isRemoved'>;

/** `meta` includes the inherited attributes. */
export function slotSettings(
  context: SettingsContext,
  primitive: PrimitiveModel,
  meta: MetaAttributes,
  clone: CloneSettings | null,
): Settings {
  const { options } = context.model;
  const requires = requirementOf(context, primitive, meta);
  const threshold = metaScore(meta, 'migration-threshold', INFINITY);
  return {
    meta,
    requires,
    ignoresLostNodes: options.fencingEnabled && (requires === 'quorum' || requires === 'nothing'),
    control: controlOf(context.model, meta),
    targetRole: targetRoleOf(meta, clone),
    priority: metaScore(meta, 'priority', 0),
    stickiness: metaScore(meta, 'resource-stickiness', 0),
    isCritical: metaFlag(meta, 'critical', true),
    migrationThreshold: threshold > 0 ? threshold : Infinity,
    failureTimeoutMs: metaDurationMs(meta, 'failure-timeout'),
    multipleActive: MULTIPLE_ACTIVE.get(meta['multiple-active']) ?? 'stop-start',
    allowsLiveMigration: clone === null && metaFlag(meta, 'allow-migrate', false),
    utilization: primitive.utilization ? new Map(Object.entries(primitive.utilization)) : NO_UTILIZATION,
  };
}

export const NO_UTILIZATION: Slot['utilization'] = new Map();

const MULTIPLE_ACTIVE = new Map<string | undefined, Slot['multipleActive']>([
  ['stop_unexpected', 'stop-unexpected'],
  ['stop_only', 'stop-only'],
  ['block', 'block'],
]);

/** True for a fence device that a CIB configures as a resource. */
export const isFenceDevice = ({ agent }: Pick<PrimitiveModel, 'agent'>): boolean => agent.class === 'stonith';

function requirementOf(
  { model, hasUnfencing }: SettingsContext,
  primitive: PrimitiveModel,
  { requires }: MetaAttributes,
): Slot['requires'] {
  if (requires === 'nothing' || requires === 'quorum') return requires;
  // A fence device cannot wait for the fencing that it is needed for.
  if (!model.options.fencingEnabled || isFenceDevice(primitive)) return 'quorum';
  if (requires === 'fencing' || requires === 'unfencing') return requires;
  return hasUnfencing ? 'unfencing' : 'fencing';
}

export function controlOf({ options, isObserved }: ClusterModel, meta: MetaAttributes): Slot['control'] {
  if (options.maintenanceMode || metaFlag(meta, 'maintenance', false)) return 'maintenance';
  return !isObserved && metaFlag(meta, 'is-managed', true) ? 'managed' : 'unmanaged';
}

export function targetRoleOf(meta: MetaAttributes, clone: CloneSettings | null): Slot['targetRole'] {
  const role = meta['target-role']?.toLowerCase();
  if (role === 'stopped') return 'Stopped';
  return clone?.isPromotable && (role === 'unpromoted' || role === 'slave') ? 'Unpromoted' : null;
}
