/**
 * The replicated state, which is identical on every caught-up member.
 *
 * It changes only when the functions in `replica/` apply a message or a group change in the agreed order. So equal
 * histories give equal states, and any member can become the DC immediately. It is plain data, which is sent as a
 * snapshot and written to disk without conversion.
 */

import type { Requester } from '../../contract/commands.ts';
import type { Override } from '../../contract/overrides.ts';
import type { UserCredentials } from '../../contract/users.ts';
import type { AgentRecommendations, ReplicatedCopy } from '../../ports.ts';
import type { Instance } from '../instances/instance.ts';
import type { FollowUp, NotificationProgress } from '../messages.ts';
import type { AccessRecord } from '../nodes/access-region.ts';
import type { NodeCondition } from '../nodes/node-machine.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import type { CommandSummary } from '../reporting/command-events.ts';
import type { Phrase } from '../reporting/phrases.ts';
import type { RecordedGap } from '../reporting/service-events.ts';
import type { AttributeTable } from './agent-attributes.ts';
import type { DocumentRevision, EarlierRevision } from './document-revisions.ts';
import type { FencingOperation, RequestedFencing } from './fencing-operation.ts';
import type { PendingAlert, ServiceIncident } from './incidents.ts';

/** One configuration version in the lineage. */
export interface LineageEntry {
  readonly sequence: number;
  readonly digest: string;
}

/**
 * The head of the lineage. `digest` covers sequence, predecessor, ring, author, document and attributes, so two nodes
 * with the same digest have the same configuration and the same history.
 */
export interface ConfigurationVersion {
  readonly sequence: number;
  readonly digest: string;
  readonly predecessor: string;
  /** The ring in which it was proposed, `seq.representative`. */
  readonly ring: string;
  readonly author: string;
  /** The user who requested the change. */
  readonly by: string;
  readonly at: string;
}

/** The first version's digest and author. Two clusters that were created separately never merge. */
export interface BootstrapRecord {
  readonly digest: string;
  readonly author: string;
  readonly documentDigest: string;
}

/**
 * Identifies a primary partition: the one set of members that may make decisions for the cluster at a time.
 * `compareComponents` in `sync/primary-component.ts` defines the order of these records.
 */
export interface ComponentRecord {
  /** How often an operator has forced the cluster to continue without nodes that may have a newer state. */
  readonly recoveries: number;
  /** The ring in which the partition formed. A node never joins a ring with a lower number than its previous one. */
  readonly ringSeq: number;
  /**
   * The number of the group change in that ring. The ring supplies it, because a disk may have missed some partitions.
   */
  readonly change: number;
  /** The latest majority partition known to this one: itself, unless an operator forced it. Always 0 with two nodes. */
  readonly majority: { readonly ringSeq: number; readonly change: number };
  readonly members: readonly string[];
}

export interface NodeAttributes {
  standby: boolean;
}

export type AttributesByNode = Record<string, NodeAttributes>;

/** A change that waits until every present member has it on disk. */
export interface Proposal {
  readonly commandId: string;
  readonly author: string;
  readonly requester: Requester;
  readonly at: string;
  readonly ring: string;
  readonly kind: 'bootstrap' | 'configuration' | 'attributes';
  readonly summary: CommandSummary;
  /** The name of the document's source, such as a file. Null if the document is unchanged. */
  readonly origin: string | null;
  readonly document: string;
  readonly documentDigest: string;
  readonly attributes: AttributesByNode;
  readonly overrides: readonly Readonly<Override>[];
  /** Absent if the change leaves the users as they are. */
  readonly users?: readonly UserCredentials[];
  /**
   * The change ends cluster-wide maintenance mode while a lost node may also be making decisions. That node is fenced
   * before the change is committed.
   */
  readonly fencesFirst: boolean;
  /** The state's revision that includes this proposal. A disk with that revision has the proposal. */
  readonly revision: number;
  /** Members that have it on disk. */
  durableOn: string[];
}

