/**
 * The replicated state. Its safety data, which is all but `reporting`, is identical on every caught-up member.
 *
 * It changes only when the functions in `replica/` apply a message or a group change in the agreed order. So equal
 * histories give equal states, and any member can become the DC immediately. It is plain data, which is sent as a
 * snapshot and written to disk without conversion. Its schema validates both when they are read.
 */

import type { ClusterConfiguration } from '@nyx/config';
import { Grants, NO_GRANTS, StoredOverride, UserCredentials } from '@nyx/contract';
import { indexBy } from '@nyx/foundation';
import Type, { type Static } from 'typebox';
import type { CommandSummary } from '../../reporting/command-events.ts';
import { Phrase } from '../../reporting/phrases.ts';
import { RecordedGap } from '../../reporting/service-events.ts';
import {
  Flag,
  Informational,
  Nullable,
  Num,
  NumOrNull,
  OneOf,
  ReadonlyFields,
  ReadonlyList,
  Table,
  Text,
  TextOrNull,
} from '../../schema-parts.ts';
import { AccessRecord } from '../machines/access-region.ts';
import { isOnline, NODE_CONDITIONS } from '../machines/node-machine.ts';
import { AccessHistory } from '../messages/access-summary.ts';
import { Described, PacemakerHandler, ReplicatedCopy } from '../messages/agent-messages.ts';
import { PROBE_RESULTS, Successor } from '../messages/alert-messages.ts';
import { DatabaseReport } from '../messages/database-messages.ts';
import {
  BlockedResource,
  BootstrapRecord,
  ComponentRecord,
  LineageEntry,
  NotificationProgress,
} from '../messages/messages.ts';
import { RetryProgress } from '../messages/retry-messages.ts';
import { AgentAttribute } from './agent-attributes.ts';
import { DatabaseRecord } from './database-record.ts';
import { DocumentRevision, EarlierRevision } from './document-revisions.ts';
import { FencingOperation, RequestedFencing } from './fencing-operation.ts';
import { StoredAcknowledgment } from './incidents.ts';
import { Instance } from './instance.ts';
import { OrderTimes } from './order-times.ts';
import { Removal } from './removal.ts';
import type { SealedReporting } from './reporting-data.ts';
import { EVENT, emptyReporting, sealed } from './reporting-data.ts';
import { Arbitration } from './witness-terms.ts';

/**
 * The head of the lineage. `digest` covers sequence, predecessor, ring, author, document and attributes, so two nodes
 * with the same digest have the same configuration and the same history.
 */
export const ConfigurationVersion = ReadonlyFields({
  sequence: Num,
  digest: Text,
  predecessor: Text,
  /** The ring in which it was proposed, `seq.representative`. */
  ring: Text,
  author: Text,
  /** The user who requested the change. */
  by: Text,
  at: Text,
});
export type ConfigurationVersion = Static<typeof ConfigurationVersion>;

export const AttributesByNode = Table(
  Type.Object({
    standby: Flag,
    /** Who put the node in standby, why and when. */
    request: Type.Optional(ReadonlyFields({ by: Text, reason: Text, at: Text })),
  }),
);
export type AttributesByNode = Static<typeof AttributesByNode>;

