/**
 * What members of the manager's process group tell each other. Everything replicated is one of these messages,
 * delivered to all in one agreed order.
 *
 * Decides nothing. The schemas are the validation at the edge (`io/codec.ts`): a message that does not match is dropped
 * and reported, and a core never sees it.
 */

import { type Static, Type } from 'typebox';
import { ClusterCommand, Requester } from '../contract/commands.ts';
import { Described, Launchable, SecretUnreadable } from './agent-messages.ts';
import { DeviceChecked, DeviceTested, PowerChecked } from './fencing/device-messages.ts';
import { Fencing } from './fencing/fencing-messages.ts';
import { Count, Epoch, Name, Nullable, OneOf, Texts } from './message-parts.ts';
import { AlertsDelivered, News } from './news/news-messages.ts';
import { ChangedAttributes, PlanAnnouncement } from './reporting/plan-events.ts';
import { DigestMessage, FaultMessage, ResyncMessage } from './sync/integrity-messages.ts';

/**
 * A node that is not in the group, by the word of the sender's ring. `without-manager`: the ring has the node, the group has not.
 */
const AbsentNode = Type.Object({
  name: Name,
  state: OneOf('never-seen', 'lost', 'fenced', 'left', 'without-manager'),
  incarnation: Nullable(Count),
});
export type AbsentNode = Static<typeof AbsentNode>;

const Component = Type.Object({
  recoveries: Count,
  ringSeq: Count,
  change: Count,
  majority: Type.Object({ ringSeq: Count, change: Count }),
  members: Type.Array(Name),
});

/** Who a member is and what it has, sent by every member after each change of the group, and again where what holds it back changes. */
export const Summary = Type.Object({
  type: Type.Literal('summary'),
  epoch: Epoch,
  name: Name,
  incarnation: Count,
  /** The epoch that this member comes from with live state; null where it knows only its disk. */
  cameFrom: Nullable(Type.String()),
  /** The last primary component that its copy of the state was part of. */
  component: Component,
  /** The node whose disk names it as the sole last one: it may go on alone once it is back. */
  soleOnDisk: Nullable(Name),
  /** Messages applied to its copy so far. */
  revision: Count,
  /** As many of them as were applied by the last component: the rest it did without a majority. */
  heard: Count,
  /** Its newest journal entry. */
  lastSeq: Count,
  /** When that was written, by the clock of its writer. */
  lastEventAt: Nullable(Type.String()),
  /** Changes that its copy has and that are not in force, by their commands. */
  proposals: Type.Array(Name),
  founding: Nullable(Type.Object({ digest: Type.String(), author: Type.String(), documentDigest: Type.String() })),
  lineage: Type.Array(Type.Object({ sequence: Count, digest: Type.String() })),
  /** The node's own configuration file: the digest of its cluster part. */
  file: Type.Object({ path: Type.String(), digest: Nullable(Type.String()), document: Nullable(Type.String()) }),
  /** What must be the same on all nodes, by name. */
  shared: Texts,
  /** The nodes of the configuration in force, or of the node's own file before the founding, and their votes. */
  nodes: Type.Array(Type.Object({ name: Name, id: Count, votes: Count })),
  twoNode: Type.Boolean(),
  waitForAll: Type.Boolean(),
  /** Lost nodes are isolated before anything of them is taken over. */
  fencing: Type.Boolean(),
  /** Milliseconds since the last answer of each peer that has just been lost, by its name. */
  silentMs: Type.Record(Type.String(), Type.Number()),
  absent: Type.Array(AbsentNode),
  /** What its copy has told people to be amiss while its members could not decide or had no majority, so that others may not know. */
  toldApart: Type.Array(Nullable(Name)),
  /** The present boot of its host. */
  boot: Type.String(),
  /** Nodes that may have gone on while its host was off, whatever its disk says of them. */
  rivals: Type.Array(Name),
  /** A node that it had lost may have cut it off, and gone on. */
  mayBeCutOff: Type.Boolean(),
  /** It has not yet listened for former nodes for long enough. */
  isListening: Type.Boolean(),
  /** In words: who has a quorum apart from its node, because only one of the two lists the other. */
  estrangement: Nullable(Type.String()),
  /** The highest feature level that the member supports. */
  featureLevel: Count,
  /** The feature level that a node needs in order to read the configuration in this member's replica. */
  requiredLevel: Count,
  /** The member cannot trust its replica: see `sync/integrity.ts`. */
  hasFault: Type.Boolean(),
});
export type Summary = Static<typeof Summary>;

