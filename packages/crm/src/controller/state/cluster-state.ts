/**
 * The replicated state: what every caught-up member knows, and knows alike.
 *
 * It changes in one way only: by a message or a change of the group's members, delivered in the agreed order, applied
 * by the functions under `replica/`. So equal histories give equal states, and any member can
 * take charge at once. It is plain data: it is sent as a snapshot and written to disk as it stands.
 */

import type { Requester } from '../../contract/commands.ts';
import type { Override } from '../../contract/overrides.ts';
import type { TakeoverGap } from '../../contract/status-view.ts';
import type { UserCredentials } from '../../contract/users.ts';
import type { AgentRecommendations, ReplicatedCopy } from '../../ports.ts';
import type { Instance } from '../instances/instance.ts';
import type { FollowUp, Notice } from '../messages.ts';
import type { NodeCondition } from '../nodes/node-machine.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import type { CommandSummary } from '../reporting/command-events.ts';
import type { AttributeTable } from './agent-attributes.ts';
import type { EarlierEdition, Edition } from './editions.ts';
import type { FencingOperation } from './fencing-operation.ts';
import type { OwedAlert, Trouble } from './troubles.ts';

/** One version of the configuration as the lineage remembers it. */
export interface LineageEntry {
  readonly sequence: number;
  readonly digest: string;
}

/**
 * The head of the lineage. `digest` covers sequence, predecessor, ring, author, document and attributes, so two
 * nodes with the same digest have the same configuration and the same past.
 */
export interface ConfigurationVersion {
  readonly sequence: number;
  readonly digest: string;
  readonly predecessor: string;
  /** The ring in which it was proposed, `seq.representative`. */
  readonly ring: string;
  readonly author: string;
  /** Who asked that node for it. */
  readonly by: string;
  readonly at: string;
}

/** The first version's digest and author: two clusters that were founded apart never merge. */
export interface Founding {
  readonly digest: string;
  readonly author: string;
  readonly documentDigest: string;
}

/**
 * Names a primary component: the members who may decide for the cluster, of which there is one set at a time. Components are
 * ordered by the first three fields, in their order; see `sync/primary-component.ts`.
 */
export interface ComponentRecord {
  /** How often a person has had the cluster go on without those who may know more. */
  readonly recoveries: number;
  /** The ring in which it came together. A node never enters a ring with a lower number than one that it was in. */
  readonly ringSeq: number;
  /** The change of groups in that ring by which it came together: the ring's word, for a disk may have missed the latest components. */
  readonly change: number;
  /** The latest component of a majority that this one knows of: itself, unless it decides by the word of a person. Of two nodes always 0. */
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
  readonly asker: Requester;
  readonly at: string;
  readonly ring: string;
  readonly kind: 'founding' | 'configuration' | 'attributes';
  readonly summary: CommandSummary;
  /** What the document was called. Null: it is the one before. */
  readonly origin: string | null;
  readonly document: string;
  readonly documentDigest: string;
  readonly attributes: AttributesByNode;
  readonly holds: readonly Readonly<Override>[];
  /** Absent if the change leaves the users as they are. */
  readonly users?: readonly UserCredentials[];
  /** It ends what has everything left alone, and was made while a lost node may be deciding too: that one is isolated for it. */
  readonly isolatesFirst: boolean;
  /** The state's revision with this proposal: whoever has that state on disk has it too. */
  readonly revision: number;
  /** Members that have it on disk. */
  durableOn: string[];
}

export interface NodeRecord {
  readonly name: string;
  readonly id: number;
  /** The state of its machine in `nodes/node-machine.ts`. */
  condition: NodeCondition;
  incarnation: number | null;
  /** Rises with each node that catches up; the lowest is the DC. 0 while it is not caught up. */
  memberSince: number;
  /** The journal entry that tells how it came to its condition. */
  conditionSeq: number | null;
  /** Why it cannot write its state, by its own word. */
  diskTrouble: string | null;
  /** Why its own networks are broken, by its own word. */
  impairment: string | null;
  /** Since when they are, in civil time; null while they are not. */
  impairedSinceMs: number | null;
  /** Which alerts it could not deliver, by its own word. */
  alertTrouble: string | null;
  /** The boot of its host in which it last took part; null if it never did. */
  boot: string | null;
  /** The highest feature level that it supported when it last took part; null if that is unknown. */
  featureLevel: number | null;
  /** Disks of a majority know it as a member: whoever decides later isolates it before anything of it is started elsewhere. */
  isOnRecord: boolean;
  /** It was waited for in vain, and is lost until it takes part again, whatever its ring says. */
  isGivenUp: boolean;
  /** The incarnation that was last isolated. */
  fencedIncarnation: number | null;
  /** The device by whose word it was. */
  fencedBy: string | null;
  /**
   * Its latest isolation took so long that it struck a later start of the node. The next one waits as long, in which the node comes back;
   * else each would strike the next start, for ever. 0 where it did not.
   */
  struckLateMs: number;
  /** Present once Nyx has powered the host on. `joinedMs`: when it joined after that. See `replica/power-on.ts`. */
  probation?: { readonly joinedMs: number | null };
  /** Until when it promised to be back from the restart that it announced, by the agreed clock; 0 where it is not being restarted. */
  backByMs: number;
  /** It was out of reach and may run what nobody here knows of, until its resources have been probed or it was isolated. */
  uncertain: boolean;
  /** What each side held when it was lost, for the tie-break: see `holdings` and `fencing/delay.ts`. */
  heldAtLoss: number;
  othersHeldAtLoss: number;
}