/** A change that waits until every present member has it on disk. */
export const Proposal = ReadonlyFields({
  commandId: Text,
  author: Text,
  requester: Informational(ReadonlyFields({ by: Text, reason: Text, isSelfService: Type.Optional(Flag) })),
  at: Text,
  ring: Text,
  kind: OneOf('bootstrap', 'configuration', 'attributes'),
  summary: Type.Unsafe<CommandSummary>(Informational(Type.Object(EVENT))),
  /** The name of the document's source, such as a file. Null if the document is unchanged. */
  origin: TextOrNull,
  document: Text,
  documentDigest: Text,
  attributes: AttributesByNode,
  overrides: ReadonlyList(StoredOverride),
  /** These three are absent if the change leaves the users and grants as they are. */
  users: Type.Optional(ReadonlyList(UserCredentials)),
  grants: Type.Optional(Grants),
  accessHistory: Type.Optional(AccessHistory),
  /** The new record of a database's copies. */
  database: Type.Optional(DatabaseRecord),
  /** A restored cluster takes over the record of its predecessor, so that no old host can win there. */
  witnessIdentity: Type.Optional(Text),
  /**
   * The change ends cluster-wide maintenance mode while a lost node may also be making decisions. That node is fenced
   * before the change is committed.
   */
  fencesFirst: Flag,
  /** The state's revision that includes this proposal. A disk with that revision has the proposal. */
  revision: Num,
  /** Members that have it on disk. */
  durableOn: Type.Array(Text),
});
export type Proposal = Static<typeof Proposal>;

export const NodeRecord = Type.Object({
  name: Type.Readonly(Text),
  id: Type.Readonly(Num),
  /** The membership region of its machine in `machines/node-machine.ts`. */
  condition: OneOf(...NODE_CONDITIONS),
  incarnation: NumOrNull,
  /** The order in which the node caught up. The node with the lowest rank is the DC. 0 while it is not caught up. */
  memberSince: Num,
  /** It has entered an absent `condition`, which has yet to trigger a plan. */
  isNewlyAbsent: Flag,
  /** Why the node cannot write its state, and why it cannot launch agents, as it reported. See `fitness.ts`. */
  diskError: TextOrNull,
  launchError: TextOrNull,
  /** The resources that it cannot monitor and whose processes have all exited, as it reported. */
  exitedResources: ReadonlyList(Text),
  /** Its last fencing happened because it was unfit. After another such fencing, it stays off. */
  wasFencedAsUnfit: Flag,
  /** The node's local network failure, as it reported, with the wall-clock time at which it began. */
  networkFailure: Nullable(ReadonlyFields({ reason: Text, sinceMs: Num })),
  /** The digests of the cluster keys in its key file, as it last reported. */
  keys: ReadonlyList(Text),
  /** The votes that its ring expects, if the configuration has fewer. The ring reads the nodes from the local file. */
  ringVotes: NumOrNull,
  /** The last reported state of its replicated volumes. */
  replicas: ReadonlyList(ReplicatedCopy),
  /** The last reported state of its copies of databases. Absent if it has none. */
  databases: Type.Optional(ReadonlyList(DatabaseReport)),
  /** Absent until the node has checked its DRBD handlers. */
  pacemakerHandlers: Type.Optional(ReadonlyList(PacemakerHandler)),
  /**
   * What is known of the data in those volumes, by DRBD resource name; see `volume-standing.ts`.
   *
   * - `current`: the disk reports that it is up to date.
   * - `restarted`: it did so until DRBD went down, and no other node can have been promoted since.
   * - `ahead`: it may have writes that its peers lack, and no claim records that yet.
   */
  standings: ReadonlyList(ReadonlyFields({ name: Text, standing: OneOf('current', 'restarted', 'ahead') })),
  /** Its own configuration file, with the digest of the content. */
  file: Nullable(ReadonlyFields({ path: Text, digest: Text })),
  /** The boot of its host during which it was last a member, or null if it never was. */
  boot: TextOrNull,
  /** Identifies its state disk, which a replacement of the host does not inherit. Null if it was never a member. */
  installation: TextOrNull,
  /** The highest feature level that it supported when it last took part; null if that is unknown. */
  featureLevel: NumOrNull,
  /** The last configuration version that it is known to have on disk. Absent until that is first recorded. */
  storedVersion: Type.Optional(Num),
  /**
   * A majority of disks record it as a member, so any later primary partition fences it before taking over its
   * resources.
   */
  isOnRecord: Flag,
  /** It did not join in time. It stays lost until its manager joins, whatever its ring reports. */
  hasMissedDeadline: Flag,
  /** The fencing operation that has this node as its target. */
  fencing: Nullable(FencingOperation),
  /** The operators' requests to fence its current incarnation, oldest first. */
  fenceRequests: Type.Array(RequestedFencing),
  access: AccessRecord,
  /** The incarnation that was last fenced, and the device that reported it, if any. */
  lastFenced: Nullable(ReadonlyFields({ incarnation: NumOrNull, device: TextOrNull })),
  /** When a fencing of it last succeeded, in cluster time. */
  fencedMs: Type.Optional(Num),
  /**
   * The duration of its last fencing, if that took so long that it hit a later incarnation; otherwise 0. The next
   * fencing waits this long so that the node can rejoin. Without that wait, each fencing would hit the next
   * incarnation.
   */
  lateFencingMs: Num,
  /** Present once Nyx has powered the host on. `joinedMs`: when it joined after that. See `apply/nodes/power-on.ts`. */
  probation: Type.Optional(ReadonlyFields({ joinedMs: NumOrNull, failedStops: ReadonlyList(Text) })),
  /** The deadline of its announced restart, in cluster time. 0 if no restart is announced. */
  backByMs: Num,
  /** It was unreachable and may be running unknown resources. Cleared when it has been probed or fenced. */
  uncertain: Flag,
  /** The `fenceRaceWeights` of the online nodes (self) and of this node (peer) when it was lost; see `dc/fencing/delay.ts`. */
  heldAtLoss: ReadonlyFields({ selfHeld: Num, peerHeld: Num }),
});
export type NodeRecord = Static<typeof NodeRecord>;