/** One part of the state as it was at the sync point of `epoch`. */
export const Snapshot = Type.Object({
  type: Type.Literal('snapshot'),
  epoch: Epoch,
  part: Count,
  parts: Type.Integer({ minimum: 1, maximum: 4096 }),
  text: Type.String(),
});
export type Snapshot = Static<typeof Snapshot>;

/**
 * The sender has the state as it was at `revision`, on disk too where the members may decide and `trouble` names no reason why not, and
 * everything that earlier agents of its node had left is over.
 */
export const CaughtUp = Type.Object({
  type: Type.Literal('caught-up'),
  epoch: Epoch,
  revision: Count,
  trouble: Nullable(Type.String()),
});

/** The sender has the record of the epoch's primary component on its disk, with the state of `revision`; or cannot write, for the reason in `trouble`. */
export const Recorded = Type.Object({
  type: Type.Literal('recorded'),
  epoch: Epoch,
  revision: Count,
  trouble: Nullable(Type.String()),
});

/**
 * A member that waited for others goes on from its own disk: as the sole last one, or because a person has said
 * that the others are off.
 */
export const GoOn = Type.Object({
  type: Type.Literal('go-on'),
  epoch: Epoch,
  /** The command by which a person said so, or null. */
  recovery: Nullable(Type.Object({ commandId: Name })),
});

/** The DC's word that a node has had its time to come (back): it counts as lost from now on. */
export const Overdue = Type.Object({
  type: Type.Literal('overdue'),
  epoch: Epoch,
  node: Name,
  incarnation: Nullable(Count),
  waitedMs: Count,
});

/** A command that a member was given. */
const Command = Type.Object({
  type: Type.Literal('command'),
  commandId: Name,
  command: ClusterCommand,
  asker: Requester,
});

/** The first version of a new cluster. */
export const Found = Type.Object({
  type: Type.Literal('found'),
  commandId: Name,
  document: Type.String(),
  documentDigest: Type.String(),
});

/** The sender has the proposal on disk. */
export const Durable = Type.Object({ type: Type.Literal('durable'), commandId: Name });
/** The sender could not write it. */
export const NotDurable = Type.Object({ type: Type.Literal('not-durable'), commandId: Name, reason: Type.String() });

const InstancePlaces = Type.Array(Type.Object({ resource: Name, node: Name }));

/** Which instances of a clone are and will be where: what agents are told of the others. */
const InstanceLists = Type.Object({
  start: InstancePlaces,
  stop: InstancePlaces,
  promote: InstancePlaces,
  demote: InstancePlaces,
  active: InstancePlaces,
  promoted: InstancePlaces,
  unpromoted: InstancePlaces,
  inactive: Type.Array(Name),
  availableNodes: Type.Array(Name),
  allNodes: Type.Array(Name),
});
export type InstanceLists = Static<typeof InstanceLists>;

const ToldOperation = OneOf('start', 'stop', 'promote', 'demote');

/** How far the instances of a clone have been told of what is done with others: see `planning/notices.ts`. */
const Notice = Type.Object({
  clone: Name,
  /** The journal entry that led to the work: with another one the lists are made anew. */
  triggerSeq: Nullable(Count),
  lists: InstanceLists,
  round: Nullable(
    Type.Object({
      operation: ToldOperation,
      /** They are told that it is to come; it is carried out; they are told that it is over. */
      phase: OneOf('before', 'meanwhile', 'after'),
      /** Where it is carried out, by names on record. */
      instances: InstancePlaces,
    }),
  ),
});
export type Notice = Static<typeof Notice>;

/** What an instance knows of its clone. */
const CloneFacts = Type.Object({
  instance: Count,
  max: Count,
  nodeMax: Count,
  globallyUnique: Type.Boolean(),
  notify: Type.Boolean(),
  promotable: Type.Boolean(),
  promotedMax: Count,
  promotedNodeMax: Count,
});
export type CloneFacts = Static<typeof CloneFacts>;