/**
 * How far a node has been let in again by the devices that cut nodes off and leave them running (`unfence`).
 *
 * - `cut-off`: such a device has isolated it, and whatever start it is in by now, it may still run what it ran then.
 * - `running`, `failed`, `done`: its latest unfencing. That holds for the start of the node in which it was.
 */
export interface UnfencingRecord {
  readonly node: string;
  readonly incarnation: number | null;
  readonly phase: 'cut-off' | 'running' | 'failed' | 'done';
  readonly attempt: number;
  /** What the devices were, as `definitionOf` says it: others need another unfencing. */
  readonly definition: string;
  /** When it was last unfenced, by civil time; null where it has no access. */
  readonly unfencedMs: number | null;
  /** Why the latest attempt that ended has failed, in the agent's own words. */
  readonly trouble: string | null;
}

/** How a device has done: at most {@link OFF_DURATIONS_MAX} recent successful isolations. */
export interface DeviceRecord {
  state: 'unknown' | 'working' | 'failing';
  /** Why it is failing. */
  trouble: string | null;
  offDurationsMs: number[];
  /** How long its latest successful checks (`monitor`) took, {@link CHECK_DURATIONS_MAX} at most. */
  checkDurationsMs?: readonly number[];
  /** What showed that it calls a node isolated that runs on. It isolates nobody meanwhile. */
  disproof: string | null;
  /** The members that it calls off while they run, where that is all its disproof: that ends once it says *on* of them. */
  callsOff?: readonly string[];
  /** The targets for which it has failed its latest test: no check clears that trouble, only an answer about them or a cleanup. */
  failedTestFor?: readonly string[];
  /** It has passed its check and failed to isolate all the same: no check clears its trouble, only an isolation or a cleanup. */
  failsDespiteChecks?: boolean;
}
export const OFF_DURATIONS_MAX = 10;
export const CHECK_DURATIONS_MAX = 9;

/** A move in progress: a preference that ends when the resource has arrived, or cannot. */
export interface MoveRequest {
  readonly resource: string;
  /** Where to; null: anywhere but `from`. */
  readonly to: string | null;
  readonly from: string;
  readonly seq: number;
}

/** A restart whose first half is under way: the resource is to stop. */
export interface RestartRequest {
  readonly resource: string;
  /** The group or clone that it belongs to, or itself: what comes back to its place. */
  readonly top: string;
  /** Where to; null: wherever it can be. */
  readonly from: string | null;
  readonly seq: number;
}

export interface RequestedFencing {
  readonly target: string;
  readonly seq: number;
  readonly reason: string;
  /** It is switched on again once others may take over. */
  readonly isRehearsal: boolean;
}

/** A second history of the configuration that was found and kept. */
export interface DivergenceRecord {
  readonly node: string;
  readonly versions: string;
  readonly file: string;
  readonly seq: number;
}

/** A node's own configuration file, with the digest of what it says. */
export interface NodeFile {
  readonly node: string;
  readonly path: string;
  readonly digest: string;
}

