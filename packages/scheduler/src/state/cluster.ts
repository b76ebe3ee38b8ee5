/**
 * The working state of one scheduler run: nodes and resources.
 *
 * It is built from the cluster model (`replay/build-cluster.ts`, `history-*.ts`), is modified by the phases in `run.ts`, and
 * never escapes the run. The order of each list is significant because it breaks ties.
 */

import type { ClusterModel } from '../model/cluster-model.ts';
import type { FailCount, OperationRecord, ResourceHistory } from '../model/history.ts';
import type { NodeModel } from '../model/node.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import type { CloneModel, MetaAttributes, PrimitiveModel, ResourceAgent } from '../model/resource.ts';
import { INFINITY } from '../model/score.ts';
import type { AssignedRole, ScoreContribution } from '../plan/schedule.ts';

/** Roles in ascending order, so that they can be compared numerically. */
export const ROLE = { unknown: 0, stopped: 1, started: 2, unpromoted: 3, promoted: 4 } as const;
export type RoleRank = (typeof ROLE)[keyof typeof ROLE];

/** A node in this run. There is exactly one object per node, so nodes can be compared by identity. */
export interface Node {
  readonly id: string;
  readonly name: string;
  readonly model: NodeModel;
  attributes: Map<string, string>;
  /** The remaining capacity. Assigning a resource reduces it. */
  utilization: Map<string, number>;
  online: boolean;
  unclean: boolean;
  uncleanReason: PlanReason | null;
  unseen: boolean;
  pending: boolean;
  standby: boolean;
  standbyOnFail: boolean;
  maintenance: boolean;
  shutdown: boolean;
  isDc: boolean;
  running: Resource[];
  /** The number of primitives assigned to the node so far in this run. Used to break ties. */
  assignedCount: number;
  /** The score that every resource starts with on this node. */
  baseScore: number;
}

/** A linked list of the contributions to a score, newest first. */
export interface Trail {
  readonly previous: Trail | null;
  readonly contribution: ScoreContribution;
}

/** A node's score for one resource, with the other per-node state of that resource. */
export interface NodeScore {
  value: number;
  probe: 'always' | 'never' | 'exclusive';
  /** The number of the clone's instances assigned to this node. Used during instance assignment. */
  count: number;
  trail: Trail | null;
}

/** A resource's score for each node where it is allowed or banned. The order of the entries breaks ties. */
export type NodeScores = Map<Node, NodeScore>;

export interface Location {
  readonly origin: PlanReason | undefined;
  readonly id: string;
  readonly resource: Resource;
  /** The role that the constraint is limited to, or `null` for any role. */
  readonly role: RoleRank | null;
  readonly discovery: NodeScore['probe'];
  readonly scores: ReadonlyMap<Node, number>;
}

export interface Colocation {
  readonly id: string;
  readonly dependent: Resource;
  readonly primary: Resource;
  readonly dependentRole: RoleRank;
  readonly primaryRole: RoleRank;
  readonly score: number;
  readonly nodeAttribute: string;
  readonly influence: boolean;
}

export type ResourceKind = 'primitive' | 'group' | 'clone';

/** The state specific to a clone. */
export interface CloneState {
  /** The configuration from which instances are created. */
  readonly model: CloneModel;
  max: number;
  nodeMax: number;
  min: number;
  promotable: boolean;
  promotedMax: number;
  promotedNodeMax: number;
  interleave: boolean;
  ordered: boolean;
  /** The number of instances created so far. Instances beyond `max` are marked as removed. */
  created: number;
}

/** The outcome of replaying one history entry. */
export interface Finding {
  readonly entry: ResourceHistory;
  readonly role: RoleRank;
  readonly recovery: 'demote' | 'stop' | null;
  readonly hasFailedStop: boolean;
  readonly hasFailedDemotion: boolean;
}

/** A resource of any kind in this run. `kind` gives the kind; `clone` holds the state of a clone. */
export interface Resource {
  readonly id: string;
  /** The ID without the instance number. */
  readonly baseId: string;
  readonly kind: ResourceKind;
  readonly model: PrimitiveModel | null;
  readonly agent: ResourceAgent | null;
  readonly meta: MetaAttributes;
  parent: Resource | null;
  children: Resource[];
  clone: CloneState | null;
  /** The name under which the history records this instance, if it differs from `id`. */
  historyName: string | null;

