/**
 * Builds the working state of primitives, groups and clones from the configuration: flags, inherited meta attributes
 * and clone instances.
 */
import { NyxError, t } from '@nyx/foundation';
import type { CloneModel, GroupModel, MetaAttributes, PrimitiveModel } from '../model/resource.ts';
import { INFINITY } from '../model/score.ts';
import {
  type CloneState,
  type Cluster,
  type Node,
  type Resource,
  type ResourceKind,
  ROLE,
  type RoleRank,
  topOf,
} from '../state/cluster.ts';
import { metaDurationMs, metaFlag, metaNumber, metaScore } from '../state/meta.ts';
import { stripInstance } from '../state/names.ts';
import { copyScores, firstScore } from '../state/node-scores.ts';
import { applyTarget } from '../state/target.ts';

const MULTIPLE_ACTIVE = ['stop_start', 'stop_only', 'block', 'stop_unexpected'] as const;

interface Shape {
  readonly id: string;
  readonly kind: ResourceKind;
  readonly model: PrimitiveModel | null;
  readonly meta: MetaAttributes;
  readonly parent: Resource | null;
}

/** Creates a resource with the fields that all kinds share. Its history is not applied yet. */
export function newResource(cluster: Cluster, { id, kind, model, meta, parent }: Shape): Resource {
  const { options } = cluster.model;
  const agent = model?.agent ?? null;
  const maintenance = options.maintenanceMode || metaFlag(meta, 'maintenance', false);
  const managed = !maintenance && !cluster.model.isObserved && metaFlag(meta, 'is-managed', true);
  const inClone = parent !== null && topOf(parent).kind === 'clone';
  cluster.resourceCount += 1;
  if (cluster.resourceCount > RESOURCES_MAX)
    refuse(id, t`the cluster has more than ${RESOURCES_MAX} resources; "${id}" exceeds that limit`);
  return {
    ...blankState(),
    id,
    baseId: stripInstance(id),
    kind,
    model,
    agent,
    meta,
    parent,
    clone: null,
    managed,
    isUnmanaged: !managed,
    maintenance,
    unique: inClone ? parent.unique : kind !== 'clone',
    notify: metaFlag(meta, 'notify', false),
    critical: metaFlag(meta, 'critical', true),
    fenceDevice: agent?.class === 'stonith',
    ...requirements(cluster, meta, agent?.class === 'stonith'),
    priority: metaScore(meta, 'priority', 0),
    // Treat negative stickiness as 0. Otherwise the resource would leave every node as soon as it started there,
    // forever.
    stickiness: Math.max(0, metaScore(meta, 'resource-stickiness', 0)),
    migrationThreshold: readThreshold(meta),
    failureTimeoutMs: metaDurationMs(meta, 'failure-timeout'),
    multipleActive: MULTIPLE_ACTIVE.find((word) => word === meta['multiple-active']) ?? 'stop_start',
    nextRole: ROLE.unknown,
    utilization: new Map(Object.entries(model?.utilization ?? {})),
  };
}

/**
 * Upper limits on the number of resources and clone instances, far above any real cluster. The instance limit is lower
 * because an ordered clone needs an ordering for every pair of instances.
 */
const RESOURCES_MAX = 100_000;
const INSTANCES_MAX = 1000;

/** Throws if the number of instances is so large that it must be a configuration error. */
function checkInstances(resource: string, count: number): void {
  if (count > INSTANCES_MAX)
    refuse(resource, t`"${resource}" would have ${count} instances; the limit is ${INSTANCES_MAX}`);
}

function refuse(resource: string, message: string): never {
  throw new NyxError('NYX_SCHEDULER_INVALID_MODEL', message, { data: { resource } });
}

const readThreshold = (meta: MetaAttributes): number => {
  const threshold = metaScore(meta, 'migration-threshold', INFINITY);
  return threshold < 0 ? INFINITY : threshold;
};

function blankState() {
  return {
    children: [] as Resource[],
    historyName: null,
    blocked: false,
    removed: false,
    failed: false,
    stopIfFailed: false,
    failureIgnored: false,
    exclusiveDiscovery: false,
    provisional: true,
    assigning: false,
    role: ROLE.stopped as RoleRank,
    nextRoleReason: null,
    lacksPartnerBy: null,
    scores: new Map(),
    known: new Set<Node>(),
    runningOn: [],
    dangling: [],
    received: [],
    interrupted: new Set<Node>(),
    findings: new Map(),
    obsoleteFailures: new Map(),
    assignedTo: null,
    partialSource: null,
    partialTarget: null,
    pendingNode: null,
    pendingTask: null,
    promotionPriority: 0,
    promotionParts: [],
    sortScore: 0,
    locations: [],
    colocationsAsDependent: [],
    colocationsAsPrimary: [],
    failedOperations: [],
  };
}

/**
 * Resolves the `requires` meta attribute: whether a start needs quorum, fencing of unclean nodes, or unfencing of its
 * node.
 */
