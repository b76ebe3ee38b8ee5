/**
 * The working state of one scheduling run: nodes, resources, actions and relations between them.
 *
 * It is built from the cluster model (`build-cluster.ts`, `history-*.ts`), the phases change it in the order that
 * `schedule.ts` gives, and nothing of it leaves the run. Lists keep an order that is meant: it breaks ties.
 */
import type { ClusterModel } from '../model/cluster-model.ts';
import type { TicketModel } from '../model/constraint.ts';
import type { FailCount, OperationRecord, ResourceHistory } from '../model/history.ts';
import type { NodeModel } from '../model/node.ts';
import type { BundleModel, CloneModel, MetaAttributes, PrimitiveModel, ResourceAgent } from '../model/resource.ts';
import { INFINITY } from '../model/score.ts';
import type { ScoreContribution } from '../plan/schedule.ts';

/** Roles in rising order, so that they compare as numbers. */
export const ROLE = { unknown: 0, stopped: 1, started: 2, unpromoted: 3, promoted: 4 } as const;
export type RoleRank = (typeof ROLE)[keyof typeof ROLE];

/** A node in this run. One object a node: identity is equality. */
export interface Node {
  readonly id: string;
  readonly name: string;
  readonly kind: 'member' | 'remote' | 'guest' | 'ping';
  readonly model: NodeModel | null;
  attributes: Map<string, string>;
  /** Capacity that is left; assignment takes from it. */
  utilization: Map<string, number>;
  online: boolean;
  unclean: boolean;
  uncleanReason: string | null;
  unseen: boolean;
  pending: boolean;
  standby: boolean;
  standbyOnFail: boolean;
  maintenance: boolean;
  shutdown: boolean;
  discovery: boolean;
  isDc: boolean;
  /** Whether the node's history has been read in this run. */
  historyRead: boolean;
  /** The connection resource of a remote or guest node. */
  remote: Resource | null;
  remoteRequiresReset: boolean;
  remoteWasFenced: boolean;
  remoteMaintenance: boolean;
  /** Whether the configuration has it, as a node or through a resource that has been built. */
  configured: boolean;
  /** A guest node that a bundle makes. Other resources run there only where a constraint says so. */
  ofBundle: boolean;
  running: Resource[];
  /** Primitives assigned to it in this run, and their number as ties count them. */
  assignedCount: number;
  /** Its score for every resource. */
  baseScore: number;
}

/** One named part of a score, chained to the parts before it. */
export interface Trail {
  readonly previous: Trail | null;
  readonly contribution: ScoreContribution;
}

/** The score of a node for one resource, and what else is decided for the resource on that node. */
export interface NodeScore {
  value: number;
  probe: 'always' | 'never' | 'exclusive';
  /** How many instances of a clone are assigned here; used while instances are assigned. */
  count: number;
  trail: Trail | null;
}

/** The score of each node that a resource may run on or be banned from. Their order breaks ties. */
export type NodeScores = Map<Node, NodeScore>;

export interface Location {
  readonly id: string;
  readonly resource: Resource;
  /** Only for this role, or for any. */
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
  readonly explicitInfluence: boolean;
}

export interface TicketNeed {
  readonly id: string;
  readonly ticket: TicketModel;
  readonly role: RoleRank;
  readonly lossPolicy: 'stop' | 'demote' | 'fence' | 'freeze';
}

export type ResourceKind = 'primitive' | 'group' | 'clone' | 'bundle';

/** What a clone (or the clone inside a bundle) keeps beside its instances. */
export interface CloneState {
  /** What its instances are made of. */
  readonly model: CloneModel;
  max: number;
  nodeMax: number;
  min: number;
  promotable: boolean;
  promotedMax: number;
  promotedNodeMax: number;
  interleave: boolean;
  ordered: boolean;
  /** Numbers given so far; an instance beyond `max` is removed when it can be. */
  created: number;
  promotionOrdered: boolean;
  addedPromotion: boolean;
}