export interface NodeRecord {
  readonly name: string;
  readonly id: number;
  /** The membership region of its machine in `nodes/node-machine.ts`. */
  condition: NodeCondition;
  incarnation: number | null;
  /** The order in which the node caught up. The node with the lowest rank is the DC. 0 while it is not caught up. */
  memberSince: number;
  /** The event log entry for the last change of `condition`. */
  conditionSeq: number | null;
  /** Why the node cannot write its state, as it reported. */
  diskError: string | null;
  /** The node's local network failure, as it reported, with the wall-clock time at which it began. */
  networkFailure: { readonly reason: string; readonly sinceMs: number } | null;
  /** The alerts that the node could not deliver, as it reported. */
  alertError: string | null;
  /** The votes that its ring expects, if the configuration has fewer. The ring reads the nodes from the local file. */
  ringVotes: number | null;
  /** The last reported state of its replicated volumes. */
  replicas: readonly ReplicatedCopy[];
  /** Its own configuration file, with the digest of the content. */
  file: { readonly path: string; readonly digest: string } | null;
  /** The boot of its host during which it was last a member, or null if it never was. */
  boot: string | null;
  /** The highest feature level that it supported when it last took part; null if that is unknown. */
  featureLevel: number | null;
  /**
   * A majority of disks record it as a member, so any later primary partition fences it before taking over its
   * resources.
   */
  isOnRecord: boolean;
  /** It did not join in time. It stays lost until its manager joins, whatever its ring reports. */
  hasMissedDeadline: boolean;
  /** The fencing operation that has this node as its target. */
  fencing: FencingOperation | null;
  /** The operators' requests to fence its current incarnation, oldest first. */
  fenceRequests: RequestedFencing[];
  access: AccessRecord;
  /** The incarnation that was last fenced, and the device that reported it, if any. */
  lastFenced: { readonly incarnation: number | null; readonly device: string | null } | null;
  /**
   * The duration of its last fencing, if that took so long that it hit a later incarnation; otherwise 0. The next
   * fencing waits this long so that the node can rejoin. Without that wait, each fencing would hit the next
   * incarnation.
   */
  lateFencingMs: number;
  /** Present once Nyx has powered the host on. `joinedMs`: when it joined after that. See `replica/power-on.ts`. */
  probation?: { readonly joinedMs: number | null; readonly failedStops: readonly string[] };
  /** The deadline of its announced restart, by the agreed clock. 0 if no restart is announced. */
  backByMs: number;
  /** It was unreachable and may be running unknown resources. Cleared when it has been probed or fenced. */
  uncertain: boolean;
  /** The `fenceRaceWeights` of the online nodes (self) and of this node (peer) when it was lost; see `fencing/delay.ts`. */
  heldAtLoss: { readonly selfHeld: number; readonly peerHeld: number };
}

/** The health of a fence device, with the durations of up to {@link OFF_DURATIONS_MAX} recent successful fencings. */
export interface DeviceRecord {
  state: 'unknown' | 'working' | 'failing';
  /** Why it is failing. */
  failure: Phrase | null;
  offDurationsMs: number[];
  /** The durations of up to {@link CHECK_DURATIONS_MAX} recent successful checks (`monitor`). */
  checkDurationsMs?: readonly number[];
  /** The evidence that the device reports a running node as fenced. While this is set, it is not used for fencing. */
  distrustReason: Phrase | null;
  /**
   * The running members that it reports as off, if that is the only evidence. It is trusted again once it reports them
   * as *on*.
   */
  misreportedNodes?: readonly string[];
  /**
   * The targets for which its last test failed. A status reply for them or a cleanup clears the error; a check does
   * not.
   */
  failedTestFor?: readonly string[];
  /**
   * It passed its check but still failed to fence. A successful fencing or a cleanup clears the error; a check does
   * not.
   */
  failsDespiteChecks?: boolean;
}
export const OFF_DURATIONS_MAX = 10;
export const CHECK_DURATIONS_MAX = 9;