function requirements(cluster: Cluster, meta: MetaAttributes, fenceDevice: boolean) {
  const { options } = cluster.model;
  let requires = meta.requires?.toLowerCase();
  const known = ['nothing', 'quorum', 'fencing', 'unfencing'];
  if (requires === undefined || !known.includes(requires)) {
    if (fenceDevice) requires = 'quorum';
    else if (cluster.haveUnfencing) requires = 'unfencing';
    else if (options.fencingEnabled) requires = 'fencing';
    else requires = 'quorum';
  }
  if (requires === 'unfencing' && fenceDevice) requires = 'quorum';
  if ((requires === 'fencing' || requires === 'unfencing') && !options.fencingEnabled) requires = 'quorum';
  return {
    needsUnfencing: requires === 'unfencing',
    needsFencing: requires === 'fencing' || requires === 'unfencing',
    needsQuorum: requires !== 'nothing',
    ignoresLostNodes: options.fencingEnabled && (requires === 'quorum' || requires === 'nothing'),
  };
}

const effectiveMeta = ({ model }: Cluster, own: MetaAttributes, inherited: MetaAttributes): MetaAttributes => ({
  ...model.resourceDefaults,
  ...inherited,
  ...own,
});

export function buildPrimitive(
  cluster: Cluster,
  model: PrimitiveModel,
  parent: Resource | null,
  inherited: MetaAttributes,
  suffix: string,
): Resource {
  const meta = effectiveMeta(cluster, model.meta, inherited);
  const resource = newResource(cluster, { id: model.id + suffix, kind: 'primitive', model, meta, parent });
  applyTarget(resource);
  cluster.byId.set(resource.id, resource);
  return resource;
}

export function buildGroup(
  cluster: Cluster,
  model: GroupModel,
  parent: Resource | null,
  inherited: MetaAttributes,
  suffix: string,
): Resource {
  const meta = effectiveMeta(cluster, model.meta, inherited);
  const group = newResource(cluster, { id: model.id + suffix, kind: 'group', model: null, meta, parent });
  applyTarget(group);
  cluster.byId.set(group.id, group);
  group.children = model.members.map((member) => buildPrimitive(cluster, member, group, meta, suffix));
  return group;
}

/**
 * True if the clone contains a resource class whose instances cannot be distinguished, so it cannot be globally unique.
 */
const onlyAnonymous = (model: CloneModel): boolean => {
  const primitives = model.child.kind === 'group' ? model.child.members : [model.child];
  return primitives.some((primitive) => primitive.agent.class !== 'ocf' && primitive.agent.class !== 'stonith');
};

/** True if the clone is globally unique rather than anonymous. `meta` must be its effective meta attributes. */
export const isUniqueClone = (model: CloneModel, meta: MetaAttributes = model.meta): boolean =>
  metaFlag(meta, 'globally-unique', metaNumber(meta, 'clone-node-max', 1) > 1) && !onlyAnonymous(model);

export function buildClone(cluster: Cluster, model: CloneModel): Resource {
  const base = effectiveMeta(cluster, model.meta, {});
  const meta = { 'resource-stickiness': '1', ...base };
  const clone = newResource(cluster, { id: model.id, kind: 'clone', model: null, meta, parent: null });
  clone.unique = isUniqueClone(model, meta);
  clone.clone = readCloneState(cluster, model, meta, clone.unique);
  applyTarget(clone);
  cluster.byId.set(clone.id, clone);
  // A clone with `clone-max=0` still gets one instance, to hold its history.
  const count = Math.max(1, clone.clone.max);
  checkInstances(clone.id, count);
  for (let index = 0; index < count; index += 1) createInstance(cluster, clone);
  return clone;
}

function readCloneState(cluster: Cluster, model: CloneModel, meta: MetaAttributes, unique: boolean): CloneState {
  const promotable = metaFlag(meta, 'promotable', false);
  const nodeMax = metaNumber(meta, 'clone-node-max', 1);
  return {
    model,
    max: metaNumber(meta, 'clone-max', Math.max(1, cluster.nodes.length)),
    nodeMax: unique ? nodeMax : Math.min(nodeMax, 1),
    min: metaNumber(meta, 'clone-min', 0),
    promotable,
    promotedMax: promotable ? metaNumber(meta, 'promoted-max', 1) : 0,
    promotedNodeMax: promotable ? metaNumber(meta, 'promoted-node-max', 1) : 0,
    interleave: metaFlag(meta, 'interleave', false),
    ordered: metaFlag(meta, 'ordered', false),
    created: 0,
  };
}

/** Adds an instance to a clone. An instance beyond `clone-max` is marked as removed. */
export function createInstance(cluster: Cluster, clone: Resource): Resource {
  const state = clone.clone as CloneState;
  const { model } = state;
  const suffix = `:${state.created}`;
  const beyond = state.created >= state.max;
  state.created += 1;
  const inherited = clone.meta;
  const instance =
    model.child.kind === 'group'
      ? buildGroup(cluster, model.child, clone, inherited, suffix)
      : buildPrimitive(cluster, model.child, clone, inherited, suffix);
  for (const resource of [instance, ...instance.children]) {
    resource.unique = clone.unique;
    if (beyond) resource.removed = true;
    resource.scores = copyScores(clone.scores);
  }
  clone.children.push(instance);
  return instance;
}

/**
 * Initializes the resource's allowed nodes: all nodes in a symmetric cluster, otherwise none until a constraint adds
 * them.
 */
export function giveInitialNodes(cluster: Cluster, resource: Resource): void {
  if (!cluster.model.options.symmetricCluster) return;
  for (const node of cluster.nodes) resource.scores.set(node, firstScore(node));
  for (const child of resource.children) giveInitialNodes(cluster, child);
}