/** The health of a fence device, with the durations of up to {@link OFF_DURATIONS_MAX} recent successful fencings. */
export const DeviceRecord = Type.Object({
  state: OneOf('unknown', 'working', 'failing'),
  /** Why it is failing. */
  failure: Nullable(Phrase),
  offDurationsMs: Type.Array(Num),
  /** The durations of up to {@link CHECK_DURATIONS_MAX} recent successful checks (`monitor`). */
  checkDurationsMs: ReadonlyList(Num),
  /** The evidence that the device reports a running node as fenced. While this is set, it is not used for fencing. */
  distrustReason: Nullable(Phrase),
  /**
   * The running members that it reports as off, if that is the only evidence. It is trusted again once it reports them
   * as *on*.
   */
  misreportedNodes: Type.Optional(ReadonlyList(Text)),
  /**
   * The targets for which its last test failed. A status reply for them or a cleanup clears the error; a check does
   * not.
   */
  failedTestFor: Type.Optional(ReadonlyList(Text)),
  /**
   * It passed its check but still failed to fence. A successful fencing or a cleanup clears the error; a check does
   * not.
   */
  failsDespiteChecks: Type.Optional(Flag),
});
export type DeviceRecord = Static<typeof DeviceRecord>;
export const OFF_DURATIONS_MAX = 10;
export const CHECK_DURATIONS_MAX = 9;

/** A move in progress: a location preference that ends when the resource has arrived or cannot arrive. */
const MoveRequest = ReadonlyFields({
  resource: Text,
  /** The target node, or null for any node except `from`. */
  to: TextOrNull,
  from: Text,
});

/** A restart in its first phase, in which the resource is stopped. */
export const RestartRequest = ReadonlyFields({
  resource: Text,
  /** The top-level resource (its group or clone, or itself), which returns to its node afterward. */
  top: Text,
  /** The node to start it on again, or null for any node. */
  from: TextOrNull,
});
export type RestartRequest = Static<typeof RestartRequest>;

/** A DRBD disk with writes that a forced recovery has passed over. See `lone-writes.ts`. */
const LoneWrites = ReadonlyFields({
  /** The DRBD resource name. */
  volume: Text,
  node: Text,
  /** Present if an operator has given the writes up. That covers only this boot of the node, the last that the cluster knew. */
  givenUpBoot: Type.Optional(Text),
});
export type LoneWrites = Static<typeof LoneWrites>;