const Operation = Type.Object({
  operationId: Name,
  kind: OneOf('probe', 'start', 'stop', 'monitor', 'promote', 'demote', 'notify', 'migrateTo', 'migrateFrom', 'reload'),
  resource: Name,
  node: Name,
  agent: Name,
  operation: Name,
  intervalMs: Count,
  timeoutMs: Count,
  expectedExitCode: Count,
  parameters: Texts,
  secrets: Texts,
  meta: Texts,
  checkLevel: Nullable(Count),
  digest: Nullable(Type.String()),
  /** A probe with what the resource was started with, where the configuration says something else by now. */
  asStarted: Type.Boolean(),
  /** Of a live migration, between which nodes; else null. */
  migration: Nullable(Type.Object({ source: Name, target: Name })),
  /** Null for what is no clone. */
  clone: Nullable(CloneFacts),
  /** Null where instances are not told of each other. `event` is what a notification is about. */
  notify: Nullable(
    Type.Object({
      lists: InstanceLists,
      event: Nullable(Type.Object({ type: OneOf('pre', 'post'), operation: ToldOperation })),
    }),
  ),
});

/** An operation that begins once all of those that it comes after have succeeded, without another plan. */
const FollowUp = Type.Object({ after: Type.Array(Name, { minItems: 1 }), operation: Operation });
export type FollowUp = Static<typeof FollowUp>;

const ResourceOnNode = Type.Object({ resource: Name, node: Name });

/** What the DC decided to do next. Void unless `epoch` is the present one and the sender is the DC. */
export const Dispatch = Type.Object({
  type: Type.Literal('dispatch'),
  epoch: Epoch,
  /** The changes of the plan, if they have not been logged yet. */
  announce: Nullable(PlanAnnouncement),
  /** The changes of attributes that led to the plan, where they did. */
  because: Nullable(ChangedAttributes),
  operations: Type.Array(Operation),
  /** What follows, in an order in which it can be done; null where that is as it was. */
  followUps: Nullable(Type.Array(FollowUp)),
  /** Of the state that this was decided on, as `plannedRevision` counts. */
  revision: Count,
  cancels: Type.Array(Type.Object({ resource: Name, node: Name, operation: Name, intervalMs: Count })),
  clearFailCounts: Type.Array(ResourceOnNode),
  /** The instances whose state becomes `unknown`. */
  reprobes: Type.Array(ResourceOnNode),
  /** Nodes that may take leave now. */
  shutdowns: Type.Array(Name),
  /** What instances have been told from now on. */
  notices: Type.Array(Notice),
});
export type Dispatch = Static<typeof Dispatch>;
export type DispatchedOperation = Dispatch['operations'][number];

const ExecutionStatus = OneOf('done', 'timed-out', 'cancelled', 'not-installed', 'not-launched', 'error');

/** How an operation ended. Sent by the node that ran it, or by the DC for one that never answered. */
export const Result = Type.Object({
  type: Type.Literal('result'),
  operationId: Name,
  status: ExecutionStatus,
  exitCode: Count,
  exitReason: Type.String(),
  durationMs: Type.Number({ minimum: 0 }),
  detection: Nullable(Type.String()),
  implementation: Type.Optional(Type.String()),
  /** Of a live migration, what it was to bring where: the state may have forgotten that since it began. */
  sent: Type.Optional(Type.Object({ resource: Name, target: Name })),
});
export type Result = Static<typeof Result>;

/** A recurring operation's result. */
export const Report = Type.Object({
  type: Type.Literal('report'),
  operationId: Name,
  resource: Name,
  operation: Name,
  intervalMs: Count,
  expectedExitCode: Count,
  status: ExecutionStatus,
  exitCode: Count,
  exitReason: Type.String(),
  durationMs: Type.Number({ minimum: 0 }),
  trigger: OneOf('interval', 'kernel event'),
  detection: Nullable(Type.String()),
  implementation: Type.Optional(Type.String()),
  digest: Nullable(Type.String()),
});
export type Report = Static<typeof Report>;

/** A step of a node's unfencing: `started` by the DC, the end of it by the node itself, which runs the agents. */
export const Unfencing = Type.Object({
  type: Type.Literal('unfencing'),
  epoch: Epoch,
  step: OneOf('started', 'succeeded', 'failed'),
  node: Name,
  incarnation: Nullable(Count),
  attempt: Count,
  /** What the devices were when it began. */
  definition: Type.String(),
  reason: Type.String(),
  /** Of the agents. */
  durationMs: Type.Number({ minimum: 0 }),
});
export type Unfencing = Static<typeof Unfencing>;