/** One copy of what a bundle runs. */
export interface BundleReplica {
  readonly offset: number;
  readonly container: Resource;
  readonly ip: Resource | null;
  readonly remote: Resource | null;
  child: Resource | null;
  /** The guest node that the connection makes. */
  readonly node: Node | null;
  address: string | null;
}

export interface BundleState {
  readonly model: BundleModel;
  replicas: BundleReplica[];
  /** The clone of the primitive that runs inside. */
  inner: Resource | null;
  readonly perHost: number;
  readonly promotedMax: number;
}

/** A resource of any kind in this run. Which kind it is shows in `kind` and in `clone` and `bundle`. */
export interface Resource {
  readonly id: string;
  /** The id without the instance number. */
  readonly baseId: string;
  readonly kind: ResourceKind;
  readonly model: PrimitiveModel | null;
  readonly agent: ResourceAgent | null;
  readonly meta: MetaAttributes;
  readonly index: number;
  parent: Resource | null;
  children: Resource[];
  clone: CloneState | null;
  bundle: BundleState | null;
  /** For a resource inside or connecting to a container: the container's resource. */
  container: Resource | null;
  /** For a container: the resources inside, and the connection to it. */
  contained: Resource[];
  /** The name under which the node's history knows an instance, where that differs from `id`. */
  historyName: string | null;

  managed: boolean;
  blocked: boolean;
  maintenance: boolean;
  removed: boolean;
  removedFromContainer: boolean;
  failed: boolean;
  stopIfFailed: boolean;
  failureIgnored: boolean;
  unique: boolean;
  notify: boolean;
  critical: boolean;
  migratable: boolean;
  startPending: boolean;
  reload: boolean;
  restarting: boolean;
  starting: boolean;
  stopping: boolean;
  stopUnexpected: boolean;
  exclusiveDiscovery: boolean;
  fenceDevice: boolean;
  needsFencing: boolean;
  needsQuorum: boolean;
  needsUnfencing: boolean;
  remoteConnection: boolean;
  /** Not assigned yet in this run. */
  provisional: boolean;
  assigning: boolean;
  removedProcessed: boolean;

  role: RoleRank;
  nextRole: RoleRank;
  nextRoleReason: string | null;
  /** The colocation for which it is to stop, because no instance of its primary is there to go with. */
  lacksPartnerBy: string | null;
  scores: NodeScores;
  known: Set<Node>;
  runningOn: Node[];
  /** Nodes where an interrupted live migration may have left it active. */
  dangling: Node[];
  assignedTo: Node | null;
  partialSource: Node | null;
  partialTarget: Node | null;
  pendingNode: Node | null;
  pendingTask: string | null;
  lockNode: Node | null;
  lockSinceMs: number;

  priority: number;
  stickiness: number;
  migrationThreshold: number;
  failureTimeoutMs: number;
  reconnectMs: number;
  multipleActive: 'stop_start' | 'stop_only' | 'block' | 'stop_unexpected';
  promotionPriority: number;
  /** The named parts of the promotion priority. */
  promotionParts: ScoreContribution[];
  sortScore: number;
  utilization: ReadonlyMap<string, number>;

  locations: Location[];
  colocationsAsDependent: Colocation[];
  colocationsAsPrimary: Colocation[];
  tickets: TicketNeed[];
  /** Of an outermost resource: how often the state of an action, or the place, of anything in it has changed. */
  revision: number;
  /** In the order of their making. Only `newAction` adds to them. */
  readonly actions: Action[];
  readonly actionsByKey: Map<string, Action[]>;
  failedOperations: { readonly node: Node; readonly record: OperationRecord }[];
}

/** One end of an order, as seen from the action at the other end. */
export interface Relation {
  action: Action;
  flags: number;
  /** The revisions of both resources at which the order last entailed nothing new; `null` where it may do so. */
  settledAt: number | null;
}