/** A diverged configuration history that was detected and saved. */
const DivergenceRecord = Informational(ReadonlyFields({ node: Text, versions: Phrase, file: Text }));

/** The versioned state. It changes when a proposal is committed (`lineage.ts`), and when revocations are merged. */
export const CommittedState = Type.Object({
  bootstrap: Nullable(BootstrapRecord),
  version: Nullable(ConfigurationVersion),
  /** Oldest first, the head last: the last {@link LINEAGE_MAX} versions, and those that absent nodes may have. */
  lineage: Type.Array(LineageEntry),
  document: Text,
  documentDigest: Text,
  /** When, why and by whom the current document was applied. Null before bootstrap. */
  documentRevision: Nullable(DocumentRevision),
  /** Earlier documents, oldest first, within the limits in `document-revisions.ts`. Each change replaces the whole array. */
  earlierRevisions: ReadonlyList(EarlierRevision),
  attributes: AttributesByNode,
  /** The maintenance and stop overrides that operators have set. */
  overrides: ReadonlyList(StoredOverride),
  /** The users who may sign in. Each change replaces the whole array. */
  users: ReadonlyList(UserCredentials),
  /** The API tokens and invitations. Each change replaces the whole object. */
  grants: Grants,
  /** Absent until the first change of users or grants. See `access-history.ts`. */
  accessHistory: Type.Optional(AccessHistory),
});
export type CommittedState = Static<typeof CommittedState>;

/** The last primary partition. It decides whose state wins in a merge, and whether a node may continue alone. */
const PrimaryRecord = Type.Object({
  /** The last primary partition that this replica belonged to. */
  component: ComponentRecord,
  /** The revision after the last message that was applied in the primary partition. */
  lastRevision: Num,
  /** The members that have the primary partition record on disk. */
  recordedOn: Type.Array(Text),
  /** The node whose disk records it as the last survivor. It may continue alone when it returns. */
  survivorOnDisk: TextOrNull,
});

/** The work in progress. It ends when the cluster settles. Only moves and restarts survive a restart of all managers. */
const Transition = Type.Object({
  /** How many faults and commands have called for new work. See {@link unsettle}. */
  triggers: Num,
  /** The value of `triggers` when a plan was last announced. */
  announcedTriggers: Num,
  /** The progress of clone notifications. */
  notifications: Type.Array(NotificationProgress),
  moves: Type.Array(MoveRequest),
  restarts: ReadonlyList(RestartRequest),
  /** Where resources have stopped. Each keeps its stickiness until it or its group starts elsewhere, or the cluster settles. */
  stopped: ReadonlyList(ReadonlyFields({ resource: Text, node: Text })),
  /** Only a retry has caused the work. It moves nothing, and its routine events are not logged, or they would displace all others. */
  isAttempt: Flag,
});
type Transition = Static<typeof Transition>;