  /** False if the resource is blocked, or `isUnmanaged`. */
  managed: boolean;
  /** True if something other than a failure keeps the cluster from acting on the resource. */
  isUnmanaged: boolean;
  blocked: boolean;
  maintenance: boolean;
  removed: boolean;
  failed: boolean;
  stopIfFailed: boolean;
  failureIgnored: boolean;
  unique: boolean;
  notify: boolean;
  critical: boolean;
  exclusiveDiscovery: boolean;
  fenceDevice: boolean;
  needsFencing: boolean;
  needsQuorum: boolean;
  /**
   * True if `requires` is `quorum` or `nothing`. Such a resource never waits for a lost node, and its history on a
   * joining node does not make it multiple-active.
   */
  ignoresLostNodes: boolean;
  needsUnfencing: boolean;
  /** True until the resource has been assigned in this run. */
  provisional: boolean;
  assigning: boolean;

  role: RoleRank;
  nextRole: RoleRank;
  nextRoleReason: string | null;
  /**
   * The ID of the colocation that forces this clone instance to stop, because there is no instance of the colocation's
   * primary for it to run with.
   */
  lacksPartnerBy: string | null;
  scores: NodeScores;
  known: Set<Node>;
  runningOn: Node[];
  /** The nodes where an unfinished live migration may have left the resource active. */
  dangling: Node[];
  /** The live migrations that lack only the stop on their source. */
  readonly received: { readonly source: Node; readonly target: string }[];
  /** The ends of the live migrations that have failed. */
  readonly interrupted: Set<Node>;
  /** What the history of each node says about the resource. */
  readonly findings: Map<Node, Finding>;
  /** The nodes where the resource's failures no longer count, each with the reason. */
  readonly obsoleteFailures: Map<Node, PlanReason>;
  assignedTo: Node | null;
  partialSource: Node | null;
  partialTarget: Node | null;
  pendingNode: Node | null;
  pendingTask: string | null;

  priority: number;
  stickiness: number;
  migrationThreshold: number;
  failureTimeoutMs: number;
  multipleActive: 'stop_start' | 'stop_only' | 'block' | 'stop_unexpected';
  promotionPriority: number;
  /** The contributions to `promotionPriority`. */
  promotionParts: ScoreContribution[];
  sortScore: number;
  utilization: ReadonlyMap<string, number>;

  locations: Location[];
  colocationsAsDependent: Colocation[];
  colocationsAsPrimary: Colocation[];
  failedOperations: { readonly node: Node; readonly record: OperationRecord }[];
}

/**
 * A batch of one resource's colocations that are applied together: first those with its primaries, then those with its
 * dependents.
 */
export interface ColocationRound {
  /** Colocations in which the resource is the dependent. */
  readonly asDependent: readonly Colocation[];
  /** Colocations in which the resource is the primary. */
  readonly asPrimary: readonly Colocation[];
}