export interface Action {
  readonly index: number;
  /** The operation and its resource or target: `web_start_0`, `stonith-node1-reboot`. Together with the node it is unique. */
  readonly key: string;
  task: string;
  readonly resource: Resource | null;
  /** Where it happens; `null` until that is known, and for pseudo-actions. */
  node: Node | null;
  readonly intervalMs: number;
  flags: number;
  /** Orders in which this action is second, and first. */
  before: Relation[];
  after: Relation[];
  /** The actions of `after`, once there are many. Only `orderActions` sets it. */
  successors: Set<Action> | null;
  needs: 'nothing' | 'quorum' | 'fencing';
  reason: string | null;
  requiredRunnableBefore: number;
  runnableBefore: number;
  priority: number;
  /** Details that the graph passes on. */
  role: string | null;
  notify: { readonly type: 'pre' | 'post'; readonly operation: string; readonly confirmed: boolean } | null;
  migrateSource: Node | null;
  migrateTarget: Node | null;
  cancelsTask: string | null;
  expectedExitCode: number;
  inGraph: boolean;
  /** It has begun already. */
  inFlight: boolean;
  /** It is in the graph only because it has begun. */
  awaited: boolean;
}

/** One end of an order: an action that is there already, or the operation of a resource. */
export interface OrderedEnd {
  /** The resource of the operation, or of the action, which may have none. */
  readonly resource: Resource | null;
  readonly task: string | null;
  readonly intervalMs: number;
  readonly action: Action | null;
}

/** An order between two actions that are found, by resource and operation, once actions exist. */
export interface Ordering {
  readonly id: string;
  readonly first: OrderedEnd;
  readonly then: OrderedEnd;
  readonly flags: number;
}

/** Colocations of one resource that act on its scores together: first its primaries', then its dependents'. */
export interface ColocationRound {
  /** Colocations in which the resource is the dependent. */
  readonly asDependent: readonly Colocation[];
  /** Colocations in which the resource is the primary. */
  readonly asPrimary: readonly Colocation[];
}

/**
 * Decisions that versions of Pacemaker take differently; `placement-rules.ts` has them as Nyx decides. They are one object so that
 * plans can be compared with those of another version, whose rules are handed in instead.
 */
export interface PlacementRules {
  /** In which rounds the colocations of `resource` act on it; what a round leaves out never does. */
  readonly colocationRounds: (resource: Resource, all: ColocationRound) => readonly ColocationRound[];
  /** The colocations of single members that bind the whole `group` as their dependent. */
  readonly memberColocations: (group: Resource) => readonly Colocation[];
  /** Whether the scores of resources that are colocated with `resource` count for others while `resource` has no node. */
  readonly passesOnScores: (resource: Resource) => boolean;
  /** The strength of a score that has come over colocations at `strength`, after one more colocation with `score`. */
  readonly strengthOver: (strength: number, score: number) => number;
  /** Whether a node that `dependent` avoids with that `score` attracts `primary`, from which it must be apart. */
  readonly attractsToAvoidedNodes: (dependent: Resource, score: number, primary: Resource) => boolean;
  /** Whether a probe that cannot run keeps further instances of an active clone from starting. */
  readonly probeBlocksInstances: boolean;
  /** The role to which a location rule that names `Started` is limited; `null` for any. */
  readonly roleOfStartedRule: RoleRank | null;
  /** Whether a colocation for one role of its dependent acts on the node of an instance that does not have that role yet. */
  readonly placesInAnyRole: (colocation: Colocation) => boolean;
  /** Whether a colocation by promoted role is decided by the scores of the primary, too, and not only by its node. */
  readonly promotesByScores: (colocation: Colocation) => boolean;
  /** What is added to the promotion score of an instance that is on the node of its colocation's primary. */
  readonly promotionGain: (colocation: Colocation) => number;
  /** The promotion score of an instance without a node. */
  readonly promotionWithoutNode: number;
  /** Whether `colocation` decides which instance of a cloned `group` is promoted, instead of acting on the first member. */
  readonly choosesGroupRole: (group: Resource, colocation: Colocation) => boolean;
  /** How many of the `available` instances may be reserved for better nodes so that an active instance stays on its node. */
  readonly reservableInstances: (available: number) => number;
  /** Prepares an `instance` that could not stay on its node for being assigned again. */
  readonly giveUpStaying: (cluster: Cluster, instance: Resource) => void;
  /** Whether `member` of a group must stop before the member `previous` to it starts. */
  readonly mustStopFirst: (previous: Resource, member: Resource) => boolean;
  /** The colocations whose dependents stay down where `resource` cannot start. */
  readonly blockingColocations: (resource: Resource) => readonly Colocation[];
  /** Whether a stop that no other try could mend blocks its resource even once the failure has expired. */
  readonly expiredStopBlocks: boolean;
  /** Whether a resource that is ordered after a clone restarts where no instance of the clone goes on meanwhile. */
  readonly needsSomeInstance: boolean;
}