/** What the sender's ring shows. */
export const Observed = Type.Object({
  type: Type.Literal('observed'),
  quorum: Nullable(Type.Object({ quorate: Type.Boolean(), reason: Type.String() })),
  links: Type.Array(
    Type.Object({
      peer: Name,
      link: Count,
      up: Type.Boolean(),
      localAddress: Type.String(),
      peerAddress: Type.String(),
    }),
  ),
  absent: Type.Array(AbsentNode),
  silentMs: Type.Record(Type.String(), Type.Number()),
  /** Why the sender cannot write its state, null where it can again; not there where nothing has changed. */
  disk: Type.Optional(Nullable(Type.String())),
  /** Why the sender takes its own networks for broken, null where nothing says so any more; not there where nothing has changed. */
  impairment: Type.Optional(Nullable(Type.String())),
  /** Which alerts the sender could not deliver, null where it has delivered all; not there where nothing has changed. */
  alertTrouble: Type.Optional(Nullable(Type.String())),
  /** The sender's copies of replicated disks; not there where nothing has changed. */
  copies: Type.Optional(
    Type.Array(
      Type.Object({
        name: Type.String(),
        disk: Type.String(),
        connection: Type.String(),
        donePercent: Nullable(Type.Number()),
        differingKib: Type.Number({ minimum: 0 }),
        frozen: Type.Optional(Type.Boolean()),
      }),
    ),
  ),
  /** The digest of what the sender's own configuration file says now; not there where nothing has changed. */
  fileDigest: Type.Optional(Type.String()),
});
export type Observed = Static<typeof Observed>;

/** The DC has nothing left to do, except what is blocked. */
const Settled = Type.Object({
  type: Type.Literal('settled'),
  epoch: Epoch,
  revision: Count,
  blocked: Type.Array(Type.Object({ resource: Name, why: Type.String() })),
});

/** One attribute that an agent writes, or deletes where the value is null; see `state/agent-attributes.ts`. */
const AttributeChange = Type.Object({
  scope: OneOf('permanent', 'transient', 'private', 'capacity', 'utilization', 'ban', 'cluster', 'ticket'),
  owner: Name,
  name: Name,
  value: Nullable(Type.String()),
  /** Null: as it was. */
  delayMs: Nullable(Count),
});
export type AttributeChange = Static<typeof AttributeChange>;

/** What an agent on the sender's node writes. */
const Attributes = Type.Object({
  type: Type.Literal('attributes'),
  /** The sender's name for this write, where somebody waits for it. */
  writeId: Nullable(Name),
  changes: Type.Array(AttributeChange, { minItems: 1 }),
});

/** The DC's word that new values of this attribute have waited for others long enough: plans are made with them from now on. */
const Dampened = Type.Object({ type: Type.Literal('dampened'), epoch: Epoch, name: Name });

/** The sender kept a second history of the configuration in a file of its own. */
export const Diverged = Type.Object({ type: Type.Literal('diverged'), versions: Type.String(), file: Type.String() });

export const MESSAGE_SCHEMAS = {
  summary: Summary,
  snapshot: Snapshot,
  'caught-up': CaughtUp,
  recorded: Recorded,
  'go-on': GoOn,
  digest: DigestMessage,
  fault: FaultMessage,
  resync: ResyncMessage,
  overdue: Overdue,
  command: Command,
  found: Found,
  durable: Durable,
  'not-durable': NotDurable,
  'secret-unreadable': SecretUnreadable,
  dispatch: Dispatch,
  result: Result,
  report: Report,
  launchable: Launchable,
  fencing: Fencing,
  unfencing: Unfencing,
  'device-checked': DeviceChecked,
  'device-tested': DeviceTested,
  'power-checked': PowerChecked,
  observed: Observed,
  described: Described,
  settled: Settled,
  diverged: Diverged,
  attributes: Attributes,
  dampened: Dampened,
  news: News,
  'alerts-delivered': AlertsDelivered,
} as const;

export type MessageType = keyof typeof MESSAGE_SCHEMAS;
export type MessageBody = { [Kind in MessageType]: Static<(typeof MESSAGE_SCHEMAS)[Kind]> }[MessageType];
export type MessageOf<Kind extends MessageType> = Extract<MessageBody, { readonly type: Kind }>;

/** A message as it is applied: who sent it, and the sender's civil time at sending. */
export interface Envelope {
  readonly sender: SenderIdentity;
  readonly epochMs: number;
  readonly body: MessageBody;
}

export interface SenderIdentity {
  readonly node: number;
  readonly incarnation: number;
  readonly client: number;
}