/** The rules of `placement-rules.ts`. */
export interface PlacementRules {
  /**
   * Splits the colocations of `resource` into rounds that are applied in order. A colocation that is in no round is
   * ignored.
   */
  readonly colocationRounds: (resource: Resource, all: ColocationRound) => readonly ColocationRound[];
  /** Returns the colocations of individual members that apply to the whole `group` as the dependent. */
  readonly memberColocations: (group: Resource) => readonly Colocation[];
  /**
   * True if the traversal that sums the scores of colocated resources may continue through the unassigned `resource` to
   * the resources colocated with it.
   */
  readonly passesOnScores: (resource: Resource) => boolean;
  /**
   * Returns the weight of a node score that is passed along a chain of colocations, given its weight so far
   * (`strength`) and the `score` of the next colocation.
   */
  readonly strengthOver: (strength: number, score: number) => number;
  /** For an anti-colocation: true if `primary` should prefer a node that `dependent` avoids with the given `score`. */
  readonly attractsToAvoidedNodes: (dependent: Resource, score: number, primary: Resource) => boolean;
  /** The role that a location rule with `role=Started` is limited to, or `null` for any role. */
  readonly roleOfStartedRule: RoleRank | null;
  /**
   * True if a colocation that is limited to one role of the dependent clone also restricts where instances without that
   * role may run.
   */
  readonly placesInAnyRole: (colocation: Colocation) => boolean;
  /**
   * True if a colocation of the promoted role takes the primary's node scores into account, and not only its assigned
   * node.
   */
  readonly promotesByScores: (colocation: Colocation) => boolean;
  /**
   * Returns the amount added to the promotion score of an instance that is on the same node as the colocation's
   * primary.
   */
  readonly promotionGain: (colocation: Colocation) => number;
  /** The promotion score given to a clone instance that is not assigned to any node. */
  readonly promotionWithoutNode: number;
  /**
   * True if `colocation` affects which instance of a cloned `group` is promoted, instead of applying to the group's
   * first member.
   */
  readonly choosesGroupRole: (group: Resource, colocation: Colocation) => boolean;
  /**
   * Returns how many of the `available` unassigned clone instances may be set aside to fill higher-scoring nodes, so
   * that an active instance does not have to move there.
   */
  readonly reservableInstances: (available: number) => number;
  /** Resets an `instance` that could not stay on its node, so that it can be assigned again. */
  readonly giveUpStaying: (cluster: Cluster, instance: Resource) => void;
  /** Whether a stop that failed with a hard error keeps blocking its resource after the failure has expired. */
  readonly expiredStopBlocks: boolean;
}

export interface Cluster {
  readonly model: ClusterModel;
  readonly placementRules: PlacementRules;
  readonly nowMs: number;
  readonly quorate: boolean;
  readonly haveFencing: boolean;
  readonly haveUnfencing: boolean;
  /** All nodes, sorted by name. */
  readonly nodes: Node[];
  readonly nodeByName: Map<string, Node>;
  readonly nodeById: Map<string, Node>;
  /** The top-level resources in configuration order, with removed ones last. */
  readonly resources: Resource[];
  readonly byId: Map<string, Resource>;
  readonly history: ReadonlyMap<string, ReadonlyMap<string, ResourceHistory>>;
  readonly failCounts: Map<string, readonly FailCount[]>;
  /**
   * The failures to clear if their resource's parameters have changed since. They are checked after all history has
   * been read.
   */
  readonly lastFailures: { readonly resource: Resource; readonly node: Node; readonly record: OperationRecord }[];
  recheckAtMs: number | null;
  resourceCount: number;
  /** The number of steps taken so far to add the scores of colocated resources. Used to limit the running time. */
  scoreSteps: number;
}

/** Returns the resource's outermost ancestor, or the resource itself. */
export function topOf(resource: Resource): Resource {
  let top = resource;
  while (top.parent) top = top.parent;
  return top;
}

/** Sets the role that the resource should get. `why` explains a stop that is decided before the assignment. */
export function setNextRole(resource: Resource, role: RoleRank, why: string | null = null): void {
  resource.nextRole = role;
  resource.nextRoleReason = why;
}

/** True if the colocation's score is INFINITY or -INFINITY. */
export const isMandatory = (colocation: Colocation): boolean => Math.abs(colocation.score) >= INFINITY;

export const isClone = (resource: Resource | null): boolean => resource?.kind === 'clone';
export const isAnonymousClone = (resource: Resource): boolean => resource.kind === 'clone' && !resource.unique;

/** Returns the primitives in the resource, in order, or the resource itself if it is a primitive. */
export function primitivesOf(resource: Resource): readonly Resource[] {
  return resource.kind === 'primitive' ? [resource] : resource.children.flatMap(primitivesOf);
}

/** Returns the resource and all its descendants, parents first. */
export function wholeTree(resource: Resource): readonly Resource[] {
  return [resource, ...resource.children.flatMap(wholeTree)];
}

export const ROLE_NAMES = ['Unknown', 'Stopped', 'Started', 'Unpromoted', 'Promoted'] as const;

/** Converts an internal role to the reported role. An unknown role is reported as `Stopped`. */
export const assignedRole = (role: RoleRank): AssignedRole =>
  role === ROLE.unknown ? 'Stopped' : (ROLE_NAMES[role] as AssignedRole);