export const ClusterState = Type.Object({
  /** Increases with each applied message. Members that have stayed together have the same revision. */
  revision: Num,
  /**
   * The number of revisions that changed only alerts or private attributes, which plans ignore, or only transient
   * attributes, which need not be written to disk immediately.
   */
  minorRevisions: Type.Object({ private: Num, transient: Num, alerts: Num }),
  committed: CommittedState,
  primary: PrimaryRecord,
  arbitration: Type.Optional(Arbitration),
  /** Which copies of each database are current. A proposal changes a record. Absent if there is none. */
  databases: Type.Optional(ReadonlyList(DatabaseRecord)),
  transition: Transition,
  /** The latest results of each node's client probes. Decisions about unfit nodes read them. */
  probes: ReadonlyList(ReadonlyFields({ node: Text, ...PROBE_RESULTS })),
  /** The attributes that agents have written. Each change replaces the whole array. */
  agentAttributes: ReadonlyList(AgentAttribute),
  /** Oldest first. They are committed in order. */
  proposals: Type.Array(Proposal),
  divergences: Type.Array(DivergenceRecord),
  /** Present if the members have read `watchdog.self-fencing` from their files. A member that differs is refused. */
  startedWithSelfFencing: Type.Optional(Flag),
  nodes: Type.Array(NodeRecord),
  /**
   * Former members that were removed from the configuration. One may return with its old files and act as the last
   * survivor. A node that was fabric-fenced when it was removed is still fabric-fenced if it is added again.
   */
  formerNodes: Type.Array(ReadonlyFields({ name: Text, id: Num, isFabricFenced: Flag })),
  /** The digests of the cluster keys that replaced hosts have. See `retired-keys.ts`. */
  retiredKeys: ReadonlyList(Text),
  /** One record for each resource instance on each node. See `instance.ts`. */
  instances: Type.Array(Instance),
  /** The resources that must stop before all of the committed configuration is in effect. */
  removal: Nullable(Removal),
  retries: ReadonlyList(RetryProgress),
  /** Increases with each recorded result, and orders the history records. */
  callId: Num,
  /** The cluster time of the latest message. It never decreases. See `member/cluster-clock.ts`. */
  clusterMs: Num,
  /** The node on which each resource last ran, by the resource name in `instances`. */
  lastNode: Table(Text),
  /** Where each promotable resource was last promoted. */
  lastPromoted: Table(Text),
  /** Absent if there are none. */
  loneWrites: Type.Optional(ReadonlyList(LoneWrites)),
  devices: Table(DeviceRecord),
  /** Absent if no fence device needs more time than feature level 1 assumes. */
  orderTimes: Type.Optional(OrderTimes),
  agents: Described.properties.agents,
  settled: Flag,
  /** The resources that were blocked when the cluster last settled, with the reasons. */
  blocked: Type.Array(BlockedResource),
  /** The nodes whose loss would leave a resource with no node to run on, as the DC last found. `null` until then. */
  takeoverGaps: Informational(Nullable(ReadonlyList(RecordedGap))),
  /** Computed with the gaps, for more than two nodes. */
  successors: Informational(ReadonlyList(Successor)),
  acknowledgments: Informational(ReadonlyList(StoredAcknowledgment)),
  dc: TextOrNull,
  /** Everything above is safety data. This part is not, and is validated separately. */
  reporting: Informational(Type.Unsafe<SealedReporting>(Type.Unknown())),
});
export type ClusterState = Static<typeof ClusterState>;

export const LINEAGE_MAX = 256;

/** The transition of a cluster that has no work in progress. */
export const noTransition = (): Transition => ({
  triggers: 0,
  announcedTriggers: 0,
  notifications: [],
  moves: [],
  restarts: [],
  stopped: [],
  isAttempt: false,
});

/** The state of a cluster before bootstrap. */
export function emptyState(): ClusterState {
  return {
    revision: 0,
    minorRevisions: { private: 0, transient: 0, alerts: 0 },
    committed: {
      bootstrap: null,
      version: null,
      lineage: [],
      document: '',
      documentDigest: '',
      documentRevision: null,
      earlierRevisions: [],
      attributes: {},
      overrides: [],
      users: [],
      grants: NO_GRANTS,
    },
    primary: {
      component: {
        lastDataChoiceMs: 0,
        recoveries: 0,
        ringSeq: 0,
        change: 0,
        majority: { ringSeq: 0, change: 0 },
        members: [],
      },
      lastRevision: 0,
      recordedOn: [],
      survivorOnDisk: null,
    },
    transition: noTransition(),
    probes: [],
    agentAttributes: [],
    proposals: [],
    divergences: [],
    nodes: [],
    formerNodes: [],
    retiredKeys: [],
    instances: [],
    removal: null,
    retries: [],
    callId: 0,
    clusterMs: 0,
    lastNode: {},
    lastPromoted: {},
    devices: {},
    agents: {},
    settled: false,
    blocked: [],
    takeoverGaps: null,
    successors: [],
    acknowledgments: [],
    dc: null,
    reporting: sealed(emptyReporting()),
  };
}