/** A move in progress: a location preference that ends when the resource has arrived or cannot arrive. */
export interface MoveRequest {
  readonly resource: string;
  /** The target node, or null for any node except `from`. */
  readonly to: string | null;
  readonly from: string;
  readonly seq: number;
}

/** A restart in its first phase, in which the resource is stopped. */
export interface RestartRequest {
  readonly resource: string;
  /** The top-level resource (its group or clone, or itself), which returns to its node afterward. */
  readonly top: string;
  /** The node to start it on again, or null for any node. */
  readonly from: string | null;
  readonly seq: number;
}

/** A diverged configuration history that was detected and saved. */
export interface DivergenceRecord {
  readonly node: string;
  readonly versions: Phrase;
  readonly file: string;
  readonly seq: number;
}

/** The versioned state. It changes only when a proposal is committed (`lineage.ts`). */
export interface CommittedState {
  bootstrap: BootstrapRecord | null;
  version: ConfigurationVersion | null;
  /** Oldest first, the head last; at most {@link LINEAGE_MAX}. */
  lineage: LineageEntry[];
  document: string;
  documentDigest: string;
  /** When, why and by whom the current document was applied. Null before bootstrap. */
  documentRevision: DocumentRevision | null;
  /** Earlier documents, oldest first, within the limits in `document-revisions.ts`. Each change replaces the whole array. */
  earlierRevisions: readonly EarlierRevision[];
  attributes: AttributesByNode;
  /** The maintenance and stop overrides that operators have set. */
  overrides: readonly Readonly<Override>[];
  /** The users who may sign in. Each change replaces the whole array. */
  users: readonly UserCredentials[];
}

/** The last primary partition. It decides whose state wins in a merge, and whether a node may continue alone. */
interface PrimaryRecord {
  /** The last primary partition that this replica belonged to. */
  component: ComponentRecord;
  /** The revision after the last message that was applied in the primary partition. */
  lastRevision: number;
  /** The members that have the primary partition record on disk. */
  recordedOn: string[];
  /** The node whose disk records it as the last survivor. It may continue alone when it returns. */
  survivorOnDisk: string | null;
}

/** The work in progress. All of it ends together, when the cluster settles or all managers restart. */
interface Transition {
  /** The event log entry that triggered the current work. */
  triggerSeq: number | null;
  /** The trigger of the transition that was announced last. */
  announcedTriggerSeq: number | null;
  /** The event log entry of the last announced plan, while its work is in progress. */
  transitionSeq: number | null;
  /** The operations that start once operations in flight have succeeded; see `follow-ups.ts`. */
  followUps: readonly FollowUp[];
  /** The progress of clone notifications. */
  notifications: NotificationProgress[];
  moves: MoveRequest[];
  restarts: readonly RestartRequest[];
  /**
   * The resources that were recorded as running when all members restarted from disk. If one is stopped now, the stop
   * was unplanned.
   */
  ranBefore: readonly string[];
}

/** The incidents and alerts, which a new DC continues with. Plans ignore them. */
interface AlertingState {
  /** The service incidents for which alerts have been or will be sent; see `alerts/`. */
  incidents: readonly ServiceIncident[];
  /** The nodes whose loss would leave a resource with no node to run on. `null` until first computed. */
  takeoverGaps: readonly RecordedGap[] | null;
  /** The alerts that are still to be delivered, in event log order. */
  pendingAlerts: readonly PendingAlert[];
  /** The last event log entry that has been checked for alerts. */
  alertedSeq: number;
}