export interface Cluster {
  readonly model: ClusterModel;
  readonly placementRules: PlacementRules;
  readonly nowMs: number;
  readonly quorate: boolean;
  readonly haveFencing: boolean;
  readonly haveUnfencing: boolean;
  /** Sorted by name. */
  readonly nodes: Node[];
  readonly nodeByName: Map<string, Node>;
  readonly nodeById: Map<string, Node>;
  /** Top-level resources in configured order; removed ones come last. */
  readonly resources: Resource[];
  readonly byId: Map<string, Resource>;
  readonly history: ReadonlyMap<string, ReadonlyMap<string, ResourceHistory>>;
  readonly failCounts: Map<string, readonly FailCount[]>;
  readonly tickets: ReadonlyMap<string, TicketModel>;
  readonly orderings: Ordering[];
  /** Every action in the order of its making. */
  readonly actions: Action[];
  readonly singletons: Map<string, Action>;
  readonly containersToStop: Resource[];
  /** Failures that are forgotten if the parameters have changed since, which is checked once all history is read. */
  readonly lastFailures: { readonly resource: Resource; readonly node: Node; readonly record: OperationRecord }[];
  /** Digests computed so far, by the digested text. */
  readonly digests: Map<string, string>;
  recheckAtMs: number | null;
  resourceCount: number;
  /** How often the scores of a colocated resource were added to those of another. */
  scoreSteps: number;
  actionCount: number;
  haveRemoteNodes: boolean;
  dcNode: Node | null;
}

export const isGuest = (node: Node): boolean => node.remote?.container != null;
export const isRemote = (node: Node): boolean => node.kind === 'remote' && !isGuest(node);
export const isRemoteOrGuest = (node: Node): boolean => node.kind === 'remote' || node.kind === 'guest';

/** The outermost resource that contains it, short of a bundle: the clone inside a bundle is its own top. */
export function topOf(resource: Resource): Resource {
  let top = resource;
  while (top.parent && top.parent.kind !== 'bundle') top = top.parent;
  return top;
}

/** The outermost resource that contains it, a bundle included. */
export function outermost(resource: Resource): Resource {
  let top = resource;
  while (top.parent) top = top.parent;
  return top;
}

/** Notes that the state of one of the resource's actions, or its place, has changed. */
export const noteChange = (resource: Resource): void => {
  outermost(resource).revision += 1;
};

/** Whether the colocation is a must, for or against. */
export const isMandatory = (colocation: Colocation): boolean => Math.abs(colocation.score) >= INFINITY;

export const isClone = (resource: Resource | null): boolean => resource?.kind === 'clone';
export const isAnonymousClone = (resource: Resource): boolean => resource.kind === 'clone' && !resource.unique;
/** Whether it runs inside (or is) a part of a bundle. */
export const isBundled = (resource: Resource): boolean => {
  for (let parent: Resource | null = resource; parent; parent = parent.parent)
    if (parent.kind === 'bundle') return true;
  return false;
};

/** Whether the resource is the connection to a bundle's container, whose node decides about the connection's. */
export const isContainerConnection = (resource: Resource): boolean => isBundled(resource) && resource.remoteConnection;

/** Primitives below (or the resource itself), in order. */
export function primitivesOf(resource: Resource): readonly Resource[] {
  return resource.kind === 'primitive' ? [resource] : resource.children.flatMap(primitivesOf);
}

/** The resource and everything below it, from the top down. */
export function wholeTree(resource: Resource): readonly Resource[] {
  return [resource, ...resource.children.flatMap(wholeTree)];
}