/** Notes a fault or a command that calls for new work, so that the cluster is not settled until that work has ended. */
export function unsettle(state: ClusterState): void {
  state.transition.triggers += 1;
  state.transition.isAttempt = false;
  state.settled = false;
}

/** A revision counter that increases only with changes that can affect a plan. */
export const plannedRevision = ({ revision, minorRevisions }: ClusterState): number =>
  revision - minorRevisions.private - minorRevisions.alerts;

/** Returns a view of the state as if `changes` were committed. It shares its other records with `state`. */
export const withCommitted = (state: ClusterState, changes: Partial<CommittedState>): ClusterState => ({
  ...state,
  committed: { ...state.committed, ...changes },
});

const blockedAs = indexBy(({ resource }: BlockedResource) => resource);

/** Returns why the primitive was blocked when the cluster last settled, if it was. */
export const findBlocked = ({ blocked }: ClusterState, id: string): BlockedResource | undefined =>
  blockedAs(blocked, id)[0];

export const findNode = (state: ClusterState, name: string): NodeRecord | undefined =>
  state.nodes.find((node) => node.name === name);

/** Whether no agent can be running on the node: it was fenced, shut down gracefully, or was never a member. */
export const isGone = ({ condition }: NodeRecord): boolean => ['fenced', 'left', 'never-seen'].includes(condition);

export const goneNames = ({ nodes }: ClusterState): string[] => nodes.filter(isGone).map(({ name }) => name);

export const isIncarnationFenced = (node: NodeRecord | undefined, incarnation: number | null): boolean =>
  incarnation !== null && node?.lastFenced?.incarnation === incarnation;

export const isNodeOnline = (state: ClusterState, name: string): boolean => isOnline(findNode(state, name));

export const onlineNames = ({ nodes }: ClusterState): string[] => nodes.filter(isOnline).map(({ name }) => name);

export const isInStandby = (state: ClusterState, name: string): boolean =>
  state.committed.attributes[name]?.standby ?? false;

/** The number of the committed configuration version. 0 before bootstrap. */
export const versionOf = ({ committed }: ClusterState): number => committed.version?.sequence ?? 0;

/** A state together with its effective configuration. See `rules/effective-configuration.ts`. */
export interface ConfiguredState {
  readonly state: ClusterState;
  readonly configuration: ClusterConfiguration;
}

export const isNodeFabricFenced = (state: ClusterState, node: string): boolean =>
  findNode(state, node)?.access.phase === 'fabric-fenced';

/** Whether a fence agent is running against the node. If unfenced now, it could count as fenced and still write. */
export const isBeingFenced = (state: ClusterState, node: string): boolean =>
  findNode(state, node)?.fencing?.phase === 'running';

/** The nodes that are unreachable and not fenced. */
export const lostNames = ({ nodes }: ClusterState): readonly string[] =>
  nodes.filter(({ condition }) => condition === 'lost').map(({ name }) => name);

/** Whether a node responds, but its manager is down or has not caught up yet. */
export const awaitsManager = ({ nodes }: ClusterState): boolean =>
  nodes.some(({ condition }) => condition === 'joining' || condition === 'manager-gone');

/** Whether the node has announced a restart during which its resources keep running. That needs fencing. */
export const isRestartingInPlace = ({ backByMs }: NodeRecord, hasFencing: boolean, clusterMs: number): boolean =>
  hasFencing && backByMs > clusterMs;

/** Whether `watchdog.self-fencing` without a witness is configured and in effect, which takes a restart of all nodes. */
export const hasSelfFencing = ({ state, configuration }: ConfiguredState): boolean =>
  configuration.watchdog?.selfFencing === true && state.startedWithSelfFencing === true;