export interface ClusterState {
  /** Rises with each applied message: members that moved together have the same. */
  revision: number;
  /** The last primary component that this copy was part of. */
  component: ComponentRecord;
  founding: Founding | null;
  version: ConfigurationVersion | null;
  /** Oldest first, the head last; at most {@link LINEAGE_MAX}. */
  lineage: LineageEntry[];
  document: string;
  documentDigest: string;
  /** How the document came into force; null before the founding. */
  edition: Edition | null;
  /** Those before it, oldest first, within limits; see `editions.ts`. Replaced as a whole by each change. */
  earlier: readonly EarlierEdition[];
  attributes: AttributesByNode;
  /** What people want to be left alone or kept stopped. Part of each version, as the attributes are. */
  holds: readonly Readonly<Override>[];
  /** Who may sign in. Part of each version too, and replaced as a whole by each change. */
  users: readonly UserCredentials[];
  /** What agents have written down. Replaced as a whole by each change. */
  agentAttributes: AttributeTable;
  /**
   * How many revisions came about by private attributes alone, which no plan knows, and by transient ones, which a disk need not
   * have at once.
   */
  lightRevisions: { private: number; transient: number };
  /** The revision after the latest message that the component applied. */
  heard: number;
  /** Members that have the record of the component on their disks. */
  recordedOn: string[];
  /** The node whose disk names it as the sole last one: it may go on alone once it is back. */
  soleOnDisk: string | null;
  /** Oldest first. They come into force in order. */
  proposals: Proposal[];
  divergences: DivergenceRecord[];
  files: NodeFile[];
  nodes: NodeRecord[];
  /** Nodes that took part and were taken out of the configuration: each may come back with its files, and take itself for the last one. */
  formerNodes: { readonly name: string; readonly id: number }[];
  /** The last rank that was given out, see {@link NodeRecord.memberSince}. */
  lastRank: number;
  /** One record for each resource instance on each node. See `instances/instance.ts`. */
  instances: Instance[];
  /** Increases with each recorded result, and orders the history records. */
  callId: number;
  /** What begins once operations in flight have succeeded; see `follow-ups.ts`. */
  followUps: readonly FollowUp[];
  /** The planned revision at which something last happened that another plan must look at before more begins. */
  turnedAt: number;
  /** How far instances of clones have been told of what is done with others. */
  notices: Notice[];
  /** Where each resource last ran, by its name on record. */
  lastNode: Record<string, string>;
  /** Where each promotable resource was last promoted. */
  lastPromoted: Record<string, string>;
  fencing: FencingOperation[];
  fenceRequests: RequestedFencing[];
  devices: Record<string, DeviceRecord>;
  /** By node: its copies of replicated disks, as it last told. */
  copies: Record<string, readonly ReplicatedCopy[]>;
  /** One for each node that was unfenced or cut off. */
  unfencing: readonly UnfencingRecord[];
  moves: MoveRequest[];
  restarts: readonly RestartRequest[];
  agents: Record<string, AgentRecommendations | null>;
  settled: boolean;
  /** Resources that cannot be brought to where they belong, with why, as of the last settling. */
  blocked: { readonly resource: string; readonly why: string }[];
  /** The journal entry that led to what is being done now. */
  triggerSeq: number | null;
  /** The trigger of the transition that was announced last. */
  announcedTriggerSeq: number | null;
  /** The journal entry of the plan that was announced last, while its work goes on. */
  transitionSeq: number | null;
  /** What is amiss with the services, as far as people are or will be told: see `news/`. */
  troubles: readonly Trouble[];
  /** Resources that ran when everybody's state was last on disk alone: if they do not run now, nobody asked for that. */
  ranBefore: readonly string[];
  /** The nodes without which something would run nowhere now; `null` before that was looked at. */
  takeoverGaps: readonly TakeoverGap[] | null;
  lastRehearsal: Readonly<{
    node: string;
    at: string;
    awayMs: number | null;
    isBack: boolean;
    failure?: string;
  }> | null;
  /** In the order of the journal. */
  owedAlerts: readonly OwedAlert[];
  /** Up to which entry it was asked who is to be told. */
  alertedSeq: number;
  /** How many revisions were about what people are told alone, which no plan knows. */
  newsRevisions: number;
  dc: string | null;
  journal: StoredEntry[];
  lastSeq: number;
}

export const LINEAGE_MAX = 256;
export const JOURNAL_MAX = 2000;

/** A cluster that has not been founded. */
export function emptyState(): ClusterState {
  return {
    revision: 0,
    component: { recoveries: 0, ringSeq: 0, change: 0, majority: { ringSeq: 0, change: 0 }, members: [] },
    founding: null,
    version: null,
    lineage: [],
    document: '',
    documentDigest: '',
    edition: null,
    earlier: [],
    attributes: {},
    holds: [],
    users: [],
    agentAttributes: [],
    lightRevisions: { private: 0, transient: 0 },
    heard: 0,
    recordedOn: [],
    soleOnDisk: null,
    proposals: [],
    divergences: [],
    files: [],
    nodes: [],
    formerNodes: [],
    lastRank: 0,
    instances: [],
    callId: 0,
    followUps: [],
    turnedAt: 0,
    notices: [],
    lastNode: {},
    lastPromoted: {},
    fencing: [],
    fenceRequests: [],
    devices: {},
    copies: {},
    unfencing: [],
    moves: [],
    restarts: [],
    agents: {},
    settled: false,
    blocked: [],
    triggerSeq: null,
    announcedTriggerSeq: null,
    transitionSeq: null,
    troubles: [],
    ranBefore: [],
    takeoverGaps: null,
    lastRehearsal: null,
    owedAlerts: [],
    alertedSeq: 0,
    newsRevisions: 0,
    dc: null,
    journal: [],
    lastSeq: 0,
  };
}

/** Rises with whatever plans may be made with. */
export const plannedRevision = ({ revision, lightRevisions, newsRevisions }: ClusterState): number =>
  revision - lightRevisions.private - newsRevisions;

export const findNode = (state: ClusterState, name: string): NodeRecord | undefined =>
  state.nodes.find((node) => node.name === name);

export { counts, hasDeadline, isLeaving, isMember } from '../nodes/node-machine.ts';

/** Whether no agent of the node can be at work: it was isolated, has taken leave, or was never a member. */
export const isGone = ({ condition }: NodeRecord): boolean => ['fenced', 'left', 'never-seen'].includes(condition);