export interface ClusterState {
  /** Increases with each applied message. Members that have stayed together have the same revision. */
  revision: number;
  /**
   * The number of revisions that changed only alerts or private attributes, which plans ignore, or only transient
   * attributes, which need not be written to disk immediately.
   */
  minorRevisions: { private: number; transient: number; alerts: number };
  committed: CommittedState;
  primary: PrimaryRecord;
  transition: Transition;
  alerting: AlertingState;
  /** The attributes that agents have written. Each change replaces the whole array. */
  agentAttributes: AttributeTable;
  /** Oldest first. They are committed in order. */
  proposals: Proposal[];
  divergences: DivergenceRecord[];
  nodes: NodeRecord[];
  /**
   * Former members that were removed from the configuration. One may return with its old files and act as the last
   * survivor. A node that was fabric-fenced when it was removed is still fabric-fenced if it is added again.
   */
  formerNodes: { readonly name: string; readonly id: number; readonly isFabricFenced: boolean }[];
  /** One record for each resource instance on each node. See `instances/instance.ts`. */
  instances: Instance[];
  /** Increases with each recorded result, and orders the history records. */
  callId: number;
  /** The `plannedRevision` at which a plan was last aborted. */
  abortedAt: number;
  /** The node on which each resource last ran, by the resource name in `instances`. */
  lastNode: Record<string, string>;
  /** Where each promotable resource was last promoted. */
  lastPromoted: Record<string, string>;
  devices: Record<string, DeviceRecord>;
  agents: Record<string, AgentRecommendations | null>;
  settled: boolean;
  /** The resources that were blocked when the cluster last settled, with the reasons. */
  blocked: { readonly resource: string; readonly why: Phrase }[];
  lastFailoverTest: Readonly<{
    node: string;
    at: string;
    awayMs: number | null;
    isBack: boolean;
    failure?: Phrase;
  }> | null;
  dc: string | null;
  journal: StoredEntry[];
  lastSeq: number;
}

export const LINEAGE_MAX = 256;
export const JOURNAL_MAX = 2000;

/** The transition of a cluster that has no work in progress. */
export const noTransition = (): Transition => ({
  triggerSeq: null,
  announcedTriggerSeq: null,
  transitionSeq: null,
  followUps: [],
  notifications: [],
  moves: [],
  restarts: [],
  ranBefore: [],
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
    },
    primary: {
      component: { recoveries: 0, ringSeq: 0, change: 0, majority: { ringSeq: 0, change: 0 }, members: [] },
      lastRevision: 0,
      recordedOn: [],
      survivorOnDisk: null,
    },
    transition: noTransition(),
    alerting: { incidents: [], takeoverGaps: null, pendingAlerts: [], alertedSeq: 0 },
    agentAttributes: [],
    proposals: [],
    divergences: [],
    nodes: [],
    formerNodes: [],
    instances: [],
    callId: 0,
    abortedAt: 0,
    lastNode: {},
    lastPromoted: {},
    devices: {},
    agents: {},
    settled: false,
    blocked: [],
    lastFailoverTest: null,
    dc: null,
    journal: [],
    lastSeq: 0,
  };
}

/** A revision counter that increases only with changes that can affect a plan. */
export const plannedRevision = ({ revision, minorRevisions }: ClusterState): number =>
  revision - minorRevisions.private - minorRevisions.alerts;

/** Returns a view of the state as if `changes` were committed. It shares its other records with `state`. */
export const withCommitted = (state: ClusterState, changes: Partial<CommittedState>): ClusterState => ({
  ...state,
  committed: { ...state.committed, ...changes },
});

export const findNode = (state: ClusterState, name: string): NodeRecord | undefined =>
  state.nodes.find((node) => node.name === name);

/** Whether no agent can be running on the node: it was fenced, shut down gracefully, or was never a member. */
export const isGone = ({ condition }: NodeRecord): boolean => ['fenced', 'left', 'never-seen'].includes(condition);

export const isIncarnationFenced = (node: NodeRecord | undefined, incarnation: number | null): boolean =>
  incarnation !== null && node?.lastFenced?.incarnation === incarnation;
